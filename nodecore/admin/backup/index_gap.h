// SPDX-License-Identifier: GPL-3.0-or-later
// The prefixes that are indexed in a backup but not in the cluster, and what a restore does about them. Pure.
//
// An index can be added at any later time, so a missing one never fails a restore. The backup's own cluster
// lacks an index only if an operator has removed it, and RestoreMode::Merge keeps that change like any other.
#pragma once

#include "nodecore/engine/storage/restore/restore_plan.h"

#include <QByteArrayList>
#include <QStringList>

#include <vector>

namespace ringmaster {

struct IndexGap {
    struct Prefix {
        QByteArray bytes;
        QString obstacle = {}; // sentences that say why it cannot be added
    };

    std::vector<Prefix> missing = {};
    bool isForeign = false; // the backup is of another cluster

    bool adds(const Prefix& prefix, RestoreMode mode) const;
    QByteArrayList added(RestoreMode mode) const;
    QByteArrayList leftOut(RestoreMode mode) const;

    // A sentence that names the added prefixes; empty if there are none.
    QString additionText(RestoreMode mode) const;
    // For each prefix that is left out: the reason and the remedy.
    QStringList warnings(RestoreMode mode) const;
};

} // namespace ringmaster
