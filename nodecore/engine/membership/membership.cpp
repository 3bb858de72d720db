// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the parts, and defines the order in which they handle changes.
#include "nodecore/engine/membership/membership.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/membership/swim/message.h"
#include "nodecore/engine/membership/table/member_stages.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr Duration reevaluateEvery = std::chrono::milliseconds(500);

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

Membership::Membership(MembershipConfig config, MembershipPorts ports, Events events, Remembered remembered,
                       ActorId actor)
    : m_config(std::move(config))
    , m_ports(ports)
    , m_events(std::move(events))
    , m_watch(m_config.swim, nodeIdFor(m_config.identity.name, m_config.identity.generation),
              m_config.identity.cluster,
              {ports.clock, ports.timers, ports.random, ports.transport, ports.datagrams}, watchEvents())
    , m_records(m_config, ports, recordEvents(), remembered, actor)
    , m_secrets(std::move(remembered.secrets), ports.store, ports.log)
    , m_picture(m_records, m_watch)
    , m_cluster(m_config, m_records, m_secrets)
    , m_stores(m_config, m_records, m_picture, ports, m_events.holdsNothing)
    , m_introductions(m_config, m_records, m_picture, m_cluster, m_stores, ports.log)
    , m_tables(m_records, m_secrets, m_picture, m_watch, ports,
               {m_events.ownVitals, [this](OwnRecord::Forgotten what) { storeHasForgotten(what); }})
    , m_absences(m_config.autoRemoveAfter, m_records, m_picture, ports.clock)
    , m_states(m_records, m_picture, m_absences, m_tables, m_stores, m_watch, ports.clock, ports.transport)
    , m_objections(m_picture, m_absences, ports.random)
    , m_refill(m_records, m_picture, ports.clock, ports.log)
    , m_removals(m_config.removedMayReturn, m_records, m_picture, m_absences, m_objections, ports.clock,
                 ports.log, {[this] { m_states.askAll(); }, m_events.removing})
    , m_settingsChange(m_records, m_picture, m_objections)
    , m_replacement(m_config.replaces, m_records, m_picture, m_absences, m_objections, ports.log)
    , m_joining(m_config, m_records, m_picture, m_replacement, ports.random, ports.log)
    , m_ownChanges(m_records, m_picture, m_objections, m_replacement, m_joining, ports.store, ports.log,
                   {m_events.holdsNothing, m_events.knowsWhatItHolds})
{
    refreshPicture();
}

MemberRecords::Events Membership::recordEvents()
{
    MemberRecords::Events events;
    events.taken = [this](const Member& record) { m_watch.announce(newsOf(record)); };
    events.changed = [this] { tableChanged(); };
    events.settingsStored = [this] { sendStateSoon(); };
    events.holdsNothing = m_events.holdsNothing;
    return events;
}

void Membership::start()
{
    m_records.start(m_secrets, [this] { ownRecordStored(); });
}

void Membership::found()
{
    if (!m_config.awaitsFounding || !m_records.isSettled() || !ring().isEmpty())
        return;
    m_config.awaitsFounding = false;
    m_records.found(m_secrets, [this] {
        tableChanged();
        m_joining.takeTokens();
    });
}

void Membership::ownRecordStored()
{
    tableChanged();
    m_joining.takeTokens();
    reevaluateLater();
    m_stores.start();
    m_watch.start();
}

// Returns true if the current or the next ring changed.
bool Membership::refreshPicture()
{
    const bool isOtherRing = m_picture.refresh();
    if (isOtherRing)
        m_refill.ringChanged();
    m_removals.refreshVetoes();
    return isOtherRing;
}

// Informs all parts and all peers of the changed table.
void Membership::tableChanged()
{
    const bool isOtherRing = refreshPicture();
    m_tables.tableChanged();
    refreshConditions();
    QList<QString> addresses = m_config.join;
    std::vector<PeerWatch::MemberAddress> others;
    std::vector<NodeId> otherIds;
    for (const auto& [id, member] : table().members()) {
        const bool isAwaited = member.mayGiveBack && table().latestNamed(member.name)->id == id;
        if (isAwaited && id != self())
            addresses.append(member.peerAddress);
        if (id == self() || isFormer(member))
            continue;
        addresses.append(member.peerAddress);
        others.push_back({id, member.peerAddress});
        otherIds.push_back(id);
    }
    m_watch.setMembers(others);
    m_absences.watch().setMembers(otherIds);
    addresses.removeAll(m_config.peerAddress);
    std::sort(addresses.begin(), addresses.end());
    addresses.erase(std::unique(addresses.begin(), addresses.end()), addresses.end());
    m_ports.transport.setPeers(addresses);

    m_tables.sendToFew();
    if (isOtherRing)
        m_events.ringChanged();
    m_events.membersChanged();
    reportRefusal();
    sendStateSoon();
}

// ---- changes under way ----------------------------------------------------------------------------------

// A change may wait for the end of another one, or for a message that was lost. So this asks each peer that
// has not yet confirmed the same state. Without pending changes it sends nothing.
void Membership::reevaluateLater()
{
    m_ports.timers.startAt(m_ports.clock.now() + reevaluateEvery, [this] {
        for (const NodeId peer : m_awaitingTable)
            m_states.ask(peer);
        askDoubtedPeers();
        for (const NodeId peer : m_watch.linked()) {
            if (rings().isChanging() || !change().isSeenBy(peer) ||
                m_absences.watch().isAsking(m_ports.clock.now()) || m_replacement.isPending() ||
                isWrittenOff(m_records.self()) || m_records.self().isUnfilled ||
                m_conditions.now(peer) != StoreCondition::Complete)
                m_states.ask(peer);
        }
        if (m_absences.isLeaseToBeAsked())
            m_states.askAll();
        reevaluate();
        m_removals.cancelForReturnedMembers();
        m_removals.removeLongAbsent();
        m_removals.writeOffLongAbsent();
        reevaluateLater();
    });
}

