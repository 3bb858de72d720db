// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/outbox_channel.h"

#include "nodecore/io/os/sockets.h"
#include "nodecore/io/stream/socket.h"
#include "nodecore/io/tls/system_authorities.h"
#include "nodecore/io/tls/trust_anchor.h"

#include <QDeadlineTimer>
#include <QNetworkProxy>
#include <QSslConfiguration>
#include <QSslSocket>

#include <cerrno>
#include <sys/socket.h>
#include <unistd.h>

namespace ringmaster {

namespace {

class StreamChannel final : public OutboxChannel {
public:
    StreamChannel(const Destination& destination, const QHostAddress& address)
        : m_tls(destination.protocol == Destination::Protocol::Tls ? new QSslSocket : nullptr)
        , m_socket(m_tls ? m_tls : new QTcpSocket)
    {
        QTcpSocket* const socket = m_socket.get();
        socket->setProxy(QNetworkProxy::NoProxy);
        // Neither protocol has answers; whatever arrives is discarded.
        QObject::connect(socket, &QIODevice::readyRead, socket, [socket] { socket->readAll(); });
        if (!m_tls) {
            socket->connectToHost(address, destination.address.port);
            return;
        }
        QSslConfiguration configuration = m_tls->sslConfiguration();
        configuration.setProtocol(QSsl::TlsV1_2OrLater);
        configuration.setPeerVerifyMode(QSslSocket::VerifyPeer);
        if (destination.authorities.isEmpty())
            configuration = withSystemAuthorities(configuration);
        else
            configuration.setCaCertificates(trustAnchorsIn(destination.authorities));
        m_tls->setSslConfiguration(configuration);
        m_tls->connectToHostEncrypted(address.toString(), destination.address.port, destination.address.host);
    }
    ~StreamChannel() override
    {
        // TLS ends with a close_notify (RFC 5425, section 4.4).
        if (const auto now = state(); now && now->isOpen && now->unconfirmedBytes == 0) {
            m_socket->disconnectFromHost();
            m_socket->flush();
        }
        m_socket->abort();
    }

    Result<State> state() override
    {
        if (m_socket->state() == QAbstractSocket::UnconnectedState)
            return failure(ErrorCode::Unavailable, m_socket->errorString());
        if (m_socket->state() != QAbstractSocket::ConnectedState || (m_tls && !m_tls->isEncrypted()))
            return State{};
        const qint64 inKernel = unacknowledgedBytes(static_cast<int>(m_socket->socketDescriptor()));
        return State{true,
                     m_socket->bytesToWrite() + (m_tls ? m_tls->encryptedBytesToWrite() : 0) + inKernel};
    }
    void send(const QByteArrayList& batch) override { m_socket->write(batch.join()); }
    qint64 maxBatchBytes() const override { return 128 * 1024; }

private:
    QSslSocket* const m_tls; // m_socket, or null without TLS
    const std::unique_ptr<QTcpSocket> m_socket;
};

// Uses the system's socket, because a refusal (ICMP port unreachable) is reported only once, and
// QUdpSocket's own reads could consume the report.
class DatagramChannel final : public OutboxChannel {
public:
    DatagramChannel(const QHostAddress& address, quint16 port)
    {
        const SocketAddress target = socketAddress(address, port);
        m_descriptor = ::socket(target.storage.ss_family, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        if (m_descriptor < 0 ||
            ::connect(m_descriptor, reinterpret_cast<const sockaddr*>(&target.storage), target.length) != 0)
            m_error = errno;
    }
    ~DatagramChannel() override
    {
        if (m_descriptor >= 0)
            ::close(m_descriptor);
    }

    Result<State> state() override
    {
        sendUnsent();
        socklen_t size = sizeof m_error;
        if (m_error == 0)
            ::getsockopt(m_descriptor, SOL_SOCKET, SO_ERROR, &m_error, &size);
        if (m_error != 0)
            return failure(ErrorCode::Unavailable, qt_error_string(m_error));
        return State{true, m_unsent.isEmpty() && m_mayBeRefused.hasExpired() ? 0 : m_batchBytes};
    }
    void send(const QByteArrayList& batch) override
    {
        m_unsent = batch;
        m_batchBytes = 0;
        for (const QByteArray& message : batch)
            m_batchBytes += message.size();
        sendUnsent();
    }
    // Small enough for the default receive buffer of a UDP socket.
    qint64 maxBatchBytes() const override { return 16 * 1024; }

private:
    static constexpr std::chrono::milliseconds refusalTime{50};

    void sendUnsent()
    {
        while (m_error == 0 && !m_unsent.isEmpty()) {
            const QByteArray& message = m_unsent.constFirst();
            if (::send(m_descriptor, message.constData(), static_cast<size_t>(message.size()), 0) < 0) {
                m_error = errno == EAGAIN ? 0 : errno;
                return;
            }
            m_unsent.removeFirst();
            m_mayBeRefused.setRemainingTime(refusalTime);
        }
    }

    int m_descriptor = -1;
    int m_error = 0; // an errno
    QByteArrayList m_unsent;
    qint64 m_batchBytes = 0;
    QDeadlineTimer m_mayBeRefused;
};

} // namespace

std::unique_ptr<OutboxChannel> OutboxChannel::open(const Destination& destination,
                                                   const QHostAddress& address)
{
    if (destination.protocol == Destination::Protocol::Udp)
        return std::make_unique<DatagramChannel>(address, destination.address.port);
    return std::make_unique<StreamChannel>(destination, address);
}

} // namespace ringmaster
