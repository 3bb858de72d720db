// SPDX-License-Identifier: GPL-3.0-or-later
// The versions of a key as a graph: an edge leads from a version to one whose writer had read it. Only the
// nearest ancestors have edges; what they had read follows.
#pragma once

#include "nodecore/client/key_history.h"
#include "nodecore/client/merge/common_ancestor.h"
#include "ui/session/cluster_facts.h"

#include <QList>
#include <QPair>

namespace ringmaster {

struct CausalVertex {
    QString dot;  // as in ClientVersion
    QString name; // "through n1"
    QString node; // that took the write; empty: its store is gone
    int hue = 0;
    qint64 writtenMs = 0;
    bool deleted = false;
    bool isPresent = false; // a sibling, not a superseded version
    bool hasOlder = false;  // its writer had read versions that are not in the graph
    int column = 0;         // later than all that its writer had read
    int row = 0;            // within the column
    friend bool operator==(const CausalVertex&, const CausalVertex&) = default;
};

struct CausalGraph {
    static constexpr int mostVertices = 16;

    QList<CausalVertex> vertices; // the earliest column first
    QList<QPair<int, int>> edges; // from the earlier to the later vertex
    int columns = 0;
    friend bool operator==(const CausalGraph&, const CausalGraph&) = default;
};

// versions: as mergedHistory() returns them. All siblings, up to mostVertices, and the latest of the others.
CausalGraph causalGraph(const QList<ClientVersion>& versions, const ClusterFacts& facts);

// Why there are several siblings, in a sentence or two: "Two clients read the same version. One wrote A
// through n1, ..." names: of the siblings, by their dots.
QString whySiblings(const QList<ClientVersion>& versions, const QMap<QString, QString>& names,
                    const ClusterFacts& facts);

} // namespace ringmaster
