// SPDX-License-Identifier: GPL-3.0-or-later
// Lists one page of the cluster's keys, in ring order.
//
// A page is filled from consecutive ranges of slots, each with its own quorum; see RangeListing. Several
// ranges are asked at once if the first ones have few keys. A page fails only if its first range fails.
// Otherwise it ends before the range that has failed, and the next page reports the failure.
//
// A page may end before it is full. It covers no more of this node's objects than one reply looks at, unless
// they are in its first range, and it begins no range after fillTime.
//
// A key that was written while primaries were unreachable may exist only as a hint, on any node; so the
// operation also asks every reachable node for its hints. Hints on unreachable nodes are not listed, and do
// not fail the listing.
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

    struct Page {
        ObjectCursor from;
        QByteArray prefix;
        int limit = 0;
    };
    KeysOperation(wire::RequestId id, const OperationPorts& ports, Store& store, Page page,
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
        Page page;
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
    void take(const RangeListing& range);
    void proceed();
    void answer();
    void fail(RequestFailure failure);
    size_t missingKeyCount() const;

    const OperationPorts& m_ports;
    Store& m_store;
    wire::KeysRequest m_request; // for the hints of all slots that the page may cover
    OperationTime m_time;
    quint64 m_ringDigest = 0;        // of the rings in which the listing began
    std::set<NodeId> m_awaitedHints; // nodes that have not answered the request for their hints yet
    ListedKeys m_hinted{lastSlot};
    std::deque<RangeListing> m_ranges; // in ring order
    size_t m_takenCount = 0;           // the first ranges, whose keys are in m_listed
    ListedKeys m_listed{lastSlot};
    qsizetype m_listedBytes = 0;
    bool m_takesRanges = true;
    KeysCallback m_done; // null once called
};

} // namespace ringmaster
