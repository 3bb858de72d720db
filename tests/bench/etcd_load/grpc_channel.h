// SPDX-License-Identifier: GPL-3.0-or-later
// Unary gRPC calls to a server on this machine, as streams of one HTTP/2 connection without TLS. It blocks,
// and needs no event loop.
#pragma once

#include <QTcpSocket>

#include <functional>
#include <memory>
#include <nghttp2/nghttp2.h>
#include <unordered_map>

namespace ringmaster::bench {

class GrpcChannel {
public:
    // Gets the answer's message, which is empty if the call has failed. It may begin further calls.
    using Done = std::function<void(QByteArrayView message)>;

    explicit GrpcChannel(quint16 port);

    // path: such as "/etcdserverpb.KV/Put". The call is sent by run().
    void call(QByteArrayView path, const QByteArray& message, Done done);
    // Returns true once all calls are answered, and false if the connection fails or is silent for 30 s.
    [[nodiscard]] bool run();

private:
    struct Call {
        QByteArray unsent;
        QByteArray received;
        Done done;
    };

    ssize_t takeUnsent(int32_t stream, uint8_t* to, size_t room, uint32_t& flags);
    void finish(int32_t stream, uint32_t error);
    bool send();
    bool receive();

    QTcpSocket m_socket;
    std::unordered_map<int32_t, Call> m_calls; // by stream
    std::unique_ptr<nghttp2_session, decltype(&nghttp2_session_del)> m_session{nullptr, nghttp2_session_del};
};

} // namespace ringmaster::bench
