// SPDX-License-Identifier: GPL-3.0-or-later
// The file node.pid. It stores the identity of a node's process for the next program that watches the node.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/os/process_identity.h"

namespace ringmaster {

struct PidFile {
    ProcessIdentity process;
    bool stopping = false; // a program has asked the process to stop, so its end is expected
    bool isKilled = false; // a program has killed the process on purpose

    // nullopt if the file is missing or invalid, or was copied together with its folder: then it names the
    // process of the original folder.
    static std::optional<PidFile> read(const QString& path);
    // Replaces the file atomically.
    [[nodiscard]] Result<void> write(const QString& path) const;
};

// True if the last process of the node in this folder was killed on purpose.
bool wasKilledIn(const QString& nodeFolder);

} // namespace ringmaster
