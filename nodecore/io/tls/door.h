// SPDX-License-Identifier: GPL-3.0-or-later
// One port with TLS: whom it admits, and its unfinished handshakes. All streams of the port share it.
// Single-threaded.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/io/stream/socket_stream.h"
#include "nodecore/io/tls/context.h"

#include <QTimer>

#include <list>

namespace ringmaster {

class TlsStream;

struct TlsDoorRules {
    enum class Admits {
        Anybody,   // a certificate is optional, but one that is shown must be valid
        NodesOnly, // both sides show the certificate of a node
    };
    Admits admits = Admits::Anybody;
    QByteArray protocol = {};    // for ALPN, such as "http/1.1"; empty: none
    QByteArray plainAnswer = {}; // sent unencrypted to a client that does not begin with TLS; may be empty
    Duration handshakeTimeout = std::chrono::seconds(10);
    // Limit for the unfinished handshakes of accepted connections. A further one ends the oldest, so
    // strangers that stall cannot keep others out.
    size_t maxHandshakes = 1024;
    // A step of a handshake may take a millisecond. Further steps wait for the next turn of the event loop,
    // so that a flood of handshakes does not keep the node from its requests and its failure detection.
    int handshakeStepsPerTurn = 4;
    // So many open streams keep OpenSSL's two buffers, 34 KiB together. All others allocate them for each
    // record, which is slower, but takes no memory while the stream is idle.
    size_t streamsKeepingBuffers = 256;
    StreamMaker makeCarrier = SocketStream::over; // makes the stream that carries the records
    // Called for a client that stays connected and fails its handshake, unless its key is revoked on purpose.
    std::function<void(const QHostAddress& client, const QString& why)> refused = {};
};

class TlsDoor {
public:
    TlsDoor(std::shared_ptr<const TlsContext> context, TlsDoorRules rules);

    const TlsDoorRules& rules() const { return m_rules; }
    // New streams use this context. An open stream breaks at its next read or write if the context no longer
    // trusts the other side.
    void setContext(std::shared_ptr<const TlsContext> context) { m_context = std::move(context); }

private:
    friend class TlsStream;

    // Returns false if the steps of this turn are used up.
    bool takeHandshakeStep();

    std::shared_ptr<const TlsContext> m_context;
    const TlsDoorRules m_rules;
    std::list<TlsStream*> m_handshakes; // of accepted connections, oldest first
    size_t m_streamsKeepingBuffers = 0;
    int m_stepsInTurn = 0;
    QTimer m_nextTurn;
};

// Returns a maker of the door's streams.
StreamMaker streamsOf(std::shared_ptr<TlsDoor> door);

} // namespace ringmaster
