// SPDX-License-Identifier: GPL-3.0-or-later
// strict add, list and remove, incr and lock.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/protocol/strict_prefixes_json.h"

#include <QJsonArray>

namespace ringmaster::ctl {

QList<Command> strictCommands();

QString strictPrefixesLine(const StrictPrefixes& prefixes);

} // namespace ringmaster::ctl
