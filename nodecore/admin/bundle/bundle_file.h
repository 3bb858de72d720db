// SPDX-License-Identifier: GPL-3.0-or-later
// One entry of a bundle, before it is packed.
#pragma once

#include <QByteArray>
#include <QString>

namespace ringmaster {

struct BundleFile {
    enum class Kind {
        Data,
        Executable,
        Program,      // an executable that is packed without its symbols and debug information
        Loader,       // an executable that is packed without its use of the system's list of preloads
        Link,         // `content` is the target
        SharedFolder, // an empty folder that every user may write, like /tmp
    };
    QString name;            // in the archive
    QString source = {};     // the file of this machine that has the content
    QByteArray content = {}; // if there is no source
    Kind kind = Kind::Data;
};

// Has the lines "version", "commit" and "architecture".
inline constexpr QLatin1StringView bundleDescriptionName{"bundle.txt"};
// Has the name of each file that a server needs, in the order of the archive.
inline constexpr QLatin1StringView bundleIndexName{"files.txt"};

} // namespace ringmaster
