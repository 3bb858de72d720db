// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/reach/what_if.h"

#include "nodecore/engine/ring/reach/key_shares.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>
#include <map>
#include <set>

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
    for (size_t range = 0; range < ranges.size(); ++range)
        slotsByCopies[static_cast<size_t>(ranges.nodesOf(range, reachable).primaries.withValues)] +=
            ranges.slots(range);
    return slotsByCopies;
}

using MemberGroup = std::vector<size_t>; // ascending indices of members

// Finds the smallest groups of primaries whose loss stops requests for some range. It proposes the groups
// that can matter, and KeyNodes decides what their loss stops.
class SmallestGroups {
public:
    // mostMembers: larger groups are of no interest.
    SmallestGroups(const ReplicaRanges& ranges, const ReachableMembers& reachable, const Quorums& quorums,
                   int mostMembers)
        : m_ranges(ranges)
        , m_reachable(reachable)
        , m_quorums(quorums)
        , m_fewest(mostMembers)
    {
        for (size_t range = 0; range < ranges.size() && mostMembers > 0; ++range)
            search(range);
    }

    const std::map<MemberGroup, StoppedSlots>& found() const { return m_found; }

private:
    MemberGroup primariesWith(int Headcount::*ability, size_t range) const
    {
        MemberGroup group;
        for (const size_t primary : m_ranges.primariesOf(range)) {
            if (m_reachable.members[primary].*ability > 0)
                group.push_back(primary);
        }
        return group;
    }

    // Adds the groups of `size` of the voters. All of them are tried for up to eight primaries.
    void proposeVoters(const MemberGroup& voters, int size, std::set<MemberGroup>& proposed) const
    {
        constexpr int mostTried = 70;
        if (size <= 0 || size > m_fewest)
            return;
        std::vector<char> isChosen(voters.size(), 0);
        std::fill_n(isChosen.begin(), size, 1);
        int tried = 0;
        do {
            MemberGroup group;
            for (size_t i = 0; i < voters.size(); ++i) {
                if (isChosen[i] != 0)
                    group.push_back(voters[i]);
            }
            proposed.insert(std::move(group));
        } while (++tried < mostTried && std::prev_permutation(isChosen.begin(), isChosen.end()));
    }

    std::set<MemberGroup> proposalsFor(size_t range, const KeyNodes& nodes) const
    {
        const Headcount& primaries = nodes.primaries;
        std::set<MemberGroup> proposed;
        if (primaries.withValues <= m_fewest)
            proposed.insert(primariesWith(&Headcount::withValues, range));
        if (primaries.writers <= m_fewest && primaries.writers < primaries.up)
            proposed.insert(primariesWith(&Headcount::writers, range));
        const int minority = majorityOf(static_cast<size_t>(nodes.replicas)) - 1;
        if (primaries.voters > 0)
            proposeVoters(primariesWith(&Headcount::voters, range), primaries.voters - minority, proposed);
        if (primaries.writingVoters < primaries.voters)
            proposeVoters(primariesWith(&Headcount::writingVoters, range), primaries.writingVoters - minority,
                          proposed);
        return proposed;
    }

    void search(size_t range)
    {
        const KeyNodes nodes = m_ranges.nodesOf(range, m_reachable);
        const KeyAccess now = nodes.access(m_quorums);
        for (const MemberGroup& group : proposalsFor(range, nodes)) {
            KeyNodes rest = nodes;
            for (const size_t member : group)
                rest = rest.withoutPrimary(m_reachable.members[member]);
            const auto stopped = StoppedSlots::between(now, rest.access(m_quorums), m_ranges.slots(range));
            const int size = static_cast<int>(group.size());
            if (stopped.areNone() || size > m_fewest)
                continue;
            if (std::exchange(m_fewest, size) > size)
                m_found.clear();
            m_found[group] += stopped;
        }
    }

