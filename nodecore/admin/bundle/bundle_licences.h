// SPDX-License-Identifier: GPL-3.0-or-later
// The folder licences/ of a bundle. A list names each bundled file or folder of the system with its package,
// version and source package, and PACKAGE.txt is that package's copyright file. These facts come from dpkg;
// for another system the list has only the files' names, which end with their versions.
#pragma once

#include "nodecore/admin/bundle/bundle_file.h"
#include "nodecore/admin/bundle/system_root.h"

#include <stop_token>

namespace ringmaster {

QList<BundleFile> licencesOfBundle(const QString& listName, const QList<BundleFile>& content,
                                   const SystemRoot& root, const std::stop_token& stop);

} // namespace ringmaster
