// SPDX-License-Identifier: GPL-3.0-or-later
// The end of an upgrade: from then on the cluster uses the newest peer protocol of its members, and refuses
// older nodes. Callbacks behave like those of NodeClient.
#pragma once

#include "nodecore/client/client_json.h"

namespace ringmaster {

void askVersions(NodeClient& client, QObject* context, ClientCallback<ClusterVersions> done);
// Answers when one node has stored the decision. ClusterVersions::isFinalized() shows when all have.
void askToFinalize(NodeClient& client, QObject* context, ClientCallback<QJsonObject> done);

// True if some member knows a newer protocol than the cluster uses.
bool isUpgrading(const ClusterVersions& versions);

} // namespace ringmaster
