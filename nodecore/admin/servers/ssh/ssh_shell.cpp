// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/ssh_shell.h"

#include "nodecore/admin/servers/ssh/jump_host_gate.h"
#include "nodecore/admin/servers/ssh/ssh.h"
#include "nodecore/admin/servers/ssh/ssh_master.h"
#include "nodecore/admin/servers/ssh/ssh_session.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/io/httpclient/tunnels.h"

#include <map>

namespace ringmaster {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr std::chrono::minutes pollPauseAfterRefusal{5};

class SshShell final : public ServerShell {
public:
    explicit SshShell(SshSettings settings)
        : m_configFile(std::move(settings.configFile))
        , m_jumpHostPause(settings.jumpHostPause)
        , m_answers(std::move(settings.ask), std::move(settings.tell))
    {}
    ~SshShell() override
    {
        for (const auto& [node, tunnel] : m_tunnels)
            tunnels::remove(node, tunnel.port);
    }
    Q_DISABLE_COPY_MOVE(SshShell)

    Result<QString> run(const ShellCall& call) override;
    Result<void> openTunnel(const QString& server, const QUrl& node, std::stop_token stop) override;
    void closeTunnel(const QUrl& node) override;
    QString jumpHostOf(const QString& server, std::stop_token stop) override;
    QString hostNameOf(const QString& server, const std::stop_token& stop) override;

private:
    using SharedMaster = std::shared_ptr<SshMaster>;
    struct Server {
        Result<SharedMaster> lastLogin; // null before the first one
        int logins = 0;                 // that have ended, and were not stopped
        bool isLoggingIn = false;
        int sessions = 0;
        QDeadlineTimer nextPoll;      // after a refused login
        JumpHostGate* gate = nullptr; // of the last login; null for a direct one
    };
    struct Tunnel {
        std::weak_ptr<SshMaster> master;
        quint16 port = 0;
    };

    Result<SshRoute> routeTo(const QString& server, const std::stop_token& stop);
    Result<SharedMaster> masterOf(const QString& server, const std::stop_token& stop);
    Result<SharedMaster> logIn(const QString& server, const std::stop_token& stop);
    SshSessionEnd runCounted(const SshMaster& master, const ShellCall& call);
    void dropIfIdle(const QString& server, const SharedMaster& master);
    static void endTunnel(const QUrl& node, const Tunnel& tunnel);

