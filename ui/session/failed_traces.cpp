// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/failed_traces.h"

#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"
#include "ui/session/session.h"

#include <QJsonObject>

namespace ringmaster {
namespace {

constexpr qsizetype mostTracesAwaited = 256;

} // namespace

FailedTraces& FailedTraces::of(Session& session)
{
    auto* known = session.findChild<FailedTraces*>();
    return *(known != nullptr ? known : new FailedTraces(session));
}

FailedTraces::FailedTraces(Session& session)
    : QObject(&session)
    , m_session(session)
{
    connect(&session.source(), &ClusterSource::eventReceived, this, [this](const QJsonObject& event) {
        if (!event.value(field::ok).toBool(true) &&
            valueOf<EventType>(event.value(field::type).toString()) == EventType::Request)
            fetch(event.value(field::trace).toString(), event.value(field::node).toString());
    });
}

void FailedTraces::fetch(const QString& id, const QString& node)
{
    if (id.isEmpty() || m_ids.contains(id) || m_ids.size() - m_traces.size() >= mostTracesAwaited)
        return;
    m_ids.insert(id);
    m_session.source().clientOf(node).trace(id, this, [this, id](const ClientResult<ClientTrace>& trace) {
        if (trace)
            m_traces.append(*trace);
        else
            m_ids.remove(id);
        if (m_traces.size() > mostKept)
            m_ids.remove(m_traces.takeFirst().id);
    });
}

} // namespace ringmaster
