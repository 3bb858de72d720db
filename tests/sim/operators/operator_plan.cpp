// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/operators/operator_plan.h"

#include "tests/support/virtual_time.h"

#include <QStringList>

#include <algorithm>

namespace ringmaster::sim {

bool OperatorPlan::has(OperatorAct act) const
{
    return std::find(acts.begin(), acts.end(), act) != acts.end();
}

OperatorPlan drawOperatorPlan(quint64 seed)
{
    constexpr quint64 kinds = static_cast<quint64>(OperatorAct::SecondCluster) + 1;
    SeededRandom random(seed ^ 0x6f70657261746f72ULL);
    OperatorPlan plan{.seed = seed};
    if (!random.chance(0.25))
        return plan;
    plan.nodes = 3 + static_cast<int>(random.below(3));
    plan.replicas = random.chance(0.8) ? 3 : 2;
    plan.isFinalized = random.chance(0.8);
    plan.loss = random.chance(0.3) ? 0.01 : 0;
    for (const quint64 count = 1 + random.below(3); plan.acts.size() < count;)
        plan.acts.push_back(static_cast<OperatorAct>(random.below(kinds)));
    return plan;
}

QString describe(OperatorAct act)
{
    switch (act) {
    case OperatorAct::MoveFolders:
        return QStringLiteral("moves folders");
    case OperatorAct::SwapFolder:
        return QStringLiteral("runs a node with another folder");
    case OperatorAct::RestoreBackup:
        return QStringLiteral("restores the backup of a folder");
    case OperatorAct::RollBack:
        return QStringLiteral("restores the snapshot of a machine");
    case OperatorAct::WipeFounder:
        return QStringLiteral("loses the founder's disk");
    case OperatorAct::LoseDisks:
        return QStringLiteral("loses several disks");
    case OperatorAct::SecondCluster:
        return QStringLiteral("starts a second cluster on the same addresses");
    }
    return {};
}

QString describe(const OperatorPlan& plan)
{
    QStringList acts;
    for (const OperatorAct act : plan.acts)
        acts += describe(act);
    return QStringLiteral("in a cluster of its own (%1 nodes, N=%2, R=W=2%3), an operator %4")
        .arg(plan.nodes)
        .arg(plan.replicas)
        .arg(plan.isFinalized ? QString() : QStringLiteral(", not finalized"),
             acts.join(QStringLiteral(", then ")));
}

} // namespace ringmaster::sim
