// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/registry_http.h"

#include "nodecore/io/httpclient/node_request.h"

#include <QNetworkProxy>
#include <QTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

int statusOfReply(const QNetworkReply& reply)
{
    return reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
}

// body: what was read of the reply. Qt also reports a status of 400 and above as an error.
Result<RegistryAnswer> answerOfReply(const QNetworkReply& reply, const QByteArray& body)
{
    if (body.size() > RegistryHttp::maxAnswerBytes)
        return failure(ErrorCode::TooLarge,
                       u"its answer has more than %1 MiB"_s.arg(RegistryHttp::maxAnswerBytes >> 20));
    if (reply.error() == QNetworkReply::OperationCanceledError)
        return failure(ErrorCode::DeadlinePassed, u"no answer in time"_s);
    const int status = statusOfReply(reply);
    if (status == 0 || (status < 400 && reply.error() != QNetworkReply::NoError))
        return failure(ErrorCode::Unavailable, reply.errorString());
    return RegistryAnswer{status, body, reply.rawHeader("X-Consul-Index")};
}

} // namespace

Error RegistryAnswer::refusal() const
{
    constexpr qsizetype quotedBytes = 200;
    return {ErrorCode::Unavailable,
            u"status %1: %2"_s.arg(status).arg(QString::fromUtf8(body.left(quotedBytes)).simplified())};
}

RegistryHttp::RegistryHttp(const DiscoveryOptions& options)
    : m_options(options)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
    m_network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    m_network.setAutoDeleteReplies(true);
}

void RegistryHttp::setSecret(const QByteArray& field, const QByteArray& value)
{
    m_secretField = field;
    m_secret = value;
}

QNetworkReply* RegistryHttp::start(const RegistryRequest& request, std::chrono::milliseconds timeout)
{
    const QUrl& server = m_options.source.servers.at(m_server);
    QNetworkRequest head(server.resolved(QUrl(request.target)));
    head.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    head.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    head.setRawHeader("Accept-Encoding", "identity");
    head.setRawHeader("Content-Type", "application/json");
    if (!m_secret.isEmpty())
        head.setRawHeader(m_secretField, m_secret);
    if (usesTls(server))
        head.setSslConfiguration((m_options.tls ? m_options.tls : Credentials::anonymous())->tls());
    QNetworkReply* reply = request.method == "GET"
                               ? m_network.get(head)
                               : m_network.sendCustomRequest(head, request.method, request.body);
    reply->setReadBufferSize(maxAnswerBytes);
    QTimer::singleShot(timeout, reply, &QNetworkReply::abort);
    return reply;
}

void RegistryHttp::send(const RegistryRequest& request, std::function<void(Result<RegistryAnswer>)> done)
{
    QNetworkReply* reply = start(request, m_options.renewalInterval());
    const auto body = std::make_shared<QByteArray>();
    QObject::connect(reply, &QNetworkReply::readyRead, &m_context, [reply, body] {
        *body += reply->readAll();
        if (body->size() > maxAnswerBytes)
            reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, &m_context,
                     [this, reply, body, done = std::move(done)] {
                         const Result<RegistryAnswer> answer = answerOfReply(*reply, *body);
                         if (!answer || answer->status == 503)
                             m_server = (m_server + 1) % m_options.source.servers.size();
                         done(answer);
                     });
}

void RegistryHttp::watch(const QString& name, const RegistryRequest& request, std::function<void()> changed)
{
    QPointer<QNetworkReply>& reply = m_watches[name];
    if (reply && reply->isRunning())
        return;
    reply = start(request, watchLifetime);
    QObject::connect(reply, &QNetworkReply::readyRead, &m_context,
                     [started = reply.data(), changed = std::move(changed)] {
                         started->readAll();
                         if (statusOfReply(*started) == 200)
                             changed();
                     });
}

void RegistryHttp::endWatches()
{
    for (const QPointer<QNetworkReply>& reply : std::exchange(m_watches, {})) {
        if (reply)
            reply->abort();
    }
}

} // namespace ringmaster
