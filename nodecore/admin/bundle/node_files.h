// SPDX-License-Identifier: GPL-3.0-or-later
// The files of the bundle that a server gets: ringnode and ringctl in the layout of bundle_content.h, and
//
//   bundle.txt, files.txt   see bundle_file.h
//   locale/, gconv/         the locale C.UTF-8, and the encodings of "ringctl import"
//   licences/               see bundle_licences.h
#pragma once

#include "nodecore/admin/bundle/bundle_content.h"

namespace ringmaster {

// The programs, and what they need at run time. programFolder: empty for the programs beside this one, or in
// PATH.
[[nodiscard]] Result<BundleContent> findNodeContent(const QString& programFolder, const SystemRoot& root,
                                                    const std::stop_token& stop = {});

// Adds the description, the licences and the index to content.files(). Asks dpkg, which takes a second.
[[nodiscard]] Result<QList<BundleFile>> completeNodeFiles(const BundleContent& content,
                                                          const std::stop_token& stop = {});

// If the folder is an unpacked bundle, or its bin/, this returns the files of its index. Packed again, they
// give the bundle that the original programs give. The portable archive is such a bundle with more files.
std::optional<QList<BundleFile>> filesOfUnpackedBundle(const QString& programFolder);

} // namespace ringmaster
