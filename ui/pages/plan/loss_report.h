// SPDX-License-Identifier: GPL-3.0-or-later
// The answer to "what if these nodes were lost?" as figures and sentences. Pure.
#pragma once

#include "nodecore/engine/ring/reach/what_if.h"
#include "ui/pages/plan/plan_table.h"

namespace ringmaster {

// The keys that have the same number of copies left.
struct CopiesShare {
    int slots = 0;
    QString words; // "54 % with 2 copies"
    // Good: enough for both quorums. Warning: fewer, so that other nodes must stand in. Bad: none.
    Health tone = Health::Good;
    bool isComplete = false; // no copy is lost
    friend bool operator==(const CopiesShare&, const CopiesShare&) = default;
};

struct LossReport {
    QList<CopiesShare> copies; // most copies first; only shares that are not empty
    PlanFigures settings;      // a row for the cluster's N, R and W, and one for each alternative
    QString smallestLoss;      // the fewest further nodes whose loss denies requests
};

// isFurther: some nodes are lost or down already.
LossReport lossReport(const LossForecast& forecast, bool isFurther);

} // namespace ringmaster
