// SPDX-License-Identifier: GPL-3.0-or-later
// Writes that keep a part of the stored value: its expiry, or everything else. Each is an update of a cell,
// so it replaces only what it has read, and begins again if another write came between.
//
// Lives on the engine's thread.
#pragma once

#include "nodecore/server/modify/cell_updates.h"

namespace ringmaster {

enum class TtlVerb {
    Keep,        // writes the request's value with the stored expiry
    Set,         // writes the stored value with the request's TTL; Conflict if the key has siblings
    SetOnNewest, // the same, but the latest value replaces its siblings
};

class TtlWrites {
public:
    // The request's context counts as Precondition::Unchanged. Fails with Malformed if the request
    // contradicts the verb. Calls `done` once, unless this object is destroyed first.
    void put(const ClientKeys& keys, TtlVerb verb, const PutRequest& request, PutCallback done);

private:
    qsizetype m_waitingBytes = 0;
    CellUpdates m_updates;
};

} // namespace ringmaster
