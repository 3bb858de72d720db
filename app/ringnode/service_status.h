// SPDX-License-Identifier: GPL-3.0-or-later
// What "systemctl status" says about a node.
#pragma once

#include "app/ringnode/systemd/service_notifier.h"

namespace ringmaster {

class NodeHost;

// host: null while the node waits for members because its data folder is a copy.
cli::ServiceStatus serviceStatusOf(const NodeHost* host);

} // namespace ringmaster
