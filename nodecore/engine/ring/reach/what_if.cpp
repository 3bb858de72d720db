// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/reach/what_if.h"

#include "nodecore/engine/ring/reach/key_shares.h"

#include <algorithm>
#include <map>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Quorums quorumsOf(const Replication& replication)
{
    return {replication.readQuorum, replication.writeQuorum};
}

// Returns the same ring with another number of replicas.
HashRing withReplicas(const HashRing& ring, const std::vector<MemberReach>& members, int replicas)
{
    std::map<NodeId, RingMember> onRing;
    for (const Token& token : ring.tokens())
        onRing[token.node].tokens.push_back(token.slot);
    for (const MemberReach& member : members) {
        if (const auto found = onRing.find(member.node); found != onRing.end())
            found->second.zone = member.zone;
    }
    std::vector<RingMember> ringMembers;
    for (auto& [node, member] : onRing) {
        member.node = node;
        ringMembers.push_back(std::move(member));
    }
    return HashRing(ringMembers, replicas);
}

std::vector<int> slotsByCopiesIn(const ReplicaRanges& ranges, const ReachableMembers& reachable, int replicas)
{
    std::vector<int> slotsByCopies(static_cast<size_t>(replicas) + 1);
    ranges.each([&](auto first, auto last, int slots) {
        const auto copies =
            std::count_if(first, last, [&](size_t member) { return reachable.toRead[member] != 0; });
        slotsByCopies[static_cast<size_t>(copies)] += slots;
    });
    return slotsByCopies;
}

// Returns the smallest groups of members that are the only reachable primaries of some slots.
std::map<std::vector<size_t>, int> smallestLastHolders(const ReplicaRanges& ranges,
                                                       const ReachableMembers& reachable)
{
    std::map<std::vector<size_t>, int> groups;
    size_t fewest = reachable.toRead.size();
    std::vector<size_t> holders;
    ranges.each([&](auto first, auto last, int slots) {
        holders.clear();
        std::copy_if(first, last, std::back_inserter(holders),
                     [&](size_t member) { return reachable.toRead[member] != 0; });
        if (holders.empty() || holders.size() > fewest)
            return;
        if (holders.size() < fewest)
            groups.clear();
        fewest = holders.size();
        groups[holders] += slots;
    });
    return groups;
}

// Numbers of members whose loss denies all reads or all writes, whoever they are; nothing if they are denied
// already.
struct AnyLoss {
    std::optional<int> reads;
    std::optional<int> writes;

    AnyLoss(const ReachableMembers& reachable, const Quorums& quorums)
    {
        if (reachable.readers >= quorums.read)
            reads = reachable.readers - quorums.read + 1;
        if (reachable.writers >= quorums.write)
            writes = reachable.writers - quorums.write + 1;
    }
    std::optional<int> fewest() const
    {
        if (reads && writes)
            return std::min(*reads, *writes);
        return reads ? reads : writes;
    }
};

QString anyLossSentence(const AnyLoss& any, bool allTakeWrites, const QString& smallest)
{
    const int count = *any.fewest();
    const bool reads = any.reads == count;
    const bool writes = any.writes == count;
    const QString which = reads || allTakeWrites ? QString() : u" that takes writes"_s;
    const QString who =
        count == 1 ? u"any node"_s + which
                   : u"any %1 nodes"_s.arg(count) + (which.isEmpty() ? which : u" that take writes"_s);
    const QString what = reads && writes ? u"read or written"_s : reads ? u"read"_s : u"written"_s;
    return u"%1 is %2: then no key can be %3."_s.arg(smallest, who, what);
}

QString groupSentence(const NextLoss& next, const QString& smallest)
{
    const NextLoss::Group& worst = next.groups.front();
    const QString who = fewNames(worst.members, u"and"_s, u"a group of %1 nodes"_s);
    const QString others = next.groupCount == 1
                               ? QString()
                               : u" There are %1 such %2; none holds more keys."_s.arg(next.groupCount)
                                     .arg(next.members == 1 ? u"nodes"_s : u"groups"_s);
    return u"%1 is %2: then values of %3 cannot be read.%4"_s.arg(smallest, who, shareOfKeys(worst.slots),
                                                                  others);
}

