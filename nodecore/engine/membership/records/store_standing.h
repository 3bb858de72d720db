// SPDX-License-Identifier: GPL-3.0-or-later
// What a node has learned about its own store from the other members. Kept in that store.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/membership/records/record_lineage.h"
#include "nodecore/engine/wire/store_condition.h"

#include <QByteArray>
#include <QString>

namespace ringmaster {

struct StoreStanding {
    // Why the node's record says Member::isUnfilled; meaningless while it does not.
    StoreCondition whyUnfilled = StoreCondition::Emptied;
    // The store may hold values that the cluster has deleted and reaped. Nothing of it is given to anybody.
    bool isOutdated = false;
    // Number of slots in which acknowledged writes are lost, or may be, until an operator accepts that.
    quint32 lostSlots = 0;
    // The node made a secret although it was a member already, because its store came from a version without
    // secrets. Its cluster has an id only once the members have united their secrets.
    bool isClusterIdOpen = false;
    // An operator said that this node was new when it founded its cluster.
    bool isFoundedOnPurpose = false;
    // The node founded a cluster, but another cluster has it as a member. The store is not served.
    bool isClaimed = false;
    // The peer address of the member that said so. The store that replaces a claimed one joins there.
    QString claimantAddress;
    // The start that wrote this (Member::process). If the node's record names another one, a program that
    // does not know standings has served the store since, and the store is neither outdated nor claimed any
    // more.
    quint64 process = 0;
    RecordLineage lineage = {};

    friend bool operator==(const StoreStanding&, const StoreStanding&) = default;

    QByteArray encoded() const;
    // Returns Damaged if the bytes are no standing. Ignores fields that a later version has appended.
    [[nodiscard]] static Result<StoreStanding> decode(QByteArrayView bytes);
};

} // namespace ringmaster
