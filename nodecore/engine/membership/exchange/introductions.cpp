// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/exchange/introductions.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Returns the member that has the peer's name but another generation and is not gone. A removed peer is
// accepted, so that it learns of its removal.
std::optional<Member> namesakeOf(const MemberTable& table, const Hello& peer)
{
    const Member* known = table.find(peer.node);
    if (known != nullptr && known->state == MemberState::Removed)
        return std::nullopt;
    for (const auto& [id, member] : table.members()) {
        if (member.name == peer.name && id != peer.node && member.state != MemberState::Removed)
            return member;
    }
    return std::nullopt;
}

} // namespace

Hello Introductions::hello() const
{
    const Member& self = m_records.self();
    Hello hello;
    hello.cluster = m_config.identity.cluster;
    hello.node = self.id;
    hello.name = self.name;
    hello.generation = self.generation;
    hello.actor = self.actor;
    hello.process = self.process;
    hello.peerAddress = self.peerAddress;
    hello.httpAddress = self.httpAddress;
    hello.partitioner = static_cast<quint8>(m_config.identity.partitioner);
    addSettings(hello);
    hello.store.emplace();
    m_cluster.describe(*hello.store);
    m_stores.describe(*hello.store);
    return hello;
}

void Introductions::addSettings(Hello& hello) const
{
    const ClusterSettings& settings = m_records.settings();
    hello.settingsVersion = settings.version;
    const ReplicationWish asked = m_config.keepsSettings ? ReplicationWish() : m_config.replication;
    const auto word = [&](int Replication::*known, const std::optional<int>& wish) {
        return static_cast<quint8>(settings.isKnown() ? settings.now.*known : wish.value_or(0));
    };
    hello.replicas = word(&Replication::replicas, asked.replicas);
    hello.readQuorum = word(&Replication::readQuorum, asked.readQuorum);
    hello.writeQuorum = word(&Replication::writeQuorum, asked.writeQuorum);
}

std::optional<Error> Introductions::judge(const Hello& peer) const
{
    if (peer.cluster != m_config.identity.cluster) {
        return Error{
            ErrorCode::Foreign,
            QStringLiteral("%1 belongs to cluster \"%2\", this node to \"%3\". Check --cluster and --join.")
                .arg(peer.name, peer.cluster, m_config.identity.cluster)};
    }
    if (std::optional<Error> unfit = validateStore(peer))
        return unfit;
    if (peer.partitioner != static_cast<quint8>(m_config.identity.partitioner))
        return Error{
            ErrorCode::Conflict,
            QStringLiteral("%1 places keys with another partitioner. Start it with --partitioner %2.")
                .arg(peer.name, nameOf(m_config.identity.partitioner))};
    if (std::optional<Error> unfit = judgeSettings(peer))
        return unfit;
    return judgeIdentity(peer);
}

std::optional<Error> Introductions::validateStore(const Hello& peer) const
{
    const std::optional<Error> foreign = m_cluster.validate(peer);
    return foreign ? foreign : m_stores.validate(peer);
}

std::optional<Error> Introductions::judgeIdentity(const Hello& peer) const
{
    const auto conflict = [](const QString& message) { return Error{ErrorCode::Conflict, message}; };
    const Member& self = m_records.self();
    if (!isValidNodeName(peer.name) || peer.node != nodeIdFor(peer.name, peer.generation))
        return conflict(
            QStringLiteral("A peer uses the name \"%1\", which does not match its id.").arg(peer.name));
    if (peer.node == self.id && peer.process != self.process)
        return conflict(
            QStringLiteral("Another node, at %2, is also named %1. Give each node a name of its own.")
                .arg(peer.name, peer.peerAddress));
    if (const auto earlier = namesakeOf(m_records.table(), peer))
        return conflict(QStringLiteral("A member at %2, which was not removed, is already named %1. Give "
                                       "each node a name of its own.")
                            .arg(peer.name, earlier->peerAddress));
    const auto linked = m_linkedAs.find(peer.node);
    const bool isNamesake = linked != m_linkedAs.end() && linked->second.process != peer.process &&
                            linked->second.peerAddress != peer.peerAddress &&
                            m_picture.isReachable(peer.node);
    if (isNamesake)
        return conflict(
            QStringLiteral("A running member at %2 is already named %1. Give each node a name of its own.")
                .arg(peer.name, linked->second.peerAddress));
    return std::nullopt;
}

