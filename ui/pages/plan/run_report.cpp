// SPDX-License-Identifier: GPL-3.0-or-later
// runReport() and differenceWords() of plan_report.h.
#include "nodecore/client/member_calls.h"
#include "ui/pages/plan/plan_report.h"
#include "ui/pages/plan/plan_words.h"
#include "ui/session/words.h"

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

// The forecast knows only whether the member could be reached at the commit.
PlanCell presentNodeCell(const PlanForecast& forecast, const QString& node, const ClusterSnapshot& snapshot)
{
    PlanCell cell = nodeCell(forecast, node);
    for (const MemberSnapshot& member : snapshot.members) {
        if (member.name == node && !hasLeftRing(member) && cell.sign != NodeSign::Hollow)
            cell.sign = member.reachable ? NodeSign::Solid : NodeSign::Crossed;
    }
    return cell;
}

LoadChart runLoads(const PlanForecast& forecast, const ClusterSnapshot& snapshot)
{
    LoadChart chart;
    chart.title = planText("KEYS, PREDICTED AND HELD");
    for (const PlannedLoad& load : shownLoads(forecast)) {
        const auto member = std::ranges::find_if(snapshot.members, [&](const MemberSnapshot& each) {
            return each.name == load.name && !hasLeftRing(each);
        });
        const qint64 keys = member == snapshot.members.end() ? 0 : member->keys;
        chart.rows.append({.node = presentNodeCell(forecast, load.name, snapshot),
                           .outlined = double(load.keysAfter),
                           .outlinedWords = planText("%1 predicted").arg(grouped(load.keysAfter)),
                           .filled = double(keys),
                           .filledWords = planText("%1 held").arg(grouped(keys))});
    }
    chart.caption =
        planText("A node drops the keys that it gave away only after all their new owners have them.");
    return chart;
}

PlanFigures runArrivals(const PlanRun& run, const ClusterSnapshot& snapshot)
{
    const ArrivalWatch& arrivals = run.arrivals();
    QStringList receivers = arrivals.receivers();
    std::ranges::sort(receivers, {}, nameRank);
    PlanFigures figures;
    figures.headings = {planText("Keys to"), planText("Predicted"), planText("Arrived")};
    for (const QString& receiver : std::as_const(receivers))
        figures.rows.append({presentNodeCell(run.forecast(), receiver, snapshot),
                             {grouped(arrivals.predictedKeys(receiver))},
                             {grouped(arrivals.keys(receiver))}});
    figures.hasTotal = figures.rows.size() > 1;
    if (figures.hasTotal)
        figures.rows.append(
            {{planText("All")}, {grouped(arrivals.predictedKeys())}, {grouped(arrivals.keys())}});
    return figures;
}

PlanSentence stepSentence(const PlanRun& run, qsizetype step)
{
    const QString title = titleOf(run.forecast().orders.at(step));
    if (run.isComplete(step))
        return {planText("%1: done").arg(title), Health::Good};
    if (run.isOver())
        return {planText("%1: not done").arg(title), Health::Warning};
    if (step != run.latestStep())
        return {(step > run.latestStep() ? planText("%1: waits") : planText("%1: under way")).arg(title)};
    if (run.phase() == PlanRun::Phase::Failed)
        return {planText("%1: failed").arg(title), Health::Bad};
    if (run.phase() == PlanRun::Phase::Asking)
        return {planText("%1: waits for you").arg(title), Health::Warning};
    const bool isStarting =
        run.change().phase() == ChangeRun::Phase::Starting && run.change().order().startsNode;
    return {(isStarting ? planText("%1: the node starts") : planText("%1: under way")).arg(title)};
}

QList<PlanSentence> doneVerdicts(const PlanRun& run)
{
    const qint64 predicted = run.arrivals().predictedKeys();
    const qint64 arrived = run.arrivals().keys();
    const bool isExact = run.arrivals().isPredictionExact();
    constexpr double closeEnoughShare = 0.05;
    const double chance = isExact ? 0 : 2 * std::sqrt(double(predicted)); // two standard deviations
    const bool isClose =
        double(std::abs(arrived - predicted)) <= std::max(chance, closeEnoughShare * double(predicted));
    QString words = differenceWords(predicted, arrived);
    if (!run.arrivals().silent().isEmpty())
        words += planText(" No count came from %1.").arg(listed(run.arrivals().silent(), planText("and")));
    else if (!isClose)
        words += planText(" The prediction cannot know later writes and deletes.");
    if (!isExact)
        words += planText(
            " The count includes any tombstones; the prediction estimates their share and leaves them out.");
    QList<PlanSentence> verdicts{{words, isClose ? Health::Good : Health::Warning}};
    if (run.hasPlannedRing() == true)
        verdicts.append({planText("The ring is exactly the planned one."), Health::Good});
    else if (run.hasPlannedRing() == false)
        verdicts.append({planText("The ring differs from the planned one. Somebody else may have changed it "
                                  "meanwhile."),
                         Health::Warning});
    return verdicts;
}

// Leaves out the members that have come back since the step was planned.
QStringList stillAwaited(const PlanRun& run, const ClusterSnapshot& snapshot)
{
    QStringList awaited = run.awaitedMembers();
    for (const MemberSnapshot& member : seenFrom(snapshot.answeredBy, snapshot).members) {
        if (member.reachable)
            awaited.removeAll(member.name);
    }
    return awaited;
}

