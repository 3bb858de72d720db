// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_transport.h"

#include "nodecore/base/build.h"
#include "nodecore/io/tls/system_authorities.h"
#include "nodecore/server/alerts/alert_proxy.h"

#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 mostAlertAnswerBytes = 64LL * 1024;

QNetworkProxy serversProxyFor(const QUrl& url)
{
    QFile file(u"/etc/environment"_s);
    return alertProxyFor(url, QProcessEnvironment::systemEnvironment(),
                         file.open(QIODevice::ReadOnly) ? file.read(mostAlertAnswerBytes) : QByteArray());
}

class AlertProxies final : public QNetworkProxyFactory {
public:
    QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery& query) override
    {
        return {serversProxyFor(query.url())};
    }
};

// QNetworkReply::errorString() would quote the URL.
QString problemWithoutAlertAnswer(const QNetworkReply& reply)
{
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
    case QNetworkReply::ProxyAuthenticationRequiredError:
        return u"the proxy wants a user and a password"_s;
    case QNetworkReply::ProxyConnectionRefusedError:
    case QNetworkReply::ProxyNotFoundError:
        return u"the proxy refuses, or cannot be reached"_s;
    default:
        return u"the receiver cannot be reached"_s;
    }
}

AlertOutcome outcomeOfAlertReply(QNetworkReply& reply, const QNetworkProxy& proxy)
{
    const AlertAnswer answer{.status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(),
                             .body = reply.isOpen() ? reply.read(mostAlertAnswerBytes) : QByteArray(),
                             .retryAfter = reply.rawHeader("Retry-After"),
                             .date = reply.rawHeader("Date")};
    AlertOutcome outcome = answer.status == 0
                               ? AlertOutcome{.problem = problemWithoutAlertAnswer(reply)}
                               : alertOutcomeOf(answer, reply.url(), QDateTime::currentDateTimeUtc());
    if (!outcome.problem.isEmpty() && proxy.type() != QNetworkProxy::NoProxy)
        outcome.problem +=
            u" (through the proxy %1:%2; no_proxy exempts a host)"_s.arg(proxy.hostName()).arg(proxy.port());
    return outcome;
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
    const QNetworkProxy proxy = serversProxyFor(request.url);
    if (proxy.type() == QNetworkProxy::DefaultProxy) {
        const QString problem =
            u"the server's %1_proxy must look like http://HOST:PORT or socks5://HOST:PORT"_s.arg(
                request.url.scheme());
        return QTimer::singleShot(0, &m_context,
                                  [done = std::move(done), problem] { done({.problem = problem}); });
    }
    if (!m_network) {
        m_network = std::make_unique<QNetworkAccessManager>();
        m_network->setProxyFactory(new AlertProxies);
        m_network->setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
        m_network->setAutoDeleteReplies(true);
    }
    const QNetworkRequest head = headOfAlertRequest(request);
    QNetworkReply* reply =
        request.body.isEmpty() ? m_network->get(head) : m_network->post(head, request.body);
    reply->setReadBufferSize(mostAlertAnswerBytes);
    QTimer::singleShot(request.timeout, reply, &QNetworkReply::abort);
    QObject::connect(reply, &QNetworkReply::finished, &m_context,
                     [reply, proxy, done = std::move(done)] { done(outcomeOfAlertReply(*reply, proxy)); });
}

} // namespace ringmaster
