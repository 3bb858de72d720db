// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/convergence.h"

#include "nodecore/client/member_calls.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstdlib>

namespace ringmaster {

namespace {

using State = Convergence::State;

constexpr qsizetype mostPairsNamed = 3;
// The time of a comparison is reckoned from an answer, which may have been on its way for a moment.
constexpr qint64 sameComparisonMs = 500;

QString text(const char* words)
{
    return QCoreApplication::translate("Convergence", words);
}

QString writeWords(qint64 writes)
{
    return counted(writes, text("write"), text("writes"));
}

bool isOnRing(const MemberSnapshot& member)
{
    return member.tokens > 0 && !hasLeftRing(member);
}

// Collects the reasons; each function adds those of one kind.
class Judge {
public:
    Judge(const ClusterFacts& facts, const std::map<QString, StatsAnswer>& answers,
          const SlotDifferences& differences)
        : m_isConnected(facts.snapshot.connected)
        , m_members(seenFrom(facts.snapshot.answeredBy, facts.snapshot).members)
        , m_answers(answers)
        , m_differences(differences)
    {}

    Convergence judge()
    {
        if (!m_isConnected || m_answers.empty()) {
            m_found.headline = m_isConnected ? text("No node has answered yet") : text("No node answers");
            return m_found;
        }
        addHints();
        addDifferences();
        addSkippedKeys();
        addCopying();
        const bool differs = !m_found.reasons.isEmpty();
        addUnreachable();
        addTombstones();
        m_found.state = differs                                  ? State::Differing
                        : !m_away.isEmpty() || m_notCompared > 0 ? State::Unknown
                                                                 : State::Equal;
        m_found.headline = headline();
        return m_found;
    }

private:
    bool isReachable(const QString& name) const
    {
        return std::any_of(m_members.begin(), m_members.end(), [&](const MemberSnapshot& member) {
            return member.name == name && member.reachable;
        });
    }

    void addHints()
    {
        std::map<QString, qint64> waiting; // by owner
        QStringList unreachableKeepers;
        for (const auto& [keeper, answer] : m_answers) {
            for (const ClientHints::Owed& owed : answer.stats.hints.owed) {
                m_found.hints += owed.hints;
                if (isReachable(keeper))
                    waiting[owed.to] += owed.hints;
                else
                    unreachableKeepers.append(text("%1 cannot be reached, and keeps %2 for %3.")
                                                  .arg(keeper, writeWords(owed.hints), owed.to));
            }
        }
        for (const auto& [owner, writes] : waiting) {
            if (writes > 0)
                m_found.pair = QStringList{QString(), owner};
            if (writes > 0)
                m_found.reasons.append((!isReachable(owner)
                                            ? text("%1 cannot be reached. Waiting for it: %2.")
                                        : fullMembers(m_members).contains(owner)
                                            ? text("%1 takes no writes. Waiting for it: %2.")
                                            : text("%1 is back, and is receiving %2."))
                                           .arg(owner, writeWords(writes)));
        }
        m_found.reasons.append(unreachableKeepers);
    }

    void addDifferences()
    {
        std::vector<std::pair<qint64, QString>> pairs;
        for (auto a = m_members.begin(); a != m_members.end(); ++a) {
            for (auto b = a + 1; b != m_members.end(); ++b) {
                if (!isOnRing(*a) || !isOnRing(*b) || !a->reachable || !b->reachable)
                    continue;
                const std::optional<qint64> slotsLeft = m_differences.between(a->name, b->name);
                m_notCompared += slotsLeft ? 0 : 1;
                if (slotsLeft.value_or(0) > m_found.slotsLeft) {
                    m_found.slotsLeft = *slotsLeft;
                    m_found.pair = QStringList{a->name, b->name};
                }
                if (slotsLeft.value_or(0) > 0)
                    pairs.emplace_back(
                        *slotsLeft,
                        (a->takesWrites && b->takesWrites
                             ? text("%1 and %2 differ in %3; repair is copying.")
                             : text("%1 and %2 differ in %3, and not both take writes."))
                            .arg(a->name, b->name, counted(*slotsLeft, text("slot"), text("slots"))));
            }
        }
        std::stable_sort(pairs.begin(), pairs.end(),
                         [](const auto& a, const auto& b) { return a.first > b.first; });
        const auto named = std::min(mostPairsNamed, static_cast<qsizetype>(pairs.size()));
        for (qsizetype i = 0; i < named; ++i)
            m_found.reasons.append(pairs.at(static_cast<size_t>(i)).second);
        if (const auto others = static_cast<qsizetype>(pairs.size()) - named; others > 0)
            m_found.reasons.append(text("So do %1 other pairs of nodes.").arg(others));
    }

    void addSkippedKeys()
    {
        for (const auto& [node, answer] : m_answers) {
            const qint64 keys = answer.stats.repair.skippedKeys;
            m_skippedKeys = std::max(m_skippedKeys, keys);
            if (keys > 0)
                m_found.reasons.append(
                    text("%1 cannot merge %2: too many siblings. Read and write them again.")
                        .arg(node, counted(keys, text("key"), text("keys"))));
        }
    }

    void addCopying()
    {
        for (const MemberSnapshot& member : m_members) {
            if (member.isBeingFilled)
                m_found.reasons.append(
                    text("%1 had lost its disk: the others copy its data back.").arg(member.name));
            else if (member.state == MemberState::Pending)
                m_found.reasons.append(text("%1 is joining: its data is being copied.").arg(member.name));
            else if (member.state == MemberState::Leaving)
                m_found.reasons.append(text("%1 is leaving: its data is being copied.").arg(member.name));
        }
    }

