// SPDX-License-Identifier: GPL-3.0-or-later
// draftReport() of plan_report.h.
#include "ui/pages/plan/plan_report.h"
#include "ui/pages/plan/plan_words.h"
#include "ui/session/words.h"

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

// Returns "548 (−14 %)".
QString withChange(const QString& after, double from, double to)
{
    const qint64 percent = from > 0 && to > 0 ? std::llround(100 * (to - from) / from) : 0;
    if (percent == 0)
        return after;
    return (percent > 0 ? planText("%1 (+%2 %)") : planText("%1 (−%2 %)")).arg(after).arg(std::abs(percent));
}

// While the cluster has no keys, the bars show each node's share of the ring.
LoadChart draftLoads(const PlanForecast& forecast)
{
    const bool hasKeys =
        std::ranges::any_of(forecast.loads, [](const PlannedLoad& load) { return load.keysNow > 0; });
    const auto now = [&](const PlannedLoad& load) { return double(hasKeys ? load.keysNow : load.slotsNow); };
    const auto after = [&](const PlannedLoad& load) {
        return double(hasKeys ? load.keysAfter : load.slotsAfter);
    };
    const auto words = [&](double amount) {
        return hasKeys ? grouped(std::llround(amount)) : ringShareWords(amount);
    };
    LoadChart chart;
    chart.isSingle = forecast.orders.isEmpty();
    if (chart.isSingle)
        chart.title = hasKeys ? planText("KEYS HELD") : planText("SHARE HELD");
    else
        chart.title = hasKeys ? planText("KEYS HELD, NOW AND AFTER") : planText("SHARE HELD, NOW AND AFTER");
    for (const PlannedLoad& load : shownLoads(forecast)) {
        chart.rows.append({.node = nodeCell(forecast, load.name),
                           .outlined = now(load),
                           .outlinedWords = planText("%1 now").arg(words(now(load))),
                           .filled = after(load),
                           .filledWords = withChange(words(after(load)), now(load), after(load))});
    }
    if (forecast.loads.isEmpty())
        return chart;
    const double fullestNow = now(std::ranges::max(forecast.loads, {}, now));
    const double fullestAfter = after(std::ranges::max(forecast.loads, {}, after));
    const auto nodesAfter = std::max<size_t>(1, forecast.after.ring.hashRing().nodes().size());
    for (const PlannedLoad& load : forecast.loads)
        chart.even += after(load) / double(nodesAfter);
    chart.caption = planText("The dotted line is the even share, %1.").arg(words(chart.even));
    if (!chart.isSingle)
        chart.caption += planText(" The fullest node holds %1 now and about %2 after.")
                             .arg(words(fullestNow), words(fullestAfter));
    return chart;
}

PlanFigures draftFlows(const PlanForecast& forecast)
{
    const ClientPlan& plan = forecast.plan;
    PlanFigures figures;
    for (const ClientPlan::Flow& flow : sortedFlows(plan)) {
        figures.rows.append({nodeCell(forecast, flow.from),
                             nodeCell(forecast, flow.to),
                             {grouped(flow.slotCount)},
                             {grouped(flow.objects)},
                             {sizeWords(flow.bytes)}});
    }
    figures.headings = {planText("From"), planText("To"), planText("Slots"), planText("Objects"),
                        planText("Size")};
    figures.textColumns = 2;
    figures.hasTotal = plan.flows.size() > 1;
    if (figures.hasTotal) // a slot can be in several rows, once for each copy, so the slots have no total
        figures.rows.append(
            {{planText("All")}, {}, {}, {grouped(plan.objects())}, {sizeWords(plan.bytes())}});
    return figures;
}

Health toneOf(const ClientPlan& plan)
{
    if (!plan.consequence.isEmpty())
        return Health::Bad;
    return plan.risk.isEmpty() && plan.caution.isEmpty() ? Health::Good : Health::Warning;
}

