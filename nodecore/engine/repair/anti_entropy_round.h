// SPDX-License-Identifier: GPL-3.0-or-later
// The state of one anti-entropy round. Only for anti_entropy*.cpp.
#pragma once

#include "nodecore/engine/repair/anti_entropy.h"
#include "nodecore/engine/repair/shared_slots.h"

#include <deque>
#include <map>
#include <numeric>
#include <optional>
#include <set>

namespace ringmaster {

// How much a round asks for at once. Little while clients are active, so that their requests do not wait
// behind repair; otherwise enough to keep both nodes busy.
struct Rate {
    size_t requestsInFlight = 1; // including received sets that are still being merged
    size_t slotsPerRequest = 0;
    quint16 itemsPerRequest = 0;
    qsizetype bytesPerRequest = 0;
};

struct AntiEntropy::Exchange {
    quint64 subject = 0; // of the request; the reply must name it
    MonoTime asked;
    wire::SlotsRequest listing = {}; // the request, if it asked for a listing
    std::vector<Key> keys = {};      // the keys, if it exchanged sets
    bool offersSets = false;
    bool offersValues = false;
};

struct AntiEntropy::SetsToMerge {
    std::vector<ReceivedSet> received;
    size_t cached = 0; // how many of them come from the SetCache
};

struct AntiEntropy::Round {
    wire::RequestId id; // tells callbacks of earlier rounds apart
    NodeId peer;
    quint64 ringDigest = 0;
    MonoTime began;
    Rate rate = {};
    std::vector<SlotHash> unowned; // slots to copy to the peer, with their hashes when the round began
    SharedSlots shared;            // when the round began
    int level = 0;
    std::vector<quint16> askedNodes = {}; // tree nodes of this level whose children were requested
    std::deque<quint16> nodesToAsk = {0}; // tree nodes of this level still to request
    std::vector<quint16> unequal = {};    // tree nodes of the next level that differ
    std::vector<quint16> suspects = {};   // slots that differed at the last look, ascending
    int looks = 0;                        // at the hashes of slots
    std::deque<ObjectCursor> slots = {};  // to compare key by key, each from this key on
    std::deque<Key> keys = {};            // to exchange; the sets are read when they are sent
    size_t keysPerRequest = SIZE_MAX;     // lowered if the peer's sets are large
    std::set<Slot> skipped = {};          // slots with keys that could not be merged
    std::map<wire::RequestId, Exchange> inFlight = {};
    size_t merging = 0;     // replies whose sets are being merged
    bool isLoading = false; // what the next request reads
    // One node's copy of a key was damaged and could not be compared, so the round proves nothing.
    bool hasDamage = false;
    // The peer's store takes no values, so the rest of the round offers only tombstones.
    bool onlyTakes = false;
    std::set<Key> refused = {}; // by the peer, so not even their tombstones are offered again
    bool isOwnDiskFull = false; // it has refused what the peer gave, so the round proves nothing

    bool isDescending() const { return level < HashTree::leafLevel; }
    bool hasMore() const
    {
        return !nodesToAsk.empty() || (!isDescending() && !(slots.empty() && keys.empty()));
    }
    size_t pending() const { return inFlight.size() + merging; }
    quint64 slotsLeft() const
    {
        return std::accumulate(
            inFlight.begin(), inFlight.end(), quint64{slots.size()},
            [](quint64 sum, const auto& each) { return sum + each.second.listing.slots.size(); });
    }
    size_t window() const { return isDescending() ? 1 : rate.requestsInFlight; }
};

} // namespace ringmaster
