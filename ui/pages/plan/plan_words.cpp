// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/plan_words.h"

#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

QString planText(const char* text)
{
    return QCoreApplication::translate("Plan", text);
}

QString keysWords(qint64 keys)
{
    return counted(keys, planText("key"), planText("keys"));
}

QString ringShareWords(double slots)
{
    return planText("%1 %").arg(100 * slots / slotCount, 0, 'f', 1);
}

QString summaryOf(const QList<RingOrder>& orders)
{
    if (orders.size() > 2)
        return planText("%1 changes").arg(orders.size());
    QStringList titles;
    for (const RingOrder& order : orders)
        titles.append(shortTitleOf(order));
    return titles.join(QStringLiteral(", "));
}

PlanCell nodeCell(const PlanForecast& forecast, const QString& node)
{
    const MemberSnapshot* member = forecast.now.member(node);
    const NodeSign sign = member == nullptr || member->tokens == 0 ? NodeSign::Hollow
                          : member->reachable                      ? NodeSign::Solid
                                                                   : NodeSign::Crossed;
    return {node, forecast.after.hues.hueOf(node), sign};
}

std::pair<qsizetype, QString> nameRank(const QString& name)
{
    return {name.size(), name};
}

QList<ClientPlan::Flow> sortedFlows(const ClientPlan& plan)
{
    QList<ClientPlan::Flow> flows = plan.flows;
    std::ranges::sort(flows, {}, [](const ClientPlan::Flow& flow) {
        return std::pair(nameRank(flow.from), nameRank(flow.to));
    });
    return flows;
}

QList<PlannedLoad> shownLoads(const PlanForecast& forecast)
{
    QList<PlannedLoad> loads = forecast.loads;
    if (loads.size() > LoadChart::mostRows) {
        std::ranges::stable_sort(loads, std::greater(), [](const PlannedLoad& load) {
            return std::abs(load.slotsAfter - load.slotsNow);
        });
        loads.resize(LoadChart::mostRows);
    }
    std::ranges::sort(loads, {}, [](const PlannedLoad& load) { return nameRank(load.name); });
    return loads;
}

} // namespace ringmaster
