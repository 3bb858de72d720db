// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/finalize.h"

#include "nodecore/protocol/route.h"

namespace ringmaster {

void askVersions(NodeClient& client, QObject* context, ClientCallback<ClusterVersions> done)
{
    client.json(route::versions, context, [done = std::move(done)](const ClientResult<QJsonObject>& answer) {
        done(parsedAnswer(answer, versionsFrom));
    });
}

void askToFinalize(NodeClient& client, QObject* context, ClientCallback<QJsonObject> done)
{
    client.post(route::finalize, {}, context, std::move(done));
}

bool isUpgrading(const ClusterVersions& versions)
{
    return versions.inUse != versions.newestProtocol();
}

} // namespace ringmaster
