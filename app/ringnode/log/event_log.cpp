// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/log/event_log.h"

#include "nodecore/base/env/log_line.h"
#include "nodecore/server/telemetry/json_line.h"

#include <QRandomGenerator>

#include <chrono>
#include <unistd.h>

namespace ringmaster::cli {

namespace {

RepeatedLines::Time now()
{
    return std::chrono::duration_cast<RepeatedLines::Time>(
        std::chrono::steady_clock::now().time_since_epoch());
}

} // namespace

EventLog::EventLog(Format format, Severity minLevel, QString node)
    : m_format(format)
    , m_minLevel(minLevel)
    , m_node(std::move(node))
    , m_recent(std::make_shared<RecentLog>(QRandomGenerator::system()->generate64()))
{}

QByteArray EventLog::formatted(const LogLine& line) const
{
    if (m_format == Format::Text)
        return textLineOf(line.entry, line.at, m_node).toUtf8() + '\n';
    return jsonLineOf(line.entry, line.at, m_node);
}

void EventLog::write(const LogEntry& entry)
{
    if (entry.severity < m_minLevel)
        return;
    const LogLine line{entry, QDateTime::currentDateTimeUtc()};
    const bool mayRepeat = entry.severity >= Severity::Warning || !entry.subject.isEmpty();
    if (!mayRepeat)
        return put({{line, 0}});
    std::unique_lock lock(*m_mutex);
    const auto lines = m_repeated.take(now(), line);
    lock.unlock();
    put(lines);
}

void EventLog::writeDueRepeats()
{
    writeRepeats(now());
}

void EventLog::writeAllRepeats()
{
    writeRepeats(RepeatedLines::Time::max());
}

void EventLog::writeRepeats(RepeatedLines::Time dueBy)
{
    std::unique_lock lock(*m_mutex);
    const auto lines = m_repeated.due(dueBy);
    lock.unlock();
    put(lines);
}

void EventLog::put(const QList<RepeatedLines::Output>& lines) const
{
    for (const auto& [line, suppressed] : lines) {
        LogLine told = line;
        if (suppressed > 0)
            told.entry.fields.emplace_back("repeated", suppressed);
        m_recent->append({told.at.toMSecsSinceEpoch(), told.entry.severity, lineOf(told.entry)});
        for (const auto& sink : m_sinks)
            sink->write(told);
        if (!m_usesStandardError)
            continue;
        const QByteArray bytes = formatted(told);
        // One write() per line keeps the lines of several nodes on one terminal apart. Errors are ignored: a
        // closed reader must not stop a node.
        [[maybe_unused]] const ssize_t written =
            ::write(STDERR_FILENO, bytes.constData(), static_cast<size_t>(bytes.size()));
    }
}

} // namespace ringmaster::cli
