// SPDX-License-Identifier: GPL-3.0-or-later
// Membership: connects its parts, and defines the order in which they handle changes.
#include "nodecore/engine/membership/membership.h"

#include "nodecore/engine/membership/table/member_stages.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr Duration reevaluateEvery = std::chrono::milliseconds(500);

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
    if (m_records.self().isRemoval) // see ringchange/removal_vetoes.h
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

} // namespace ringmaster
