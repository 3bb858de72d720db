// SPDX-License-Identifier: GPL-3.0-or-later
// A log entry as one line of text in a node's log file, written and read in one place:
//
//     2026-12-17T15:57:25.836Z error n3 This data folder ...
#pragma once

#include "nodecore/base/env/log.h"

#include <QDateTime>

#include <optional>

namespace ringmaster {

struct LogLineParts {
    qint64 atMs = 0; // since 1970; 0 if the line has no valid time
    Severity severity = Severity::Info;
    QString node;
    QString text; // made by lineOf()
};

// Returns the line without a line end.
QString textLineOf(const LogEntry& entry, const QDateTime& at, const QString& node);
// Returns nothing if the line has another format.
std::optional<LogLineParts> readTextLine(const QString& line);

} // namespace ringmaster
