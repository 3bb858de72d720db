// SPDX-License-Identifier: GPL-3.0-or-later
// All texts and figures of the page Plan, for a draft and for a plan that runs or has run. Values.
#pragma once

#include "ui/flows/changes/plan_editor.h"
#include "ui/flows/changes/plan_run.h"
#include "ui/pages/page.h"
#include "ui/pages/plan/load_bars.h"
#include "ui/pages/plan/plan_scene.h"
#include "ui/pages/plan/plan_table.h"
#include "ui/pages/plan/sentence_list.h"

namespace ringmaster {

struct PlanReport {
    QString lead; // the one sentence above the ring
    PageBadge badge;
    PlanSummary summary;
    LoadChart loads;

    // The right column, from top to bottom. Empty parts are not shown.
    QString heading;
    QString totals;
    std::optional<double> progress; // 0 to 1
    QList<PlanSentence> verdicts;   // what the user must know first
    QList<PlanSentence> risks;
    QList<PlanSentence> steps; // parallel to the plan's orders
    PlanFigures flows;         // only among the details, like the estimate
    QString estimate;
    QString proceed; // the text of the main button
    bool canProceed = false;
    QString dismiss; // the text of the other button
    QString note;
};

PlanReport draftReport(const PlanEditor& editor);
// The draft's section Risk: of the whole plan, of single steps, and afterwards.
QList<PlanSentence> draftRisks(const PlanForecast& forecast);
// snapshot: the latest one, for the keys that the nodes really hold.
PlanReport runReport(const PlanRun& run, const ClusterSnapshot& snapshot);

// Returns "2 031 keys have arrived, 2 % more than predicted (1 990)."
QString differenceWords(qint64 predictedKeys, qint64 arrivedKeys);

} // namespace ringmaster
