// SPDX-License-Identifier: GPL-3.0-or-later
// Runs ringctl as root of a ServerCluster. It gets the nodes' addresses, because it has no way to the
// servers.
#pragma once

#include "tests/cluster/servers/server_cluster.h"
#include "tests/support/patience.h"

namespace ringmaster {

struct RingctlAnswer {
    int exitCode = -1;
    QString text;
};

inline RingctlAnswer ringctlOn(const ServerCluster& cluster, const QStringList& arguments)
{
    const CredentialFiles login = loginFilesIn(cluster.folder());
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"RINGCTL_URL"_s, cluster.record().urls().value(0).toString());
    environment.insert(u"RINGCTL_CA"_s, login.authority);
    environment.insert(u"RINGCTL_CERT"_s, login.certificate);
    QProcess process;
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(programPath("ringctl"), arguments);
    if (!process.waitForFinished(patienceMs))
        return {};
    return {process.exitCode(), QString::fromUtf8(process.readAll())};
}

} // namespace ringmaster
