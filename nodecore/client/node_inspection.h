// SPDX-License-Identifier: GPL-3.0-or-later
// Data about a node's work: traces, statistics, hints, conflicts. Plain values; see
// resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/protocol/answers/stats.h"
#include "nodecore/protocol/answers/traces.h"

#include <QByteArray>
#include <QList>
#include <QString>

namespace ringmaster {

struct ClientConflict {
    QByteArray key;
    int siblings = 0;
};
struct ClientConflictsPage {
    QList<ClientConflict> conflicts;
    QString nextCursor; // empty on the last page
};

} // namespace ringmaster
