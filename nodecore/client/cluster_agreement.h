// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that several addresses belong to one cluster. Programs with more than one address call this before
// their first request, because a write goes to whichever node answers.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QObject>
#include <QUrl>

#include <functional>
#include <optional>

namespace ringmaster {

struct AskedNode {
    QUrl url;
    std::optional<ClusterSnapshot> members; // nothing if there was no valid answer
};

// True if both describe one member of one cluster, at any two times. Names and ids are the same in any two
// clusters with the default names. Actors are random, but change, and only the member itself lists its former
// ones.
bool isSameMember(const MemberSnapshot& a, const MemberSnapshot& b);
bool shareAMember(const ClusterSnapshot& a, const ClusterSnapshot& b);

// Returns a sentence that names two nodes of different clusters; nothing if all answering nodes belong to
// one. Clusters with the same name are different if they have no member in common.
std::optional<QString> disagreementOf(const QList<AskedNode>& asked);

// Asks all nodes for their members at the same time. Calls done once, from the event loop, when all have
// answered, or MembersQuery::patience after the first answer. Never calls it after `context` is destroyed.
void askClusters(const QList<QUrl>& nodes, QObject* context, std::function<void(QList<AskedNode>)> done);

} // namespace ringmaster
