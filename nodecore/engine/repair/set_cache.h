// SPDX-License-Identifier: GPL-3.0-or-later
// The port to sets that a new node has from another source than its peers, such as a commit log.
//
// A cache is not trusted: its sets may be stale, forged, or deleted and reaped. AntiEntropy merges a cached
// set only in the moment in which a peer's listing arrives with the same recordHash for the key. That is the
// same as if the listing had contained the set, so the cache saves the transfer and changes nothing else.
//
// Called on the node's thread.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"

namespace ringmaster {

class SetCache {
public:
    enum class State {
        Unused,
        Filling, // the node starts no round; the cache must leave this state within a bounded time
        Filled
    };
    virtual State state() const = 0;

    virtual bool hasSetsIn(Slot slot) const = 0;
    // Returns an encoded set of the key that may have this recordHash; empty if there is none.
    virtual QByteArray find(const Key& key, quint64 hash) = 0;
    // Reports that this many of the cache's sets were confirmed and are durable.
    virtual void countMerged(size_t sets) = 0;

protected:
    ~SetCache() = default;
};

} // namespace ringmaster
