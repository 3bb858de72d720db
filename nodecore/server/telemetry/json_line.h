// SPDX-License-Identifier: GPL-3.0-or-later
// A log entry as one line of JSON. resources/manual/operating/monitoring.md lists the fields. Pure.
//
// Elasticsearch rejects a line in which a field has another type than in earlier lines. That cannot happen
// here: an entry's own fields go into the object "text" or "number", according to their type.
#pragma once

#include "nodecore/base/env/log.h"

#include <QDateTime>

namespace ringmaster {

// Returns the line with its line feed.
QByteArray jsonLineOf(const LogEntry& entry, const QDateTime& at, const QString& node);

} // namespace ringmaster
