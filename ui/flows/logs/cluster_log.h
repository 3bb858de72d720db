// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the logs of several nodes as one list, ordered by time. Reads only the end of each file.
#pragma once

#include "nodecore/base/env/log.h"
#include "ui/flows/logs/log_tail.h"
#include "ui/theme/glyphs.h"

#include <QList>

#include <optional>

namespace ringmaster {

// Marks a record that the window has made to tell an event, and that stands in no node's log.
struct LogEvent {
    qint64 number = 0; // unique; stays when the text is rewritten
    Health health = Health::Unknown;
    QString trace = {}; // of a request
    QString key = {};   // of a request
    friend bool operator==(const LogEvent&, const LogEvent&) = default;
};

struct LogRecord {
    qint64 atMs = 0; // by the node's clock
    Severity severity = Severity::Info;
    QString node;
    QString text; // without time, severity and node; safe to display
    std::optional<LogEvent> event = {};
    friend bool operator==(const LogRecord&, const LogRecord&) = default;
};

// Returns the records of lines of a node's log. A line in another format was written by a library or by a
// crash. It counts as a warning, and has the time of the line before it, which lastMs keeps between calls.
QList<LogRecord> recordsOfLines(const QStringList& lines, const QString& node, qint64& lastMs);

class ClusterLog {
public:
    // Does nothing if the node's log is followed already.
    void follow(const QString& node, const QString& file);
    // Returns what was written since the last call, the oldest first.
    QList<LogRecord> takeNew();

private:
    struct Followed {
        QString node;
        LogTail tail;
        qint64 lastMs = 0;
    };
    QList<Followed> m_logs;
};

} // namespace ringmaster
