// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/node_socket.h"

#include "nodecore/io/httpclient/credentials.h"
#include "nodecore/io/httpclient/tunnels.h"
#include "nodecore/io/stream/name_lookup.h"
#include "nodecore/io/tls/certificate.h"

#include <QNetworkProxy>
#include <QSslSocket>

#include <algorithm>
#include <array>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 socketBufferBytes = 1024 * 1024;

NodeFailure failureOfTls(TlsProblem problem, const QString& detail)
{
    return {NodeFailure::Kind::NotConnected, detail, problem};
}

// Returns an empty text if the alert is not about the client's certificate.
QString refusalInAlert(QSsl::AlertType alert)
{
    switch (alert) {
    case QSsl::AlertType::UnknownCa:
    case QSsl::AlertType::DecryptError:
        return u"it refuses your certificate, which is from another authority"_s;
    case QSsl::AlertType::CertificateExpired:
        return u"it refuses your certificate, which has expired"_s;
    case QSsl::AlertType::BadCertificate:
    case QSsl::AlertType::UnsupportedCertificate:
    case QSsl::AlertType::CertificateRevoked:
    case QSsl::AlertType::CertificateUnknown:
        return u"it refuses your certificate"_s;
    default:
        return {};
    }
}

bool isOfUnknownAuthority(const QSslError& error)
{
    static constexpr std::array kinds{QSslError::UnableToGetIssuerCertificate,
                                      QSslError::UnableToGetLocalIssuerCertificate,
                                      QSslError::UnableToVerifyFirstCertificate,
                                      QSslError::SelfSignedCertificate,
                                      QSslError::SelfSignedCertificateInChain,
                                      QSslError::CertificateSignatureFailed,
                                      QSslError::CertificateUntrusted};
    return std::ranges::find(kinds, error.error()) != kinds.end();
}

// REQUIRES: errors is not empty.
NodeFailure failureOfVerification(const QList<QSslError>& errors, const QString& host)
{
    if (std::ranges::any_of(errors, isOfUnknownAuthority))
        return failureOfTls(TlsProblem::UnknownAuthority, u"its certificate is from an unknown authority"_s);
    const QSslError& error = errors.first();
    QString detail = u"its certificate is invalid: "_s + error.errorString();
    if (error.error() == QSslError::CertificateExpired)
        detail = u"its certificate expired on "_s + certificateTimeText(error.certificate().expiryDate());
    else if (error.error() == QSslError::CertificateNotYetValid)
        detail = u"its certificate is not valid yet by this machine's clock"_s;
    else if (error.error() == QSslError::HostNameMismatch)
        detail = u"its certificate is not for "_s + host;
    return failureOfTls(TlsProblem::NodeCertificate, detail);
}

bool isReachedByProxy(const QUrl& node)
{
    const QList<QNetworkProxy> proxies =
        QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(node.host(), node.port()));
    return !proxies.isEmpty() && proxies.first().type() != QNetworkProxy::NoProxy;
}

} // namespace

NodeSocket::NodeSocket(const QUrl& node, SharedCredentials credentials)
    : m_node(originOf(node))
    , m_hostField(m_node.authority(QUrl::FullyEncoded).toLatin1())
    , m_credentials(std::move(credentials))
{
    // A QSslSocket loads OpenSSL and its configuration, which a client of an open cluster can do without.
    if (usesTls(m_node))
        m_tls = new QSslSocket;
    m_socket.reset(m_tls != nullptr ? m_tls : new QTcpSocket);
    const auto becomeReady = [this] {
        m_wasReady = true;
        Q_EMIT ready();
    };
    connect(m_socket.get(), &QTcpSocket::connected, this, [this] {
        m_isConnected = true;
        m_opening.reset();
        m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    });
    connect(m_socket.get(), &QTcpSocket::readyRead, this, &NodeSocket::readyRead);
    connect(m_socket.get(), &QTcpSocket::errorOccurred, this, &NodeSocket::takeError);
    if (m_tls == nullptr) {
        m_socket->setReadBufferSize(socketBufferBytes);
        connect(m_socket.get(), &QTcpSocket::connected, this, becomeReady);
        return;
    }
    if (!m_credentials)
        m_credentials = Credentials::anonymous();
    m_tls->setSslConfiguration(m_credentials->tls());
    connect(m_tls, &QSslSocket::encrypted, this, [this, becomeReady] {
        if (!m_credentials->isRevoked(m_tls->peerCertificate()))
            return becomeReady();
        m_tls->abort();
        // Queued, because a receiver may delete the socket, which is still in its handshake.
        QMetaObject::invokeMethod(this, &NodeSocket::ended, Qt::QueuedConnection);
    });
    // In TLS 1.3 the node judges the client's certificate after the client has finished its handshake.
    connect(m_tls, &QSslSocket::alertReceived, this, [this](QSsl::AlertLevel, QSsl::AlertType alert) {
        if (m_refusal.isEmpty())
            m_refusal = refusalInAlert(alert);
    });
}

