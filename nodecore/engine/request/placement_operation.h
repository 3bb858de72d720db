// SPDX-License-Identifier: GPL-3.0-or-later
// Shows where a key lives and what each primary holds, or what other nodes keep for it. Waits for all of them
// or for the deadline. Changes nothing and repairs nothing.
#pragma once

#include "nodecore/engine/request/operation.h"

namespace ringmaster {

class PlacementOperation {
public:
    // Primaries answer for their own copies, and refuse if they are none any more; Any node answers for
    // whatever it has, hints included.
    enum class AskedAs : quint8 { Primaries, Any };
    // nodes: whom to ask; they become the view's preferenceList.
    PlacementOperation(wire::RequestId id, const OperationPorts& ports, Key key, Position position,
                       const std::vector<NodeId>& nodes, AskedAs askedAs, OperationTime time,
                       PlacementCallback done);

    void start();
    // Returns false and changes nothing if the operation does not wait for this reply from this node.
    [[nodiscard]] bool replied(NodeId from, const wire::ReadReply& reply);
    void linkLost(NodeId node);
    void deadlineReached();
    // Answers the client now; replicas that have not answered get `why` as their error.
    void giveUp(const Error& why);

    const Key& key() const { return m_key; }
    bool finished() const { return m_done == nullptr; }

private:
    PlacementReplica* waitingFor(NodeId node);
    void setCopy(PlacementReplica& replica, const Result<QByteArray>& held);
    void concludeIfComplete();

    wire::RequestId m_id;
    const OperationPorts& m_ports;
    Key m_key;
    AskedAs m_askedAs;
    OperationTime m_time;
    PlacementView m_view;
    PlacementCallback m_done; // null once called
};

} // namespace ringmaster
