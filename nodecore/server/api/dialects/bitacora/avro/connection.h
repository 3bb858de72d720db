// SPDX-License-Identifier: GPL-3.0-or-later
// One Avro client's connection: reads frames, carries out their calls, and sends the answers, each with the
// serial of its call and in the order in which they are ready.
#pragma once

#include "nodecore/io/stream/client_connection.h"
#include "nodecore/server/access/client_login.h"
#include "nodecore/server/api/dialects/bitacora/avro/handshake.h"
#include "nodecore/server/api/dialects/bitacora/avro/netty_frames.h"

namespace ringmaster {

class AvroServer;

class AvroConnection final : public ClientConnection {
public:
    AvroConnection(AvroServer& server, std::unique_ptr<ByteStream> stream);

private:
    bool takeRequest(QByteArrayView& from) override;
    bool isInRequest() const override { return m_frames.isInFrame(); }
    bool isBusy() const override;
    qint64 heldBytes() const override { return m_frames.heldBytes(); }

    bool admit();
    void handle(const NettyFrame& frame);
    void begin(quint32 serial, const QByteArray& handshake, const AvroCall& call);
    void answer(quint32 serial, const QByteArray& message) { send(nettyFrame(serial, message)); }

    AvroServer& m_server;
    NettyFrameReader m_frames;
    std::optional<ClientProtocol> m_client; // since the handshake
    ClientLogin m_login;
    bool m_hasPresented = false;
    bool m_awaitsLogin = false;
    PrincipalPtr m_principal; // of the present call
};

} // namespace ringmaster
