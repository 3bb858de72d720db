// SPDX-License-Identifier: GPL-3.0-or-later
// Turns what a story sees into the picture of its cluster. Pure.
#pragma once

#include "nodecore/lab/scenario/sight.h"
#include "ui/widgets/slides/slide.h"

namespace ringmaster {

// The nodes are in the order of the key's walk, so a role has the same place in every run. hues: of the nodes
// that already have one.
ClusterScene sceneOf(const scenario::Sight& sight, NodeHues hues);

// The key's name in the store, safe to display.
QString shownName(const scenario::RunKey& key);
QString itemsOnSlide(const QByteArrayList& items);
QString valueOnSlide(scenario::KeyKind kind, const ClientVersion& version);
// The version's name in Slide::clocks. key: its name in the script.
QString versionId(const QByteArray& key, const QString& dot);

// A node's rows begin with its copies of keys, and end with its troubles. Returns the copies.
QList<HeldRow> copiesIn(QList<HeldRow> rows);

// earlier: a node that does not answer keeps its copies of then, which are still on its disk.
Holdings holdingsOf(const scenario::Sight& sight, const scenario::Script& script, const Holdings& earlier);

} // namespace ringmaster
