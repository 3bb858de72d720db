// SPDX-License-Identifier: GPL-3.0-or-later
// How an earlier release has launched a cluster over ssh. Such a cluster has no record until it is taken
// over.
#pragma once

#include "nodecore/admin/servers/job_request.h"

namespace ringmaster {

struct SshLaunch {
    QString cluster;
    QStringList servers; // one for each node
    QString folder;      // below the account's home, or absolute
    QString program;
    int httpPort = 0;
    int peerPort = 0;
    friend bool operator==(const SshLaunch&, const SshLaunch&) = default;
};

inline JobRequest adoptionOf(const SshLaunch& launch)
{
    return {.kind = JobKind::Adopt,
            .cluster = launch.cluster,
            .servers = launch.servers,
            .serverFolder = launch.folder,
            .httpPort = launch.httpPort,
            .peerPort = launch.peerPort,
            .installed = launch.program};
}

} // namespace ringmaster
