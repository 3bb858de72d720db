// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which cluster a command means, from --dir, --url and RINGCTL_URL.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

// Returns the folder of the known cluster that has one of these addresses, the default one first; else empty.
QString folderWith(QList<QUrl> nodes);

// False also for a job with --on, which signs in by itself.
bool asksNodes(const Command& command, const Invocation& in);

// Sets in.folder. For a command that asks nodes, --dir replaces in.nodes unless --url is given, and opens the
// way to them; Unavailable says that there is none. A command that acts on processes gets the folder of the
// cluster at --url or RINGCTL_URL, and fails with Conflict if this machine has none.
[[nodiscard]] Result<void> chooseCluster(const Command& command, Invocation& in);

} // namespace ringmaster::ctl
