// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/tally.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

using wire::Verdict;

QString describe(Verdict refusal)
{
    switch (refusal) {
    case Verdict::Outbid:
        return u"it has promised a later round"_s;
    case Verdict::OtherView:
        return u"it sees another ring"_s;
    case Verdict::Recovering:
        return u"its disk may have lost votes, and it has not been compared with the other primaries yet"_s;
    case Verdict::Damaged:
        return u"its copy is damaged"_s;
    case Verdict::NotStored:
        return u"its disk takes no writes"_s;
    default:
        return u"it is busy"_s;
    }
}

Tally::Tally(const RingHistory& history, Slot slot)
{
    for (auto term = history.terms().rbegin(); term != history.terms().rend(); ++term) {
        const std::vector<NodeId>& primaries = term->second.ring.preferenceList(slot);
        Group& group = m_groups.emplace_back();
        m_entries.reserve(primaries.size());
        for (const NodeId node : primaries) {
            group.push_back(
                static_cast<size_t>(std::ranges::find(m_entries, node, &Entry::node) - m_entries.begin()));
            if (group.back() == m_entries.size())
                m_entries.push_back({node});
        }
        if (isMutant(Mutant::CountOneRing))
            break;
    }
}

void Tally::beginInDecidingRing()
{
    m_groups.resize(1);
    m_entries.resize(primaries().size());
    for (Entry& entry : m_entries)
        entry = {.node = entry.node};
}

Tally::Entry* Tally::find(NodeId node)
{
    const auto found = std::ranges::find(m_entries, node, &Entry::node);
    return found != m_entries.end() ? &*found : nullptr;
}

std::span<const Tally::Entry> Tally::primaries() const
{
    return {m_entries.data(), m_groups.empty() ? 0 : static_cast<size_t>(m_groups.front().size())};
}

template <class Counts>
bool Tally::isMajority(const Group& group, Counts counts) const
{
    return std::ranges::count_if(group, [&](size_t index) { return counts(m_entries[index]); }) >=
           majorityOf(static_cast<size_t>(group.size()));
}

bool Tally::hasSucceeded() const
{
    const auto hasGranted = [](const Entry& entry) { return entry.verdict == Verdict::Granted; };
    return std::ranges::all_of(m_groups, [&](const Group& group) { return isMajority(group, hasGranted); });
}

bool Tally::maySucceed() const
{
    const auto mayGrant = [](const Entry& entry) {
        return entry.verdict == Verdict::Granted || entry.isAwaited();
    };
    return std::ranges::all_of(m_groups, [&](const Group& group) { return isMajority(group, mayGrant); });
}

bool Tally::hasRefusal() const
{
    return std::ranges::any_of(
        m_entries, [](const Entry& entry) { return entry.verdict && entry.verdict != Verdict::Granted; });
}

std::vector<NodeId> Tally::refusersWith(Verdict verdict) const
{
    std::vector<NodeId> nodes;
    for (const Entry& entry : m_entries) {
        if (entry.verdict == verdict)
            nodes.push_back(entry.node);
    }
    return nodes;
}

bool Tally::awaitsPrimary() const
{
    return std::ranges::any_of(primaries(), &Entry::isAwaited);
}

bool Tally::areMajority(const std::vector<NodeId>& nodes) const
{
    return isMajority(m_groups.front(),
                      [&nodes](const Entry& entry) { return std::ranges::count(nodes, entry.node) > 0; });
}

// The proposer's wall clock may jump during the round, so the readings age by its monotonic one.
Clocks Tally::clocks(WallTime own, Duration now) const
{
    if (isMutant(Mutant::TrustOwnClock))
        return {own, {{own}}, 1};
    std::vector<Clocks::Reading> readings;
    for (const Entry& entry : primaries()) {
        const auto age = std::chrono::floor<std::chrono::milliseconds>(now - entry.after);
        if (entry.verdict == Verdict::Granted)
            readings.push_back({WallTime{entry.clock.msSinceEpoch + age.count()}, entry.dueVersion});
    }
    return {own, std::move(readings), primaries().size()};
}

bool Tally::reachesMajority() const
{
    return isMajority(m_groups.front(), [](const Entry& entry) { return !entry.isLost; });
}

QuorumReport Tally::report(NodeId proposer) const
{
    QuorumReport report;
    report.coordinator = proposer;
    report.answered.reserve(m_entries.size());
    if (m_groups.empty())
        return report;
    report.n = static_cast<int>(m_groups.front().size());
    report.needed = majorityOf(primaries().size());
    for (const Entry& entry : m_entries) {
        if (entry.verdict == Verdict::Granted)
            report.answered.push_back({.node = entry.node, .after = entry.after});
        else if (entry.verdict)
            report.missing.push_back(
                {.node = entry.node, .reason = MissingReason::Refused, .detail = describe(*entry.verdict)});
        else if (entry.isLost)
            report.missing.push_back(
                {.node = entry.node, .reason = MissingReason::Unreachable, .detail = {}});
        else if (!hasSucceeded() && maySucceed())
            report.missing.push_back({.node = entry.node, .reason = MissingReason::NoAnswer, .detail = {}});
    }
    std::ranges::sort(report.answered, {}, &QuorumReport::Answer::after);
    return report;
}

} // namespace ringmaster::strict
