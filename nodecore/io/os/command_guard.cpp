// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/command_guard.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <map>
#include <optional>
#include <poll.h>
#include <string>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace ringmaster::command_guard {

namespace {

// Between SIGTERM and SIGKILL, after the command's first process or the owner has ended.
constexpr std::chrono::seconds graceTime{5};
// A process may have forked just before its SIGKILL.
constexpr std::chrono::milliseconds killInterval{20};
constexpr int cannotRun = 126;
constexpr int notFound = 127;
constexpr int endedBySignal = 128;

struct Child {
    pid_t pid = 0;
    bool isZombie = false;
};

std::multimap<pid_t, Child> processesByParent()
{
    std::multimap<pid_t, Child> processes;
    DIR* folder = ::opendir("/proc");
    if (!folder)
        return processes;
    while (const dirent* entry = ::readdir(folder)) {
        const auto pid = static_cast<pid_t>(std::strtol(entry->d_name, nullptr, 10));
        const int file =
            pid > 0 ? ::openat(::dirfd(folder), (std::to_string(pid) + "/stat").c_str(), O_RDONLY) : -1;
        if (file < 0)
            continue;
        // "PID (NAME) STATE PARENT ...", where NAME may contain anything.
        std::array<char, 256> line{};
        const char* nameEnd =
            ::read(file, line.data(), line.size() - 1) > 0 ? std::strrchr(line.data(), ')') : nullptr;
        if (nameEnd && std::strlen(nameEnd) > 4)
            processes.emplace(static_cast<pid_t>(std::strtol(nameEnd + 4, nullptr, 10)),
                              Child{pid, nameEnd[2] == 'Z'});
        ::close(file);
    }
    ::closedir(folder);
    return processes;
}

// Prints errno, and returns the exit code for it.
int reportFailedStart(const Start& start)
{
    const int error = errno;
    ::dprintf(STDERR_FILENO, "%s: Cannot run %s: %s.\n", program_invocation_short_name, start.words[0],
              ::strerrordesc_np(error));
    return error == ENOENT ? notFound : cannotRun;
}

[[noreturn]] void becomeCommand(const Start& start, pid_t guard)
{
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != guard)
        ::_exit(cannotRun);
    std::signal(SIGPIPE, SIG_DFL);
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    ::execvpe(start.words[0], start.words, start.environment);
    ::_exit(reportFailedStart(start));
}

int openChildSignals()
{
    std::signal(SIGCHLD, SIG_DFL);
    sigset_t child;
    ::sigemptyset(&child);
    ::sigaddset(&child, SIGCHLD);
    return ::signalfd(-1, &child, SFD_CLOEXEC | SFD_NONBLOCK);
}

class Guard {
public:
    explicit Guard(const Start& start)
        : m_start(start)
    {}

    Outcome run()
    {
        if (bootTimeNow() >= m_deadlines.terminate)
            return {.exitCode = cannotRun, .isStopped = true};
        if (!startCommand())
            return {.exitCode = reportFailedStart(m_start)};
        while (reapChildren()) {
            takeOrders();
            waitUntil(enforceDeadlines());
        }
        return {.exitCode = m_exitCode.value_or(cannotRun), .isStopped = m_isStopped};
    }

private:
    bool startCommand()
    {
        if (m_timer < 0 || m_childSignals < 0 || ::access("/proc/self/stat", R_OK) != 0 ||
            ::prctl(PR_SET_CHILD_SUBREAPER, 1) != 0)
            return false;
        ::prctl(PR_SET_NAME, "command-guard");
        const pid_t self = ::getpid();
        m_command = ::fork();
        if (m_command == 0)
            becomeCommand(m_start, self);
        if (m_command > 0)
            ::setsid(); // after the fork, so that the command keeps the terminal
        return m_command > 0;
    }

    // Returns false when no child is left.
    bool reapChildren()
    {
        signalfd_siginfo pending{};
        [[maybe_unused]] const ssize_t taken = ::read(m_childSignals, &pending, sizeof pending);
        for (int status = 0;;) {
            const pid_t ended = ::waitpid(-1, &status, WNOHANG);
            if (ended <= 0)
                return ended == 0;
            if (ended == m_command && !m_exitCode)
                m_exitCode = WIFEXITED(status) ? WEXITSTATUS(status) : endedBySignal + WTERMSIG(status);
        }
    }

    void takeOrders()
    {
        for (Order order; m_owner >= 0;) {
            const ssize_t bytes = ::recv(m_owner, &order, sizeof order, MSG_DONTWAIT);
            if (bytes < 0 && errno == EAGAIN)
                return;
            if (bytes <= 0)
                m_owner = -1;
            else if (order.signal != 0 && !m_exitCode)
                ::kill(m_command, order.signal);
            else if (order.signal == 0 && (!m_isTerminating || order.deadlines.kill < m_deadlines.kill))
                m_deadlines = order.deadlines;
        }
    }

    // Returns when to call it again.
    BootTime enforceDeadlines()
    {
        const BootTime now = bootTimeNow();
        if (m_exitCode || m_owner < 0)
            m_deadlines = {.terminate = now, .kill = std::min(m_deadlines.kill, now + graceTime)};
        if (!m_isTerminating && now < m_deadlines.terminate)
            return m_deadlines.terminate;
        m_isStopped = m_isStopped || !m_exitCode;
        const bool mustKill = now >= m_deadlines.kill;
        if (mustKill || !m_isTerminating)
            signalDescendants(mustKill ? SIGKILL : SIGTERM);
        m_isTerminating = true;
        return mustKill ? bootTimeNow() + killInterval : m_deadlines.kill;
    }

    // The timeout of poll() would not count a suspension.
    void waitUntil(BootTime time) const
    {
        const itimerspec once{.it_interval = {},
                              .it_value = {time.count() / 1000, time.count() % 1000 * 1'000'000}};
        ::timerfd_settime(m_timer, TFD_TIMER_ABSTIME, &once, nullptr);
        std::array<pollfd, 3> polled{
            {{m_owner, POLLIN, 0}, {m_childSignals, POLLIN, 0}, {m_timer, POLLIN, 0}}};
        ::poll(polled.data(), polled.size(), -1);
    }

    const Start& m_start;
    int m_owner = m_start.socket; // -1 after the owner has ended
    int m_timer = ::timerfd_create(CLOCK_BOOTTIME, TFD_CLOEXEC);
    int m_childSignals = openChildSignals();
    Deadlines m_deadlines = m_start.deadlines;
    pid_t m_command = 0;
    std::optional<int> m_exitCode;
    bool m_isTerminating = false;
    bool m_isStopped = false;
};

} // namespace

void run(const Start& start)
{
    const Outcome outcome = Guard(start).run();
    ::send(start.socket, &outcome, sizeof outcome, MSG_NOSIGNAL);
    ::_exit(0);
}

// Parents come first, so that a shell does not go on to its next command.
bool signalDescendants(int signal)
{
    std::multimap<pid_t, Child> processes = processesByParent();
    bool hasSignalled = false;
    for (std::vector<pid_t> parents{::getpid()}; !parents.empty();) {
        const pid_t parent = parents.back();
        parents.pop_back();
        while (const auto entry = processes.extract(parent)) {
            const Child child = entry.mapped();
            hasSignalled |= ::kill(child.pid, signal) == 0 && !child.isZombie;
            parents.push_back(child.pid);
        }
    }
    return hasSignalled;
}

} // namespace ringmaster::command_guard
