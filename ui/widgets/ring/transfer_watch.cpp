// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/transfer_watch.h"

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"
#include "ui/session/session.h"

#include <algorithm>
#include <map>

namespace ringmaster {

RingFlows flowsFrom(const QList<ClientProgress>& told)
{
    struct Told {
        ClientTransfer::Moved moved;
        qint64 left = 0;
        std::optional<double> leftMs;
    };
    std::map<std::pair<QString, QString>, Told> flows; // by receiver and sender
    for (const ClientProgress& progress : told) {
        for (const ClientTransfer& transfer : progress.transfers) {
            if (transfer.taken.keys > 0)
                flows[{progress.node, transfer.peer}] = {transfer.taken, transfer.keysLeft,
                                                         transfer.timeLeftMs};
        }
    }
    for (const ClientProgress& progress : told) {
        for (const ClientTransfer& transfer : progress.transfers) {
            if (transfer.given.keys > 0)
                flows.try_emplace({transfer.peer, progress.node},
                                  Told{transfer.given, transfer.keysLeft, transfer.timeLeftMs});
        }
    }
    RingFlows all;
    for (const auto& [ends, one] : flows) {
        all.flows.append(
            {.from = ends.second, .to = ends.first, .keys = one.moved.keys, .keysLeft = one.left});
        all.keys += one.moved.keys;
        all.keysLeft += one.left;
        if (one.leftMs)
            all.leftMs = std::max(all.leftMs.value_or(0), *one.leftMs);
    }
    return all;
}

TransferWatch::TransferWatch(Session& session, QObject* parent)
    : QObject(parent)
{
    connect(&session.source(), &ClusterSource::eventReceived, this, &TransferWatch::take);
    connect(&session, &Session::factsChanged, this, &TransferWatch::update);
}

void TransferWatch::take(const QJsonObject& event)
{
    constexpr std::chrono::milliseconds reportLasts{2500}; // a node that copies reports every second
    if (valueOf<EventType>(event.value(field::type).toString()) != EventType::Transfers)
        return;
    if (const Parsed<ClientProgress> progress = transfersFrom(event)) {
        m_reports.insert(progress->node, {*progress, QDeadlineTimer(reportLasts)});
        update();
    }
}

void TransferWatch::update()
{
    m_reports.removeIf([](const auto& report) { return report->isValid.hasExpired(); });
    QList<ClientProgress> told;
    for (const Report& report : std::as_const(m_reports))
        told.append(report.progress);
    if (const RingFlows flows = flowsFrom(told); flows != m_flows) {
        m_flows = flows;
        Q_EMIT changed();
    }
}

} // namespace ringmaster
