// SPDX-License-Identifier: GPL-3.0-or-later
// A child process for code that blocks and has no event loop. Unlike a QProcess it belongs to no thread: any
// thread may use it, one at a time.
//
// The child leads a session of its own, so it has no terminal, and the terminal's Ctrl-C does not reach it.
// It inherits no descriptor and no ignored signal.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/os/callers_environment.h"

#include <QProcessEnvironment>
#include <QStringList>

#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <stop_token>

namespace ringmaster {

struct ChildCommand {
    QString program;   // a path
    QStringList words; // the program's name, then its arguments
    QProcessEnvironment environment = callersEnvironment();
    QString errorFile = {}; // standard error is appended to this file; empty: exchange() reads it
};

// The buffers of a child's standard streams.
struct ChildStreams {
    QByteArray input; // not yet written
    QByteArray output;
    QByteArray errors;
};

class ChildProcess {
public:
    [[nodiscard]] static Result<std::unique_ptr<ChildProcess>> start(const ChildCommand& command);
    // Ends the child and its process group.
    ~ChildProcess();
    Q_DISABLE_COPY_MOVE(ChildProcess)

    qint64 pid() const { return m_pid; }
    // Nothing while the child runs; 128 and the signal's number if a signal has ended it.
    std::optional<int> exitCode() const;
    // The child has ended, and exchange() has read all that it wrote.
    bool isFinished() const;

    // Waits up to `longest` until a stream is ready, then writes and reads once. Drops input that the child
    // no longer accepts.
    void exchange(ChildStreams& streams, std::chrono::milliseconds longest);
    // The child also sees the end of its input when this process ends in any way.
    void closeInput();
    bool acceptsInput() const { return m_sockets[0] >= 0; }

private:
    ChildProcess() = default;
    void closeStream(size_t stream);
    void readStream(size_t stream, QByteArray& buffer);

    int m_pid = 0;
    std::array<int, 3> m_sockets{-1, -1, -1}; // by the child's descriptor; -1 if closed
};

struct ChildOutcome {
    std::optional<int> exitCode; // nothing if the child has not started, or was given up
    QString output;
    QString errors; // or why the child has not started
};

// Runs a command without input to its end. Gives it up after the timeout, a stop, or 1 MiB of output.
ChildOutcome runChild(const ChildCommand& command, std::chrono::seconds timeout, const std::stop_token& stop);

} // namespace ringmaster
