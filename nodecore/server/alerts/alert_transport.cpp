// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_transport.h"

#include "nodecore/base/build.h"
#include "nodecore/io/tls/system_authorities.h"

#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 mostAlertAnswerBytes = 64LL * 1024;

QString problemOfAlertStatus(int status)
{
    const QString answers = u"the receiver answers with status %1"_s.arg(status);
    if (status / 100 == 3)
        return answers + u", and the nodes follow no redirect"_s;
    if (status == 400)
        return answers + u", so the format may be wrong"_s;
    if (status == 401 || status == 403 || status == 404 || status == 410)
        return answers + u", so the URL may be wrong or revoked"_s;
    return answers;
}

// QNetworkReply::errorString() would quote the URL.
QString problemOfAlertReply(const QNetworkReply& reply)
{
    if (const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(); status != 0)
        return status / 100 == 2 ? QString() : problemOfAlertStatus(status);
    switch (reply.error()) {
    case QNetworkReply::HostNotFoundError:
        return u"the host's name is unknown"_s;
    case QNetworkReply::ConnectionRefusedError:
        return u"the host refuses the connection"_s;
    case QNetworkReply::OperationCanceledError:
    case QNetworkReply::TimeoutError:
        return u"the receiver does not answer in time"_s;
    case QNetworkReply::RemoteHostClosedError:
        return u"the receiver closes the connection without an answer"_s;
    case QNetworkReply::SslHandshakeFailedError:
        return u"TLS fails: the receiver needs a valid certificate from an authority that the node's system "
               "trusts (Debian: ca-certificates)"_s;
    default:
        return u"the receiver cannot be reached"_s;
    }
}

QNetworkRequest headOfAlertRequest(const AlertRequest& request)
{
    QNetworkRequest head(request.url.adjusted(QUrl::RemoveUserInfo));
    if (request.url.scheme() == "https"_L1)
        head.setSslConfiguration(withSystemAuthorities(QSslConfiguration::defaultConfiguration()));
    head.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    head.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    head.setRawHeader("Accept-Encoding", "identity");
    head.setRawHeader("Connection", "close"); // a firewall may have forgotten a kept connection
    head.setRawHeader("User-Agent", "Ringmaster/" + releaseVersion().toLatin1());
    if (!request.body.isEmpty())
        head.setRawHeader("Content-Type", "application/json");
    if (!request.url.userInfo().isEmpty()) {
        const QString pair = request.url.userName() + u':' + request.url.password();
        head.setRawHeader("Authorization", "Basic " + pair.toUtf8().toBase64());
    }
    return head;
}

} // namespace

HttpAlertTransport::HttpAlertTransport() = default;
HttpAlertTransport::~HttpAlertTransport() = default;

void HttpAlertTransport::send(const AlertRequest& request, Done done)
{
    if (!m_network) {
        m_network = std::make_unique<QNetworkAccessManager>();
        m_network->setProxy(QNetworkProxy::NoProxy);
        m_network->setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
        m_network->setAutoDeleteReplies(true);
    }
    const QNetworkRequest head = headOfAlertRequest(request);
    QNetworkReply* reply =
        request.body.isEmpty() ? m_network->get(head) : m_network->post(head, request.body);
    reply->setReadBufferSize(mostAlertAnswerBytes);
    QTimer::singleShot(request.timeout, reply, &QNetworkReply::abort);
    QObject::connect(reply, &QNetworkReply::finished, &m_context,
                     [reply, done = std::move(done)] { done(problemOfAlertReply(*reply)); });
}

} // namespace ringmaster
