// SPDX-License-Identifier: GPL-3.0-or-later
// What a plan predicts: the ring afterwards, the ranges that move, and the load of each node. Values and pure
// functions.
//
// The cluster chooses the tokens of joiners, and counts the keys (ClientPlan). The rings are built here from
// those tokens, with the engine's own code, so that the picture follows an edit before the cluster answers.
#pragma once

#include "nodecore/engine/ring/ring_plan.h"
#include "ui/flows/changes/ring_order.h"
#include "ui/session/cluster_facts.h"

namespace ringmaster {

// What one node holds. Slots count if the node is one of their replicas.
struct PlannedLoad {
    QString name;
    int slotsNow = 0;
    int slotsAfter = 0;
    int slotsGained = 0;
    qint64 keysNow = 0;
    qint64 keysAfter = 0; // estimated; assumes that keys are spread evenly over the slots
};

// What unreachable members mean for one order. A step can have a risk that the whole plan has not: a member
// may give a range up in one step, and receive it again in the next.
struct StepRisk {
    int slotsAtRisk = 0;  // without a quorum during the step
    QStringList waitsFor; // the step does not end without these members
};

struct PlanForecast {
    // As in the draft, but joiners have the tokens that the cluster has chosen. So the orders lead to the
    // ring `after` also when they run one by one.
    QList<RingOrder> orders;
    QList<StepRisk> stepRisks; // parallel to `orders`
    ClientPlan plan;
    // NodeId{i} is member i in both rings; `after` has the new nodes at the end.
    ClusterFacts now;
    ClusterFacts after;
    std::vector<RingMove> moves; // from the ring now to the ring after all orders
    // Slots that one order copies to a node, and a later order copies again. They are not in `moves`.
    qint64 slotsCopiedTwice = 0;
    QList<PlannedLoad> loads; // of the nodes on either ring

    const QString& nameOf(NodeId node) const;
    qint64 slotsMoved() const;
    // Returns those of the members that hold the step up. Removals run together, so a removal does not wait
    // for a member that the plan removes too.
    QStringList awaitedIn(qsizetype step, QStringList members) const;
    // Updates the keys in `loads` from a newer snapshot of the same ring.
    void countKeys(const ClusterSnapshot& snapshot);
};

// plan: the cluster's answer for these orders, or for earlier ones; may be empty.
PlanForecast forecastOf(const ClusterFacts& facts, const QList<RingOrder>& orders, const ClientPlan& plan);

// Returns the member's tokens, ascending; none for an unknown name.
QList<Slot> tokensOf(const ClusterSnapshot& snapshot, const QString& member);

// Returns how many keys the receiver holds of the ranges that move to it. before and now: the receiver's keys
// in equal parts of the ring, at the start of the plan and now. Returns 0 unless both have the same number of
// parts, which divides slotCount. Where a range ends within a part, the keys that are new in that part count.
qint64 arrivedKeys(const PlanForecast& forecast, const QString& receiver, const QList<qint64>& before,
                   const QList<qint64>& now);

} // namespace ringmaster
