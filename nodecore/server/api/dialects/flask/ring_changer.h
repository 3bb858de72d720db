// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out changes of the ring for clients that wait for the result: joins, moves and leaves, one after
// another.
//
// Only a member itself can join, move or leave. So each step is a request to the native API of the member
// that it changes, this node included, and has the same safety as there. A step is done when every reachable
// member sees the same ring and the keys have moved. A request goes to the address in the member's own
// record, never to one that a client has named.
#pragma once

#include "nodecore/io/httpclient/node_pool.h"
#include "nodecore/server/api/dialects/dialect.h"
#include "nodecore/server/api/dialects/flask/ring_request.h"

#include <QElapsedTimer>
#include <QTimer>

#include <deque>

namespace ringmaster {

class RingChanger {
public:
    // Then the client is told that the step still goes on.
    static constexpr std::chrono::minutes stepTimeout{10};

    // tls: on a closed cluster, the files with which this node proves itself to the members.
    RingChanger(const NodeHealth& node, std::optional<TlsFiles> tls);

    // Answers "OK" when all steps are done. A step that fails ends the series; the steps before it stay done.
    // Conflict while another series is under way here. A series goes on when its client has gone.
    void carryOut(std::vector<RingStep> steps, const HttpReply& reply);

private:
    void beginStep();
    void answered(const NodeResult& result);
    void look();
    bool isStepDone() const;
    void fail(const HttpRefusal& error);

    const NodeHealth& m_node;
    std::optional<TlsFiles> m_tls;
    std::deque<RingStep> m_steps; // empty: nothing is under way
    std::optional<HttpReply> m_reply;
    QElapsedTimer m_sinceStep;
    QTimer m_looks;
    NodePool m_pool;
};

} // namespace ringmaster
