// SPDX-License-Identifier: GPL-3.0-or-later
// Works the page Plan of a window, for tests on real nodes.
#pragma once

#include "tests/support/patience.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QPushButton>
#include <QTest>

namespace ringmaster {

// Waits until the draft is planned, commits it, agrees to the question if there is one, and waits for the
// end. Returns true if all steps were made.
[[nodiscard]] inline bool commitPlan(QWidget& window)
{
    const auto* page = window.findChild<PlanPage*>();
    auto* commit = window.findChild<QPushButton*>(QStringLiteral("planProceed"));
    if (!QTest::qWaitFor([&] { return commit->isVisible() && commit->isEnabled(); }, patienceMs)) {
        qWarning("no plan: %s", qPrintable(page->editor().obstacle()));
        return false;
    }
    QTest::mouseClick(commit, Qt::LeftButton);
    if (auto* danger = window.findChild<DangerPrompt*>(); danger && danger->isVisible())
        danger->accept();
    const PlanRun* run = page->run();
    if (run == nullptr ||
        !QTest::qWaitFor([&] { return run->phase() != PlanRun::Phase::Running; }, patienceMs))
        return false;
    if (run->phase() != PlanRun::Phase::Done)
        qWarning("the plan did not end: %s", qPrintable(run->problem()));
    return run->phase() == PlanRun::Phase::Done;
}

} // namespace ringmaster
