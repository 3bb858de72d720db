// SPDX-License-Identifier: GPL-3.0-or-later
// The last week of a cluster, merged from what its members remember.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/protocol/history/node_history.h"

#include <cstdint>
#include <map>

namespace ringmaster {

// All nodes in the same time. A node without figures for this time is missing, which does not mean zero.
struct FigureFrame {
    qint64 fromMs = 0; // since the epoch
    qint64 toMs = 0;
    std::map<QString, NodeFigures> nodes;
};

struct ClusterHistory {
    QList<Episode> episodes;   // the latest end first
    QList<FigureFrame> frames; // the oldest first; there is none for a time in which no node ran
};

// members: by name. A finding that several members have seen is one episode, from the first begin to the last
// end. Pure.
ClusterHistory mergeHistories(const std::map<QString, NodeHistory>& members);

enum class HistoryParts : std::uint8_t { Findings, FindingsAndFigures };

// member: a client for one node.
void askForHistory(NodeClient& member, HistoryParts parts, QObject* context,
                   ClientCallback<NodeHistory> done);

} // namespace ringmaster