    const ReplicaRanges& m_ranges;
    const ReachableMembers& m_reachable;
    Quorums m_quorums;
    int m_fewest = 0; // members of the groups in m_found, or the limit while there are none
    std::map<MemberGroup, StoppedSlots> m_found;
};

NextLoss::Group namedGroup(const MemberGroup& group, const StoppedSlots& stopped,
                           const std::vector<MemberReach>& members)
{
    using enum NextLoss::Effect;
    QStringList names;
    for (const size_t member : group)
        names.append(members[member].name);
    if (stopped.reads > 0)
        return {names, StopsReads, stopped.reads};
    if (stopped.writes > 0)
        return {names, StopsWrites, stopped.writes};
    return {names, StopsStrictKeys, stopped.strictKeys};
}

// Numbers of members whose loss denies all reads or all writes, whoever they are; nothing if they are denied
// already.
struct AnyLoss {
    std::optional<int> reads;
    std::optional<int> writes;

    AnyLoss(const ReachableMembers& reachable, const Quorums& quorums)
    {
        if (reachable.ring.up >= quorums.read)
            reads = reachable.ring.up - quorums.read + 1;
        if (reachable.ring.writers >= quorums.write)
            writes = reachable.ring.writers - quorums.write + 1;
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

QString effectWords(const NextLoss::Group& group)
{
    switch (group.effect) {
    case NextLoss::Effect::StopsReads:
        return u"values of %1 cannot be read"_s.arg(shareOfKeys(group.slots));
    case NextLoss::Effect::StopsWrites:
        return u"writes fail for %1"_s.arg(shareOfKeys(group.slots));
    case NextLoss::Effect::StopsStrictKeys:
        break;
    }
    return u"requests fail for %1"_s.arg(shareOfStrictKeys(group.slots));
}

QString groupSentence(const NextLoss& next, const QString& smallest)
{
    const NextLoss::Group& worst = next.groups.front();
    const QString who = fewNames(worst.members, u"and"_s, u"a group of %1 nodes"_s);
    const QString others = next.groupCount == 1
                               ? QString()
                               : u" There are %1 such %2; none holds more keys."_s.arg(next.groupCount)
                                     .arg(next.members == 1 ? u"nodes"_s : u"groups"_s);
    return u"%1 is %2: then %3.%4"_s.arg(smallest, who, effectWords(worst), others);
}

NextLoss nextLoss(const ReplicaRanges& ranges, const std::vector<MemberReach>& members,
                  const Quorums& quorums)
{
    const ReachableMembers reachable = ranges.reachable(members);
    const AnyLoss any(reachable, quorums);
    NextLoss next;
    // With R and W above the majority, strict keys outlast ordinary ones.
    const int mostInGroup = any.fewest() ? *any.fewest() - 1 : reachable.ring.up;
    const SmallestGroups groups(ranges, reachable, quorums, mostInGroup);
    if (!any.fewest() && groups.found().empty())
        return next;
    const bool isWhole = std::all_of(members.begin(), members.end(), [](const MemberReach& member) {
        return !member.belongs || member.isUp;
    });
    const QString smallest = isWhole ? u"The smallest loss that stops requests for stored keys"_s
                                     : u"The smallest further loss that stops requests for stored keys"_s;
    if (groups.found().empty()) {
        next.members = *any.fewest();
        next.isAny = true;
        next.sentence = anyLossSentence(any, reachable.ring.up == reachable.ring.writers, smallest);
        return next;
    }
    for (const auto& [group, stopped] : groups.found())
        next.groups.push_back(namedGroup(group, stopped, members));
    std::ranges::stable_sort(
        next.groups, {}, [](const NextLoss::Group& group) { return std::pair(group.effect, -group.slots); });
    next.members = static_cast<int>(next.groups.front().members.size());
    next.groupCount = static_cast<int>(next.groups.size());
    next.groups.resize(std::min(next.groups.size(), NextLoss::mostGroups));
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
