// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/jump_host_gate.h"

#include "nodecore/admin/servers/ssh/ssh.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// By default sshd begins to drop connections when ten wait for their login (MaxStartups).
constexpr int loginsThroughOneProxy = 8;
constexpr std::chrono::seconds waitForJumpHostPacket{5};
constexpr std::chrono::seconds jumpHostStaysOpen{30};
constexpr std::chrono::milliseconds jumpHostCheckInterval{100};

} // namespace

JumpHostGate::JumpHostGate(int jumpHosts, std::chrono::seconds pause)
    : m_jumpHosts(jumpHosts)
    , m_pause(pause)
{}

bool JumpHostGate::isOpen() const
{
    return m_jumpHosts == 0 || !m_open.hasExpired() ||
           (m_trial && !m_trial->isAtJumpHost && m_trial->firstPacket.hasExpired());
}

Result<void> JumpHostGate::enter(const QString& server, const std::stop_token& stop)
{
    std::unique_lock lock(m_mutex);
    while (!stop.stop_requested()) {
        if (!m_refusing.hasExpired() && m_refusal.code == ErrorCode::Foreign) // its changed host key
            return std::unexpected(m_refusal);
        if (!m_refusing.hasExpired())
            return failure(m_refusal.code, u"%1 was not tried. %2"_s.arg(server, m_refusal.message));
        if (m_logins < loginsThroughOneProxy && (isOpen() || !m_trial)) {
            if (!isOpen())
                m_trial = Trial{.server = server, .firstPacket = QDeadlineTimer(waitForJumpHostPacket)};
            ++m_logins;
            return {};
        }
        m_changed.wait_for(lock, jumpHostCheckInterval);
    }
    return std::unexpected(sshStopped(server));
}

void JumpHostGate::observe(const QString& server, const SshLog& log)
{
    const std::scoped_lock lock(m_mutex);
    if (!m_trial || m_trial->server != server)
        return;
    if (log.hasReachedServer || log.passedJumpHosts >= m_jumpHosts) {
        m_trial.reset();
        m_open.setRemainingTime(jumpHostStaysOpen);
        m_changed.notify_all();
    } else {
        m_trial->isAtJumpHost = log.reachedJumpHosts > log.passedJumpHosts || isRefusalBySsh(log.messages);
    }
}

void JumpHostGate::leave(const QString& server, const std::optional<Error>& failure)
{
    const std::scoped_lock lock(m_mutex);
    --m_logins;
    m_changed.notify_all();
    if (!m_trial || m_trial->server != server)
        return;
    if (failure && m_trial->isAtJumpHost) {
        m_refusal = *failure;
        m_refusing.setRemainingTime(m_pause);
    }
    m_trial.reset();
}

bool JumpHostGate::isRefusing()
{
    const std::scoped_lock lock(m_mutex);
    return !m_refusing.hasExpired();
}

} // namespace ringmaster