    const QString m_configFile;
    const std::chrono::seconds m_jumpHostPause;
    SshAnswers m_answers;
    std::mutex m_mutex; // guards the rest
    std::condition_variable_any m_changed;
    std::unique_ptr<SshFolder> m_folder; // made by the first call, and never replaced
    std::map<QString, Server> m_servers;
    std::map<QString, JumpHostGate> m_gates; // by SshRoute::proxyKey()
    std::map<QUrl, Tunnel> m_tunnels;        // by origin
};

Result<SshRoute> SshShell::routeTo(const QString& server, const std::stop_token& stop)
{
    if (const Result<void> valid = checkServer(server); !valid)
        return std::unexpected(valid.error());
    if (const std::scoped_lock lock(m_mutex); !m_folder) {
        auto folder = SshFolder::make();
        if (!folder)
            return std::unexpected(folder.error());
        m_folder = std::move(*folder);
    }
    return findSshRoute(*m_folder, server, m_configFile, stop);
}

Result<SshShell::SharedMaster> SshShell::logIn(const QString& server, const std::stop_token& stop)
{
    const Result<SshRoute> route = routeTo(server, stop);
    if (!route)
        return std::unexpected(route.error());
    if (route->proxy.isEmpty())
        return SshMaster::logIn(
            *m_folder, m_answers, *route, [](const SshLog&) {}, stop);
    std::unique_lock lock(m_mutex);
    JumpHostGate& gate =
        m_gates.try_emplace(route->proxyKey(), route->jumpHosts(), m_jumpHostPause).first->second;
    m_servers[server].gate = &gate;
    lock.unlock();
    return gate.enter(server, stop).and_then([&] {
        const auto observe = [&](const SshLog& log) { gate.observe(server, log); };
        Result<SharedMaster> master = SshMaster::logIn(*m_folder, m_answers, *route, observe, stop);
        gate.leave(server, master || stop.stop_requested() ? std::nullopt : std::optional(master.error()));
        return master;
    });
}

// Callers that come during a login share its result. If its caller is stopped, the next one logs in.
Result<SshShell::SharedMaster> SshShell::masterOf(const QString& server, const std::stop_token& stop)
{
    std::unique_lock lock(m_mutex);
    Server& state = m_servers[server];
    const int loginsBefore = state.logins;
    if (!m_changed.wait(lock, stop, [&state] { return !state.isLoggingIn; }) || stop.stop_requested())
        return std::unexpected(sshStopped(server));
    if (state.lastLogin ? *state.lastLogin && (*state.lastLogin)->isAlive() : state.logins != loginsBefore)
        return state.lastLogin;
    state.isLoggingIn = true;
    lock.unlock();
    Result<SharedMaster> master = logIn(server, stop);
    lock.lock();
    state.isLoggingIn = false;
    if (master || !stop.stop_requested()) {
        state.lastLogin = master;
        ++state.logins;
        const bool isRefused =
            m_answers.isPaused(server) || (state.gate != nullptr && state.gate->isRefusing());
        state.nextPoll = !master && isRefused ? QDeadlineTimer(pollPauseAfterRefusal) : QDeadlineTimer();
    }
    m_changed.notify_all();
    return master;
}

SshSessionEnd SshShell::runCounted(const SshMaster& master, const ShellCall& call)
{
    // sshd allows ten sessions by default (MaxSessions), and frees one a moment after its end.
    constexpr int mostSessions = 8;
    std::unique_lock lock(m_mutex);
    int& sessions = m_servers[call.server].sessions;
    if (!m_changed.wait_for(lock, call.stop, call.timeout, [&sessions] { return sessions < mostSessions; }))
        return {
            std::unexpected(call.stop.stop_requested() ? sshStopped(call.server) : sshTimedOut(call.server))};
    ++sessions;
    lock.unlock();
    SshSessionEnd end = runSshSession(master, call);
    lock.lock();
    --sessions;
    m_changed.notify_all();
    return end;
}

// A script that was given up keeps its session for as long as it runs. Only a new login frees those.
void SshShell::dropIfIdle(const QString& server, const SharedMaster& master)
{
    const std::scoped_lock lock(m_mutex);
    if (Server& state = m_servers[server]; state.sessions == 0 && state.lastLogin == master)
        state.lastLogin = nullptr;
}

Result<QString> SshShell::run(const ShellCall& call)
{
    constexpr int refusalsBeforeNewLogin = 10;
    std::optional<QDeadlineTimer> deadline;
    bool mayLogInAgain = true;
    if (const std::scoped_lock lock(m_mutex); call.isPoll && !m_servers[call.server].nextPoll.hasExpired())
        return std::unexpected(m_servers[call.server].lastLogin.error());
    for (int refusals = 0;;) {
        const Result<SharedMaster> master = masterOf(call.server, call.stop);
        if (!master)
            return std::unexpected(master.error());
        if (!deadline)
            deadline.emplace(call.timeout);
        const QDeadlineTimer soon(3s);
        const SshSessionEnd end = runCounted(**master, call);
        if (end.reach == SshSessionEnd::Reach::Sent || deadline->hasExpired() ||
            !pauseUnlessStopped(100ms, call.stop))
            return end.output;
        if (end.reach == SshSessionEnd::Reach::Refused) {
            if (++refusals == refusalsBeforeNewLogin)
                dropIfIdle(call.server, *master);
            continue;
        }
        // A server that has restarted resets the old connection at its next use. After a long silence, a new
        // login would only delay the error.
        if ((*master)->isAlive() || soon.hasExpired() || !std::exchange(mayLogInAgain, false))
            return end.output;
    }
}

Result<void> SshShell::openTunnel(const QString& server, const QUrl& node, std::stop_token stop)
{
    if (!isNodeUrl(node))
        return failure(ErrorCode::Malformed, u"\"%1\" is not the address of a node."_s.arg(node.toString()));
    const Result<SharedMaster> master = masterOf(server, stop);
    if (!master)
        return std::unexpected(master.error());
    const QUrl origin = originOf(node);
    const auto stands = [&] {
        return m_tunnels.contains(origin) && m_tunnels[origin].master.lock() == *master;
    };
    if (const std::scoped_lock lock(m_mutex); stands())
        return {};
    const Result<quint16> port = (*master)->forward(origin, stop);
    if (!port)
        return std::unexpected(port.error());
    Tunnel spare{*master, *port};
    if (const std::scoped_lock lock(m_mutex); !stands()) {
        tunnels::add(origin, *port);
        std::swap(spare, m_tunnels[origin]);
    }
    endTunnel(origin, spare);
    return {};
}

void SshShell::closeTunnel(const QUrl& node)
{
    std::unique_lock lock(m_mutex);
    const auto entry = m_tunnels.extract(originOf(node));
    lock.unlock();
    if (entry)
        endTunnel(entry.key(), entry.mapped());
}

void SshShell::endTunnel(const QUrl& node, const Tunnel& tunnel)
{
    tunnels::remove(node, tunnel.port);
    if (const SharedMaster master = tunnel.master.lock(); master && master->isAlive())
        master->cancelForward(node, tunnel.port);
}

QString SshShell::jumpHostOf(const QString& server, std::stop_token stop)
{
    const Result<SshRoute> route = routeTo(server, stop);
    return route ? route->jumpHost : QString();
}

QString SshShell::hostNameOf(const QString& server, const std::stop_token& stop)
{
    const Result<SshRoute> route = routeTo(server, stop);
    return route ? route->hostName : QString();
}

} // namespace

std::shared_ptr<ServerShell> makeSshShell(SshSettings settings)
{
    return std::make_shared<SshShell>(std::move(settings));
}

} // namespace ringmaster
