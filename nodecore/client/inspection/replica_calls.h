// SPDX-License-Identifier: GPL-3.0-or-later
// Calls that look into the replica of one node; none changes anything. `node` must be a client for that node
// alone. Callbacks run as those of NodeClient. A page may be empty without being the last.
#pragma once

#include "nodecore/client/inspection/replica_views.h"
#include "nodecore/engine/ring/hash_ring.h"

namespace ringmaster {

// The slots of a range that both the asked node and the peer replicate.
struct ClientSharedRange {
    QString peer;
    SlotRange range{Slot{0}, lastSlot};
};

void askTreePath(NodeClient& node, const ClientSharedRange& shared, Slot towards, QObject* context,
                 ClientCallback<ClientTreePath> done);
// The range must not wrap around. cursor: empty for the first page.
void askCopies(NodeClient& node, const ClientSharedRange& shared, const QString& cursor, QObject* context,
               ClientCallback<ClientCopiesPage> done);
void askTombstones(NodeClient& node, const QString& cursor, QObject* context,
                   ClientCallback<ClientCopiesPage> done);
void askLargest(NodeClient& node, const QString& cursor, QObject* context,
                ClientCallback<ClientLargestPage> done);
void askReapState(NodeClient& node, const Key& key, QObject* context, ClientCallback<ClientReapState> done);
void askHotSpots(NodeClient& node, QObject* context, ClientCallback<ClientHotSpots> done);

} // namespace ringmaster
