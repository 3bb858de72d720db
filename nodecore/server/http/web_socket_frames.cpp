// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/web_socket_frames.h"

#include <QCryptographicHash>
#include <QtEndian>

namespace ringmaster {

namespace {

constexpr quint8 finalBit = 0x80;
constexpr quint8 reservedBits = 0x70;
constexpr quint8 maskBit = 0x80;
constexpr qsizetype maskBytes = 4;
constexpr qsizetype maxControlPayload = 125;
constexpr quint8 hasShortLength = 126; // two bytes follow
constexpr quint8 hasLongLength = 127;  // eight bytes follow

bool isKnown(quint8 opcode)
{
    return opcode <= static_cast<quint8>(WebSocketOpcode::Binary) ||
           (opcode >= static_cast<quint8>(WebSocketOpcode::Close) &&
            opcode <= static_cast<quint8>(WebSocketOpcode::Pong));
}

} // namespace

std::optional<WebSocketFrame> WebSocketReader::next(QByteArray& bytes)
{
    if (m_problem || bytes.size() < 2)
        return std::nullopt;
    const auto first = static_cast<quint8>(bytes[0]);
    const auto second = static_cast<quint8>(bytes[1]);
    const quint8 opcode = first & 0x0f;
    const bool isControl = opcode >= static_cast<quint8>(WebSocketOpcode::Close);
    if ((second & maskBit) == 0 || (first & reservedBits) != 0 || !isKnown(opcode))
        return fail(WebSocketEnd::Protocol);
    qsizetype length = second & ~maskBit;
    if (isControl && (length > maxControlPayload || (first & finalBit) == 0))
        return fail(WebSocketEnd::Protocol);
    if (length == hasLongLength)
        return fail(WebSocketEnd::TooLarge);
    const qsizetype headBytes = length == hasShortLength ? 4 : 2;
    if (bytes.size() < headBytes)
        return std::nullopt;
    if (length == hasShortLength)
        length = qFromBigEndian<quint16>(bytes.constData() + 2);
    if (length > m_maxPayload)
        return fail(WebSocketEnd::TooLarge);
    if (bytes.size() < headBytes + maskBytes + length)
        return std::nullopt;
    WebSocketFrame frame{static_cast<WebSocketOpcode>(opcode), bytes.sliced(headBytes + maskBytes, length)};
    for (qsizetype i = 0; i < length; ++i)
        frame.payload[i] = static_cast<char>(frame.payload[i] ^ bytes[headBytes + i % maskBytes]);
    bytes.remove(0, headBytes + maskBytes + length);
    return frame;
}

QByteArray webSocketFrame(WebSocketOpcode opcode, QByteArrayView payload)
{
    QByteArray frame;
    frame.reserve(10 + payload.size());
    frame.append(static_cast<char>(finalBit | static_cast<quint8>(opcode)));
    char length[8];
    if (payload.size() < hasShortLength) {
        frame.append(static_cast<char>(payload.size()));
    } else if (payload.size() <= 0xffff) {
        frame.append(static_cast<char>(hasShortLength));
        qToBigEndian(static_cast<quint16>(payload.size()), length);
        frame.append(length, 2);
    } else {
        frame.append(static_cast<char>(hasLongLength));
        qToBigEndian(static_cast<quint64>(payload.size()), length);
        frame.append(length, 8);
    }
    return frame.append(payload);
}

QByteArray webSocketClose(WebSocketEnd why)
{
    char code[2];
    qToBigEndian(static_cast<quint16>(why), code);
    return webSocketFrame(WebSocketOpcode::Close, QByteArrayView(code, 2));
}

QByteArray webSocketAccept(QByteArrayView key)
{
    // RFC 6455, section 1.3.
    const QByteArray both = key.toByteArray() + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    return "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
           "Sec-WebSocket-Accept: " +
           QCryptographicHash::hash(both, QCryptographicHash::Sha1).toBase64() + "\r\n\r\n";
}

} // namespace ringmaster
