// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/event_stream.h"

#include "nodecore/base/json_document.h"
#include "nodecore/io/httpclient/keyring.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/io/httpclient/tunnels.h"
#include "nodecore/protocol/route.h"

#include <QJsonDocument>
#include <QNetworkRequest>
#include <QSslSocket>

namespace ringmaster {

namespace {

constexpr qint64 retryMs = 1000;

// Verifies the certificate against the node's own address, also through a tunnel, and refuses a revoked key.
// Call this right after open(). QWebSocket has no signal between the TLS handshake and its request, but its
// newest child, the QSslSocket, has one.
void verifyNodeOf(QWebSocket& webSocket, const QUrl& node, const SharedCredentials& credentials)
{
    const QList<QSslSocket*> sockets = webSocket.findChildren<QSslSocket*>();
    if (sockets.isEmpty())
        return webSocket.abort(); // the key cannot be checked
    QSslSocket* socket = sockets.last();
    socket->setPeerVerifyName(node.host());
    QObject::connect(socket, &QSslSocket::encrypted, socket, [socket, credentials] {
        if (credentials->isRevoked(socket->peerCertificate()))
            socket->abort();
    });
}

} // namespace

EventStream::EventStream(QObject* parent)
    : QObject(parent)
{
    m_socket.setMaxAllowedIncomingMessageSize(maxMessageBytes);
    m_socket.setMaxAllowedIncomingFrameSize(maxMessageBytes);
    connect(&m_socket, &QWebSocket::connected, this, [this] { m_open = true; });
    connect(&m_socket, &QWebSocket::textMessageReceived, this, &EventStream::take);
    connect(&m_socket, &QWebSocket::disconnected, this, [this] {
        if (std::exchange(m_open, false))
            Q_EMIT lost();
    });
}

EventStream::~EventStream()
{
    // The socket emits signals while it is destroyed; nobody may receive them.
    m_socket.disconnect(this);
}

void EventStream::follow(const QUrl& node)
{
    const bool waiting = m_sinceAttempt.isValid() && m_sinceAttempt.elapsed() < retryMs;
    if (node == m_node && (m_open || waiting))
        return;
    m_open = false;
    m_socket.abort();
    m_node = node;
    m_sinceEvent.invalidate();
    m_sinceAttempt.start();
    QUrl url = originOf(node);
    url.setScheme(usesTls(node) ? QStringLiteral("wss") : QStringLiteral("ws"));
    url.setPath(route::events);
    if (const std::optional<quint16> tunnel = tunnels::portFor(node)) {
        url.setHost(tunnels::entranceHost);
        url.setPort(*tunnel);
    }
    QNetworkRequest request(url);
    if (!usesTls(node))
        return m_socket.open(request);
    const SharedCredentials credentials = keyring::credentialsFor(node);
    if (!credentials)
        return;
    // QSslSocket writes nothing, and so no header field, until it has verified the node's certificate.
    m_socket.setSslConfiguration(credentials->tls());
    if (!credentials->authorization().isEmpty())
        request.setRawHeader("Authorization", credentials->authorization());
    m_socket.open(request);
    verifyNodeOf(m_socket, node, credentials);
}

void EventStream::close()
{
    m_open = false;
    m_socket.abort();
    m_node.clear();
}

bool EventStream::isFlowing(std::chrono::milliseconds within) const
{
    return m_open && m_sinceEvent.isValid() && m_sinceEvent.elapsed() <= within.count();
}

void EventStream::take(const QString& message)
{
    m_sinceEvent.start();
    const QJsonDocument document = documentFrom(message.toUtf8());
    if (document.isObject())
        Q_EMIT eventReceived(document.object());
}

} // namespace ringmaster
