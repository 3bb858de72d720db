// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/requests/request_log.h"

#include "ui/session/failed_traces.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int tracesAsked = 200;
constexpr std::chrono::milliseconds roundEvery{1000};
constexpr std::chrono::milliseconds perMember{40}; // so that large clusters are asked less often

std::optional<RequestRow> rowOf(const ClientTrace& trace)
{
    if (!trace.op.value() || !trace.outcome.value())
        return std::nullopt; // of a later version
    return RequestRow{trace.id,  trace.node,    *trace.op.value(),
                      trace.key, trace.beganMs, *trace.outcome.value(),
                      trace.ms,  trace.needed,  trace.error};
}

} // namespace

void addRequests(QList<RequestRow>& rows, const QList<ClientTrace>& traces)
{
    QHash<QString, qsizetype> places;
    for (qsizetype i = 0; i < rows.size(); ++i)
        places.insert(rows.at(i).id, i);
    for (const ClientTrace& trace : traces) {
        std::optional<RequestRow> row = rowOf(trace);
        if (!row)
            continue;
        const qsizetype known = places.value(row->id, -1);
        if (known < 0) {
            places.insert(row->id, rows.size());
            rows.append(*row);
            continue;
        }
        RequestRow& held = rows[known];
        row->needed = qMax(row->needed, held.needed); // the node that took it may not know the quorum
        if (row->ms >= held.ms)
            held = *row;
        else
            held.needed = row->needed;
    }
    std::stable_sort(rows.begin(), rows.end(),
                     [](const RequestRow& a, const RequestRow& b) { return a.beganMs > b.beganMs; });
    const auto older = std::ranges::remove_if(
        rows.begin() + std::min(rows.size(), RequestLog::mostKept), rows.end(),
        [](const RequestRow& row) { return row.outcome != RequestTrace::Outcome::Failed; });
    rows.resize(std::min(rows.size() - std::ssize(older), RequestLog::mostKept + FailedTraces::mostKept));
}

RequestLog::RequestLog(Session& session, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_failed(FailedTraces::of(session))
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &RequestLog::ask);
}

void RequestLog::setLive(bool isLive)
{
    if (isLive == this->isLive())
        return;
    m_next.stop();
    m_call.reset();
    if (isLive)
        ask();
}

void RequestLog::ask()
{
    m_call = std::make_unique<QObject>();
    m_session.source().askReachable<QList<ClientTrace>>(
        m_session.facts().snapshot.members, m_call.get(),
        [](NodeClient& member, QObject* context, auto done) { member.traces(tracesAsked, context, done); },
        std::bind_front(&RequestLog::take, this));
}

void RequestLog::take(const MemberAnswers<QList<ClientTrace>>& answers)
{
    m_call.reset();
    for (const QList<ClientTrace>& traces : successesOf(answers))
        addRequests(m_rows, traces);
    addRequests(m_rows, m_failed.all());
    const auto members = m_session.facts().snapshot.members.size();
    m_next.start(std::max<std::chrono::milliseconds>(roundEvery, perMember * members));
    Q_EMIT changed();
}

} // namespace ringmaster
