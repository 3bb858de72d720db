// SPDX-License-Identifier: GPL-3.0-or-later
// Identifies a process beyond its pid, because the system reuses pids.
#pragma once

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

} // namespace ringmaster
