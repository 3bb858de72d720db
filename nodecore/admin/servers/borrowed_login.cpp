// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/borrowed_login.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/cluster_authority.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/client/node_client.h"
#include "nodecore/protocol/health/node_report.h"
#include "nodecore/protocol/route.h"

#include <QEventLoop>
#include <QTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool isAcceptedNow(const QString& certificate, const ClusterRecord& record)
{
    return isAccepted(stateOfCertificate(certificate, record, QDateTime::currentDateTimeUtc()));
}

// Asks a node instead of the servers, because a login takes long.
bool isCurrent(const QString& folder, const ClusterRecord& record, const QList<QUrl>& nodes)
{
    constexpr std::chrono::seconds waitForReport{2};
    bool seemsCurrent = true;
    QEventLoop loop;
    NodeClient client(nodes);
    client.setCredentials(Credentials::load(loginFilesIn(folder)).value_or(Credentials::anonymous()));
    client.json(route::report, &loop, [&](const ClientResult<QJsonObject>& answer) {
        const NodeReport report = nodeReportFrom(answer.value_or(QJsonObject()), {}).value_or(NodeReport());
        seemsCurrent = answer && report.server.value_or(ServerReport()).revision <= record.revision;
        loop.quit();
    });
    QTimer::singleShot(waitForReport, &loop, &QEventLoop::quit);
    loop.exec();
    return seemsCurrent;
}

} // namespace

Result<void> borrowLogin(ServerShell& shell, const QString& folder, ClusterRecord record,
                         const ServerFindings& found, const std::stop_token& stop)
{
    for (const NodeRecord& node : record.nodesOn(found.status.server)) {
        const QString certificate = found.processOf(node.name, record.id).certificate;
        if (stateOfCertificate(certificate, record, QDateTime::currentDateTimeUtc()) ==
            CertificateState::Foreign)
            continue;
        return ServerAgent::of(shell, record, node.server, stop)
            .ask({u"read_identity"_s, node.name})
            .and_then([&](const ToldFacts& told) {
                return ClusterAuthority(folder, record)
                    .borrow({.certificate = told.file(u"node.crt"_s), .key = told.file(u"node.key"_s)});
            });
    }
    return failure(ErrorCode::Unavailable, u"No server that answers holds a node of this cluster."_s);
}

void mendLogin(ServerShell& shell, const QString& folder, const ClusterRecord& record,
               const ServerFindings& found, const std::stop_token& stop)
{
    const QByteArray login = readPemFile(loginFilesIn(folder).certificate).value_or(QByteArray());
    if (isAcceptedNow(QString::fromLatin1(login), record))
        return;
    const bool hasBetter = std::ranges::any_of(found.nodes, [&record](const NodeFindings& node) {
        return isAcceptedNow(node.process.certificate, record);
    });
    ClusterRecord copy = record;
    if (hasBetter && !ClusterAuthority(folder, copy).checkKey())
        std::ignore = borrowLogin(shell, folder, record, found, stop); // another server may help
}

Result<OpenRoutes> openRoutesWithLogin(ServerShell& shell, const QString& folder, ClusterRecord record)
{
    Result<OpenRoutes> routes = openRoutes(shell, record, loginFilesIn(folder));
    if (!routes || isCurrent(folder, record, routes->urls))
        return routes;
    for (const ServerFindings& found : lookAtServers(shell, folder, record, Look::ForRecord))
        mendLogin(shell, folder, record, found);
    return openRoutes(shell, record, loginFilesIn(folder));
}

} // namespace ringmaster
