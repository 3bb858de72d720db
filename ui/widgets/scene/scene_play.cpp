// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_play.h"

#include "nodecore/engine/request/shortage.h"
#include "ui/session/words.h"
#include "ui/widgets/scene/request_words.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int hopMs = 280;         // the shortest flight that the eye can follow
constexpr int untilAnswerMs = 900; // for the coordinator's work
constexpr int mostLateMs = 900;    // from the answer to the last step, however late that was
constexpr int lingerMs = 2600;

struct PlayText {
    Q_DECLARE_TR_FUNCTIONS(ScenePlay)
};

// Turns the steps of a trace into flights and notes, one after the other.
class Stretcher {
public:
    Stretcher(const Timeline& timeline, ScenePlay& play)
        : m_request(timeline.request)
        , m_play(play)
        , m_holder(timeline.request.node)
    {
        fly(Flight::Kind::Request, {}, m_holder, m_now + hopMs);
    }

    void take(int index)
    {
        const ClientTraceStep& step = m_request.steps.at(index);
        const std::optional<TraceEvent> event = step.event.value();
        if (!event || event == TraceEvent::HintReturned) // hintsPlay() shows that, when it happens
            return;
        m_step = index;
        m_now = std::max({m_now, m_arrived, stretched(step.ms)});
        const QString node = step.node.isEmpty() ? m_holder : step.node;
        switch (*event) {
        case TraceEvent::Forwarded:
            fly(Flight::Kind::Request, std::exchange(m_holder, node), node, m_now + hopMs);
            m_forwardsMs += hopMs;
            return;
        case TraceEvent::Asked:
            return ask(node, step);
        case TraceEvent::Minted:
        case TraceEvent::Answered:
            return answer(node, step);
        case TraceEvent::Missing:
            return miss(node);
        case TraceEvent::HintKept:
            return note(node, PlayText::tr("keeps a hint for %1").arg(step.owner), Health::Warning);
        case TraceEvent::Repaired:
            add(Flight::Kind::Repair, m_holder, node, m_now, m_now + 2 * hopMs);
            return m_play.notes.append({node, m_now + 2 * hopMs, {PlayText::tr("repaired"), Health::Good}});
        case TraceEvent::QuorumMet:
        case TraceEvent::Failed:
            return conclude();
        case TraceEvent::HintReturned:
            return;
        }
    }

private:
    int stretched(double ms) const
    {
        const double share = ms / std::max(m_request.ms, 0.001);
        return hopMs + m_forwardsMs +
               static_cast<int>(std::min<double>(share * untilAnswerMs, untilAnswerMs + mostLateMs));
    }

    void add(Flight::Kind kind, const QString& from, const QString& to, int beginsMs, int endsMs)
    {
        if (from != to)
            m_play.flights.append({.kind = kind,
                                   .from = from,
                                   .to = to,
                                   .beginsMs = beginsMs,
                                   .endsMs = endsMs,
                                   .step = m_step});
    }

    // Nothing else happens until this message has arrived.
    void fly(Flight::Kind kind, const QString& from, const QString& to, int endsMs)
    {
        add(kind, from, to, m_now, endsMs);
        m_arrived = endsMs;
    }

    void note(const QString& node, const QString& text, Health tone)
    {
        if (node != m_holder) // the coordinator shows its quorum
            m_play.notes.append({node, m_now, {text, tone}});
    }

    void ask(const QString& node, const ClientTraceStep& step)
    {
        if (isOfRound(step) && std::exchange(m_round, step.detail) != step.detail) {
            m_play.answersMs.clear(); // each round needs its own majority
            m_play.notes.append({m_holder, m_now, {quorumWords()}});
        }
        if (node == m_holder)
            return;
        m_asked.insert(node, m_play.flights.size());
        const bool standsIn = step.role == ReplicaRole::Fallback;
        add(standsIn ? Flight::Kind::StandIn : Flight::Kind::Request, m_holder, node, m_now, m_now + hopMs);
    }

    // The trace has only both ends of a round trip, so each way gets half of it.
    void answer(const QString& node, const ClientTraceStep& step)
    {
        if (m_asked.contains(node)) {
            Flight& there = m_play.flights[m_asked.take(node)];
            m_now = std::max(m_now, there.beginsMs + 2 * hopMs);
            const int turnsMs = there.endsMs = (there.beginsMs + m_now) / 2;
            add(Flight::Kind::Reply, node, m_holder, turnsMs, m_now);
            const bool counts =
                step.role != ReplicaRole::Fallback || shortageIn(m_request.error) != Shortage::Proof;
            m_play.notes.append(
                {node, turnsMs, {answerWords(step), counts ? Health::Good : Health::Unknown}});
        }
        if (!m_isConcluded) {
            m_play.answersMs.append(m_now);
            m_primaries += step.role == ReplicaRole::Fallback ? 0 : 1;
            m_play.notes.append({m_holder, m_now, {quorumWords()}});
        }
    }

    QString answerWords(const ClientTraceStep& step) const
    {
        if (isOfRound(step))
            return PlayText::tr("✓ %1").arg(voteWord(step));
        if (m_request.op != RequestTrace::Kind::Get)
            return m_isConcluded ? PlayText::tr("✓ stored later") : PlayText::tr("✓ stored");
        return step.dots.isEmpty()
                   ? PlayText::tr("has nothing")
                   : counted(step.dots.size(), PlayText::tr("version"), PlayText::tr("versions"));
    }

