// SPDX-License-Identifier: GPL-3.0-or-later
// The frames of a WebSocket (RFC 6455), from the server's side. Has no sockets: bytes in, frames out.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace ringmaster {

enum class WebSocketOpcode : quint8 {
    Continuation = 0,
    Text = 1,
    Binary = 2,
    Close = 8,
    Ping = 9,
    Pong = 10
};

// The reason why a server closes a connection.
enum class WebSocketEnd : quint16 { Normal = 1000, Protocol = 1002, TooLarge = 1009 };

struct WebSocketFrame {
    WebSocketOpcode opcode = WebSocketOpcode::Text;
    QByteArray payload; // unmasked
};

// Strict (section 5.1): refuses frames that are not masked, have reserved bits, or have an unknown opcode.
class WebSocketReader {
public:
    // maxPayload: of a frame, at most 65 535.
    explicit WebSocketReader(qsizetype maxPayload)
        : m_maxPayload(maxPayload)
    {}

    // Removes the first frame from `bytes` and returns it. Returns nothing if the frame is incomplete, or if
    // the connection must end; problem() then has the reason.
    std::optional<WebSocketFrame> next(QByteArray& bytes);
    std::optional<WebSocketEnd> problem() const { return m_problem; }

private:
    std::nullopt_t fail(WebSocketEnd why)
    {
        m_problem = why;
        return std::nullopt;
    }

    qsizetype m_maxPayload;
    std::optional<WebSocketEnd> m_problem;
};

// Returns a complete message from the server, which masks nothing.
QByteArray webSocketFrame(WebSocketOpcode opcode, QByteArrayView payload);
QByteArray webSocketClose(WebSocketEnd why);

// Returns the server's answer to a handshake with this Sec-WebSocket-Key.
QByteArray webSocketAccept(QByteArrayView key);

} // namespace ringmaster
