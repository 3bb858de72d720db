// SPDX-License-Identifier: GPL-3.0-or-later
// Sorts the writes of a key into lanes, which become the columns of its clocks; see key_clocks.h. Pure.
#pragma once

#include "ui/widgets/clocks/key_clocks.h"

namespace ringmaster {

struct WriteLanes {
    struct Lane {
        QString node;          // empty if it is unknown
        QList<quint64> counts; // for each of the dots: the writes of the lane that its version includes
    };

    QStringList dots;    // of the versions whose past is known, at least as an upper bound
    QList<bool> areHeld; // for each of them: no write is known to have replaced it
    QList<Lane> lanes;   // the lanes of one node are in the order of their first writes
};

WriteLanes writeLanes(const KeyClocks::Sources& sources, const ActorNames& actors);

} // namespace ringmaster
