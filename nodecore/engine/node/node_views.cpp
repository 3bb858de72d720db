// SPDX-License-Identifier: GPL-3.0-or-later
// The snapshots that Node returns.
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/node/node_impl.h"
#include "nodecore/engine/ring/common_ranges.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/read_view.h"

#include <algorithm>

namespace ringmaster {

SlotSummary Node::Impl::totalsOfClients() const
{
    SlotSummary totals = m_ports.store.totals();
    const size_t reserved = slotsOfHeldReservedKeys(m_ports.store, m_replica).size();
    totals.objects -= reserved;
    totals.live -= reserved;
    return totals;
}

IntegrityView Node::Impl::integrityView() const
{
    constexpr size_t mostNamed = 10;
    const IntegrityLog& log = m_replica.integrity();
    IntegrityView view{log.counters(), log.damaged().size(), {}, m_scrubber.progress()};
    for (const auto& [key, damaged] : log.damaged()) {
        if (view.damagedKeys.size() == mostNamed)
            break;
        if (!isReservedKey(key.bytes()))
            view.damagedKeys.push_back(key);
    }
    return view;
}

std::vector<LinkView> Node::Impl::linksView() const
{
    const MonoTime now = m_ports.clock.now();
    std::vector<LinkView> links;
    for (const auto& [id, member] : m_membership.table().members()) {
        if (id == self() || (isFormer(member) && !isReachable(id)))
            continue;
        const LinkRecord& record = m_membership.linkRecord(id);
        LinkView link;
        link.peer = id;
        link.reachable = isReachable(id);
        if (record.roundTrip()) {
            link.roundTrip = record.roundTrip()->took;
            link.roundTripAge = now - record.roundTrip()->at;
            link.measurements = record.roundTrip()->number;
        }
        if (record.problem()) {
            link.problem = record.problem()->text;
            link.problemAge = now - record.problem()->at;
        }
        link.comparison = m_antiEntropy.peerDifferences().with(id, now);
        links.push_back(std::move(link));
    }
    return links;
}

MembersView Node::members() const
{
    const Membership& membership = m_impl->m_membership;
    MembersView view{
        membership.self(), {}, membership.ring().digest(), clusterIdText(membership.secrets().clusterIds())};
    for (const auto& [id, member] : membership.table().members()) {
        // Hide a removed member if its name has joined again.
        if (member.state == MemberState::Removed && membership.table().latestNamed(member.name)->id != id)
            continue;
        const PeerVitals vitals = membership.vitalsOf(id);
        view.members.push_back({member, membership.observed(id), membership.isReachable(id),
                                membership.unreachableFor(id), membership.ring().primarySlots(id),
                                membership.ring().replicaSlots(id), vitals.keys, vitals.requestsPerSecond,
                                vitals.takesWrites, vitals.takesHints});
        view.members.back().condition = membership.conditionOf(id);
        view.members.back().isVoter = m_impl->m_strict.isVoter(id);
        if (id == membership.self()) {
            MemberView& own = view.members.back();
            own.formerActors = membership.actors().former();
            own.forgottenActors = membership.actors().forgotten();
            // The record is stored a moment after the actor has begun to mint.
            own.member.actor = membership.actors().present();
        }
    }
    view.isMovingVotes = m_impl->m_strict.isMovingVotes();
    for (const NodeId node : awaited()) {
        for (MemberView& member : view.members)
            member.isAwaited |= member.member.id == node;
    }
    std::sort(view.members.begin(), view.members.end(),
              [](const MemberView& a, const MemberView& b) { return a.member.name < b.member.name; });
    return view;
}

std::vector<MemberReach> Node::reach() const
{
    const Membership& membership = m_impl->m_membership;
    const std::vector<NodeId> awaitedNodes = awaited();
    std::vector<MemberReach> reach;
    for (const auto& [id, member] : membership.table().members()) {
        if (isFormer(member))
            continue;
        const bool isAwaited = std::find(awaitedNodes.begin(), awaitedNodes.end(), id) != awaitedNodes.end();
        reach.push_back({.node = id,
                         .name = member.name,
                         .isKnown = !isAwaited,
                         .isUp = membership.isReachable(id),
                         .takesWrites = membership.vitalsOf(id).takesWrites,
                         .zone = member.zone,
                         .takesHints = membership.vitalsOf(id).takesHints,
                         .isEmptied = membership.conditionOf(id) == StoreCondition::Emptied,
                         .isRefilling = member.isUnfilled});
        if (!settings().strict.isEmpty())
            reach.back().isVoter = m_impl->m_strict.isVoter(id);
    }
    std::sort(reach.begin(), reach.end(),
              [](const MemberReach& a, const MemberReach& b) { return a.name < b.name; });
    return reach;
}

Availability Node::availability() const
{
    const std::vector<MemberReach> reach = this->reach();
    const Replication& now = rings().replication();
    std::optional<Impl::KnownAvailability>& known = m_impl->m_availability;
    if (!known || known->rings != rings().digest() || known->members != reach)
        known = {rings().digest(), reach, availabilityOf(ring(), reach, now.readQuorum, now.writeQuorum)};
    return known->availability;
}

ChangeView Node::change() const
{
    const Membership& membership = m_impl->m_membership;
    const RingView& rings = membership.rings();
    ChangeView view;
    view.isChanging = rings.isChanging();
    view.digest = rings.current().digest();
    view.nextDigest = rings.next().digest();
    view.allAgree = membership.change().allAgree();
    if (!view.isChanging)
        return view;
    for (const SlotRange range : commonRanges(rings.current(), rings.next()))
        view.incomingSlots += rings.isIncoming(membership.self(), range.last) ? range.slots() : 0;
    m_impl->m_ports.store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        view.incomingObjects += rings.isIncoming(membership.self(), slot) ? held.objects : 0;
    });
    view.hasCaughtUp = view.incomingSlots == 0 || membership.change().hasCaughtUp();
    return view;
}

