// SPDX-License-Identifier: GPL-3.0-or-later
// Translates command-line options into "wishes": the planned changes in the body of POST
// /api/v1/cluster/plan.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/changes/change_request.h"

namespace ringmaster::ctl {

// A join or a move with the values of --at, --tokens, --zone and --capacity. Fails with Malformed if one is
// invalid.
[[nodiscard]] Result<ChangeRequest> placedChange(const Invocation& in, ChangeWish::Kind kind,
                                                 const QString& node);
// All changes in the options of "cluster plan".
[[nodiscard]] Result<QJsonArray> wishesFrom(const Invocation& in);

QCommandLineOption atOption();
QList<QCommandLineOption> placeOptions(); // --at, --tokens, --zone, --capacity

} // namespace ringmaster::ctl
