// SPDX-License-Identifier: GPL-3.0-or-later
// Writes and reads the .tar.gz of a bundle. The format is ustar (POSIX.1-2017, pax), without times and
// owners, so equal files give equal bytes.
#pragma once

#include "nodecore/base/result.h"

#include <QStringList>

#include <stop_token>

namespace ringmaster {

struct BundleFile {
    enum class Kind {
        Data,
        Executable,
        Program, // an executable that is packed without its symbols and debug information
    };
    QString name;            // in the archive; at most 100 bytes
    QString source = {};     // the file of this machine that has the content
    QByteArray content = {}; // if there is no source
    Kind kind = Kind::Data;
};

// Replaces `path` only if all is written. Uses all cores.
[[nodiscard]] Result<void> writeBundleArchive(const QString& path, const QList<BundleFile>& files,
                                              const std::stop_token& stop);

struct BundleListing {
    QStringList names;
    QByteArray description; // the content of bundleDescriptionName
    qint64 unpackedBytes = 0;
};

inline constexpr QLatin1StringView bundleDescriptionName{"bundle.txt"};

// Reads the whole archive, so it finds a file that is cut or damaged. Returns nothing then.
std::optional<BundleListing> listBundleArchive(const QString& path);

} // namespace ringmaster
