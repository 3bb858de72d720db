// SPDX-License-Identifier: GPL-3.0-or-later
// The command line with which a ringnode process replaces itself. Pure.
#pragma once

#include "app/ringnode/options/node_options.h"

namespace ringmaster::cli {

// The addresses that a node listens on, with the actual ports; empty for a port that is not open.
struct ListeningAddresses {
    QString http;
    QString peer;
    QString avro;
    QString redis;
};

// Returns `arguments`, from which `options` were parsed, with three changes. Port 0 becomes the port in use,
// so that clients and members find the node again. --rejoin, --rebuild and --trust-copy are turned off,
// because they are for one start. --keep-settings is turned on, because the cluster may have changed N, R or
// W since. The changes are on the command line, which overrides the environment and the configuration file.
QStringList restartArguments(QStringList arguments, const NodeOptions& options,
                             const ListeningAddresses& listening);
// The same for a node that starts again within its process.
NodeHostOptions restartOptions(NodeHostOptions options, const ListeningAddresses& listening);

} // namespace ringmaster::cli
