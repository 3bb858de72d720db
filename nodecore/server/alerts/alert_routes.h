// SPDX-License-Identifier: GPL-3.0-or-later
// The routes that show, change, silence and test the alerts (resources/manual/operating/alerts.md).
#pragma once

#include "nodecore/server/http/routing/route.h"

namespace ringmaster {

class AlertService;

// alerts must outlive the routes.
RouteFamily alertRoutes(AlertService& alerts);

} // namespace ringmaster
