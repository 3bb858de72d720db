// SPDX-License-Identifier: GPL-3.0-or-later
// The checkers of a run. They see only the history: the clients' requests and answers.
//
// The rules (3, 9 to 11, 14, 15 and 17 need the simulator, so tests/sim has their checkers):
//   1. After healing, every acknowledged write is present, or superseded by a write whose author had seen it.
//   2. No deleted or superseded value returns, and no value appears that was never written.
//   3. Within a bounded time all replicas are equal, hash trees agree, and hints and tombstones are gone.
//      All members have the same indexes, with one row for each live object.
//   4. A read sees a write, if no store was lost and their primaries must overlap. So does "absent".
//   5. The contexts that a client gets never go backwards.
//   6. The answer to a write contains that write.
//   7. When a write is acknowledged, it has W durable copies.
//   8. A listing has each key once: all that existed throughout, and none that was never written.
//      So has a page of a range for its stretch, in order, and its items obey the rules for reads.
//   9. A store drops a value only if all owners or their successors hold it, a tombstone only if unneeded.
//  10. Messages, hints and queues stay within their bounds.
//  11. If only nodes that the quorums can spare are down, requests succeed within a bounded time.
//  12. A conditional write is refused only if the key did not meet its condition, and accepted only if its
//      coordinator knew of no write that breaks the condition.
//  13. Only values with a TTL expire. With correct clocks an answer hides exactly those whose TTL is over.
//      Rules 1, 4 and 8 hold for such a value until its TTL is over, and by rule 3 it leaves the disks then.
//      If the last overwrite has expired, an answer hides the earlier ones beside it too.
//  14. A reader of a change log gets every committed change in order, or is told of a gap that has a cause.
//  15. Only an outdated store is set aside, and a loss is reported only if W disks were harmed.
//  16. A strict key is linearizable, its versions rise, and it never has siblings (linearizability.h).
//  17. A key with one client, which sends one request at a time, ends as the last acknowledged one left it.
#pragma once

#include "nodecore/lab/check/history/history.h"

#include <limits>

namespace ringmaster::history {

struct Violation {
    int rule = 0;
    QString what;
    Moment at; // the first moment at which it is visible
};

// A node's disk was lost or restored to an older state.
struct StoreLoss {
    int node = 0;
    int step = 0;                       // step of the history at that time
    std::vector<int> earlierSteps = {}; // a restored disk is lost again when the node sets it aside
};

// The time in which a removed member may hold writes that the key's owners lack, in steps of the history.
struct Handover {
    int removalBegan = 0;
    int completed = std::numeric_limits<int>::max(); // never, if the member was written off
};

// The guarantees that hold in a run, depending on its settings and faults.
struct Promises {
    // No store is lost or restored, so rule 4 applies.
    bool overlapCounts = false;
    int replicas = 3;
    // Rule 4 applies only to reads with at least this many primaries: a smaller read may ask only a removed
    // member that does not know of its removal.
    int leastPrimaries = 1;
    // Members that were removed and may not have known it. If only they have a write, and the key has another
    // primary, reads that overlap their handover may miss the write, unless one of them answers. Rule 1 still
    // applies.
    std::map<int, Handover> removed = {};
    // "Absent" needs R primaries, even in sloppy reads.
    bool absentNeedsPrimaries = true;
    // Check rule 7. Off if a lost disk may have held counted copies.
    bool copiesCount = true;
    std::optional<StoreLoss> loss = {}; // at most one per run
    // Tombstones are reaped, so a key may lose its deletes and everything that they superseded from its
    // context.
    bool reaps = false;
    // Some wall clock is wrong, so an answer may hide a value with a TTL early or late.
    bool clocksDiffer = false;
    // The clocks of all primaries of a key may have jumped forward, so its values may be deleted early.
    bool allClocksJump = false;
};

// Checks rules 1, 2, 4 to 8, 12 and 13. Returns the violations in the order of their steps.
std::vector<Violation> checkHistory(const History& history, const Promises& promises);

} // namespace ringmaster::history