// Returns the risks of single steps that the cluster's plan of the whole draft does not show.
QList<PlanSentence> stepWarnings(const PlanForecast& forecast)
{
    QList<PlanSentence> warnings;
    for (qsizetype step = 0; step < forecast.orders.size(); ++step) {
        const StepRisk& risk = forecast.stepRisks.at(step);
        const QString title =
            planText("Step %1 (%2)").arg(step + 1).arg(shortTitleOf(forecast.orders.at(step)));
        QStringList awaited = forecast.awaitedIn(step, risk.waitsFor);
        awaited.removeIf([&](const QString& member) { return forecast.plan.waitsFor.contains(member); });
        if (!awaited.isEmpty())
            warnings.append({planText("%1 cannot end while %2 cannot be reached.")
                                 .arg(title, listed(awaited, planText("and"))),
                             Health::Warning});
        if (risk.slotsAtRisk > forecast.plan.slotsAtRisk)
            warnings.append({planText("%1 leaves %2 of the ring without a quorum of replicas while it runs.")
                                 .arg(title, ringShareWords(risk.slotsAtRisk)),
                             Health::Warning});
    }
    return warnings;
}

PlanSentence reserveAfter(const Availability& after)
{
    constexpr qsizetype mostNamed = 4;
    if (after.strictUnwritableSlots > 0 && after.unreadableSlots + after.unwritableSlots == 0)
        return {planText("Afterwards requests fail for %1 of the strict keys.")
                    .arg(ringShareWords(after.strictUnwritableSlots)),
                Health::Bad};
    if (!after.isWhole())
        return {planText("Afterwards some keys cannot be read or written."), Health::Bad};
    if (after.critical.isEmpty())
        return {planText("Afterwards any one node may be lost, and every key can still be read and written."),
                Health::Good};
    const QString who = after.critical.size() > mostNamed
                            ? planText("one of %1 nodes").arg(after.critical.size())
                            : listed(after.critical, planText("or"));
    return {planText("Afterwards the loss of %1 would stop reads or writes.").arg(who), Health::Warning};
}

QString estimateWords(const PlanForecast& forecast)
{
    QString words = costWords(forecast.plan);
    const qint64 percentMore = 100 * forecast.slotsCopiedTwice / std::max<qint64>(1, forecast.slotsMoved());
    if (percentMore > 0 && forecast.plan.objects() > 0)
        words += planText(" Some keys move in more than one step, which adds about %1 %.").arg(percentMore);
    return words + planText(" The members also need a moment to agree on each step.");
}

// The data is N copies of each slot.
QString movedWords(const PlanForecast& forecast)
{
    const int copies = std::max(1, forecast.now.snapshot.replicas);
    return planText("%1 of the data").arg(ringShareWords(double(forecast.slotsMoved()) / copies));
}

PlanSummary draftSummary(const PlanForecast& forecast)
{
    PlanSummary summary;
    const RingOrder& first = forecast.orders.first();
    const ClientPlan::Node* joiner = forecast.plan.node(first.node);
    if (forecast.orders.size() == 1 && first.kind == ChangeWish::Kind::Join && joiner != nullptr) {
        summary.above = planText("%1 would own").arg(first.node);
        summary.headline = planText("%1 of the ring").arg(ringShareWords(joiner->after.primarySlots));
    } else {
        summary.above = planText("The plan moves");
        summary.headline = movedWords(forecast);
    }
    const ClientPlan& plan = forecast.plan;
    summary.tone = plan.risk.isEmpty() && plan.consequence.isEmpty() ? Health::Good : toneOf(plan);
    const bool failsRequests = !forecast.after.availability.isWhole();
    if (summary.tone == Health::Good && (failsRequests || !stepWarnings(forecast).isEmpty()))
        summary.tone = Health::Warning;
    summary.below =
        summary.tone == Health::Good ? planText("No key loses its quorum") : planText("See the risks");
    return summary;
}

