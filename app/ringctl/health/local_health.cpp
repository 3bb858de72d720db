// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/health/local_health.h"

#include "app/ringctl/parts/output.h"
#include "nodecore/admin/launch/local/known_clusters.h"

#include <QEventLoop>
#include <QJsonArray>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr int localHealthTimeoutMs = 3000;

// The certificate is not verified: it need not name a loopback address, and the request carries no secret.
bool answersAsHealthy(const QString& scheme, const QString& address)
{
    QUrl url(u"%1://%2/health"_s.arg(scheme, address));
    if (url.host() == "0.0.0.0"_L1 || url.host() == "::"_L1)
        url.setHost(u"127.0.0.1"_s);
    QNetworkAccessManager network;
    network.setProxy(QNetworkProxy::NoProxy);
    network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    network.setTransferTimeout(localHealthTimeoutMs);
    QNetworkReply* reply = network.get(QNetworkRequest(url));
    reply->ignoreSslErrors();
    QEventLoop loop;
    QObject::connect(reply, &QNetworkReply::finished, &loop, &QEventLoop::quit);
    loop.exec();
    return reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt() == 200;
}

// A certificate may also be named in a file of settings, which is not read.
bool servesLocally(const RunningNode& node)
{
    return (!node.hasCertificate && answersAsHealthy(u"http"_s, node.httpAddress)) ||
           answersAsHealthy(u"https"_s, node.httpAddress);
}

} // namespace

ExitCode checkLocalNodes(const Invocation& in)
{
    const QList<RunningNode> nodes = runningNodes();
    bool allServe = !nodes.isEmpty();
    QJsonArray listed;
    QStringList lines;
    for (const RunningNode& node : nodes) {
        const bool isKnown = !node.httpAddress.isEmpty();
        const bool serves = isKnown && servesLocally(node);
        allServe = allServe && serves;
        listed.append(QJsonObject{{u"name"_s, node.name},
                                  {u"pid"_s, node.pid},
                                  {u"address"_s, node.httpAddress},
                                  {u"serving"_s, serves}});
        const QString name = node.name.isEmpty() ? u"The process %1"_s.arg(node.pid) : node.name;
        if (isKnown)
            lines.append(
                (serves ? u"%1 serves at %2."_s : u"%1 does not serve at %2."_s).arg(name, node.httpAddress));
        else
            lines.append(
                u"%1 has its address only in a file of settings. Ask its /health instead."_s.arg(name));
    }
    if (in.json)
        printJson({{u"nodes"_s, listed}});
    else
        print(nodes.isEmpty() ? u"No ringnode runs here."_s : lines.join(u'\n'));
    return allServe ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace ringmaster::ctl
