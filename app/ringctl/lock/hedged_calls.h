// SPDX-License-Identifier: GPL-3.0-or-later
// Sends one request to node after node until an answer decides it, so that a node that hangs costs little
// time. Earlier attempts stay under way: a write needs an idempotency id and a strict key.
#pragma once

#include "nodecore/client/node_client.h"

#include <chrono>
#include <functional>
#include <memory>
#include <vector>

namespace ringmaster::ctl {

class HedgedCalls {
public:
    using Send = std::function<void(NodeClient&, QObject* context, ClientCallback<ClientValue>)>;

    // The next node is asked after `delay`, or sooner after a failure.
    HedgedCalls(const QList<QUrl>& nodes, std::chrono::milliseconds delay);

    // Blocks like await(). After `longest` it returns the last transient error.
    ClientResult<ClientValue> call(std::chrono::milliseconds longest, const Send& send);

    // True if the same request may succeed later, or at another node.
    static bool isTransient(const ClientError& error);

private:
    std::vector<std::unique_ptr<NodeClient>> m_nodes;
    std::chrono::milliseconds m_delay;
    size_t m_next = 0;
};

} // namespace ringmaster::ctl
