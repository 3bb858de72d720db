// SPDX-License-Identifier: GPL-3.0-or-later
// The WebSocket of a client that receives events. Sends texts, answers pings, and ignores other messages.
//
// It does not read while the client has not accepted the sent bytes. So a client that sends pings without
// reading the answers costs the node one answer, not one per ping.
#pragma once

#include "nodecore/io/stream/byte_stream.h"
#include "nodecore/io/stream/memory_budget.h"
#include "nodecore/server/access/principal.h"
#include "nodecore/server/http/web_socket_frames.h"

#include <QObject>
#include <QTimer>

namespace ringmaster {

// A valid handshake and its connection.
struct WebSocketHandshake {
    std::unique_ptr<ByteStream> stream;
    QByteArray key;      // value of Sec-WebSocket-Key
    QByteArray received; // bytes received after the handshake
    ClientWatch client = [] { return openPrincipal(); };
    QByteArray query = {}; // of the request, still percent-encoded
};

class WebSocket final : public QObject, private MemoryBudget::Holder, private ByteStream::User {
    Q_OBJECT
public:
    static constexpr qsizetype maxIncomingBytes = 4096; // clients send no meaningful data

    WebSocket(MemoryBudget& budget, WebSocketHandshake handshake);
    void sendText(QByteArrayView utf8) { send(webSocketFrame(WebSocketOpcode::Text, utf8)); }
    void ping() { send(webSocketFrame(WebSocketOpcode::Ping, {})); }
    // Bytes that the stream has not accepted yet.
    qint64 queuedBytes() const { return m_out.size() - m_written; }
    // Closes the connection without a closing handshake; closed() follows.
    void close();

Q_SIGNALS:
    // The client has accepted bytes or answered a ping.
    void alive();
    // The connection has ended. Emitted once, from the event loop.
    void closed();

private:
    qint64 moved() const override { return m_moved; }
    bool isWaitedFor() const override { return true; }
    void cut() override { close(); }

    void send(const QByteArray& frame);
    void flush();
    void streamReadable() override;
    void streamWritable() override { flush(); }
    void takeFrames();
    void end(WebSocketEnd why);

    std::unique_ptr<ByteStream> m_stream;
    bool m_isOpen = true;
    WebSocketReader m_frames{maxIncomingBytes};
    QByteArray m_in;
    QByteArray m_out;
    qsizetype m_written = 0; // part of m_out
    qint64 m_moved = 0;
    bool m_isEnding = false; // a close frame was sent
    QTimer m_patience;       // ends the connection if the client does not close it in time
};

} // namespace ringmaster
