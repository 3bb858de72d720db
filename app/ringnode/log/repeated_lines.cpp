// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/log/repeated_lines.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace ringmaster::cli {

namespace {

// The line with its numbers replaced by #. Names and addresses keep their digits.
QString patternOf(const LogLine& line)
{
    static const QRegularExpression number(
        QStringLiteral(R"((?<=^|[ (="])\d+(\.\d+)?(?=$|[ ),;%"]|[.:]( |$)))"));
    return lineOf(line.entry).replace(number, QStringLiteral("#"));
}

} // namespace

QList<RepeatedLines::Output> RepeatedLines::take(Time now, const LogLine& line)
{
    QList<Output> outputs;
    const QString pattern = patternOf(line);
    const QString key =
        line.entry.subject.isEmpty() ? pattern : QStringLiteral("state of\n") + line.entry.subject;
    const auto found = m_lines.find(key);
    if (found != m_lines.end() && found->pattern == pattern && now - found->last < firstInterval) {
        found->last = now;
        found->line = line;
        ++found->suppressed;
        if (isDue(*found, now))
            appendRepeat(*found, now, outputs);
        return outputs;
    }
    if (found != m_lines.end())
        appendRepeat(*found, now, outputs);
    else if (m_lines.size() >= maxRemembered)
        evictOldest(outputs);
    m_lines.insert(key, {pattern, now, now});
    outputs.append({line, 0});
    return outputs;
}

QList<RepeatedLines::Output> RepeatedLines::due(Time now)
{
    QList<Output> outputs;
    for (Seen& seen : m_lines) {
        if (isDue(seen, now))
            appendRepeat(seen, now, outputs);
    }
    std::sort(outputs.begin(), outputs.end(),
              [](const Output& a, const Output& b) { return a.line.at < b.line.at; });
    return outputs;
}

// Due if the interval is over, or if no repeat came for a minute.
bool RepeatedLines::isDue(const Seen& seen, Time now)
{
    return now - seen.written >= seen.interval || now - seen.last >= firstInterval;
}

void RepeatedLines::appendRepeat(Seen& seen, Time now, QList<Output>& to)
{
    if (seen.suppressed == 0)
        return;
    to.append({seen.line, std::exchange(seen.suppressed, 0) - 1});
    seen.written = now;
    seen.interval = std::min(2 * seen.interval, maxInterval);
}

void RepeatedLines::evictOldest(QList<Output>& to)
{
    const auto oldest = std::min_element(m_lines.begin(), m_lines.end(),
                                         [](const Seen& a, const Seen& b) { return a.last < b.last; });
    appendRepeat(*oldest, oldest->last, to);
    m_lines.erase(oldest);
}

} // namespace ringmaster::cli
