// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/health/manager_view.h"

#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/io/tls/certificate.h"
#include "ui/session/cluster_source.h"
#include "ui/session/servers/server_facts.h"

namespace ringmaster {

ManagerView managerViewOf(const ClusterSource& source)
{
    if (source.isLocal())
        return {.localProcesses = localProcessesIn(source.place())};
    const ServerFacts* facts = source.serverFacts();
    if (facts == nullptr)
        return {};
    const QList<CertificateInfo> login =
        certificatesInFile(loginFilesIn(source.place()).certificate).value_or(QList<CertificateInfo>());
    return {.record = facts->record,
            .servers = facts->servers,
            .holdsAuthority = facts->holdsAuthority,
            .loginExpires = login.value(0).expires};
}

QList<QUrl> localUrlsOf(const ClusterSource& source)
{
    QList<QUrl> urls;
    for (const ProcessStatus& process : source.isLocal() ? source.processes() : QList<ProcessStatus>())
        urls.append(QUrl(QStringLiteral("http://") + process.httpAddress));
    return urls;
}

} // namespace ringmaster
