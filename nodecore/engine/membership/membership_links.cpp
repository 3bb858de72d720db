// SPDX-License-Identifier: GPL-3.0-or-later
// Membership: links and the messages that arrive over them.
#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/membership/swim/message.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Returns the subject of log lines about the link.
QString linkWith(const QString& name)
{
    return QStringLiteral("the link with ") + name;
}

QString answersOf(const QString& name)
{
    return QStringLiteral("the answers of ") + name;
}

} // namespace

// ---- links ----------------------------------------------------------------------------------------------

void Membership::greeted(const Hello& peer)
{
    m_cluster.greeted(peer);
    // While the id is open, the peer may belong to another cluster, whose rounds say nothing about this
    // store.
    const bool isOfThisCluster =
        peer.cluster == m_config.identity.cluster && !standing().isClusterIdOpen && !m_cluster.validate(peer);
    if (isOfThisCluster)
        m_stores.greeted(peer);
    m_introductions.setOutdated(peer.peerAddress,
                                isOfThisCluster && !m_stores.isOutdated() && m_stores.validate(peer));
}

// The link with a peer that is not accepted is closed when its first message arrives.
void Membership::linkUp(const Hello& peer)
{
    m_introductions.linked(peer);
    if (!isAccepted(peer.node))
        return;
    if (m_stores.linked(peer))
        doubtLinks();
    m_conditions.linked(peer);
    refreshConditions();
    m_awaitingTable.insert(peer.node);
    m_ports.log.write({Severity::Info,
                       "link-up",
                       QStringLiteral("linked with {peer} at {address}"),
                       {{"peer", peer.name}, {"address", peer.peerAddress}},
                       linkWith(peer.name)});
    reportRefusal();
    if (settings().isAssumed() && peer.settingsVersion == ClusterSettings::assumedVersion)
        m_records.settleAssumedSettings();
    m_tables.send(peer.node);
}

void Membership::doubtLinks()
{
    m_introductions.doubtLinks();
    askDoubtedPeers();
}

// If this node has left, the answer decides about the peer. Otherwise the answer closes the link.
void Membership::askDoubtedPeers()
{
    for (const NodeId peer : m_introductions.doubted())
        m_states.ask(peer);
}

void Membership::linkDown(NodeId peer)
{
    m_introductions.unlinked(peer);
    m_conditions.unlinked(peer);
    m_awaitingTable.erase(peer);
    m_tables.forget(peer);
    m_picture.change().forget(peer);
    m_absences.watch().forget(peer);
    const Severity severity = m_watch.isStopping(peer) ? Severity::Info : Severity::Warning;
    const bool changed = m_watch.linkDown(peer);
    m_ports.log.write({severity,
                       "link-lost",
                       QStringLiteral("lost the link with {peer}"),
                       {{"peer", nameOf(peer)}},
                       linkWith(nameOf(peer))});
    m_events.unreachable(peer);
    reportRefusal();
    if (changed)
        reachabilityChanged();
}

void Membership::refused(const QString& address, const Refusal& why)
{
    m_introductions.refused(address, why.message);
    linkFailed(address, why.message);
    reportRefusal();
}

void Membership::linkFailed(const QString& address, const QString& why)
{
    for (const auto& [id, member] : table().members()) {
        if (member.peerAddress == address && id != self())
            m_watch.failed(id, why);
    }
}

void Membership::reportRefusal()
{
    if (m_introductions.reportRefusal())
        m_events.membersChanged();
}

// ---- reachability ---------------------------------------------------------------------------------------

// This node now knows everything that the peer knows of the ring. Requests must not be sent to the peer
// earlier: a node that was away could otherwise coordinate them by an old ring.
void Membership::tableCameFrom(NodeId peer)
{
    if (m_awaitingTable.erase(peer) == 0)
        return;
    m_hasMetMember = true;
    const bool changed = m_watch.linkUp(peer);
    m_states.ask(peer);
    if (!changed)
        return;
    m_events.reachable(peer);
    reachabilityChanged();
}

void Membership::heard(NodeId peer)
{
    m_absences.watch().heard(peer, m_ports.clock.now());
    m_watch.heard(peer);
}

void Membership::answered(NodeId peer)
{
    if (!m_watch.answered(peer))
        return;
    m_ports.log.write({Severity::Info,
                       "peer-heard-again",
                       QStringLiteral("{peer} answers again"),
                       {{"peer", nameOf(peer)}},
                       answersOf(nameOf(peer))});
    m_events.reachable(peer);
    reachabilityChanged();
}

void Membership::peerStops(NodeId peer)
{
    if (!m_watch.stops(peer))
        return;
    m_ports.log.write({Severity::Info,
                       "peer-stops",
                       QStringLiteral("{peer} is about to stop: sending it no new requests"),
                       {{"peer", nameOf(peer)}}});
    reachabilityChanged();
}

