// SPDX-License-Identifier: GPL-3.0-or-later
// Identifies a process beyond its pid, because the system reuses pids. PidFile stores the identity for the
// next program that watches the node.
#pragma once

#include "nodecore/base/result.h"

#include <QString>

#include <optional>

namespace ringmaster {

struct ProcessIdentity {
    qint64 pid = 0;
    quint64 startTicks = 0; // field 22 of /proc/<pid>/stat
    QString boot;           // /proc/sys/kernel/random/boot_id

    friend bool operator==(const ProcessIdentity&, const ProcessIdentity&) = default;
};

// The identity of a running process. nullopt if there is none with this pid, or if it is a zombie.
std::optional<ProcessIdentity> identityOf(qint64 pid);
// Whether SIGSTOP has suspended the process.
bool isSuspended(const ProcessIdentity& process);
bool isRunning(const ProcessIdentity& process);

// The file node.pid.
struct PidFile {
    ProcessIdentity process;
    bool stopping = false; // a program has asked the process to stop, so its end is expected

    // nullopt if the file is missing or invalid, or was copied together with its folder: then it names the
    // process of the original folder.
    static std::optional<PidFile> read(const QString& path);
    // Replaces the file atomically.
    [[nodiscard]] Result<void> write(const QString& path) const;
};

} // namespace ringmaster
