// SPDX-License-Identifier: GPL-3.0-or-later
// The indexes of a run: those of its founding, and those that operators add and remove amid the faults.
#pragma once

#include "nodecore/base/types.h"

#include <QByteArrayList>
#include <QString>

#include <vector>

namespace ringmaster::sim {

struct IndexAct {
    Duration when{0}; // since the start of the clients
    QByteArray prefix;
    bool adds = true;
};

struct IndexPlan {
    QByteArray stem; // of all keys of the run
    QByteArrayList founding = {};
    std::vector<IndexAct> acts = {}; // sorted by time
};

IndexPlan drawIndexPlan(quint64 seed, const QByteArray& stem, Duration within);
QString describe(const IndexAct& act);

} // namespace ringmaster::sim
