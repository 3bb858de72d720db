// SPDX-License-Identifier: GPL-3.0-or-later
// What a client sends to each door of a closed node: requests for a key in every dialect, Redis, Avro,
// events.
#pragma once

#include "nodecore/server/api/dialects/bitacora/avro/call.h"
#include "nodecore/server/api/dialects/bitacora/avro/datum.h"
#include "nodecore/server/api/dialects/bitacora/avro/netty_frames.h"
#include "tests/support/patience.h"
#include "tests/unit/server/access/closed_cluster.h"

namespace ringmaster {

struct KeyRequest {
    QByteArray line;
    QByteArray body = {};
};

inline std::vector<KeyRequest> readsOf(const QByteArray& key)
{
    const QByteArray encoded = key.toPercentEncoding();
    return {{"GET /api/v1/kv/" + encoded},
            {"GET /api/v1/placement/" + encoded},
            {"GET /api/v1/keys?prefix=" + encoded},
            {"GET /node/read_key?key=" + encoded},
            {"GET /v1/" + encoded},
            {"GET /storage/" + key.toBase64().toPercentEncoding()},
            {"POST /storage", R"({"key":")" + key.toBase64() + "\"}"},
            {"GET /route?key=" + encoded},
            {"GET /rpc?key=" + encoded}};
}

inline std::vector<KeyRequest> writesOf(const QByteArray& key)
{
    const QByteArray encoded = key.toPercentEncoding();
    return {{"POST /v1/" + encoded, R"({"value":"v"})"},
            {"PUT /api/v1/kv/" + encoded, "v"},
            {"DELETE /api/v1/kv/" + encoded},
            {"POST /node/write_key", "key=" + encoded + "&value=v"},
            {"PUT /storage", R"({"key":")" + key.toBase64() + R"(","value":"Vg=="})"},
            {"POST /route?val=v&key=" + encoded},
            {"POST /rpc?value=v&key=" + encoded},
            {"DELETE /rpc?key=" + encoded}};
}

// Sends the bytes, and returns what has come when `end` has, or the connection is closed.
inline QByteArray converse(QTcpSocket& socket, const QByteArray& bytes, const QByteArray& end = "\r\n")
{
    socket.write(bytes);
    QByteArray received;
    (void)QTest::qWaitFor(
        [&] {
            received += socket.readAll();
            return received.contains(end) || socket.state() == QAbstractSocket::UnconnectedState;
        },
        patienceMs);
    return received;
}

inline QByteArray firstAvroCall(const QByteArray& name, const QByteArrayList& arguments)
{
    AvroWriter call;
    for (int hash = 0; hash < 2; ++hash) {
        call.fixed(avroProtocolHash());
        call.number(0);
    }
    call.emptyMap();
    call.string(name);
    for (const QByteArray& argument : arguments)
        call.string(argument);
    return nettyFrame(1, call.take());
}

inline QByteArray eventHandshake(const QByteArray& fields)
{
    return requestText("GET /api/v1/events", fields + "Connection: Upgrade\r\nUpgrade: websocket\r\n"
                                                      "Sec-WebSocket-Version: 13\r\n"
                                                      "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n");
}

} // namespace ringmaster
