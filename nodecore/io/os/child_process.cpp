// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/child_process.h"

#include "nodecore/io/os/exec_strings.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QScopeGuard>

#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds childGraceTime{500};
constexpr int childExitPollMs = 1;
constexpr int signalExitBase = 128;
constexpr qsizetype longestChildOutput = qsizetype{1024} * 1024;

// Returns 0 or an error number.
int spawnInSession(const ChildCommand& command, const std::array<int, 3>& streams, int& pid)
{
    posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    for (int stream = 0; stream <= STDERR_FILENO; ++stream)
        ::posix_spawn_file_actions_adddup2(&actions, streams.at(static_cast<size_t>(stream)), stream);
    if (!command.errorFile.isEmpty())
        ::posix_spawn_file_actions_addopen(&actions, STDERR_FILENO,
                                           QFile::encodeName(command.errorFile).constData(),
                                           O_WRONLY | O_CREAT | O_APPEND, S_IRUSR | S_IWUSR);
    ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);

    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    sigset_t signalSet;
    ::sigemptyset(&signalSet);
    ::posix_spawnattr_setsigmask(&attributes, &signalSet);
    ::sigfillset(&signalSet);
    ::posix_spawnattr_setsigdefault(&attributes, &signalSet);
    ::posix_spawnattr_setflags(&attributes,
                               POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);

    const int error = ::posix_spawn(&pid, QFile::encodeName(command.program).constData(), &actions,
                                    &attributes, ExecStrings(command.words).pointers(),
                                    ExecStrings(command.environment.toStringList()).pointers());
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&actions);
    return error;
}

} // namespace

Result<std::unique_ptr<ChildProcess>> ChildProcess::start(const ChildCommand& command)
{
    const auto failed = [&command](int error) {
        return failure(ErrorCode::Unavailable, QStringLiteral("The program %1 cannot be started: %2.")
                                                   .arg(command.program, qt_error_string(error)));
    };
    std::unique_ptr<ChildProcess> child(new ChildProcess);
    std::array<int, 3> childEnds{-1, -1, -1};
    const auto closeChildEnds = qScopeGuard([&childEnds] {
        for (const int end : childEnds) {
            if (end >= 0)
                ::close(end);
        }
    });
    // Sockets instead of pipes, because a write to a socket can do without SIGPIPE.
    for (size_t stream = 0; stream < childEnds.size(); ++stream) {
        std::array<int, 2> ends{};
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
            return failed(errno);
        child->m_sockets.at(stream) = ends[0];
        childEnds.at(stream) = ends[1];
    }
    int pid = 0;
    if (const int error = spawnInSession(command, childEnds, pid); error != 0)
        return failed(error);
    child->m_pid = pid;
    return child;
}

ChildProcess::~ChildProcess()
{
    if (m_pid > 0) {
        // The child is reaped only here, so no other process can have its number yet.
        ::kill(-m_pid, SIGTERM);
        const QDeadlineTimer deadline(childGraceTime);
        while (!exitCode() && !deadline.hasExpired())
            ::poll(nullptr, 0, childExitPollMs);
        ::kill(-m_pid, SIGKILL);
        while (::waitpid(m_pid, nullptr, 0) < 0 && errno == EINTR) {
        }
    }
    for (size_t stream = 0; stream < m_sockets.size(); ++stream)
        closeStream(stream);
}

std::optional<int> ChildProcess::exitCode() const
{
    siginfo_t info{};
    if (::waitid(P_PID, static_cast<id_t>(m_pid), &info, WEXITED | WNOHANG | WNOWAIT) != 0)
        return signalExitBase; // the system has reaped the child, because this process ignores SIGCHLD
    if (info.si_pid == 0)
        return std::nullopt;
    return info.si_code == CLD_EXITED ? info.si_status : signalExitBase + info.si_status;
}

bool ChildProcess::isFinished() const
{
    return m_sockets[STDOUT_FILENO] < 0 && m_sockets[STDERR_FILENO] < 0 && exitCode();
}

void ChildProcess::exchange(ChildStreams& streams, std::chrono::milliseconds longest)
{
    if (!acceptsInput())
        streams.input.clear();
    std::array<pollfd, 3> polled{{{streams.input.isEmpty() ? -1 : m_sockets[STDIN_FILENO], POLLOUT, 0},
                                  {m_sockets[STDOUT_FILENO], POLLIN, 0},
                                  {m_sockets[STDERR_FILENO], POLLIN, 0}}};
    const bool isEnding = m_sockets[STDOUT_FILENO] < 0 && m_sockets[STDERR_FILENO] < 0;
    if (::poll(polled.data(), polled.size(),
               isEnding ? childExitPollMs : static_cast<int>(longest.count())) <= 0)
        return;
    if (polled[STDIN_FILENO].revents != 0) {
        const ssize_t sent = ::send(m_sockets[STDIN_FILENO], streams.input.constData(),
                                    static_cast<size_t>(streams.input.size()), MSG_DONTWAIT | MSG_NOSIGNAL);
        if (sent >= 0)
            streams.input.remove(0, sent);
        else if (errno != EAGAIN && errno != EINTR)
            closeInput();
    }
    if (polled[STDOUT_FILENO].revents != 0)
        readStream(STDOUT_FILENO, streams.output);
    if (polled[STDERR_FILENO].revents != 0)
        readStream(STDERR_FILENO, streams.errors);
}

void ChildProcess::closeInput()
{
    closeStream(STDIN_FILENO);
}

void ChildProcess::closeStream(size_t stream)
{
    if (const int socket = std::exchange(m_sockets.at(stream), -1); socket >= 0)
        ::close(socket);
}

void ChildProcess::readStream(size_t stream, QByteArray& buffer)
{
    QByteArray bytes(qsizetype{64} * 1024, Qt::Uninitialized);
    const ssize_t count =
        ::recv(m_sockets.at(stream), bytes.data(), static_cast<size_t>(bytes.size()), MSG_DONTWAIT);
    if (count > 0)
        buffer.append(bytes.constData(), count);
    else if (count == 0 || (errno != EAGAIN && errno != EINTR))
        closeStream(stream);
}

ChildOutcome runChild(const ChildCommand& command, std::chrono::seconds timeout, const std::stop_token& stop)
{
    const auto child = ChildProcess::start(command);
    if (!child)
        return {.exitCode = std::nullopt, .output = {}, .errors = child.error().message};
    (*child)->closeInput();
    ChildStreams streams;
    const QDeadlineTimer deadline(timeout);
    while (!(*child)->isFinished() && !deadline.hasExpired() && !stop.stop_requested() &&
           streams.output.size() + streams.errors.size() < longestChildOutput)
        (*child)->exchange(streams, std::chrono::milliseconds(50));
    return {.exitCode = (*child)->exitCode(),
            .output = QString::fromUtf8(streams.output),
            .errors = QString::fromUtf8(streams.errors)};
}

} // namespace ringmaster
