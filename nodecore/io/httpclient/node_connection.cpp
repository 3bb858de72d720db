// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/node_connection.h"

namespace ringmaster {

namespace {

// A port with TLS answers plain HTTP with a hint in text, as nginx does too. The API's errors are JSON.
bool asksForHttps(const NodeAnswer& answer)
{
    return answer.status == 400 && !answer.body.startsWith('{') &&
           answer.body.left(512).toLower().contains("https");
}

} // namespace

NodeConnection::NodeConnection(QUrl node, QObject* parent)
    : QObject(parent)
    , m_node(std::move(node))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &NodeConnection::timedOut);
}

void NodeConnection::send(NodeRequest request, const std::shared_ptr<const Credentials>& credentials,
                          std::chrono::milliseconds timeout, Done done)
{
    const bool isReusable = isOpen() && m_socket->credentials() == credentials;
    m_done = std::move(done);
    m_timeout = timeout;
    m_sent = false;
    m_parser.reset();
    m_request = std::move(request);
    if (isReusable)
        return connected();
    m_socket = std::make_unique<NodeSocket>(m_node, credentials);
    connect(m_socket.get(), &NodeSocket::ready, this, &NodeConnection::connected);
    connect(m_socket.get(), &NodeSocket::readyRead, this, &NodeConnection::readAnswer);
    connect(m_socket.get(), &NodeSocket::ended, this, &NodeConnection::ended);
    m_timer.start(qMin(timeout, usesTls(m_node) ? connectTimeoutWithTls : connectTimeout));
    m_socket->open();
}

void NodeConnection::connected()
{
    if (!isBusy())
        return;
    m_timer.start(m_timeout);
    m_sent = true;
    m_socket->write(m_socket->serialised(std::exchange(m_request, {})));
}

void NodeConnection::readAnswer()
{
    const QByteArray bytes = m_socket->readAll();
    if (bytes.isEmpty())
        return;
    if (!isBusy()) {
        m_socket->abort(); // an answer without a request: the connection cannot be trusted
        return;
    }
    m_parser.feed(bytes);
    if (m_parser.failed()) {
        fail({NodeFailure::Kind::BadAnswer, m_parser.problem()});
    } else if (m_parser.finished()) {
        if (!m_parser.keepAlive())
            m_socket->close();
        NodeAnswer answer{m_parser.status(), m_parser.takeBody(), m_parser.contentType()};
        if (!usesTls(m_node) && asksForHttps(answer))
            return fail({NodeFailure::Kind::NotConnected,
                         QStringLiteral("it uses TLS; its address begins with https://"),
                         TlsProblem::NodeNeedsTls});
        finish(std::move(answer));
    }
}

void NodeConnection::ended()
{
    if (!isBusy())
        return;
    if (const std::optional<NodeFailure> failure = m_socket->tlsFailure())
        return fail(*failure);
    const QString detail = m_socket->errorString();
    if (!m_sent)
        return fail({NodeFailure::Kind::NotConnected, detail});
    readAnswer();
    if (!isBusy())
        return;
    m_parser.end();
    if (m_parser.finished())
        finish(NodeAnswer{m_parser.status(), m_parser.takeBody(), m_parser.contentType()});
    else
        fail({NodeFailure::Kind::Broken, detail});
}

void NodeConnection::timedOut()
{
    const QString detail = m_sent ? QStringLiteral("no answer within %1 ms").arg(m_timeout.count())
                                  : QStringLiteral("no connection within %1 ms").arg(m_timer.interval());
    fail({m_sent ? NodeFailure::Kind::TimedOut : NodeFailure::Kind::NotConnected, detail});
}

void NodeConnection::fail(const NodeFailure& failure)
{
    // Take the callback first, so that the socket's signals during abort() do not fail the request again.
    Done done = std::move(m_done);
    m_done = nullptr;
    m_timer.stop();
    m_socket->abort();
    if (done)
        done(std::unexpected(failure));
}

void NodeConnection::finish(NodeResult result)
{
    m_timer.stop();
    Done done = std::move(m_done);
    m_done = nullptr;
    if (done)
        done(std::move(result));
}

} // namespace ringmaster
