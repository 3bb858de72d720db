// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/inspect/timeline_text.h"

#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// One line of the table: "n4 → n3" and a description.
struct Line {
    QString from;
    QString arrow;
    QString to;
    QString what;
};

QString asWhat(const ClientTraceStep& step)
{
    if (step.role != ReplicaRole::Fallback)
        return step.role.text();
    return step.owner.isEmpty() ? u"fallback"_s : u"fallback for %1"_s.arg(step.owner);
}

QString holdsText(const ClientTraceStep& step)
{
    return step.dots.isEmpty() ? u"holds nothing"_s : u"holds %1"_s.arg(step.dots.join(u", "_s));
}

Line answeredLine(const ClientTraceStep& step, const QString& coordinator, bool isRead)
{
    const QString what = isRead ? holdsText(step) : u"stored"_s;
    if (step.node == coordinator)
        return {coordinator, {}, {}, u"%1 (%2)"_s.arg(what, asWhat(step))};
    return {coordinator, u"←"_s, step.node, u"%1 (%2) %3"_s.arg(what, asWhat(step), step.detail).trimmed()};
}

QString outcomeText(const ClientTraceStep& step, const ClientTrace& request)
{
    if (step.event != TraceEvent::QuorumMet)
        return u"failed: error sent to the client"_s;
    // A node that forwards a request does not know the quorum.
    const QString quorum =
        request.needed == 0
            ? u"quorum"_s
            : u"%1=%2"_s.arg(request.op == RequestTrace::Kind::Get ? u"R"_s : u"W"_s).arg(request.needed);
    return quorum + u" reached: answer sent to the client"_s;
}

Line lineOf(const ClientTraceStep& step, const ClientTrace& request, const QString& coordinator)
{
    const bool isRead = request.op == RequestTrace::Kind::Get;
    if (step.event == TraceEvent::Forwarded)
        return {request.node, u"→"_s, step.node, u"forwarded to the coordinator"_s};
    if (step.event == TraceEvent::Minted)
        return {coordinator, {}, {}, u"stored %1 (%2)"_s.arg(step.dots.join(u", "_s), asWhat(step))};
    if (isOfRound(step))
        return step.event == TraceEvent::Asked
                   ? Line{coordinator, u"→"_s, step.node, u"asked to "_s + step.detail}
                   : Line{coordinator, u"←"_s, step.node, voteWord(step)};
    if (step.event == TraceEvent::Asked && step.detail == u"digest")
        return {coordinator, u"→"_s, step.node, u"asked to confirm a digest (%1)"_s.arg(asWhat(step))};
    if (step.event == TraceEvent::Asked)
        return {coordinator, u"→"_s, step.node,
                u"asked to %1 (%2)"_s.arg(isRead ? u"read"_s : u"store"_s, asWhat(step))};
    if (step.event == TraceEvent::Answered)
        return answeredLine(step, coordinator, isRead);
    if (step.event == TraceEvent::Missing)
        return {coordinator, u"✗"_s, step.node, u"%1 (%2)"_s.arg(step.detail, asWhat(step))};
    if (step.event == TraceEvent::HintKept)
        return {step.node, {}, {}, u"keeps a hint for %1"_s.arg(step.owner)};
    if (step.event == TraceEvent::HintReturned)
        return {step.node, u"→"_s, step.owner, u"returned the hint"_s};
    if (step.event == TraceEvent::Repaired)
        return {coordinator, u"→"_s, step.node, u"read repair: sent the missing versions"_s};
    if (step.event == TraceEvent::QuorumMet || step.event == TraceEvent::Failed)
        return {step.node, {}, {}, outcomeText(step, request)};
    return {step.node, {}, {}, step.event.text()};
}

QString durationText(double ms)
{
    return ms < 1000 ? QString::number(ms, 'f', 3) + u" ms"_s : QString::number(ms / 1000, 'f', 3) + u" s "_s;
}

QString headText(const Timeline& timeline)
{
    const ClientTrace& request = timeline.request;
    const QString took = request.outcome == RequestTrace::Outcome::UnderWay
                             ? u"still running"_s
                             : u"%1 after %2"_s.arg(request.outcome.text(), durationText(request.ms));
    return u"trace %1: %2 %3, received by %4 at %5, %6"_s.arg(
        request.id, request.op.text(), shown(request.key), request.node, timeText(request.beganMs), took);
}

// Sentences about answers and hints that are still outstanding.
QStringList outstandingItems(const Timeline& timeline)
{
    const QList<ClientTraceStep>& steps = timeline.request.steps;
    QStringList lines;
    for (const QString& silent : unansweredNodes(steps))
        lines.append(u"%1 has not answered yet."_s.arg(silent));
    for (const QString& hint : openHints(steps))
        lines.append(u"%1 keeps the hint until %2 is back; then \"ringctl trace %3\" shows its return."_s.arg(
            hint.section(u' ', 0, 0), hint.section(u' ', 1), timeline.request.id));
    if (!timeline.request.error.isEmpty())
        lines.append(u"The client received the error: %1"_s.arg(timeline.request.error));
    return lines;
}

} // namespace

QString timelineText(const Timeline& timeline)
{
    const ClientTrace& request = timeline.request;
    QList<QStringList> rows;
    for (ClientTraceStep step : request.steps) {
        if (step.node.isEmpty())
            step.node = timeline.coordinator;
        const Line line = lineOf(step, request, timeline.coordinator);
        rows.append({durationText(step.ms), line.from, line.arrow, line.to, line.what});
    }
    QStringList lines{headText(timeline)};
    lines.append(table({u"TIME"_s, u"NODE"_s, {}, {}, u"WHAT"_s}, rows, {0}));
    return (lines + outstandingItems(timeline)).join(u'\n');
}

} // namespace ringmaster::ctl
