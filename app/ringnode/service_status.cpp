// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/service_status.h"

#include "nodecore/server/host/node_host.h"

namespace ringmaster {

namespace {

QString whyNotServing(const Node& node)
{
    if (const auto refusal = node.status().refusalOfClients())
        return refusal->message;
    if (const auto refusal = node.status().whyNotToAcknowledge())
        return refusal->message;
    const QString waits = node.status().waitsBecause();
    return waits.isEmpty() ? QStringLiteral("the node is %1").arg(nameOf(node.status().state())) : waits;
}

} // namespace

cli::ServiceStatus serviceStatusOf(const NodeHost* host)
{
    if (!host)
        return {false, QStringLiteral("Not serving: the data folder is a copy; waiting for another member")};
    const Node& node = host->node();
    if (!node.status().isServing())
        return {false, QStringLiteral("Not serving: ") + whyNotServing(node)};
    int members = 0;
    int reachable = 0;
    for (const MemberView& view : node.status().members().members) {
        if (view.member.state == MemberState::Removed)
            continue;
        ++members;
        reachable += view.reachable ? 1 : 0;
    }
    return {true, QStringLiteral("Serving on %1; members reachable: %2 of %3")
                      .arg(host->httpAddress(), QString::number(reachable), QString::number(members))};
}

} // namespace ringmaster
