// SPDX-License-Identifier: GPL-3.0-or-later
// How a backup or a restore reaches the nodes. Both are sequences of steps, so the calls block: use them in a
// command-line program or on a thread of their own.
#pragma once

#include "nodecore/admin/bulk/backoff.h"
#include "nodecore/base/result.h"
#include "nodecore/io/httpclient/node_request.h"

#include <QUrl>

#include <chrono>
#include <vector>

namespace ringmaster {

struct AddressedRequest {
    QUrl node;
    NodeRequest request;
};

class ClusterPort {
public:
    virtual ~ClusterPort() = default;
    // Sends all requests at once. Returns their results in the same order, when each has one.
    virtual std::vector<NodeResult> exchange(const std::vector<AddressedRequest>& requests,
                                             std::chrono::milliseconds timeout) = 0;
    // Called before another attempt.
    virtual void pause(std::chrono::milliseconds time) = 0;
    // True if the user wants the work to stop.
    virtual bool isInterrupted() const = 0;
};

// Returns the body of an answer with status 200. Otherwise the error names the node; it is Malformed if the
// node does not understand or allow the request, so that another attempt is useless, and else Unavailable.
[[nodiscard]] Result<QByteArray> answeredBody(const NodeResult& result, const QString& node);

// Decides whether a step that has failed is attempted again: by its Backoff, and at least three times.
class Attempts {
public:
    Attempts(ClusterPort& port, std::chrono::milliseconds patience)
        : m_port(port)
        , m_patience(patience)
    {}
    // Pauses before it returns true.
    bool mayRepeatAfter(const Error& error);

private:
    ClusterPort& m_port;
    std::chrono::milliseconds m_patience;
    Backoff m_backoff;
};

} // namespace ringmaster