PlanReport emptyReport(const PlanForecast& forecast)
{
    PlanReport report;
    report.lead = planText("Try out a change: nothing moves until you commit.");
    report.summary.headline = planText("No change yet");
    report.summary.below = planText("Drag a node in or off");
    report.loads = draftLoads(forecast);
    report.heading = planText("Nothing is planned");
    report.verdicts = {
        {planText("To add a node, drag the dashed one onto the ring.")},
        {planText("To take a member out, drag it away from the ring.")},
        {planText("To move a token, drag its range along the ring.")},
    };
    if (const Availability& now = forecast.now.availability; now.membersUp < now.membersTotal)
        report.risks = {{now.sentence, now.isWhole() ? Health::Warning : Health::Bad}};
    report.note = planText("Insert adds a node.") +
                  planText("\nLeft and Right choose a node; Delete takes it out.") +
                  planText("\nUp and Down choose a token; Shift with Left or Right moves it.");
    return report;
}

void addForecast(PlanReport& report, const PlanForecast& forecast)
{
    const ClientPlan& plan = forecast.plan;
    report.summary = draftSummary(forecast);
    report.lead = planText("This plan moves %1 (%2).").arg(movedWords(forecast), sizeWords(plan.bytes()));
    report.flows = draftFlows(forecast);
    report.risks = draftRisks(forecast);
    report.estimate = estimateWords(forecast);
}

} // namespace

QList<PlanSentence> draftRisks(const PlanForecast& forecast)
{
    QList<PlanSentence> risks = stepWarnings(forecast);
    // The cluster's plan counts only unreachable members, and neither full disks nor strict keys.
    const bool isHarmless = risks.isEmpty() && forecast.after.availability.isWhole();
    if (const Health tone = toneOf(forecast.plan); tone != Health::Good || isHarmless)
        risks.prepend({riskWords(forecast.plan), tone});
    risks.append(reserveAfter(forecast.after.availability));
    const auto rulesOf = [](const ClusterSnapshot& cluster) {
        return Replication{cluster.replicas, cluster.readQuorum, cluster.writeQuorum};
    };
    const Replication after = rulesOf(forecast.after.snapshot);
    if (!after.isStrong() && after != rulesOf(forecast.now.snapshot))
        risks.append({planText("Afterwards R + W ≤ N, so a read may miss the last write."), Health::Warning});
    return risks;
}

PlanReport draftReport(const PlanEditor& editor)
{
    const PlanForecast& forecast = editor.forecast();
    if (editor.draft().isEmpty())
        return emptyReport(forecast);
    PlanReport report;
    report.badge = {planText("draft")};
    report.loads = draftLoads(forecast);
    report.heading = planText("Plan: %1").arg(summaryOf(forecast.orders));
    for (const RingOrder& order : forecast.orders)
        report.steps.append({titleOf(order), Health::Unknown, planText("Drop")});
    const QString obstacle = editor.obstacle();
    if (!obstacle.isEmpty())
        report.verdicts = {{obstacle, Health::Warning}};
    // The figures of the previous draft stay until the answer comes, so that nothing flickers.
    if (!forecast.plan.digestAfter.isEmpty()) {
        addForecast(report, forecast);
    } else {
        report.lead = obstacle.isEmpty() ? planText("The cluster is computing the plan.")
                                         : planText("This change cannot be planned.");
        report.summary.headline = obstacle.isEmpty() ? planText("Planning…") : planText("No plan");
    }
    const bool isSingle = forecast.orders.size() == 1;
    report.proceed = isSingle ? planText("Commit") : planText("Commit all");
    report.canProceed = editor.isPlanned() && obstacle.isEmpty();
    report.dismiss = planText("Throw away");
    report.note = isSingle ? planText("Nothing moves until you commit. You can then undo the change until "
                                      "its last range has moved.")
                           : planText("Nothing moves until you commit. The steps then run one after another, "
                                      "so keep this window open until the last has begun.");
    return report;
}

} // namespace ringmaster
