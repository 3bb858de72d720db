// SPDX-License-Identifier: GPL-3.0-or-later
// The question before an act takes down a node that a quorum depends on.
#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace ringmaster {

class Session;

// Returns false and does nothing if no further request would fail without the node, or if the cluster is
// local: breaking one is what it is for. Otherwise calls `run` once the user has agreed. what: "Stop n2".
[[nodiscard]] bool askIfQuorumEnds(Session& session, const QString& node, const QString& what,
                                   QWidget* parent, const std::function<void()>& run);

} // namespace ringmaster
