// SPDX-License-Identifier: GPL-3.0-or-later
// What the page Settings says about the nodes' features and versions. Pure functions.
#pragma once

#include "nodecore/client/client_json.h"
#include "ui/theme/text_table.h"

#include <QCoreApplication>

#include <map>

namespace ringmaster {

// What a node has answered.
struct NodeFeatures {
    QJsonObject stats;
    std::optional<int> historyKept; // superseded versions of a key

    Q_DECLARE_TR_FUNCTIONS(NodeFeatures)
};

// The columns are the feature, the nodes and the state. A feature has one row for all nodes with the same
// state. members: also those that have not answered.
QList<TextRow> featureRows(const QStringList& members, const std::map<QString, NodeFeatures>& answers);
// The columns are the nodes, their program and their peer protocols; equal nodes share a row.
QList<TextRow> versionRows(const ClusterVersions& versions);
// Says whether an upgrade is under way, and what prevents its end.
QString upgradeWords(const ClusterVersions& versions);

} // namespace ringmaster
