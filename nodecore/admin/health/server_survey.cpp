// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/health/server_survey.h"

#include "nodecore/admin/servers/borrowed_login.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/leftovers.h"
#include "nodecore/admin/servers/node_routes.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/admin/servers/server_agent.h"
#include "nodecore/io/tls/certificate.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

ManagerView surveyServers(ServerShell& shell, const QString& folder, ClusterRecord record)
{
    const QMap<QString, ServerFindings> found = lookAtServers(shell, folder, record, Look::AlsoFormerServers);
    for (const ServerFindings& server : found)
        mendLogin(shell, folder, record, server);
    const QList<NodeRecord> nodes = record.activeNodes();
    inParallel(nodes.size(), [&](qsizetype index) {
        const NodeRecord& node = nodes.at(index);
        if (found.value(node.server).processOf(node.name, record.id).isAlive())
            std::ignore = openRoute(shell, record, node, {}); // without a route, the node is found silent
    });
    const QList<CertificateInfo> login =
        certificatesInFile(loginFilesIn(folder).certificate).value_or(QList<CertificateInfo>());
    ManagerView view{.record = record,
                     .leftovers = runningLeftovers(record, found),
                     .holdsAuthority = holdsAuthority(folder),
                     .isAuthoritySaved = isAuthoritySaved(folder),
                     .loginExpires = login.value(0).expires};
    for (const QString& server : record.servers())
        view.servers.append(statusOf(found.value(server), record));
    return view;
}

ClusterHealth healthOfUnknownFolder(const QString& folder, const QDateTime& now)
{
    return {
        .cluster = {},
        .observer = {},
        .time = now,
        .verdict = u"Nothing is known of this cluster"_s,
        .findings = {{.code = FindingCode::NotManaged,
                      .since = now,
                      .title = u"There is no cluster in %1"_s.arg(folder),
                      .effect = u"A cluster on servers runs without the machine that has managed it."_s,
                      .remedy = {.action = RemedyAction::Adopt,
                                 .advice = u"Name any of its servers that answers. Add --authority if you "
                                           "have saved the authority."_s}}},
        .inOrder = {}};
}

} // namespace ringmaster
