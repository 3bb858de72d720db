// SPDX-License-Identifier: GPL-3.0-or-later
// Lists one page of the cluster's keys, in ring order.
//
// A page is filled from consecutive ranges of slots, each with its own quorum; see RangeListing. Several
// ranges are asked at once if the first ones have few keys. If the first range fails, the page fails. If a
// later range fails, the page ends before it, and the next page reports the failure.
//
// A page may end before it is full. It ends with a range whose replies are incomplete, and begins no range
// after fillTime. Beyond its first range, it covers at most as many of this node's objects as listKeys()
// looks at in one call.
//
// A key that was written while primaries were unreachable may exist only as a hint, on any node; so the
// operation also asks every reachable node for its hints, and fails if one of them stays silent. Hints on
// unreachable nodes are not listed, and do not fail the listing.
//
// If the request allows gaps, neither a range nor a silent node fails the page. The page then has the keys of
// the nodes that answer, and names the slots for which it may be incomplete.
//
// Like a read, a listing begins anew if the rings have changed before it is answered.
#pragma once

#include "nodecore/engine/request/range_listing.h"

#include <deque>
#include <set>

namespace ringmaster {

class KeysOperation {
public:
    static constexpr Duration fillTime = std::chrono::milliseconds(500);
    static constexpr size_t mostRangesAtOnce = 16;

    KeysOperation(wire::RequestId id, const OperationPorts& ports, OwnListings& own, ListRequest page,
                  OperationTime time, KeysCallback done);

    void start();
    // Returns false and changes nothing if the operation does not wait for this reply from this node.
    [[nodiscard]] bool replied(NodeId from, const wire::KeysReply& reply);
    void linkLost(NodeId node);
    void deadlineReached();

    bool finished() const { return m_done == nullptr; }
    // The client has not been answered, and the rings are not those in which the listing began.
    bool isOutdated() const { return !finished() && m_ports.peers.rings().digest() != m_ringDigest; }
    OperationTime time() const { return m_time; }
    struct Unanswered {
        ListRequest page;
        KeysCallback done;
    };
    // Ends the operation without an answer. Use for a listing that begins anew.
    Unanswered abandon();

private:
    void askForHints();
    void addHintsReply(NodeId from, const wire::KeysReply& reply);
    void beginRange(const ObjectCursor& from);
    // Begins as many further ranges as the page is likely to need, but none after `until`.
    void beginFurtherRanges(MonoTime until);
    // Adds the keys of the next range to the page.
    void take(RangeListing& range);
    void proceed();
    void answer();
    void fail(RequestFailure failure);
    size_t missingKeyCount() const;

    const OperationPorts& m_ports;
    OwnListings& m_own;
    wire::KeysRequest m_request; // for the hints of all slots that the page may cover
    Slot m_last;                 // of the whole listing
    bool m_allowsGaps;
    OperationTime m_time;
    quint64 m_ringDigest = 0;        // of the rings in which the listing began
    std::set<NodeId> m_awaitedHints; // nodes that have not answered the request for their hints yet
    FoundKeys m_hinted{lastSlot};
    std::deque<RangeListing> m_ranges; // in ring order
    size_t m_takenCount = 0;           // the first ranges, whose keys are in m_listed
    FoundKeys m_listed{lastSlot};
    std::vector<ListingGap> m_gaps;
    qsizetype m_listedBytes = 0;
    bool m_takesRanges = true;
    KeysCallback m_done; // null once called
};

} // namespace ringmaster
