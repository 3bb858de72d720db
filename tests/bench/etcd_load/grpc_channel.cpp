// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/etcd_load/grpc_channel.h"

#include <QHostAddress>
#include <QtEndian>

#include <algorithm>
#include <array>

namespace ringmaster::bench {

namespace {

constexpr qsizetype prefixBytes = 5; // of a message: whether it is compressed, and its length

nghttp2_nv header(QByteArrayView name, QByteArrayView value)
{
    const auto bytesOf = [](QByteArrayView text) {
        return reinterpret_cast<uint8_t*>(const_cast<char*>(text.data())); // nghttp2 only copies them
    };
    return {.name = bytesOf(name),
            .value = bytesOf(value),
            .namelen = static_cast<size_t>(name.size()),
            .valuelen = static_cast<size_t>(value.size()),
            .flags = NGHTTP2_NV_FLAG_NONE};
}

} // namespace

GrpcChannel::GrpcChannel(quint16 port)
{
    nghttp2_session_callbacks* callbacks = nullptr;
    nghttp2_session_callbacks_new(&callbacks);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(
        callbacks,
        [](nghttp2_session*, uint8_t, int32_t stream, const uint8_t* data, size_t size, void* self) {
            static_cast<GrpcChannel*>(self)->m_calls.at(stream).received.append(
                QByteArrayView(data, data + size));
            return 0;
        });
    nghttp2_session_callbacks_set_on_stream_close_callback(
        callbacks, [](nghttp2_session*, int32_t stream, uint32_t error, void* self) {
            static_cast<GrpcChannel*>(self)->finish(stream, error);
            return 0;
        });
    nghttp2_session* session = nullptr;
    nghttp2_session_client_new(&session, callbacks, this);
    nghttp2_session_callbacks_del(callbacks);
    m_session.reset(session);
    nghttp2_submit_settings(session, NGHTTP2_FLAG_NONE, nullptr, 0);
    nghttp2_session_set_local_window_size(session, NGHTTP2_FLAG_NONE, 0, NGHTTP2_MAX_WINDOW_SIZE);

    m_socket.connectToHost(QHostAddress::LocalHost, port);
    if (m_socket.waitForConnected())
        m_socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
}

void GrpcChannel::call(QByteArrayView path, const QByteArray& message, Done done)
{
    const std::array headers{header(":method", "POST"),
                             header(":scheme", "http"),
                             header(":path", path),
                             header(":authority", "localhost"),
                             header("content-type", "application/grpc"),
                             header("te", "trailers")};
    nghttp2_data_provider body{};
    body.read_callback = [](nghttp2_session*, int32_t stream, uint8_t* to, size_t room, uint32_t* flags,
                            nghttp2_data_source*, void* self) {
        return static_cast<GrpcChannel*>(self)->takeUnsent(stream, to, room, *flags);
    };
    QByteArray prefix(prefixBytes, '\0');
    qToBigEndian(static_cast<quint32>(message.size()), prefix.data() + 1);
    const int32_t stream =
        nghttp2_submit_request(m_session.get(), nullptr, headers.data(), headers.size(), &body, nullptr);
    m_calls[stream] = {.unsent = prefix + message, .received = {}, .done = std::move(done)};
}

bool GrpcChannel::run()
{
    while (!m_calls.empty()) {
        if (!send() || !receive())
            return false;
    }
    return true;
}

ssize_t GrpcChannel::takeUnsent(int32_t stream, uint8_t* to, size_t room, uint32_t& flags)
{
    QByteArray& unsent = m_calls.at(stream).unsent;
    const qsizetype count = std::min(unsent.size(), static_cast<qsizetype>(room));
    std::copy_n(unsent.constData(), count, to);
    if (unsent.remove(0, count).isEmpty())
        flags |= NGHTTP2_DATA_FLAG_EOF;
    return count;
}

// A unary call that fails has only trailers, so its status need not be read.
void GrpcChannel::finish(int32_t stream, uint32_t error)
{
    const Call ended = std::move(m_calls.extract(stream).mapped());
    const bool hasMessage = error == NGHTTP2_NO_ERROR && ended.received.size() >= prefixBytes;
    ended.done(hasMessage ? QByteArrayView(ended.received).sliced(prefixBytes) : QByteArrayView());
}

bool GrpcChannel::send()
{
    const uint8_t* data = nullptr;
    while (const ssize_t size = nghttp2_session_mem_send(m_session.get(), &data)) {
        if (size < 0 || m_socket.write(reinterpret_cast<const char*>(data), size) < 0)
            return false;
    }
    m_socket.flush();
    return true;
}

bool GrpcChannel::receive()
{
    if (!m_socket.waitForReadyRead())
        return false;
    const QByteArray bytes = m_socket.readAll();
    return nghttp2_session_mem_recv(m_session.get(), reinterpret_cast<const uint8_t*>(bytes.constData()),
                                    static_cast<size_t>(bytes.size())) >= 0;
}

} // namespace ringmaster::bench
