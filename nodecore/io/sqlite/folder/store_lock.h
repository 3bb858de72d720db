// SPDX-License-Identifier: GPL-3.0-or-later
// Prevents a second store, in this or another process, from using the same data folder.
//
// Uses flock(2) on a file beside the database, which the kernel releases when the process ends for any
// reason. (A file with a process id would not work: after a restart in a container another process may have
// this id.)
#pragma once

#include "nodecore/base/result.h"

#include <memory>

namespace ringmaster {

class StoreLock {
public:
    // Returns Conflict if another store has the lock.
    [[nodiscard]] static Result<std::unique_ptr<StoreLock>> take(const QString& path);
    ~StoreLock();
    StoreLock(const StoreLock&) = delete;
    StoreLock& operator=(const StoreLock&) = delete;

private:
    explicit StoreLock(int fd)
        : m_fd(fd)
    {}
    int m_fd;
};

} // namespace ringmaster
