// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/env/log.h"

#include "nodecore/base/env/log_line.h"

#include <algorithm>

namespace ringmaster {

namespace {

QString placeholderOf(const LogField& field)
{
    return QLatin1Char('{') + QLatin1String(field.name) + QLatin1Char('}');
}

QString escaped(const QString& text)
{
    QString safe;
    safe.reserve(text.size());
    for (const QChar c : text) {
        if (c.category() == QChar::Other_Control || c == QChar::LineSeparator ||
            c == QChar::ParagraphSeparator)
            safe += QStringLiteral("\\u%1").arg(int{c.unicode()}, 4, 16, QLatin1Char('0'));
        else
            safe += c;
    }
    return safe;
}

QString quotedWhereNeeded(const QString& value)
{
    if (!value.isEmpty() && !value.contains(QLatin1Char(' ')) && !value.contains(QLatin1Char('"')))
        return value;
    return QLatin1Char('"') + QString(value).replace(QLatin1Char('"'), QStringLiteral("\\\"")) +
           QLatin1Char('"');
}

} // namespace

const char* nameOf(Severity severity)
{
    switch (severity) {
    case Severity::Debug:
        return "debug";
    case Severity::Info:
        return "info";
    case Severity::Warning:
        return "warning";
    case Severity::Error:
        break;
    }
    return "error";
}

QString textOf(const LogField& field)
{
    const auto* number = std::get_if<qint64>(&field.value);
    return number ? QString::number(*number) : std::get<QString>(field.value);
}

// Replaces all placeholders in one pass, so that a value which looks like a placeholder is not replaced
// again.
QString sentenceOf(const LogEntry& entry)
{
    if (entry.text.isEmpty())
        return QLatin1String(entry.event);
    QString sentence;
    qsizetype done = 0;
    for (qsizetype open = entry.text.indexOf(u'{'); open >= 0; open = entry.text.indexOf(u'{', open + 1)) {
        const QStringView rest = QStringView(entry.text).mid(open);
        const auto named = std::find_if(entry.fields.begin(), entry.fields.end(), [&](const LogField& field) {
            return rest.startsWith(placeholderOf(field));
        });
        if (named == entry.fields.end())
            continue;
        sentence += QStringView(entry.text).mid(done, open - done);
        sentence += textOf(*named);
        done = open + placeholderOf(*named).size();
    }
    return sentence += QStringView(entry.text).mid(done);
}

QString lineOf(const LogEntry& entry)
{
    QString line = escaped(sentenceOf(entry));
    for (const LogField& field : entry.fields) {
        if (!entry.text.contains(placeholderOf(field)))
            line += QStringLiteral(" %1=%2").arg(QLatin1String(field.name),
                                                 quotedWhereNeeded(escaped(textOf(field))));
    }
    return line;
}

QString textLineOf(const LogEntry& entry, const QDateTime& at, const QString& node)
{
    return QStringLiteral("%1 %2 %3 %4")
        .arg(at.toUTC().toString(Qt::ISODateWithMs), QLatin1String(nameOf(entry.severity)), node,
             lineOf(entry));
}

std::optional<LogLineParts> readTextLine(const QString& line)
{
    const QString word = line.section(QLatin1Char(' '), 1, 1);
    for (const Severity severity : {Severity::Debug, Severity::Info, Severity::Warning, Severity::Error}) {
        if (word != QLatin1String(nameOf(severity)))
            continue;
        const QDateTime at = QDateTime::fromString(line.section(QLatin1Char(' '), 0, 0), Qt::ISODateWithMs);
        return LogLineParts{.atMs = at.isValid() ? at.toMSecsSinceEpoch() : 0,
                            .severity = severity,
                            .node = line.section(QLatin1Char(' '), 2, 2),
                            .text = line.section(QLatin1Char(' '), 3)};
    }
    return std::nullopt;
}

} // namespace ringmaster
