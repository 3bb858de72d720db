// SPDX-License-Identifier: GPL-3.0-or-later
// The file in which "ringctl watch --state" remembers how far it has printed the changes of each node.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/client/watch/watch_position.h"

namespace ringmaster::ctl {

struct WatchState {
    QString cluster; // empty if the user may not see its name
    QByteArray prefix;
    WatchPosition position = {};
};

// Returns the position in the file, an empty one if there is no file. Fails with Conflict if the file holds
// something else, or belongs to a watch of another cluster or prefix than `wanted`.
[[nodiscard]] Result<WatchPosition> readWatchPosition(const QString& path, const WatchState& wanted);
// Replaces the file in one step.
[[nodiscard]] Result<void> writeWatchState(const QString& path, const WatchState& state);

} // namespace ringmaster::ctl
