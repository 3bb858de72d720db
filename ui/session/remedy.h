// SPDX-License-Identifier: GPL-3.0-or-later
// What a node's trouble means, and the one action that helps. No remedy deletes data.
#pragma once

#include "ui/session/cluster_facts.h"

namespace ringmaster {

enum class NodeRemedy {
    None,
    FreePorts,    // start it on other ports
    SetDataAside, // start it empty, so that the other members fill it
    Readmit,      // start a removed node as a new member outside the ring
    Join,         // plan its way onto the ring
};

NodeRemedy remedyFor(const NodeRow& row);
// True if every range of the member has another replica that is up and complete.
bool canBeRefilled(const ClusterFacts& facts, const QString& name);
// The text of the button; short enough for the list of nodes. Empty for None.
QString remedyWords(NodeRemedy remedy);
// What the node's state means and what the remedy does, in sentences. Empty if there is nothing to explain.
QString adviceWords(const NodeRow& row);

} // namespace ringmaster
