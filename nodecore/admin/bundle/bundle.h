// SPDX-License-Identifier: GPL-3.0-or-later
// ringnode and ringctl with their loader, libraries and plugins, as one .tar.gz that runs on any Linux of its
// architecture, from any folder and without root. It unpacks to bin/ringnode, bin/ringctl and other files.
#pragma once

#include "nodecore/base/result.h"

#include <stop_token>

namespace ringmaster {

struct Bundle {
    QString file;
    QString id;      // "0.2.0-1a2b3c4d5e6f": equal for equal content, and safe as the name of a folder
    QString version; // "0.2.0"
    QString commit;  // of its ringnode, as buildName() returns it; empty in the bundles of earlier releases
    QString architecture; // as "uname -m" prints it
    QString checksum;     // SHA-256 of the file, in hexadecimal
    qint64 bytes = 0;
    qint64 unpackedBytes = 0;
};

// Packs the two programs of a folder, or returns the bundle from the user's cache. Blocks for seconds.
// programFolder: empty for the programs beside this one, or in PATH. It may be an unpacked bundle.
[[nodiscard]] Result<Bundle> makeBundle(const QString& programFolder, std::stop_token stop = {});
// Describes a bundle that was made earlier or elsewhere. Fails with Malformed if the file is none.
[[nodiscard]] Result<Bundle> readBundle(const QString& file);

} // namespace ringmaster
