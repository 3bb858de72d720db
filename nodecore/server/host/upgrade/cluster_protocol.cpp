// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/upgrade/cluster_protocol.h"

#include "nodecore/engine/membership/table/member_stages.h"

#include <utility>

namespace ringmaster {

ClusterProtocol::ClusterProtocol(const ClusterProtocolPorts& ports, const ProtocolOffer& program,
                                 VersionInUse recalled)
    : m_ports(ports)
    , m_program(program)
    , m_durable(recalled)
    , m_latest(recalled)
{}

ProtocolOffer ClusterProtocol::offer() const
{
    return m_durable.isSettled ? m_program.withVersionInUse(m_durable.version) : m_program;
}

void ClusterProtocol::start()
{
    m_ports.transport.setOffer(offer());
    m_ports.transport.assumeVersionInUse(m_latest.version);
    QObject::connect(&m_ownDataCheck, &QTimer::timeout, &m_ownDataCheck, [this] { followOwnData(); });
    m_ownDataCheck.start(std::chrono::seconds(1));
    finalizeStore();
    if (!m_latest.isSettled)
        record(m_latest, [](const Result<void>&) {});
}

void ClusterProtocol::peerOffers(NodeId peer, const ProtocolOffer& offer)
{
    m_offers[peer] = offer;
    followPeers();
}

void ClusterProtocol::followPeers()
{
    const OwnRole role = m_ports.cluster.state() == MemberState::Ready ? OwnRole::Member : OwnRole::Newcomer;
    VersionInUse next = m_latest;
    for (const auto& [peer, offer] : m_offers)
        next = afterMeeting(next, role, offer);
    if (next != m_latest)
        record(next, [](const Result<void>&) {}); // after a failure the next link tries again
}

// A node with addresses of others may have lost its disk. It must not finalize their cluster.
bool ClusterProtocol::isAlone() const
{
    const NodeConfig& config = m_ports.cluster.config();
    return config.join.count(config.peerAddress) == config.join.size() &&
           m_ports.cluster.ring().nodes() == std::vector{m_ports.cluster.id()};
}

// Such a node needs no way back beyond the program that has created its folder. An older program could not
// read all of its data, so none may join.
void ClusterProtocol::followOwnData()
{
    if (m_latest.isSettled)
        return m_ownDataCheck.stop();
    if (isAlone() && m_ports.store.totals().objects > 0) {
        m_ownDataCheck.stop();
        record({m_latest.version, true}, [](const Result<void>&) {});
    }
}

void ClusterProtocol::finalizeStore()
{
    if (m_durable.isSettled && m_durable.version >= firstVersionWithKindsOfWrite)
        m_ports.store.finalizeFormat();
}

bool ClusterProtocol::isUpgrading() const
{
    return std::ranges::any_of(members(), [this](const MemberProtocol& member) {
        return member.offer && member.offer->newest > inUse();
    });
}

void ClusterProtocol::finalize(Store::WriteDone done)
{
    const Result<quint16> version = versionToFinalize(members());
    if (!version)
        return done(std::unexpected(version.error()));
    record({*version, true}, std::move(done));
}

void ClusterProtocol::record(VersionInUse next, Store::WriteDone done)
{
    m_latest = next;
    WriteBatch batch;
    rememberVersionInUse(batch, next);
    m_ports.store.write(std::move(batch), [this, next, done = std::move(done)](const Result<void>& written) {
        if (!written) {
            m_latest = m_durable;
        } else if (std::exchange(m_durable, next) != next) {
            m_ports.transport.setOffer(offer());
            finalizeStore();
            m_ports.log.write({Severity::Info,
                               "protocol-in-use",
                               QStringLiteral("the cluster uses peer protocol {version}"),
                               {{"version", next.version}}});
        }
        done(written);
    });
}

std::vector<MemberProtocol> ClusterProtocol::members() const
{
    std::vector<MemberProtocol> members;
    for (const MemberView& view : m_ports.cluster.members().members) {
        if (isFormer(view.member))
            continue;
        const NodeId id = view.member.id;
        MemberProtocol member{.name = view.member.name,
                              .software = view.member.software,
                              .offer = std::nullopt,
                              .link = m_ports.transport.termsWith(id).version};
        if (id == m_ports.cluster.id())
            member.offer = offer();
        else if (view.reachable && m_offers.contains(id))
            member.offer = m_offers.at(id);
        members.push_back(std::move(member));
    }
    return members;
}

} // namespace ringmaster
