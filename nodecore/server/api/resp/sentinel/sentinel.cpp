// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/sentinel/sentinel.h"

#include "nodecore/engine/node/services.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds sentinelCheckInterval{250};
constexpr qsizetype mostClientHosts = 4096;
// The links that one cut ends are lost within this time. A peer that was lost earlier is probably down.
constexpr std::chrono::seconds spreadOfCut{5};

bool reachesMinority(const Availability& keys)
{
    return 2 * keys.membersUp < keys.membersTotal;
}

} // namespace

RespSentinel::RespSentinel(const NodeHealth& node)
    : m_node(node)
{
    connect(&m_checks, &QTimer::timeout, this, &RespSentinel::check);
}

void RespSentinel::announce(HostPort address, Peers peers)
{
    m_address = std::move(address);
    m_peers = std::move(peers);
}

void RespSentinel::announceStop()
{
    m_isStopping = true;
    check();
}

QString RespSentinel::masterName() const
{
    return m_node.config().cluster;
}

std::vector<SentinelPeer> RespSentinel::peers() const
{
    return m_peers ? m_peers() : std::vector<SentinelPeer>();
}

std::optional<QString> RespSentinel::whyNoMaster() const
{
    if (m_isStopping)
        return u"it is about to stop"_s;
    if (m_node.state() != MemberState::Ready)
        return u"it is %1"_s.arg(nameOf(m_node.state()));
    if (!m_node.isServing())
        return u"it does not serve, and its /health says why"_s;
    // If the node reaches most members, no other node serves more keys, and clients keep what still works.
    const Availability keys = m_node.availability();
    if (!keys.isWhole() && reachesMinority(keys))
        return u"it reaches only %1 of %2 members, and lacks a quorum"_s.arg(keys.membersUp)
            .arg(keys.membersTotal);
    return std::nullopt;
}

std::optional<HostPort> RespSentinel::nextSubstitute()
{
    std::vector<SentinelPeer> likely = peers();
    if (likely.empty())
        return std::nullopt;
    // In a minority, the peers that this node reaches are cut off too.
    if (reachesMinority(m_node.availability()) && !likely.back().isReachable)
        std::erase_if(likely, [](const SentinelPeer& peer) { return peer.isReachable; });
    std::erase_if(likely, [best = likely.front()](const SentinelPeer& peer) {
        return peer.isReachable != best.isReachable ||
               peer.unreachableFor > best.unreachableFor + spreadOfCut;
    });
    return likely[m_substitutesNamed++ % likely.size()].address;
}

void RespSentinel::noteClient(const QHostAddress& host)
{
    if (m_clientHosts.size() < mostClientHosts)
        m_clientHosts.insert(host);
    watch();
    m_wasMaster = true;
}

bool RespSentinel::hasClientOn(const QHostAddress& host) const
{
    return m_clientHosts.size() == mostClientHosts || m_clientHosts.contains(host);
}

void RespSentinel::watch()
{
    if (m_checks.isActive())
        return;
    m_wasMaster = !whyNoMaster();
    m_checks.start(sentinelCheckInterval);
}

void RespSentinel::check()
{
    const bool isMaster = !whyNoMaster();
    if (isMaster)
        callClientsOfLostPeers();
    if (isMaster == m_wasMaster)
        return;
    m_wasMaster = isMaster;
    const QString master = u"master %1 %2 %3"_s.arg(masterName(), m_address.host).arg(m_address.port);
    Q_EMIT published(isMaster ? "-sdown" : "+sdown", master.toUtf8());
    if (isMaster)
        return;
    if (const std::optional<HostPort> substitute = nextSubstitute())
        publishSwitch(m_address, *substitute);
    Q_EMIT resigned();
    m_clientHosts.clear();
}

// Jedis leaves its node only at this message, which a node that is dead or hangs cannot send.
void RespSentinel::callClientsOfLostPeers()
{
    const QSet<QString> known = std::exchange(m_lost, {});
    for (const SentinelPeer& peer : peers()) {
        if (peer.isReachable)
            continue;
        m_lost.insert(peer.address.toString());
        if (!known.contains(peer.address.toString()))
            publishSwitch(peer.address, m_address);
    }
}

void RespSentinel::publishSwitch(const HostPort& from, const HostPort& to)
{
    const QString message = u"%1 %2 %3 %4 %5"_s.arg(masterName(), from.host, QString::number(from.port),
                                                    to.host, QString::number(to.port));
    Q_EMIT published(switchMasterChannel.toByteArray(), message.toUtf8());
}

} // namespace ringmaster
