// SPDX-License-Identifier: GPL-3.0-or-later
// A change of the ring that a person asks for, and its words. Values and pure functions.
#pragma once

#include "nodecore/admin/changes/change_request.h"
#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/protocol/answers/ring_change.h"

namespace ringmaster {

struct RingOrder {
    ChangeWish::Kind kind = ChangeWish::Kind::Join; // not Rebalance
    QString node;                                   // that changes; empty for Settings
    QString replaces{};                             // Replace: the member whose tokens it takes over
    bool startsNode = false;                        // Join, Replace: the node does not run yet
    // Join, Move: the node's tokens afterwards, ascending. Empty: a joiner chooses its own.
    QList<Slot> tokens{};
    Replication replication{}; // Settings: N, R and W afterwards
    friend bool operator==(const RingOrder&, const RingOrder&) = default;
};

// cluster: provides the member that is asked to change the settings.
ChangeRequest requestOf(const RingOrder& order, const ClusterSnapshot& cluster);
// Reads "3/2/2" as N, R and W. Fails with Malformed if they do not fit together.
[[nodiscard]] Result<RingOrder> settingsOrderOf(const QString& numbers);
// Returns the order as an element of a plan. In a cluster with few tokens, a joining node gets as few.
QJsonObject wishIn(const ClusterSnapshot& cluster, const RingOrder& order);
// Returns the member that loses all its tokens; empty for a join or a move.
QString departingMemberOf(const RingOrder& order);
// Returns why the members cannot agree on a removal or a replacement, as when the member runs; empty if
// they can, and for other orders.
QString whyNoMajority(const RingOrder& order, const ClusterSnapshot& snapshot);

QString titleOf(const RingOrder& order);      // "Take n3 out of the ring"
QString shortTitleOf(const RingOrder& order); // "take n3 out"
// Returns "812 objects". An object is a key or a tombstone; the cluster's plans count both.
QString objectsWords(qint64 objects);
// Returns how much the plan copies and how long that takes, in sentences.
QString costWords(const ClientPlan& plan);
// "Every key keeps its quorums during and after the change." or what is at risk; then the plan's caution.
QString riskWords(const ClientPlan& plan);

} // namespace ringmaster
