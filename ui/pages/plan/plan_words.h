// SPDX-License-Identifier: GPL-3.0-or-later
// The parts that the reports of a draft and of a run have in common. Pure.
#pragma once

#include "ui/flows/changes/plan_forecast.h"
#include "ui/pages/plan/load_bars.h"
#include "ui/pages/plan/plan_table.h"

namespace ringmaster {

QString planText(const char* text);   // translates
QString keysWords(qint64 keys);       // "1 204 keys"
QString ringShareWords(double slots); // "16.6 %"
// Returns "add n6", "add n6, take n2 out" or "3 changes". orders: at least one.
QString summaryOf(const QList<RingOrder>& orders);
// Returns the node's name with its sign, which is hollow for a node that the plan adds.
PlanCell nodeCell(const PlanForecast& forecast, const QString& node);
// Sorts n2 before n10.
std::pair<qsizetype, QString> nameRank(const QString& name);
// Returns the flows by giver, then by receiver.
QList<ClientPlan::Flow> sortedFlows(const ClientPlan& plan);
// Returns the loads that get a row of bars: at most LoadChart::mostRows, those that change most.
QList<PlannedLoad> shownLoads(const PlanForecast& forecast);

} // namespace ringmaster