NodeSocket::~NodeSocket()
{
    m_socket->disconnect(this); // a socket emits signals while it is destroyed
}

void NodeSocket::open()
{
    // A tunnel accepts a connection even if its node is down. The handshake then fails, so nothing is sent.
    if (const std::optional<quint16> tunnel = tunnels::portFor(m_node))
        connectTo(tunnels::entranceHost, *tunnel);
    else if (!QHostAddress(m_node.host()).isNull() || isReachedByProxy(m_node)) // a proxy resolves the name
        connectTo(m_node.host(), static_cast<quint16>(m_node.port()));
    else
        lookUpHost();
}

// The socket would take the address from Qt's cache, and miss a node that has moved.
void NodeSocket::lookUpHost()
{
    m_socket->setProxy(QNetworkProxy::NoProxy);
    m_opening = std::make_unique<QObject>();
    lookUpName(m_node.host(), m_opening.get(), [this](const HostAddresses& addresses) {
        if (!addresses) {
            m_lookupProblem = u"Host not found (%1)"_s.arg(addresses.error().message);
            return takeError();
        }
        m_untried = *addresses;
        connectToNextAddress();
    });
}

void NodeSocket::connectToNextAddress()
{
    connectTo(m_untried.takeFirst().toString(), static_cast<quint16>(m_node.port()));
}

void NodeSocket::takeError()
{
    if (m_opening && !m_untried.isEmpty()) {
        // Queued, because the socket has not finished its failed attempt.
        QMetaObject::invokeMethod(
            m_opening.get(), [this] { connectToNextAddress(); }, Qt::QueuedConnection);
        return;
    }
    m_opening.reset();
    Q_EMIT ended();
}

void NodeSocket::connectTo(const QString& host, quint16 port)
{
    if (m_tls == nullptr)
        return m_socket->connectToHost(host, port);
    const QString member = m_credentials->member();
    m_tls->connectToHostEncrypted(host, port, member.isEmpty() ? m_node.host() : member);
}

void NodeSocket::close()
{
    m_opening.reset();
    m_socket->disconnectFromHost();
}

void NodeSocket::abort()
{
    m_opening.reset();
    m_socket->abort();
}

bool NodeSocket::isClosed() const
{
    return !m_opening && m_socket->state() == QAbstractSocket::UnconnectedState;
}

QString NodeSocket::errorString() const
{
    return m_lookupProblem.isEmpty() ? m_socket->errorString() : m_lookupProblem;
}

bool NodeSocket::isReady() const
{
    return m_wasReady && m_socket->state() == QAbstractSocket::ConnectedState;
}

QByteArray NodeSocket::serialised(const NodeRequest& request) const
{
    const bool isVerified = m_tls != nullptr && m_wasReady;
    return request.serialised(m_hostField, isVerified ? m_credentials->authorization() : QByteArray());
}

void NodeSocket::write(const QByteArray& bytes)
{
    m_socket->write(bytes);
    m_socket->flush(); // saves a turn of the event loop
}

std::optional<NodeFailure> NodeSocket::tlsFailure() const
{
    if (!m_refusal.isEmpty())
        return failureOfTls(TlsProblem::ClientCertificate, m_refusal);
    if (m_tls == nullptr || m_wasReady || !m_isConnected)
        return std::nullopt;
    if (const QList<QSslError> errors = m_tls->sslHandshakeErrors(); !errors.isEmpty())
        return failureOfVerification(errors, m_credentials->member().isEmpty() ? m_node.host()
                                                                               : m_credentials->member());
    if (m_credentials->isRevoked(m_tls->peerCertificate()))
        return failureOfTls(TlsProblem::NodeCertificate, u"its key is revoked, so nothing was sent to it"_s);
    // OpenSSL has read a line of HTTP as the header of a record.
    if (errorString().contains("wrong version number"_L1) ||
        errorString().contains("packet length too long"_L1))
        return failureOfTls(TlsProblem::NodeWithoutTls,
                            u"it does not use TLS; its address begins with http://"_s);
    return std::nullopt;
}

} // namespace ringmaster
