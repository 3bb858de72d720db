// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the Redis ports or the change log of a local cluster on or off. All functions REQUIRE a local
// cluster.
#pragma once

#include "nodecore/admin/launch/local/node_services.h"
#include "ui/session/change_log_size.h"

class QWidget;

namespace ringmaster {

class Session;
class Theme;

// Keeps the request in the cluster's folder, and offers the restart that applies it: one node at a time, if
// all are up and the cluster can spare one.
[[nodiscard]] Result<void> applyServices(const ServicesRequest& request, Session& session, const Theme& theme,
                                         QWidget* parent);

// Asks, and then restarts all nodes that run with earlier services.
void offerRestartAtOnce(Session& session, QWidget* parent);

} // namespace ringmaster
