// SPDX-License-Identifier: GPL-3.0-or-later
// Puts new nodes into the record: examines the servers that a request names, and chooses names, addresses,
// ports, zones and builds. Changes no file.
#pragma once

#include "nodecore/admin/servers/jobs/builds.h"

namespace ringmaster {

struct Newcomers {
    QStringList nodes;           // in the phase New, also from an earlier run of the job
    QMap<QString, Build> builds; // by server
};

// Refuses a request whose servers, folder, ports, zones or addresses cannot be meant. Logs in nowhere.
[[nodiscard]] Result<void> checkPlacement(const JobRequest& request);
// The folder as the scripts take it: a shell does not expand "~" in quotes.
QString serverFolderOf(const QString& typed);

// Gives each server of the request its number of nodes, or one node that replaces the node `replaced`.
// takenNames: of members that the record may lack. Fails with the problems of all servers.
[[nodiscard]] Result<Newcomers> placeNodes(ManagedCluster& cluster, const QStringList& takenNames = {},
                                           const QString& replaced = {});
// Puts members onto servers of the request, under their names and without their data, and keeps their former
// places in the record. servers: by node.
[[nodiscard]] Result<Newcomers> relocateNodes(ManagedCluster& cluster, const QMap<QString, QString>& servers);

// Refuses addresses and names in the request that cannot be meant.
[[nodiscard]] Result<void> checkAddresses(const JobRequest& request);

} // namespace ringmaster