void Membership::becameUnresponsive(NodeId peer)
{
    m_watch.failed(peer, QStringLiteral("no answer over the link"));
    m_ports.log.write({Severity::Warning,
                       "peer-unresponsive",
                       QStringLiteral("{peer} does not answer: treating it as unreachable"),
                       {{"peer", nameOf(peer)}},
                       answersOf(nameOf(peer))});
    m_events.unreachable(peer);
    reachabilityChanged();
}

// The other members need to know whom this node reaches, in case a member is to be removed.
void Membership::reachabilityChanged()
{
    m_events.membersChanged();
    sendStateSoon();
}

Duration Membership::unreachableFor(NodeId node) const
{
    return node == self() ? Duration{0} : m_watch.unreachableFor(node);
}

std::vector<NodeId> Membership::unreachableButAlive() const
{
    std::vector<NodeId> reachable;
    std::vector<NodeId> others;
    for (const NodeId node : rings().nodes())
        (isReachable(node) ? reachable : others).push_back(node);
    std::erase(reachable, self());
    std::erase_if(others, [&](NodeId node) {
        const bool isSaidDown =
            !reachable.empty() && std::all_of(reachable.begin(), reachable.end(), [&](NodeId observer) {
                return m_absences.watch().reportsDown(observer, node);
            });
        return isSaidDown || m_watch.isFoundDown(node);
    });
    return others;
}

PeerWatch::Events Membership::watchEvents()
{
    PeerWatch::Events events;
    events.observed = [this](NodeId peer, SwimState state) {
        m_absences.watch().observed(peer, state == SwimState::Down, ring().nodes(), m_ports.clock.now());
        m_ports.log.write({state == SwimState::Alive ? Severity::Info : Severity::Warning,
                           "peer-observed",
                           QStringLiteral("this node sees {peer} as {state}"),
                           {{"peer", nameOf(peer)}, {"state", ringmaster::nameOf(state)}},
                           nameOf(peer)});
        m_events.membersChanged();
    };
    events.unresponsive = [this](NodeId peer) { becameUnresponsive(peer); };
    events.answered = [this](NodeId peer) { answered(peer); };
    events.ownCard = [this] { return m_tables.ownCard(); };
    events.card = [this](NodeId from, const QByteArray& card) { m_tables.takeCard(from, card); };
    // The peer that sent the news has the record. The ping shows it a different digest, so it sends its
    // table.
    events.news = [this](const SwimNews& news, NodeId toldBy) {
        if (!m_tables.knows(news))
            m_watch.ask(toldBy);
    };
    return events;
}

// ---- messages -------------------------------------------------------------------------------------------

void Membership::receiveDatagram(const QString& fromAddress, QByteArrayView datagram)
{
    const NodeId sender = SwimMessage::senderOf(datagram);
    if (!m_cluster.isForeign(sender) || isReachable(sender))
        m_watch.receive(fromAddress, datagram);
}

void Membership::handle(NodeId from, const wire::RingState& state)
{
    m_picture.change().reported(from, {state.change, state.caughtUp});
    m_absences.take(from, state);
    if (state.store) {
        m_introductions.reported(from, *state.store);
        if (m_stores.reported(*state.store, state.membersDigest == m_tables.digest()))
            doubtLinks();
        m_conditions.reported(from, state.store->condition);
        refreshConditions();
    }
    if (state.membersDigest != m_tables.digest()) {
        m_tables.send(from);
    } else {
        m_tables.peerKnowsOwnRecord(from);
        tableCameFrom(from); // the peer knows nothing that this node does not know
    }
    if (state.wantsReply)
        m_states.answer(from, state);
    reevaluate();
}

bool Membership::handle(NodeId from, const wire::Members& members)
{
    const std::optional<MemberTable> theirs = tableIn(members);
    const Hello* sender = m_introductions.helloOf(from);
    if (!theirs || (sender && !m_cluster.acceptsTable(*sender, members.secrets)))
        return false;
    // The secrets come first: no store may know the members of a cluster without knowing its id.
    m_secrets.take(members.secrets, [this] {
        m_tables.sendToFew();
        m_events.membersChanged();
        sendStateSoon();
    });
    if (m_tables.take(from, *theirs)) {
        m_introductions.validateReturnedMembers();
        m_records.store();
        tableChanged();
    }
    if (sender)
        m_cluster.tookTable(*sender);
    const Member* ownRecord = theirs->find(self());
    if (ownRecord && m_records.confirmOwn(*ownRecord)) {
        for (const NodeId peer : m_introductions.linkedPeers()) {
            if (isAccepted(peer))
                m_tables.send(peer);
        }
    }
    if (!ownRecord || !m_records.hasOutdatedTokens(*ownRecord))
        tableCameFrom(from);
    m_joining.takeTokens();
    return true;
}

} // namespace ringmaster