    QString quorumWords() const
    {
        if (!m_round.isEmpty())
            return PlayText::tr("%1: %2 of %3").arg(m_round).arg(m_play.answersMs.size()).arg(m_play.needed);
        if (const qsizetype more = m_play.answersMs.size() - m_play.needed; more > 0)
            return PlayText::tr("%1 needed +%2").arg(m_play.needed).arg(more);
        return PlayText::tr("%1 of %2 needed").arg(m_play.answersMs.size()).arg(m_play.needed);
    }

    // What the failed request lacked, and how many of its answers were of that kind.
    std::pair<QString, int> lack() const
    {
        const Shortage shortage = shortageIn(m_request.error);
        const int answers = static_cast<int>(m_play.answersMs.size());
        if (shortage == Shortage::Proof && m_primaries < m_play.needed)
            return {PlayText::tr("%1 of %2 primaries").arg(m_primaries).arg(m_play.needed), m_primaries};
        if ((shortage == Shortage::Replicas || !m_round.isEmpty()) && answers < m_play.needed)
            return {quorumWords(), answers};
        if (shortage == Shortage::None)
            return {PlayText::tr("failed"), 0};
        return {shortage == Shortage::Replicas ? PlayText::tr("too few replicas")
                                               : PlayText::tr("too few primaries"),
                0};
    }

    void miss(const QString& node)
    {
        if (m_asked.contains(node))
            m_play.flights[m_asked.take(node)].kind = Flight::Kind::Missing;
        else
            add(Flight::Kind::Missing, m_holder, node, m_now, m_now + hopMs);
    }

    // A forwarded request may have this step twice: at the coordinator, and at the node that took it.
    void conclude()
    {
        if (std::exchange(m_isConcluded, true))
            return;
        const bool isOk = m_request.outcome == RequestTrace::Outcome::Ok;
        const QString time = latencyWords(m_request.ms);
        const auto [result, validAnswers] = isOk ? std::pair(quorumWords(), 0) : lack();
        const QString words = m_play.needed > 0 ? PlayText::tr("%1, %2").arg(result, time) : time;
        m_play.validAnswers = validAnswers;
        m_play.notes.append({m_holder, m_now,
                             isOk ? RingLine{PlayText::tr("✓ %1").arg(words), Health::Good}
                                  : RingLine{PlayText::tr("✕ %1").arg(words), Health::Bad}});
        m_play.failsMs = isOk ? -1 : m_now;
        const Flight::Kind kind = isOk ? Flight::Kind::Success : Flight::Kind::Failure;
        const int leavesMs = m_holder == m_request.node ? m_now : m_now + hopMs;
        add(kind, m_holder, m_request.node, m_now, leavesMs);
        add(kind, m_request.node, {}, leavesMs, leavesMs + hopMs);
    }

    const ClientTrace& m_request;
    ScenePlay& m_play;
    QString m_holder;                  // the node that has the request
    QHash<QString, qsizetype> m_asked; // flights to nodes that have not answered
    int m_step = -1;
    int m_now = 0;
    int m_arrived = 0;
    int m_forwardsMs = 0;
    int m_primaries = 0; // that have answered
    QString m_round;     // of a strict key
    bool m_isConcluded = false;
};

} // namespace

int ScenePlay::lastFlightMs() const
{
    int last = moves.isEmpty() ? 0 : moves.last().endsMs;
    for (const Flight& flight : flights)
        last = std::max(last, flight.endsMs);
    return last;
}

int ScenePlay::lengthMs() const
{
    return lastFlightMs() + (weight == Weight::Whole || !moves.isEmpty() ? lingerMs : 0);
}

ScenePlay playOf(const Timeline& timeline, ScenePlay::Weight weight)
{
    const ClientTrace& request = timeline.request;
    ScenePlay play;
    play.weight = weight;
    play.trace = request.id;
    play.coordinator = timeline.coordinator;
    play.needed = request.needed;
    Stretcher stretcher(timeline, play);
    for (int step = 0; step < request.steps.size(); ++step)
        stretcher.take(step);
    std::ranges::stable_sort(play.flights, {}, &Flight::beginsMs);
    if (weight == ScenePlay::Weight::Faint) {
        play.notes = {}; // thousands of these are kept
        return play;
    }
    std::ranges::stable_sort(play.notes, {}, &PlayNote::atMs);
    play.timeline = std::make_shared<Timeline>(timeline);
    play.label = requestNoun(request);
    play.sentence = {requestSentence(timeline),
                     request.outcome == RequestTrace::Outcome::Ok ? Health::Unknown : Health::Bad};
    return play;
}

ScenePlay hintsPlay(const QString& keeper, const QString& owner, qint64 hints)
{
    constexpr qint64 mostEnvelopes = 12;
    constexpr int apartMs = 130;
    constexpr int flightMs = 1100;
    ScenePlay play;
    play.weight = ScenePlay::Weight::Aside;
    for (int i = 0; i < std::min(hints, mostEnvelopes); ++i)
        play.flights.append({.kind = Flight::Kind::Hint,
                             .from = keeper,
                             .to = owner,
                             .beginsMs = i * apartMs,
                             .endsMs = i * apartMs + flightMs});
    return play;
}

} // namespace ringmaster
