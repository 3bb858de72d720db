// SPDX-License-Identifier: GPL-3.0-or-later
// Waits for a state of real nodes.
#pragma once

#include "tests/support/patience.h"

#include <QTest>

#include <functional>

namespace ringmaster {

// Returns an empty string as soon as findProblem does, or its last answer after the deadline.
[[nodiscard]] inline QString awaitNoProblem(const std::function<QString()>& findProblem)
{
    QString problem;
    const auto isSolved = [&] {
        problem = findProblem();
        return problem.isEmpty();
    };
    return QTest::qWaitFor(isSolved, patienceMs) ? QString() : problem;
}

} // namespace ringmaster
