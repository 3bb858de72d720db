// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/read_traces.h"

#include <algorithm>

namespace ringmaster {

namespace {

TraceStep askedStep(const TracedRead& read, const DigestQuestion& question)
{
    return {.event = TraceEvent::Asked,
            .node = question.peer,
            .detail = QStringLiteral("digest"),
            .at = question.at - read.began};
}

TraceStep missingStep(NodeId node, const QString& why)
{
    return {.event = TraceEvent::Missing, .node = node, .detail = why};
}

} // namespace

void traceConfirmedRead(TraceLog& log, const TracedRead& read, const QuorumReport& report,
                        std::span<const DigestQuestion> questions)
{
    std::vector<TraceStep> steps;
    steps.reserve(report.missing.size() + report.answered.size() + questions.size());
    for (const QuorumReport::Missing& missing : report.missing)
        steps.push_back(missingStep(missing.node, describeMissing(missing.reason)));
    for (const QuorumReport::Answer& answer : report.answered) {
        // The own answer precedes all questions, even if the clock has not moved.
        while (answer.node != report.coordinator && !questions.empty() &&
               questions.front().at <= read.began + answer.after) {
            steps.push_back(askedStep(read, questions.front()));
            questions = questions.subspan(1);
        }
        steps.push_back(
            {.event = TraceEvent::Answered, .node = answer.node, .dots = read.dots, .at = answer.after});
    }
    log.setNeeded(read.trace, report.needed);
    log.append(read.trace, read.began, steps);
}

void traceUnconfirmedRead(TraceLog& log, const TracedRead& read, std::span<const DigestQuestion> questions)
{
    for (const DigestQuestion& question : questions)
        log.step(read.trace, question.at, askedStep(read, question));
}

void LateDigests::await(Awaited awaited)
{
    if (m_awaited.size() == TraceLog::maxTraces)
        m_awaited.pop_front();
    m_awaited.push_back(std::move(awaited));
}

void LateDigests::handle(NodeId from, const wire::ReadBatchReply& reply)
{
    const auto isAnswered = [&](const Awaited& each) {
        return each.batch == reply.to.id && each.peer == from && each.index < reply.same.size();
    };
    for (const Awaited& each : m_awaited) {
        if (!isAnswered(each))
            continue;
        if (reply.same[each.index] != 0)
            m_ports.note(each.read.trace,
                         {.event = TraceEvent::Answered, .node = from, .dots = each.read.dots});
        else
            m_ports.note(each.read.trace, missingStep(from, QStringLiteral("did not confirm the digest")));
    }
    std::erase_if(m_awaited, isAnswered);
}

void LateDigests::linkLost(NodeId node)
{
    for (const Awaited& each : m_awaited) {
        if (each.peer == node)
            m_ports.note(each.read.trace, missingStep(node, describeMissing(MissingReason::Unreachable)));
    }
    std::erase_if(m_awaited, [node](const Awaited& each) { return each.peer == node; });
}

} // namespace ringmaster