// If both know the cluster's settings, the later ones win once they are linked. If neither's settings were
// ever changed, N must be equal.
std::optional<Error> Introductions::judgeSettings(const Hello& peer) const
{
    const ClusterSettings& settings = m_records.settings();
    if (!settings.isKnown())
        return std::nullopt;
    const auto asked = [](quint8 number) { return number == 0 ? std::nullopt : std::optional<int>(number); };
    if (peer.settingsVersion == 0) {
        const ReplicationWish wish{asked(peer.replicas), asked(peer.readQuorum), asked(peer.writeQuorum)};
        const std::optional<QString> why = whyNotFitting(settings, wish, peer.name);
        return why ? std::optional(Error{ErrorCode::Malformed, *why}) : std::nullopt;
    }
    const bool isChanged = std::max(peer.settingsVersion, settings.version) > ClusterSettings::foundedVersion;
    if (isChanged || peer.replicas == settings.now.replicas)
        return std::nullopt;
    return Error{
        ErrorCode::Conflict,
        QStringLiteral(
            "%1 keeps %2 replicas of each key, but this node keeps %3. Start all members with the same "
            "--replicas. A node whose data folder contains another N was founded as a cluster of its own.")
            .arg(peer.name)
            .arg(peer.replicas)
            .arg(settings.now.replicas)};
}

void Introductions::linked(const Hello& peer)
{
    m_linkedAs[peer.node] = peer;
    m_refusals.accepted(peer.peerAddress);
    if (validateStore(peer))
        m_unfit.insert(peer.node);
    if (const Member* known = m_records.table().find(peer.node); known && known->state == MemberState::Left)
        m_linkedAsLeft.insert(peer.node);
}

void Introductions::validateReturnedMembers()
{
    for (const NodeId peer : std::exchange(m_linkedAsLeft, {})) {
        if (m_records.table().find(peer)->state == MemberState::Left)
            m_linkedAsLeft.insert(peer);
        else if (m_stores.validate(m_linkedAs.at(peer)))
            m_unfit.insert(peer);
    }
}

void Introductions::unlinked(NodeId peer)
{
    m_linkedAs.erase(peer);
    m_unfit.erase(peer);
    m_linkedAsLeft.erase(peer);
    m_doubted.erase(peer);
}

void Introductions::setOutdated(const QString& address, bool isOutdated)
{
    if (m_outdatedAddresses.removeAll(address) > 0)
        m_refusals.accepted(address);
    if (isOutdated && m_records.addressesOfOthers().contains(address))
        m_outdatedAddresses.append(address);
}

void Introductions::doubtLinks()
{
    for (const auto& [id, hello] : m_linkedAs) {
        if (m_cluster.validate(hello))
            m_unfit.insert(id);
        else if (m_stores.validate(hello))
            m_doubted.insert(id);
    }
}

void Introductions::reported(NodeId peer, const wire::RingState::OwnStore& store)
{
    const auto linked = m_linkedAs.find(peer);
    if (linked == m_linkedAs.end() || !linked->second.store)
        return;
    linked->second.store->votedRound = store.votedRound;
    if (m_doubted.erase(peer) > 0 && m_stores.validate(linked->second))
        m_unfit.insert(peer);
}

const Hello* Introductions::helloOf(NodeId linkedPeer) const
{
    const auto found = m_linkedAs.find(linkedPeer);
    return found == m_linkedAs.end() ? nullptr : &found->second;
}

std::vector<NodeId> Introductions::linkedPeers() const
{
    std::vector<NodeId> peers;
    for (const auto& [id, hello] : m_linkedAs)
        peers.push_back(id);
    return peers;
}

std::optional<QString> Introductions::refusedByMembers() const
{
    if (!m_linkedAs.empty())
        return std::nullopt;
    QStringList addresses = m_records.addressesOfOthers();
    addresses.removeIf([this](const QString& address) { return m_outdatedAddresses.contains(address); });
    return m_refusals.reasonsOf(addresses);
}

bool Introductions::reportRefusal()
{
    const std::optional<QString> why = refusedByMembers();
    if (why.has_value() == m_isReportedRefused)
        return false;
    m_isReportedRefused = why.has_value();
    const QString acceptance = QStringLiteral("acceptance");
    if (why)
        m_log.write(
            {Severity::Error,
             "accepted-by-nobody",
             QStringLiteral("no member accepts this node, so it serves nothing and acknowledges nothing "
                            "until one does. Its data is kept. {why}"),
             {{"why", *why}},
             acceptance});
    else
        m_log.write({Severity::Info,
                     "accepted-again",
                     QStringLiteral("a member accepts this node again"),
                     {},
                     acceptance});
    return true;
}

} // namespace ringmaster