void addRunning(PlanReport& report, const PlanRun& run, const ClusterSnapshot& snapshot)
{
    const qint64 predicted = run.arrivals().predictedKeys();
    const qsizetype steps = run.forecast().orders.size();
    const qsizetype step = run.latestStep() + 1;
    report.progress = predicted > 0 ? std::min(1.0, double(run.arrivals().keys()) / double(predicted))
                                    : double(run.step()) / double(steps);
    report.lead = planText("The plan is under way, and the cluster keeps serving.");
    report.badge = {planText("%1 of %2").arg(step).arg(steps)};
    report.summary.above = planText("Step %1 of %2").arg(step).arg(steps);
    report.summary.headline = planText("%1 % arrived").arg(static_cast<int>(100 * *report.progress));
    if (const std::optional<double> leftMs = run.change().leftMs())
        report.summary.below = (steps > 1 ? planText("this step: about %1 left") : planText("about %1 left"))
                                   .arg(durationWords(std::llround(*leftMs)));
    if (const QStringList awaited = stillAwaited(run, snapshot); !awaited.isEmpty())
        report.verdicts = {{planText("This step cannot end while %1 cannot be reached.")
                                .arg(listed(awaited, planText("and"))),
                            Health::Warning}};
    if (const QStringList full = fullMembers(snapshot.members); !full.isEmpty()) {
        report.summary.below.clear();
        report.verdicts.append(
            {planText("No writes are taken on %1: if data must go there, this step waits until that ends.")
                 .arg(listed(full, planText("and"))),
             Health::Warning});
    }
    if (!run.problem().isEmpty())
        report.verdicts = {
            {run.problem(), run.phase() == PlanRun::Phase::Failed ? Health::Bad : Health::Warning}};
    report.dismiss = planText("Stop");
    report.note = run.isStopping()
                      ? planText("Stopping…")
                      : planText("Stop undoes the step that is under way, unless its last range has "
                                 "moved. Complete steps stay.");
    if (run.phase() == PlanRun::Phase::Running)
        return;
    report.lead = planText("The plan waits for you, and the cluster keeps serving.");
    report.badge = {planText("waits"), Health::Warning};
    report.canProceed = true;
    report.proceed = planText("Try again");
    if (run.phase() == PlanRun::Phase::Asking) {
        report.verdicts = {{run.question(), run.needsConsent() ? Health::Bad : Health::Good}};
        report.proceed = run.needsConsent() ? planText("Continue…") : planText("Continue");
    }
}

void addOver(PlanReport& report, const PlanRun& run)
{
    report.dismiss = planText("New plan");
    if (run.phase() == PlanRun::Phase::Done) {
        report.lead = planText("The plan is done, and all data is where it belongs.");
        report.badge = {planText("done")};
        report.summary.headline = planText("Done");
        report.verdicts = doneVerdicts(run);
    } else {
        report.lead = planText("The plan was stopped; the picture shows the planned ring.");
        report.badge = {planText("stopped")};
        report.summary.headline = planText("Stopped");
        report.verdicts = {{planText("The plan was stopped after %1 of %2 steps.")
                                .arg(run.completeSteps())
                                .arg(run.forecast().orders.size()),
                            Health::Warning}};
        if (!run.isStopping())
            report.verdicts.append(
                {planText("A step was undone, by somebody else or by the cluster. The cluster undoes "
                          "the removal of a member that returns.")});
    }
}

} // namespace

QString differenceWords(qint64 predictedKeys, qint64 arrivedKeys)
{
    const QString arrived = keysWords(arrivedKeys);
    if (arrivedKeys == predictedKeys)
        return planText("%1 arrived, exactly as predicted.").arg(arrived);
    if (predictedKeys == 0)
        return planText("%1 arrived; none were predicted.").arg(arrived);
    const qint64 difference = std::abs(arrivedKeys - predictedKeys);
    const QString words = arrivedKeys > predictedKeys
                              ? planText("%1 arrived, %2 more than predicted (+%3 %).")
                              : planText("%1 arrived, %2 fewer than predicted (−%3 %).");
    return words.arg(arrived, grouped(difference))
        .arg(100 * double(difference) / double(predictedKeys), 0, 'f', 1);
}

PlanReport runReport(const PlanRun& run, const ClusterSnapshot& snapshot)
{
    const PlanForecast& forecast = run.forecast();
    PlanReport report;
    report.loads = runLoads(forecast, snapshot);
    report.heading = planText("Plan: %1").arg(summaryOf(forecast.orders));
    report.totals = planText("%1 predicted · %2 arrived")
                        .arg(keysWords(run.arrivals().predictedKeys()), grouped(run.arrivals().keys()));
    report.flows = runArrivals(run, snapshot);
    for (qsizetype step = 0; step < forecast.orders.size(); ++step)
        report.steps.append(stepSentence(run, step));
    const QString time = run.isOver()
                             ? planText("The ring was changing for %1, including the time for the "
                                        "members to agree. The estimate for copying alone was %2.")
                             : planText("The ring has been changing for %1. The estimate for copying "
                                        "alone is %2.");
    report.estimate =
        time.arg(latencyWords(double(run.changingMs())), latencyWords(forecast.plan.estimateMs));
    if (run.isOver())
        addOver(report, run);
    else
        addRunning(report, run, snapshot);
    return report;
}

} // namespace ringmaster