void Membership::reevaluate()
{
    m_picture.change().observe(
        rings(), m_watch.linked(), [this](NodeId node) { return isReachable(node); }, m_ports.clock.now());
    if (!ring().isEmpty() && !m_watch.linked().empty())
        m_ports.rounds.keepStored();
    m_joining.settleClaims();
    m_joining.joinAgainIfTokensAreTaken();
    m_refill.endIfOver();
    m_replacement.cancelIfReplacedReturned();
    m_joining.takeTokens();
    m_ownChanges.reconsiderLeave();
    m_removals.cancelExcessRemoval();
    finishChangeIfOver();
    if (m_events.isMovingVotes())
        return;
    m_ownChanges.endLeavingIfEmpty();
    m_settingsChange.grow(m_config.replication);
}

// Other members may wait for this node's view of a change.
void Membership::sendStateSoon()
{
    if (m_isSendingSoon || !m_records.isStarted())
        return;
    m_isSendingSoon = true;
    m_ports.timers.startAt(m_ports.clock.now(), [this] {
        m_isSendingSoon = false;
        m_states.sendToAll();
        reevaluate();
    });
}

// A change is over when every receiving node has reported that it has its data, after all members saw the
// same rings. Some changes do not affect the ring, for example if other members already have all tokens of
// the one that leaves.
void Membership::finishChangeIfOver()
{
    const Member& record = m_records.self();
    const bool isChanging = rings().isChanging() || !table().changersNow().empty();
    if (!m_records.isSettled() || m_records.isCancellingRemoval() || !isChanging || !change().allAgree() ||
        !change().isOver(rings()))
        return;
    if (record.isRemoval)
        return; // the other members decide
    const bool isOwn = record.target && table().changersNow().contains(self());
    if (!isOwn && !table().isChangingSettings())
        return m_removals.finish();
    if (m_events.isMovingVotes() && record.replaces == NodeId{})
        return;
    if (isOwn)
        m_ownChanges.finish();
    else
        m_settingsChange.finish();
}

Result<void> Membership::cancel()
{
    if (m_records.self().isRemoval) // see rules/removal_vetoes.h
        return failure(ErrorCode::Conflict,
                       QStringLiteral("The other members are removing this node. Since it is back, one of "
                                      "them cancels the removal unless it is complete."));
    if (!m_ownChanges.isUnderWay() && settings().next)
        return m_settingsChange.cancel();
    return m_ownChanges.cancel();
}

void Membership::compared(NodeId peer, MonoTime began)
{
    if (const std::optional<StoreCondition> condition = m_conditions.since(peer, began))
        m_picture.change().compared(rings(), peer, began, *condition == StoreCondition::Complete);
    tookAllOf(peer, began);
}

void Membership::tookAllOf(NodeId peer, MonoTime began)
{
    const std::optional<StoreCondition> condition = m_conditions.since(peer, began);
    if (!condition)
        return;
    m_refill.compared(peer, began, *condition);
    m_refill.endIfOver();
    m_removals.refreshVetoes();
    if (m_states.hasNews())
        sendStateSoon();
    finishChangeIfOver();
}

bool Membership::isDismissed() const
{
    return isWrittenOff(m_records.self()) && isWrittenOff(own()) &&
           (m_records.wasDismissedAtStart() || m_tables.isOwnRecordKnown());
}

// ---- this node's own store, and the condition of the others -----------------------------------------------

void Membership::refreshConditions()
{
    for (const NodeId peer : m_conditions.refresh(table(), m_ports.clock.now())) {
        if (m_records.self().isUnfilled)
            m_events.comparisonWanted(peer);
    }
}

std::optional<StoreCondition> Membership::conditionOf(NodeId member) const
{
    return member == self() ? m_records.condition() : m_conditions.now(member);
}

void Membership::storeHasForgotten(OwnRecord::Forgotten what)
{
    if (what == OwnRecord::Forgotten::Start)
        m_stores.startWasForgotten();
    m_records.storeIsOlder();
    m_events.hasForgotten();
    for (const NodeId peer : m_watch.linked())
        m_events.comparisonWanted(peer);
}

std::optional<QString> Membership::whyStoreIsWithheld() const
{
    if (standing().isClaimed)
        return QStringLiteral(
                   "%1 has founded a cluster, but is a member of another one. It restarts or stops.")
            .arg(m_records.self().name);
    return m_stores.isOutdated() ? std::optional(m_stores.whyOutdated()) : std::nullopt;
}

StoreVerdict Membership::storeVerdict() const
{
    if (m_cluster.isClaimStored())
        return m_events.holdsNothing() ? StoreVerdict::Discard : StoreVerdict::Stop;
    const bool isCopy = m_records.condition() == StoreCondition::Unverified;
    if (isMutant(Mutant::SetAsideLatestCopy) && isCopy && m_hasMetMember)
        return StoreVerdict::SetAside;
    return m_stores.maySetAside() ? StoreVerdict::SetAside : StoreVerdict::Keep;
}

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
