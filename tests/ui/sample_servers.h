// SPDX-License-Identifier: GPL-3.0-or-later
// The servers db1, db2, ... of the cluster in sample_cluster.h, each with one node that runs.
#pragma once

#include "ui/session/servers/server_facts.h"

namespace ringmaster::sample {

inline ServerFacts servers(int count = 3)
{
    ServerFacts facts;
    facts.holdsAuthority = true;
    facts.record.name = QStringLiteral("demo");
    for (int number = 1; number <= count; ++number) {
        const QString node = QStringLiteral("n%1").arg(number);
        const QString server = QStringLiteral("db%1").arg(number);
        NodeRecord& record = facts.record.nodes.emplace_back();
        record.name = node;
        record.phase = NodeRecord::Phase::Member;
        record.server = server;
        record.address = QStringLiteral("127.0.0.1");
        record.httpPort = 8100 + number;
        const ProcessStatus process{.node = node,
                                    .state = ProcessState::Running,
                                    .uptimeSeconds = 200,
                                    .version = QStringLiteral("0.1.0"),
                                    .returnsAfterReboot = true};
        facts.servers.append({.server = server,
                              .answers = true,
                              .system = QStringLiteral("Debian 13"),
                              .jumpHost = QStringLiteral("bastion"),
                              .diskBytes = 100'000'000'000,
                              .freeBytes = 69'000'000'000,
                              .nodes = {process}});
    }
    return facts;
}

} // namespace ringmaster::sample
