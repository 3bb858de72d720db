// SPDX-License-Identifier: GPL-3.0-or-later
// The options that the commands for a cluster on this machine share.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/launch/local/local_cluster.h"

namespace ringmaster::ctl {

QCommandLineOption folderOption(); // --dir
[[nodiscard]] Result<QString> folderFrom(const Invocation& in);
// Fails if the folder holds no cluster, and does not create one.
[[nodiscard]] Result<std::unique_ptr<LocalCluster>> openExisting(const Invocation& in);

// The value of --change-log. Fails with Malformed unless ringnode accepts it.
[[nodiscard]] Result<QString> changeLogSizeFrom(const Invocation& in);

} // namespace ringmaster::ctl
