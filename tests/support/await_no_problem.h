// SPDX-License-Identifier: GPL-3.0-or-later
// Waits for a state of real nodes.
#pragma once

#include <QTest>

#include <functional>

namespace ringmaster {

// Returns an empty string as soon as findProblem does, or its last answer after the time. QTRY_COMPARE asks
// twice more after a success, and so fails if a late rumour makes a member suspect for a moment.
[[nodiscard]] inline QString awaitNoProblem(const std::function<QString()>& findProblem, int patienceMs)
{
    QString problem;
    const auto isSolved = [&] {
        problem = findProblem();
        return problem.isEmpty();
    };
    return QTest::qWaitFor(isSolved, patienceMs) ? QString() : problem;
}

} // namespace ringmaster
