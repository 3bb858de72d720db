// SPDX-License-Identifier: GPL-3.0-or-later
// Writes and reads the .tar.gz of a bundle. The archive has no owners and one fixed time, so equal files give
// equal bytes.
#pragma once

#include "nodecore/admin/bundle/bundle_file.h"
#include "nodecore/base/result.h"

#include <QStringList>

#include <functional>
#include <stop_token>

namespace ringmaster {

// Takes the next bytes of an archive. Returns false to give up.
using ArchiveSink = std::function<bool(QByteArrayView)>;

// Writes a plain tar.
[[nodiscard]] Result<void> writeTar(const QList<BundleFile>& files, const ArchiveSink& sink,
                                    const std::stop_token& stop = {});

enum class Compression {
    None,
    QuickGzip, // while a user waits
    SmallGzip, // for what is published: 3 % smaller, in six times the time
};

// Replaces `path` only if all is written. Gzip uses all cores.
[[nodiscard]] Result<void> writeBundleArchive(const QString& path, const QList<BundleFile>& files,
                                              Compression compression, const std::stop_token& stop = {});

struct BundleListing {
    QStringList names;
    QByteArray description; // the content of bundleDescriptionName
    qint64 unpackedBytes = 0;
};

// Reads the whole .tar.gz, so it finds a file that is cut or damaged. Returns nothing then.
std::optional<BundleListing> listBundleArchive(const QString& path);

} // namespace ringmaster
