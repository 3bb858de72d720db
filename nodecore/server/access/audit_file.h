// SPDX-License-Identifier: GPL-3.0-or-later
// Appends lines to a file on a thread of its own, so that a slow or full disk never blocks the caller.
//
// The file is opened for each group of lines, with mode 0600 if it is new. So it can be renamed or removed at
// any time, and no signal is needed. Lines that cannot be written wait, and are tried again each second.
#pragma once

#include "nodecore/base/result.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace ringmaster {

class AuditFile {
public:
    // Creates the file if it is missing. Returns Malformed if it cannot be appended to.
    [[nodiscard]] static Result<void> probe(const QString& path);

    // warn: called on the file's thread when writing begins to fail.
    AuditFile(QString path, std::function<void(const QString& why)> warn);
    // Writes the waiting lines, if the file takes them.
    ~AuditFile();

    // Returns false, and drops the lines, if mostWaiting bytes are waiting already. Thread-safe.
    [[nodiscard]] bool append(const QByteArray& lines, qsizetype mostWaiting);

private:
    void run();

    const QString m_path;
    const std::function<void(const QString&)> m_warn;

    std::mutex m_mutex; // guards the next three members
    QByteArray m_waiting;
    qsizetype m_beingWritten = 0;
    bool m_isEnding = false;

    std::condition_variable m_wake;
    std::thread m_thread;
};

} // namespace ringmaster
