// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/timeline/redecision.h"

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/request/quorum_tally.h"
#include "nodecore/engine/request/shortage.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using Verdict = Redecision::Verdict;

class Judge {
public:
    Judge(const Timeline& timeline, const QuorumRules& rules, RingSize ring)
        : m_timeline(timeline)
        , m_rules(rules)
        , m_ring(ring)
        , m_tally(rules.quorum, rules.sloppy ? 0 : rules.quorum)
    {
        for (const ClientTraceStep& step : timeline.request.steps)
            addCandidate(step);
        for (const QString& node : std::as_const(m_nodes)) {
            if (rules.without.contains(node))
                m_tally.markMissing(idOf(node), MissingReason::Unreachable);
        }
    }

    Redecision judge()
    {
        if (m_rules.without.contains(m_timeline.coordinator))
            return {Verdict::Unknown,
                    0,
                    {},
                    u"%1 coordinated the request; another node would have had to do that."_s.arg(
                        m_timeline.coordinator)};
        std::optional<double> refusedMs;
        for (const ClientTraceStep& step : m_timeline.request.steps) {
            take(step);
            if (m_tally.verdict() == QuorumTally::Verdict::Met && !lacksProof())
                return answered(step.ms);
            const bool isImpossible = m_tally.verdict() == QuorumTally::Verdict::Impossible;
            if (isImpossible && !refusedMs && m_nodes.size() >= m_rules.quorum)
                refusedMs = step.ms; // go on: the words name all replicas that answer
        }
        const QString& coordinator = m_timeline.coordinator;
        if (m_rules.quorum == 1 && m_timeline.request.error.contains(
                                       u' ' + coordinator + u' ' + describeMissing(MissingReason::NotAsked)))
            return {Verdict::Answered, 0, {coordinator}, u"by %1 itself"_s.arg(coordinator)};
        if (mayOthersHaveAnswered())
            return {Verdict::Unknown, 0, m_by, u"Nodes that were not asked might have answered."_s};
        if (m_tally.verdict() == QuorumTally::Verdict::Met)
            return {Verdict::Refused, m_timeline.request.ms, m_by,
                    u"No value was found, and too few primaries answered to prove that there is none."_s};
        if (refusedMs)
            return {Verdict::Refused, *refusedMs, m_by, refusedWords()};
        if (m_nodes.size() < m_rules.quorum || m_tally.waitingCount() == 0)
            return {Verdict::Unknown, 0, m_by,
                    u"Only %1 were asked, so nobody knows."_s.arg(m_nodes.join(u", "_s))};
        return {Verdict::Refused, m_timeline.request.ms, m_by, refusedWords()};
    }

private:
    NodeId idOf(const QString& node) const { return NodeId{static_cast<quint64>(m_nodes.indexOf(node)) + 1}; }

    // A request asks no fallback that it does not need, and nobody once its quorum is out of reach.
    bool mayOthersHaveAnswered() const
    {
        const ClientTrace& request = m_timeline.request;
        const bool wasNoHarder =
            request.outcome != RequestTrace::Outcome::Ok && request.needed <= m_rules.quorum;
        const qsizetype unasked = (m_rules.sloppy ? m_ring.members : m_ring.replicas) - m_nodes.size();
        return !wasNoHarder && unasked > 0 && m_by.size() + unasked >= m_rules.quorum;
    }

    // Only primaries can prove that a key has no value.
    bool lacksProof() const
    {
        const ClientTrace& request = m_timeline.request;
        const bool hasNoValue = m_seen.isEmpty() || shortageIn(request.error) == Shortage::Proof;
        return request.op == RequestTrace::Kind::Get && hasNoValue &&
               m_tally.verdict(m_rules.quorum) != QuorumTally::Verdict::Met;
    }

    void addCandidate(const ClientTraceStep& step)
    {
        const bool isAboutAReplica = step.event == TraceEvent::Asked || step.event == TraceEvent::Answered ||
                                     step.event == TraceEvent::Missing || step.event == TraceEvent::Minted;
        const QString node = nodeOf(step);
        if (!isAboutAReplica || m_nodes.contains(node))
            return;
        const bool isFallback = step.role == ReplicaRole::Fallback;
        if (isFallback && !m_rules.sloppy)
            return;
        m_nodes.append(node);
        if (isFallback && m_nodes.contains(step.owner))
            m_tally.addFallbackFor(idOf(node), idOf(step.owner));
        else
            m_tally.addCandidate(idOf(node), isFallback ? ReplicaRole::Fallback : ReplicaRole::Primary);
    }

    QString nodeOf(const ClientTraceStep& step) const
    {
        return step.node.isEmpty() ? m_timeline.coordinator : step.node;
    }

    void take(const ClientTraceStep& step)
    {
        const QString node = nodeOf(step);
        const bool isAnswer = step.event == TraceEvent::Answered || step.event == TraceEvent::Minted;
        if (!m_nodes.contains(node) || (!isAnswer && step.event != TraceEvent::Missing))
            return;
        if (!isAnswer) {
            m_tally.markMissing(idOf(node), MissingReason::NoAnswer);
            return;
        }
        m_tally.markAsked(idOf(node));
        if (!m_tally.markAnswered(idOf(node), {}))
            return;
        m_by.append(node);
        for (const QString& dot : step.dots)
            m_seen.insert(dot);
    }

    Redecision answered(double ms) const
    {
        const QString by = m_by.join(u", "_s);
        QSet<QString> all;
        for (const ClientTraceStep& step : m_timeline.request.steps) {
            if (step.event == TraceEvent::Answered)
                all.unite(QSet<QString>(step.dots.begin(), step.dots.end()));
        }
        if (m_timeline.request.op == RequestTrace::Kind::Get && !m_seen.contains(all))
            return {Verdict::AnsweredOld, ms, m_by,
                    u"%1 alone: another replica had a version that they lack."_s.arg(by)};
        return {Verdict::Answered, ms, m_by, u"by %1"_s.arg(by)};
    }

    QString refusedWords() const
    {
        const QString had = m_by.isEmpty() ? u"No replica"_s : u"Only %1"_s.arg(m_by.join(u", "_s));
        return m_timeline.request.op == RequestTrace::Kind::Get
                   ? u"%1 would have answered."_s.arg(had)
                   : u"%1 would have stored it. The client hears that the write may still exist."_s.arg(had);
    }

    const Timeline& m_timeline;
    const QuorumRules& m_rules;
    RingSize m_ring;
    QuorumTally m_tally;
    QStringList m_nodes; // candidates; a node's id is its place here
    QStringList m_by;
    QSet<QString> m_seen; // dots
};

} // namespace

Redecision redecide(const Timeline& timeline, const QuorumRules& rules, RingSize ring)
{
    return Judge(timeline, rules, ring).judge();
}

} // namespace ringmaster
