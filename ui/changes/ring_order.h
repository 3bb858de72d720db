// SPDX-License-Identifier: GPL-3.0-or-later
// A change of the ring that a person asks for, and its words. Values and pure functions.
#pragma once

#include "nodecore/client/ring_change.h"

#include <QJsonObject>

namespace ringmaster {

struct RingOrder {
    ChangeWish::Kind kind = ChangeWish::Kind::Join; // not Rebalance or Settings
    QString node;                                   // that changes
    QString replaces{};                             // Replace: the member whose tokens it takes over
    bool startsNode = false;                        // Join, Replace: the node does not run yet
    QList<int> positions{}; // Move: of the node's tokens, as for --token-positions; empty: not chosen yet
    friend bool operator==(const RingOrder&, const RingOrder&) = default;
};

QJsonObject wishOf(const RingOrder& order); // for POST /api/v1/cluster/plan
// The last part of the path that begins the change.
QString actOf(const RingOrder& order);
// Of the node, once the change is complete.
MemberState endStateOf(const RingOrder& order);

QString titleOf(const RingOrder& order);  // "Take n3 out of the ring"
QString buttonOf(const RingOrder& order); // "Start n4 and let it join"
// What the plan costs, in sentences: "812 keys (1.2 MB) are copied first, which takes about 4 s."
QString costWords(const ClientPlan& plan);
// "Every key keeps its quorums during and after the change." or what is at risk; then the plan's caution.
QString riskWords(const ClientPlan& plan);

} // namespace ringmaster
