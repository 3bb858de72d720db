// SPDX-License-Identifier: GPL-3.0-or-later
// What a start, --check and a restart validate alike.
#pragma once

#include "app/ringnode/options/node_options.h"
#include "nodecore/admin/launch/local/node_exit_code.h"

namespace ringmaster {

// Parses the arguments with this process's environment and the files as they are now.
[[nodiscard]] Result<cli::NodeCommand> readNodeCommand(const QStringList& arguments);

struct StartObstacle {
    NodeExitCode code = NodeExitCode::Usage;
    Error error;
};
enum class Ports { MustBeFree, MayBeTaken };

// Checks the TLS files, the SQLite driver, the data folder, the audit log and the addresses. Creates nothing,
// and does not open the store.
std::optional<StartObstacle> findStartObstacle(const cli::NodeOptions& options, Ports ports, Log& log);
bool isFolderInUse(const QString& dataFolder);

// Checks what only the running node can: that the next options fit its store, and that their new ports are
// free.
[[nodiscard]] Result<void> checkSuccession(const cli::NodeOptions& next, const NodeHost& running,
                                           const QString& dataFolder, Store& store, Log& log);

} // namespace ringmaster