StatsView Node::stats() const
{
    const MonoTime now = m_impl->m_ports.clock.now();
    StatsView view = m_impl->m_meter.view(now);
    view.uptime = now - m_impl->m_began;
    view.totals = m_impl->totalsOfClients();
    view.storage = m_impl->m_ports.store.health();
    const Membership& membership = m_impl->m_membership;
    view.refill = {*membership.conditionOf(id()), membership.standing().lostSlots,
                   membership.awaitsAcceptance()};
    view.connectedPeers = m_impl->m_membership.linkCount();
    view.hints = m_impl->m_hints.total().hints;
    const AntiEntropy::Counters& repair = m_impl->m_antiEntropy.counters();
    view.repair = {repair.rounds,
                   repair.objectsGiven,
                   repair.objectsTaken,
                   repair.divergentSlots,
                   m_impl->m_coordinator.readRepairs(),
                   m_impl->m_handoff.deliveredCount(),
                   m_impl->m_antiEntropy.isBusy(),
                   m_impl->m_skipped.count(),
                   m_impl->m_skipped.first(RepairView::mostSkippedNamed)};
    std::erase_if(view.repair.skipped, [](const Key& key) { return isReservedKey(key.bytes()); });
    view.droppedReplies = m_impl->m_ids.dropped();
    view.overdueRequests = m_impl->m_overdueRequests;
    view.largeRequestBytes = m_impl->m_largeReads.held() + m_impl->m_largeWrites.held();
    view.largeRequestsWaiting = m_impl->m_largeReads.waiting() + m_impl->m_largeWrites.waiting();
    const Replica::SiblingWatch& siblings = m_impl->m_replica.siblings();
    view.siblings = {Replica::siblingsWarnedOf, siblings.keysAbove, siblings.most};
    const TombstoneReaper& reaper = m_impl->m_reaper;
    view.reaper = {.enabled = reaper.isEnabled(),
                   .tombstones = view.totals.objects - view.totals.live,
                   .waiting = reaper.scan().tombstones(),
                   .reaped = reaper.reapedCount(),
                   .waitsFor = reaper.waitsFor(),
                   .backlog = reaper.scan().backlog()};
    view.expiry = {m_impl->m_expirer.deletedCount(), m_impl->m_expirer.waitsFor(),
                   m_impl->m_expirer.backlog()};
    view.integrity = m_impl->integrityView();
    for (const auto& [owner, tally] : m_impl->m_hints.owed())
        view.hintsOwed.push_back({owner, tally.hints, tally.bytes, m_impl->isReachable(owner)});
    view.links = m_impl->linksView();
    return view;
}

