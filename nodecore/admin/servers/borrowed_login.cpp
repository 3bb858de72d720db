// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/borrowed_login.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/cluster_authority.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/client/member_calls.h"

#include <QEventLoop>
#include <QFile>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool isAcceptedNow(const QString& certificate, const ClusterRecord& record)
{
    return isAccepted(stateOfCertificate(certificate, record, QDateTime::currentDateTimeUtc()));
}

bool opensCluster(const CredentialFiles& login, const QList<QUrl>& nodes)
{
    bool opens = false;
    QEventLoop loop;
    NodeClient client(nodes);
    client.setCredentials(Credentials::load(login).value_or(Credentials::anonymous()));
    askForMembers(client, &loop, [&](const ClientResult<ClusterSnapshot>& cluster) {
        opens = cluster.has_value();
        loop.quit();
    });
    loop.exec();
    return opens;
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
    if (!routes || !QFile::exists(borrowedLoginIn(folder)) ||
        opensCluster(loginFilesIn(folder), routes->urls))
        return routes;
    const QStringList servers = record.servers();
    std::vector<ServerFindings> told(servers.size());
    inParallel(servers.size(), [&](qsizetype index) {
        told[index] = ServerAgent::of(shell, record, servers.at(index)).look(record.revision);
    });
    for (const ServerFindings& found : told)
        record = keepNewerCopy(folder, record, found);
    for (const ServerFindings& found : told)
        mendLogin(shell, folder, record, found);
    return openRoutes(shell, record, loginFilesIn(folder));
}

} // namespace ringmaster
