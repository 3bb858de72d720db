// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of the page Servers, one for each node, in words. Values and pure functions.
#pragma once

#include "nodecore/protocol/words/security.h"
#include "ui/session/cluster_facts.h"
#include "ui/session/servers/server_facts.h"

#include <QCoreApplication>

namespace ringmaster {

enum class ServerColumn { Server, Node, State, Version, Disk, Reboot, Certificate, Acts };
inline constexpr int serverColumns = 8;

struct ServerCell {
    QString text;
    QString detail = {};               // a second line
    std::optional<Health> health = {}; // colours the text
    QString tip = {};                  // what the two lines have no room for
    std::optional<double> number = {}; // sorts the cell instead of its text
    friend bool operator==(const ServerCell&, const ServerCell&) = default;
};

struct ServerRow {
    NodeRow node;
    QMap<ServerColumn, ServerCell> cells; // lacks what is not known
    std::optional<double> diskUsed;       // from 0 to 1
    bool hasRebootRemedy = false;
    bool needsAttention = false;
    friend bool operator==(const ServerRow&, const ServerRow&) = default;

    Q_DECLARE_TR_FUNCTIONS(ServerRow)
};

// What a node says of itself.
struct NodeVitals {
    qint64 uptimeSeconds = 0;
    qint64 freeBytes = 0;
    NodeSecurity security = {};
};

struct ServerRowSources {
    const ClusterFacts& cluster;
    const ServerFacts* servers = nullptr; // null unless the cluster is managed on servers
    QHash<QString, NodeVitals> reports = {};
    QDateTime now = {};
};

QList<ServerRow> serverRows(const ServerRowSources& from);

} // namespace ringmaster
