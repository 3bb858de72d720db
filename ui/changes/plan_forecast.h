// SPDX-License-Identifier: GPL-3.0-or-later
// What a plan predicts: the ring afterwards, the ranges that move, and the load of each node. Values and pure
// functions.
//
// The cluster chooses the tokens of joiners, and counts the keys (ClientPlan). The rings are built here from
// those tokens, with the engine's own code, so that the picture follows an edit before the cluster answers.
#pragma once

#include "nodecore/ring/ring_plan.h"
#include "ui/changes/ring_order.h"
#include "ui/session/cluster_facts.h"

#include <QMap>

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

struct PlanForecast {
    // As in the draft, but joiners have the tokens that the cluster has chosen. So the orders lead to the
    // ring `after` also when they run one by one.
    QList<RingOrder> orders;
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
    // Updates the keys in `loads` from a newer snapshot of the same ring.
    void countKeys(const ClusterSnapshot& snapshot);
};

// plan: the cluster's answer for these orders, or for earlier ones; may be empty.
PlanForecast forecastOf(const ClusterFacts& facts, const QList<RingOrder>& orders, const ClientPlan& plan);

// Returns the member's tokens, ascending; none for an unknown name.
QList<Slot> tokensOf(const ClusterSnapshot& snapshot, const QString& member);

// Returns how many keys the receiver holds of the ranges that move to it, by the name of their giver. before
// and now: the receiver's keys in equal parts of the ring, at the start of the plan and now. Returns nothing
// unless both have the same number of parts, which divides slotCount. Where a range ends within a part, the
// keys that are new in that part are shared out by slots.
QMap<QString, qint64> arrivedKeys(const PlanForecast& forecast, const QString& receiver,
                                  const QList<qint64>& before, const QList<qint64>& now);

} // namespace ringmaster
