// SPDX-License-Identifier: GPL-3.0-or-later
// The report of "ringctl status": the nodes, and whether every key can be read and written.
#pragma once

#include "app/ringctl/cluster/backlog_report.h"
#include "app/ringctl/cluster/integration_report.h"
#include "app/ringctl/cluster/network_report.h"
#include "app/ringctl/cluster/security_report.h"
#include "app/ringctl/cluster/store_report.h"
#include "app/ringctl/parts/command.h"
#include "nodecore/client/availability.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/protocol/answers/ring_change.h"
#include "nodecore/protocol/health/finding.h"

#include <QJsonObject>

namespace ringmaster::ctl {

struct StatusReport {
    ClusterSnapshot snapshot;
    Availability availability;
    QList<ClientProgress> progress; // from every node that answers
    SecurityReport security = {};
    IntegrationReport integrations = {};
    BacklogReport backlogs = {};
    StoreReport stores = {};
    NetworkReport network = {};
    std::optional<ClusterVersions> versions = {}; // nothing from an older node
    ClusterHealth health = {};
    QMap<QString, QString> builds = {}; // by name, of the nodes that report one

    // True if every key can be read and written, also through the node that answered.
    bool isWhole() const;
    // Members that left or were removed are listed only with --all. A brief output shows versions, protocols
    // and builds only during an upgrade.
    QString text(const Invocation& in) const;
    QJsonObject json() const;
    // Reports with equal fingerprints differ only in times, load and counts.
    QString fingerprint() const;
};

} // namespace ringmaster::ctl
