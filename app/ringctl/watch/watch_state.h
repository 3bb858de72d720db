// SPDX-License-Identifier: GPL-3.0-or-later
// The file in which "ringctl watch --state" remembers how far it has printed the changes of each node.
#pragma once

#include "nodecore/client/watch/cluster_watch.h"

namespace ringmaster::ctl {

struct WatchState {
    QString cluster; // empty if the user may not see its name
    QByteArray prefix;
    ClusterWatch::Tokens tokens = {};
};

// Returns the tokens in the file, none if there is no file. Fails with Conflict if the file holds something
// else, or belongs to a watch of another cluster or prefix than `wanted`.
[[nodiscard]] Result<ClusterWatch::Tokens> readWatchTokens(const QString& path, const WatchState& wanted);
// Replaces the file in one step.
[[nodiscard]] Result<void> writeWatchState(const QString& path, const WatchState& state);

} // namespace ringmaster::ctl
