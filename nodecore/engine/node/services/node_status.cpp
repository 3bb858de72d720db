// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/services/node_status.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

MembersView NodeStatus::members() const
{
    const Membership& membership = m_parts.membership;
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
        view.members.back().isVoter = m_parts.strictKeys.isVoter(id);
        if (id == membership.self()) {
            MemberView& own = view.members.back();
            own.formerActors = membership.actors().former();
            own.forgottenActors = membership.actors().forgotten();
            // The record is stored a moment after the actor has begun to mint.
            own.member.actor = membership.actors().present();
        }
    }
    view.isMovingVotes = m_parts.strictKeys.isMovingVotes();
    for (const NodeId node : awaited()) {
        for (MemberView& member : view.members)
            member.isAwaited |= member.member.id == node;
    }
    std::sort(view.members.begin(), view.members.end(),
              [](const MemberView& a, const MemberView& b) { return a.member.name < b.member.name; });
    return view;
}

std::vector<MemberReach> NodeStatus::reach() const
{
    const Membership& membership = m_parts.membership;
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
            reach.back().isVoter = m_parts.strictKeys.isVoter(id);
    }
    std::sort(reach.begin(), reach.end(),
              [](const MemberReach& a, const MemberReach& b) { return a.name < b.name; });
    return reach;
}

Availability NodeStatus::availability() const
{
    const std::vector<MemberReach> reach = this->reach();
    const Replication& now = rings().replication();
    std::optional<KnownAvailability>& known = m_availability;
    if (!known || known->rings != rings().digest() || known->members != reach)
        known = {rings().digest(), reach, availabilityOf(ring(), reach, now.readQuorum, now.writeQuorum)};
    return known->availability;
}

ChangeView NodeStatus::change() const
{
    const Membership& membership = m_parts.membership;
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
    m_parts.ports.store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        view.incomingObjects += rings.isIncoming(membership.self(), slot) ? held.objects : 0;
    });
    view.hasCaughtUp = view.incomingSlots == 0 || membership.change().hasCaughtUp();
    return view;
}

StatsView NodeStatus::stats() const
{
    const MonoTime now = m_parts.ports.clock.now();
    StatsView view = m_parts.watch.view(now);
    view.uptime = now - m_parts.began;
    view.totals = m_parts.totalsOfClients();
    view.storage = m_parts.ports.store.health();
    const Membership& membership = m_parts.membership;
    view.refill = {*membership.conditionOf(m_parts.peers.self()), membership.standing().lostSlots,
                   membership.awaitsAcceptance()};
    view.connectedPeers = m_parts.membership.linkCount();
    view.hints = m_parts.hints.total().hints;
    const AntiEntropy::Counters& repair = m_parts.antiEntropy.counters();
    view.repair = {repair.rounds,
                   repair.objectsGiven,
                   repair.objectsTaken,
                   repair.divergentSlots,
                   m_parts.coordinator.readRepairs(),
                   m_parts.handoff.deliveredCount(),
                   m_parts.antiEntropy.isBusy(),
                   m_parts.skipped.count(),
                   m_parts.skipped.first(RepairView::mostSkippedNamed)};
    std::erase_if(view.repair.skipped, [](const Key& key) { return isReservedKey(key.bytes()); });
    view.droppedReplies = m_parts.ids.dropped();
    view.overdueRequests = m_parts.messages.overdueRequests();
    view.largeRequestBytes = m_parts.largeReads.held() + m_parts.largeWrites.held();
    view.largeRequestsWaiting = m_parts.largeReads.waiting() + m_parts.largeWrites.waiting();
    const SiblingWatch& siblings = m_parts.replica.siblings();
    view.siblings = {SiblingWatch::warnedOf, siblings.keysAbove, siblings.most};
    const TombstoneReaper& reaper = m_parts.reaper;
    view.reaper = {.enabled = reaper.isEnabled(),
                   .tombstones = view.totals.objects - view.totals.live,
                   .waiting = reaper.scan().tombstones(),
                   .reaped = reaper.reapedCount(),
                   .waitsFor = reaper.waitsFor(),
                   .backlog = reaper.scan().backlog()};
    view.expiry = {m_parts.expirer.deletedCount(), m_parts.expirer.waitsFor(), m_parts.expirer.backlog()};
    view.integrity = integrityView();
    for (const auto& [owner, tally] : m_parts.hints.owed())
        view.hintsOwed.push_back({owner, tally.hints, tally.bytes, m_parts.peers.isReachable(owner)});
    view.links = linksView();
    return view;
}

IntegrityView NodeStatus::integrityView() const
{
    constexpr size_t mostNamed = 10;
    const IntegrityLog& log = m_parts.replica.integrity();
    IntegrityView view{log.counters(), log.damaged().size(), {}, m_parts.scrubber.progress()};
    for (const auto& [key, damaged] : log.damaged()) {
        if (view.damagedKeys.size() == mostNamed)
            break;
        if (!isReservedKey(key.bytes()))
            view.damagedKeys.push_back(key);
    }
    return view;
}

std::vector<LinkView> NodeStatus::linksView() const
{
    const MonoTime now = m_parts.ports.clock.now();
    std::vector<LinkView> links;
    for (const auto& [id, member] : m_parts.membership.table().members()) {
        if (id == m_parts.peers.self() || (isFormer(member) && !m_parts.peers.isReachable(id)))
            continue;
        const LinkRecord& record = m_parts.membership.linkRecord(id);
        LinkView link;
        link.peer = id;
        link.reachable = m_parts.peers.isReachable(id);
        if (record.roundTrip()) {
            link.roundTrip = record.roundTrip()->took;
            link.roundTripAge = now - record.roundTrip()->at;
            link.measurements = record.roundTrip()->number;
        }
        if (record.problem()) {
            link.problem = record.problem()->text;
            link.problemAge = now - record.problem()->at;
        }
        link.comparison = m_parts.antiEntropy.peerDifferences().with(id, now);
        links.push_back(std::move(link));
    }
    return links;
}

} // namespace ringmaster
