// SPDX-License-Identifier: GPL-3.0-or-later
// Lists one page of the cluster's keys, in ring order.
//
// A page covers slots that have the same replicas. The operation asks R primaries and merges their keys, so
// it finds every key that was acknowledged by W primaries. A key that was written while primaries were
// unreachable may exist only as a hint, on any node; so the operation also asks every reachable node for its
// hints. Hints on unreachable nodes are not listed, and do not fail the listing.
//
// Like a read, a listing begins anew if the rings have changed before it is answered.
#pragma once

#include "nodecore/engine/request/operation.h"

#include <set>

namespace ringmaster {

class KeysOperation {
public:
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
    void askForShortfall();
    void askForHints();
    void addReply(NodeId from, const wire::KeysReply& reply);
    void addHintsReply(NodeId from, const wire::KeysReply& reply);
    void conclude();
    void answer();
    void fail(RequestFailure failure);

    const OperationPorts& m_ports;
    Store& m_store;
    wire::KeysRequest m_message;
    wire::KeysRequest m_hintsMessage;
    int m_limit = 0;
    OperationTime m_time;
    int m_n = 0;
    quint64 m_ringDigest = 0; // of the rings in which the listing began
    QuorumTally m_tally;
    std::set<NodeId> m_awaitedHints; // nodes that have not answered the request for their hints yet
    std::vector<wire::KeysReply> m_replies;
    KeysCallback m_done; // null once called
};

// Answers a KeysRequest from this node's own objects or, if request.ofHints, from its hints. Looks at a
// bounded number of them; the reply says where to continue.
wire::KeysReply listKeys(Store& store, const Replica& replica, HintStore& hints,
                         const wire::KeysRequest& request);

} // namespace ringmaster
