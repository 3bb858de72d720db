// SPDX-License-Identifier: GPL-3.0-or-later
// The vector clocks of a key's siblings as a table that shows why none replaces another. Pure.
//
// One counter for each actor is not enough for two writes through one node: 4 would seem to include 3. A
// column with such a gap lists the writes instead: "1–3" beside "1–2, 4".
#pragma once

#include "nodecore/client/actor_names.h"
#include "nodecore/client/key_history.h"
#include "nodecore/client/node_client.h"

namespace ringmaster {

struct ClockRow {
    QString name;
    QStringList counters = {}; // one for each actor
    int ownColumn = -1;        // has the write that only this sibling knows
    QString remark = {};
};

struct SiblingClocks {
    QList<ActorName> actors; // of many, only those that have written a sibling
    QList<ClockRow> rows;    // the siblings, then their merge
};

// names: one for each sibling. history: tells what a writer had read. Without it, only an upper bound is
// known, and shown as one: "≤ 2".
SiblingClocks siblingClocks(const QList<ClientSibling>& siblings, const QStringList& names,
                            const QList<ClientVersion>& history, const ActorNames& actors);

} // namespace ringmaster
