// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/guarded_command.h"

#include "nodecore/io/os/callers_environment.h"
#include "nodecore/io/os/exec_strings.h"

#include <QScopeGuard>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

std::atomic<int> socketOfGuard = -1; // a signal handler can only reach globals

void sendToGuard(int socket, const command_guard::Order& order)
{
    ::send(socket, &order, sizeof order, MSG_DONTWAIT | MSG_NOSIGNAL);
}

// A terminal signals the whole process group, except that a hangup reaches only the leader of the session.
void forwardToCommand(int number, siginfo_t* info, void*)
{
    const int error = errno;
    if (info->si_code != SI_KERNEL || (number == SIGHUP && ::getsid(0) == ::getpid()))
        sendToGuard(socketOfGuard, {.signal = number});
    errno = error;
}

// -1 restores the default. A signal that is ignored, as under nohup, stays so.
void forwardSignalsTo(int socket)
{
    socketOfGuard = socket;
    struct sigaction action = {};
    if (socket >= 0) {
        action.sa_sigaction = forwardToCommand;
        action.sa_flags = SA_SIGINFO | SA_RESTART;
    }
    for (const int number : {SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGUSR1, SIGUSR2}) {
        struct sigaction present = {};
        if (::sigaction(number, nullptr, &present) == 0 && present.sa_handler != SIG_IGN)
            ::sigaction(number, &action, nullptr);
    }
}

std::unexpected<Error> guardNotStarted()
{
    const QString why = qt_error_string(errno);
    return failure(ErrorCode::Unavailable, u"The command cannot be started: %1."_s.arg(why));
}

} // namespace

Result<std::unique_ptr<GuardedCommand>> GuardedCommand::start(const QStringList& words,
                                                              const QString& variable, Deadlines deadlines)
{
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0)
        return guardNotStarted();
    const ExecStrings arguments(words);
    ExecStrings environment(QStringList{variable});
    const QByteArray replaced = variable.first(variable.indexOf(u'=') + 1).toUtf8();
    for (const QByteArray& entry : callersVariables()) {
        if (!entry.startsWith(replaced))
            environment.append(entry);
    }
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    sigset_t all;
    sigset_t before;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &before);
    const auto unblock = qScopeGuard([&before] { ::pthread_sigmask(SIG_SETMASK, &before, nullptr); });
    const pid_t guard = ::fork();
    if (guard <= 0)
        ::close(ends[0]);
    if (guard == 0)
        command_guard::run({.socket = ends[1],
                            .words = arguments.pointers(),
                            .environment = environment.pointers(),
                            .deadlines = deadlines});
    ::close(ends[1]);
    if (guard < 0)
        return guardNotStarted();
    return std::unique_ptr<GuardedCommand>(new GuardedCommand(guard, ends[0]));
}

GuardedCommand::GuardedCommand(int guard, int socket)
    : m_guard(guard)
    , m_socket(socket)
{
    forwardSignalsTo(socket);
}

GuardedCommand::~GuardedCommand()
{
    forwardSignalsTo(-1);
    ::close(m_socket);
    while (::waitpid(m_guard, nullptr, 0) < 0 && errno == EINTR) {
    }
}

void GuardedCommand::setDeadlines(Deadlines deadlines) const
{
    sendToGuard(m_socket, {.deadlines = deadlines});
}

GuardedCommand::Outcome GuardedCommand::finish() const
{
    Outcome outcome;
    ssize_t bytes = 0;
    // If the guard has left an order unread, ECONNRESET comes before its packet.
    do {
        bytes = ::recv(m_socket, &outcome, sizeof outcome, 0);
    } while (bytes < 0 && (errno == EINTR || errno == ECONNRESET));
    if (bytes > 0)
        return outcome;
    while (command_guard::signalDescendants(SIGKILL))
        ::poll(nullptr, 0, 10);
    return {.exitCode = 128 + SIGKILL};
}

} // namespace ringmaster