Inspector Node::inspector() const
{
    Impl& impl = *m_impl;
    return Inspector({.clock = impl.m_ports.clock,
                      .store = impl.m_ports.store,
                      .preloader = impl.m_preloader,
                      .replica = impl.m_replica,
                      .hints = impl.m_hints,
                      .peers = impl,
                      .reaper = impl.m_reaper,
                      .hotSpots = impl.m_hotSpots,
                      .summariesAreSound = impl.m_summariesAreSound});
}

Result<SiblingSet> Node::ownCopy(const Key& key) const
{
    if (const std::optional<Error> refusal = refusalOfClients())
        return tl::make_unexpected(*refusal);
    if (isReservedKey(key.bytes()) || !ring().isPrimary(id(), m_impl->m_replica.slot(key)))
        return SiblingSet();
    return shownCopy(m_impl->m_replica, key);
}

void Node::loadOwnCopy(const Key& key, std::function<void()> then) const
{
    m_impl->m_preloader.load(
        [this, key](StoreReader& reader) { m_impl->m_replica.rehearseRead(reader, key); }, std::move(then));
}

void Node::loadHistory(const Key& key, std::function<void()> then) const
{
    const auto rehearse = [this, key](StoreReader& reader) {
        m_impl->m_replica.rehearseRead(reader, key);
        VersionHistory::rehearseKey(reader, key);
    };
    m_impl->m_preloader.load(rehearse, std::move(then));
}

void Node::ownObjects(const ObjectCursor& from, std::function<void(Result<OwnObjectsPage>)> done) const
{
    m_impl->m_preloader.scan(scanForOwnObjects(from),
                             [this, done = std::move(done)](const Result<ObjectPage>& page) {
                                 if (const std::optional<Error> refusal = refusalOfClients())
                                     return done(tl::make_unexpected(*refusal));
                                 done(page.map([this](const ObjectPage& read) {
                                     return listOwnObjects({m_impl->m_replica, ring(), id()}, read);
                                 }));
                             });
}

void Node::conflicts(const ObjectCursor& from, int limit,
                     std::function<void(Result<PageOfConflicts>)> done) const
{
    m_impl->m_preloader.scan(
        scanForConflicts(from), [this, limit, done = std::move(done)](const Result<ObjectPage>& page) {
            const WallTime now = m_impl->m_ports.clock.wallNow();
            done(page.map([&](const ObjectPage& read) { return findConflicts(read, limit, now); }));
        });
}

Result<KeyHistory> Node::history(const Key& key) const
{
    if (isReservedKey(key.bytes()))
        return KeyHistory();
    const Result<SiblingSet> present = ownCopy(key);
    if (!present)
        return tl::make_unexpected(present.error());
    Result<std::vector<PastVersion>> past = m_impl->m_history.of(key);
    if (!past)
        return tl::make_unexpected(past.error());
    for (PastVersion& each : *past)
        each.version = crdt::shownAlone(std::move(each.version));
    const std::vector<Sibling> stored = present->allSiblings();
    std::vector<Sibling> shown = readView(*present).siblings;
    for (Sibling& sibling : shown)
        sibling = crdt::withWholePast(std::move(sibling), stored);
    return KeyHistory{std::move(shown), std::move(*past)};
}

std::vector<quint64> Node::density(int parts) const
{
    std::vector<quint64> keys(static_cast<size_t>(parts));
    const std::vector<Slot> reserved = slotsOfHeldReservedKeys(m_impl->m_ports.store, m_impl->m_replica);
    m_impl->m_ports.store.forEachSlot([&](Slot slot, const SlotSummary& summary) {
        keys[static_cast<size_t>(slot.value) * keys.size() / slotCount] +=
            summary.live - static_cast<quint64>(std::ranges::count(reserved, slot));
    });
    return keys;
}

} // namespace ringmaster