    void addUnreachable()
    {
        for (const MemberSnapshot& member : m_members) {
            if (isOnRing(member) && !member.reachable)
                m_away.append(member.name);
        }
        if (m_found.hints == 0 && !m_away.isEmpty())
            m_found.reasons.append(text("No write is known to wait for %1.").arg(listed(m_away, text("or"))));
    }

    void addTombstones()
    {
        for (const auto& [node, answer] : m_answers) {
            const ClientReaper& reaper = answer.stats.reaper;
            if (reaper.waiting == 0 || reaper.waitsFor.isEmpty() || !isReachable(node))
                continue;
            m_found.tombstones += reaper.waiting;
            m_tombstonesWaitFor = reaper.waitsFor;
        }
        if (m_found.tombstones > 0)
            m_found.reasons.append(
                text("%1 cannot be removed from the disks yet: %2.")
                    .arg(counted(m_found.tombstones, text("deleted key"), text("deleted keys")),
                         visibleText(m_tombstonesWaitFor)));
    }

    QString headline() const
    {
        if (m_found.hints > 0)
            return text("%1 missing on a replica").arg(writeWords(m_found.hints));
        if (m_found.slotsLeft > 0)
            return text("Replicas differ in %1").arg(counted(m_found.slotsLeft, text("slot"), text("slots")));
        if (m_skippedKeys > 0)
            return text("Replicas differ in %1").arg(counted(m_skippedKeys, text("key"), text("keys")));
        if (m_found.state == State::Differing)
            return text("Data is being copied");
        if (m_notCompared > 0)
            return text("The replicas are being compared");
        return m_away.isEmpty() ? text("All replicas are equal")
                                : text("No difference among those that answer");
    }

    const bool m_isConnected;
    const QList<MemberSnapshot> m_members; // in a split, only the largest side is reachable
    const std::map<QString, StatsAnswer>& m_answers;
    const SlotDifferences& m_differences;
    Convergence m_found;
    QStringList m_away;
    QString m_tombstonesWaitFor;
    qint64 m_skippedKeys = 0;
    int m_notCompared = 0; // pairs of nodes
};

} // namespace

void SlotDifferences::take(const std::map<QString, StatsAnswer>& answers, qint64 nowMs)
{
    std::map<Pair, Comparison> latest;
    for (const auto& [node, answer] : answers) {
        for (const ClientLink& link : answer.stats.links) {
            if (!link.comparedMsAgo || answer.atMs > nowMs)
                continue;
            const Comparison found{answer.atMs - *link.comparedMsAgo, link.slotsLeft};
            const auto [known, isNew] = latest.try_emplace(std::minmax(node, link.to), found);
            if (!isNew && found.atMs > known->second.atMs)
                known->second = found;
        }
    }
    std::erase_if(m_pairs, [&](const auto& pair) { return !latest.contains(pair.first); });
    for (const auto& [pair, found] : latest) {
        std::deque<Comparison>& last = m_pairs[pair];
        if (!last.empty() && std::abs(found.atMs - last.back().atMs) <= sameComparisonMs) {
            last.back().slotsLeft = found.slotsLeft;
            continue;
        }
        last.push_back(found);
        if (last.size() > comparisons)
            last.pop_front();
    }
}

std::optional<qint64> SlotDifferences::between(const QString& a, const QString& b) const
{
    const auto found = m_pairs.find(std::minmax(a, b));
    if (found == m_pairs.end())
        return std::nullopt;
    const std::deque<Comparison>& last = found->second;
    const auto least = std::min_element(last.begin(), last.end(), [](const auto& one, const auto& other) {
        return one.slotsLeft < other.slotsLeft;
    });
    const bool isClear = least->slotsLeft == 0 || last.size() == comparisons;
    return isClear ? std::optional(least->slotsLeft) : std::nullopt;
}

Convergence convergenceOf(const ClusterFacts& facts, const std::map<QString, StatsAnswer>& answers,
                          const SlotDifferences& differences)
{
    return Judge(facts, answers, differences).judge();
}

QString ConvergenceLog::summary() const
{
    const auto tr = [](const char* text) { return QCoreApplication::translate("ConvergenceLog", text); };
    std::optional<qint64> seenMs;
    std::optional<qint64> differedMs;
    for (const Stretch& stretch : m_stretches) {
        const qint64 oldestMs = m_stretches.back().span.toMs - FigureHistory::keptMs;
        const qint64 ms = stretch.span.toMs - std::max(stretch.span.fromMs, oldestMs);
        if (stretch.state != State::Unknown)
            seenMs = seenMs.value_or(0) + ms;
        if (stretch.state == State::Differing)
            differedMs = differedMs.value_or(0) + ms;
    }
    if (!seenMs)
        return tr("nothing seen yet");
    const auto words = [](qint64 ms) { return durationWords(std::max<qint64>(ms, 1000)); };
    return differedMs ? tr("differed for %1 of the %2 seen").arg(words(*differedMs), words(*seenMs))
                      : tr("no difference in the %1 seen").arg(words(*seenMs));
}

void ConvergenceLog::add(State state, qint64 nowMs, qint64 longestMs)
{
    const qint64 lastMs = m_stretches.empty() ? nowMs : m_stretches.back().span.toMs;
    if (nowMs < lastMs)
        m_stretches.clear();
    else if (nowMs - lastMs > longestMs)
        m_stretches.push_back({{lastMs, nowMs}, State::Unknown});
    if (m_stretches.empty() || m_stretches.back().state != state) {
        if (!m_stretches.empty())
            m_stretches.back().span.toMs = nowMs;
        m_stretches.push_back({{nowMs, nowMs}, state});
    }
    m_stretches.back().span.toMs = nowMs;
    while (m_stretches.size() > mostStretches ||
           m_stretches.front().span.toMs < nowMs - FigureHistory::keptMs)
        m_stretches.pop_front();
}

} // namespace ringmaster
