// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/scenarios/run_words.h"

#include "ui/session/words.h"

namespace ringmaster {

namespace {

RunWords outcomeWords(const scenario::Run& run, const QString& checks)
{
    using Outcome = scenario::Run::Outcome;
    const QString bad = QStringLiteral("bad");
    const bool isClean = run.leftovers.isEmpty();
    const QString cleaned = isClean ? RunWords::tr("Everything is cleaned up.") : run.leftovers;
    if (run.outcome == Outcome::NotStarted)
        return {RunWords::tr("It could not start. %1").arg(run.problem), bad};
    if (run.outcome == Outcome::Failed)
        return {RunWords::tr("Failed. %1 %2").arg(run.problem, cleaned), bad};
    if (run.outcome == Outcome::Passed)
        return {RunWords::tr("Passed: %1. %2").arg(checks, cleaned), isClean ? QStringLiteral("good") : bad};
    return {RunWords::tr("Stopped. %1").arg(cleaned), isClean ? QStringLiteral("secondary") : bad};
}

} // namespace

RunWords runWords(const scenario::Run& run)
{
    using Phase = scenario::Run::Phase;
    const QString plain = QStringLiteral("secondary");
    const QString checks = counted(run.checksHeld(), RunWords::tr("check held"), RunWords::tr("checks held"));
    if (run.phase == Phase::Idle)
        return {{}, plain};
    if (run.phase == Phase::Finished)
        return outcomeWords(run, checks);
    if (run.outcome != scenario::Run::Outcome::Open)
        return {RunWords::tr("Healing the faults and deleting the keys…"), plain};
    if (run.phase == Phase::Preparing)
        return {RunWords::tr("Waiting until all nodes are up…"), plain};
    const bool isNext = run.phase == Phase::BeforeStep;
    const QString text =
        isNext ? RunWords::tr("Next: step %1 of %2 · %3") : RunWords::tr("Step %1 of %2 · %3");
    return {text.arg(run.steps.size() + (isNext ? 1 : 0)).arg(run.script.steps.size()).arg(checks), plain};
}

} // namespace ringmaster
