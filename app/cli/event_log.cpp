// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/event_log.h"

#include "nodecore/env/log_line.h"

#include <QJsonDocument>
#include <QJsonObject>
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
    QJsonObject object;
    for (const LogField& field : line.entry.fields)
        object.insert(QLatin1String(field.name), textOf(field));
    object.insert(QStringLiteral("time"), line.at.toUTC().toString(Qt::ISODateWithMs));
    object.insert(QStringLiteral("level"), QLatin1String(nameOf(line.entry.severity)));
    object.insert(QStringLiteral("node"), m_node);
    object.insert(QStringLiteral("event"), sentenceOf(line.entry));
    return QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n';
}

void EventLog::write(const LogEntry& entry)
{
    if (entry.severity < m_minLevel)
        return;
    const LogLine line{entry, QDateTime::currentDateTimeUtc()};
    const bool mayRepeat = entry.severity >= Severity::Warning || !entry.subject.isEmpty();
    put(mayRepeat ? m_repeated.take(now(), line) : QList<RepeatedLines::Output>{{line, 0}});
}

void EventLog::writeDueRepeats()
{
    put(m_repeated.due(now()));
}

void EventLog::writeAllRepeats()
{
    put(m_repeated.due(RepeatedLines::Time::max()));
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
