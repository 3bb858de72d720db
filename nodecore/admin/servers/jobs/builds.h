// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the program for a server, and brings it there.
#pragma once

#include "nodecore/admin/bundle/bundle.h"
#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// A build has one of three sources.
struct Build {
    QString id;
    QString version;
    std::optional<Bundle> bundle = {}; // a file of this machine
    QString installed = {};            // the path of a ringnode on the server
    QString holder = {};               // another server of the cluster
    bool isSister = false;             // `bundle` is one of findSisterBundle()

    qint64 neededBytes() const;
};

// Only for planning: the cluster must outlive it.
class BuildChooser {
public:
    explicit BuildChooser(const ManagedCluster& cluster);

    // The build that the request asks for: see JobRequest. The errors name the server and the remedy.
    [[nodiscard]] Result<Build> requested(const QString& server);
    // The same, but a ringnode in the server's PATH comes first.
    [[nodiscard]] Result<Build> installedOrRequested(const QString& server);
    // A build that a node of the cluster runs or has run.
    [[nodiscard]] Result<Build> known(const QString& server, const QString& id);
    // That of the cluster's members, unless the request names programs or the architecture differs.
    [[nodiscard]] Result<Build> forNewNode(const QString& server);

private:
    const Result<Bundle>& own();
    const Result<Bundle>& ownFor(const QString& architecture);

    const ManagedCluster& m_cluster;
    std::optional<Result<Bundle>> m_own;
    QMap<QString, Result<Bundle>> m_sisters; // by architecture
};

// True if the bundle has a lower version than the node's build, or is the build that the node had before.
bool isOlderThanBuildOf(const NodeRecord& node, const QString& nodeVersion, const Bundle& bundle);

// builds: by server. Adds a step for each server that lacks its build.
void addUploads(ManagedCluster& cluster, const QMap<QString, Build>& builds);

} // namespace ringmaster
