// SPDX-License-Identifier: GPL-3.0-or-later
// A program's log on standard error: one line per event, as text or as JSON.
//
//     2026-01-01T12:00:00.123Z info n1 listening http=127.0.0.1:8101 peer=127.0.0.1:7101
//     {"time":"2026-…","level":"info","node":"n1","event":"listening","text":{"http":"127.0.0.1:8101",…},…}
//
// Control characters are escaped, so a logged value cannot forge a line. The last lines are also kept in
// memory, for the API.
#pragma once

#include "app/ringnode/log/log_sink.h"
#include "app/ringnode/log/repeated_lines.h"
#include "nodecore/server/api/recent_log.h"

#include <QByteArray>

#include <memory>
#include <mutex>
#include <vector>

namespace ringmaster::cli {

class EventLog final : public Log {
public:
    enum class Format { Text, Json };

    EventLog(Format format, Severity minLevel, QString node);

    // Sends every later line to the sink as well. Call this before the log is copied or used by another
    // thread; copies share their sinks.
    void addSink(std::shared_ptr<LogSink> sink) { m_sinks.push_back(std::move(sink)); }
    // For a sink that replaces standard error.
    void silenceStandardError() { m_usesStandardError = false; }

    // A repeated warning or error, or a state that stays the same, is written only now and then, with the
    // number of suppressed lines in the field "repeated" (see repeated_lines.h).
    void write(const LogEntry& entry) override;
    bool takesDebug() const override { return m_minLevel == Severity::Debug; }
    // Call writeDueRepeats() every few seconds, and writeAllRepeats() before the program ends.
    void writeDueRepeats();
    void writeAllRepeats();
    // The text of one log line, with its line feed.
    QByteArray formatted(const LogLine& line) const;
    // Shared by all copies of this log, and valid as long as one of them exists.
    const RecentLog& recent() const { return *m_recent; }

private:
    void writeRepeats(RepeatedLines::Time dueBy);
    void put(const QList<RepeatedLines::Output>& lines) const;

    Format m_format;
    Severity m_minLevel;
    QString m_node;
    // Guards m_repeated, because Qt's own messages come from any thread. A pointer, so that the log can be
    // copied.
    std::shared_ptr<std::mutex> m_mutex = std::make_shared<std::mutex>();
    RepeatedLines m_repeated;
    std::shared_ptr<RecentLog> m_recent;
    std::vector<std::shared_ptr<LogSink>> m_sinks;
    bool m_usesStandardError = true;
};

} // namespace ringmaster::cli