NextLoss nextLoss(const ReplicaRanges& ranges, const std::vector<MemberReach>& members,
                  const Quorums& quorums)
{
    const ReachableMembers reachable = ranges.reachable(members);
    const AnyLoss any(reachable, quorums);
    NextLoss next;
    if (!any.fewest())
        return next;
    const bool isWhole = std::all_of(members.begin(), members.end(), [](const MemberReach& member) {
        return !member.belongs || member.isUp;
    });
    const QString smallest = isWhole ? u"The smallest loss that stops requests"_s
                                     : u"The smallest further loss that stops requests"_s;
    // While no key can be read, a group of last holders has nothing to lose.
    std::map<std::vector<size_t>, int> holders;
    if (any.reads)
        holders = smallestLastHolders(ranges, reachable);
    if (holders.empty() || static_cast<int>(holders.begin()->first.size()) >= *any.fewest()) {
        next.members = *any.fewest();
        next.isAny = true;
        next.sentence = anyLossSentence(any, reachable.readers == reachable.writers, smallest);
        return next;
    }
    next.members = static_cast<int>(holders.begin()->first.size());
    next.groupCount = static_cast<int>(holders.size());
    std::vector<std::pair<int, const std::vector<size_t>*>> byShare;
    for (const auto& [group, slots] : holders)
        byShare.emplace_back(-slots, &group);
    const size_t shown = std::min(byShare.size(), NextLoss::mostGroups);
    const auto isBefore = [](const auto& a, const auto& b) {
        return std::tie(a.first, *a.second) < std::tie(b.first, *b.second);
    };
    std::partial_sort(byShare.begin(), byShare.begin() + static_cast<std::ptrdiff_t>(shown), byShare.end(),
                      isBefore);
    for (size_t i = 0; i < shown; ++i) {
        NextLoss::Group group{{}, -byShare[i].first};
        for (const size_t member : *byShare[i].second)
            group.members.append(members[member].name);
        next.groups.push_back(std::move(group));
    }
    next.sentence = groupSentence(next, smallest);
    return next;
}

} // namespace

int LossOutcome::fewestCopies() const
{
    const auto found =
        std::find_if(slotsByCopies.begin(), slotsByCopies.end(), [](int slots) { return slots > 0; });
    return static_cast<int>(found - slotsByCopies.begin());
}

WhatIf::WhatIf(const HashRing& ring, std::vector<MemberReach> members, const Replication& replication)
    : m_members(std::move(members))
{
    const auto add = [this](const Replication& setting, const HashRing& with) {
        m_settings.push_back({setting, ReplicaRanges(with, m_members)});
        m_settings.back().ranges.unite();
    };
    add(replication, ring);
    ReplicationWish wish;
    wish.replicas = replication.replicas + 1;
    const auto oneMore = changed(replication, wish);
    if (oneMore && ring.nodes().size() > static_cast<size_t>(replication.replicas))
        add(*oneMore, withReplicas(ring, m_members, oneMore->replicas));
    if (replication.readQuorum > 1) {
        Replication readOne = replication;
        readOne.readQuorum = 1;
        add(readOne, ring);
    }
}

LossForecast WhatIf::without(const std::vector<NodeId>& lost) const
{
    std::vector<MemberReach> members = m_members;
    for (MemberReach& member : members) {
        if (std::find(lost.begin(), lost.end(), member.node) == lost.end())
            continue;
        member.isKnown = true;
        member.isUp = false;
    }
    const Setting& now = m_settings.front();
    LossForecast forecast{.availability = availabilityOf(now.ranges, members, quorumsOf(now.replication)),
                          .outcomes = {},
                          .next = nextLoss(now.ranges, members, quorumsOf(now.replication))};
    for (const Setting& setting : m_settings) {
        const ReachableMembers reachable = setting.ranges.reachable(members);
        forecast.outcomes.push_back(
            {setting.replication, setting.ranges.losses(reachable, quorumsOf(setting.replication)),
             slotsByCopiesIn(setting.ranges, reachable, setting.replication.replicas)});
    }
    return forecast;
}

} // namespace ringmaster
