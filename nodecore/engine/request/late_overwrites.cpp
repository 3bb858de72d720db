// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/late_overwrites.h"

#include "nodecore/engine/request/lateness.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

LateOverwrites::LateOverwrites(OperationPorts ports, Timers& timers)
    : m_ports(ports)
    , m_timers(timers)
{}

void LateOverwrites::noticeDelay()
{
    m_delayedAt = m_ports.clock.now();
}

bool LateOverwrites::isInDoubt(const ForwardedBy& origin, OperationTime time) const
{
    if (!m_ports.peers.isReachable(origin.node))
        return true;
    const MonoTime now = m_ports.clock.now();
    const bool isDelayed =
        now - time.began >= doubtFor || now - std::max(m_delayedAt, m_timers.lastStall(now)) < doubtFor;
    // The origin's deadline is earlier than this one, by a delay that was too short to be noticed.
    const bool mayHaveExpired = time.deadline - now <= Timers::stallLimit + Lateness::margin;
    return isDelayed || mayHaveExpired;
}

void LateOverwrites::confirm(const ForwardedBy& origin, MonoTime deadline, Verdict verdict)
{
    if (m_questions.contains(origin) || !m_ports.peers.isReachable(origin.node))
        return verdict(refusal(ErrorCode::Unavailable));
    const TimerId timer =
        m_timers.startAt(deadline, [this, origin] { end(origin, refusal(ErrorCode::DeadlinePassed)); });
    m_questions.emplace(origin, Question{std::move(verdict), timer});
    ask(origin);
}

void LateOverwrites::ask(const ForwardedBy& origin)
{
    m_questions.at(origin).askedAt = m_ports.clock.now();
    const wire::ForwardCheck question{origin.id, wire::ForwardCheck::Step::Ask};
    if (m_ports.transport.send(origin.node, wire::encode(question)) != SendResult::Queued)
        end(origin, refusal(ErrorCode::Unavailable));
}

void LateOverwrites::answered(NodeId from, const wire::ForwardCheck& answer)
{
    const ForwardedBy origin{from, answer.id};
    const auto found = m_questions.find(origin);
    if (found == m_questions.end())
        return;
    // The answer may be as old as the question.
    const Duration age = m_ports.clock.now() - found->second.askedAt;
    if (answer.step != wire::ForwardCheck::Step::Awaited)
        end(origin, refusal(ErrorCode::Unavailable));
    else if (age >= std::min<Duration>(answerHoldsFor, std::chrono::milliseconds(answer.leftMs)))
        ask(origin);
    else
        end(origin, {});
}

void LateOverwrites::linkLost(NodeId node)
{
    const auto first = [&] { return m_questions.lower_bound({node, {}}); };
    for (auto open = first(); open != m_questions.end() && open->first.node == node; open = first())
        end(open->first, refusal(ErrorCode::Unavailable));
}

void LateOverwrites::noteNeedlessDelete(const PutRequest& write)
{
    const Stamp stamp = m_ports.replica.stamps().at(write.options.beganAt.value_or(m_ports.clock.now()));
    m_needlessDeletes.insert(qHash(write.key), new Stamp(stamp));
}

bool LateOverwrites::isOvertakenByDelete(const PutRequest& write) const
{
    const std::optional<MonoTime> began = write.options.beganAt;
    const Stamp* deleted = began && write.replacesAll ? m_needlessDeletes.object(qHash(write.key)) : nullptr;
    return deleted != nullptr && m_ports.replica.stamps().isOvertaken(*began, *deleted);
}

void LateOverwrites::end(ForwardedBy origin, RequestResult<void> result)
{
    const Question question = std::move(m_questions.extract(origin).mapped());
    m_timers.cancel(question.deadline);
    question.verdict(std::move(result));
}

RequestResult<void> LateOverwrites::refusal(ErrorCode code) const
{
    const QString message = u"The write was delayed, and %1 could not confirm that it is still awaited. "
                            "Nothing was written; try again."_s;
    return std::unexpected(RequestFailure{
        .error = {code, message.arg(m_ports.peers.nameOf(m_ports.peers.self()))}, .quorum = {}});
}

} // namespace ringmaster
