// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_log.h"

#include "nodecore/base/env/log_line.h"

#include <QFile>
#include <QFileInfo>

namespace ringmaster {

namespace {

constexpr qint64 tailBytes = 16 * 1024;
constexpr qsizetype maxErrorLength = 4000; // longer than other lines: an error may contain a command to run
constexpr QStringView exitLineStart = u"stopped exit_code=";

QString textOfLogLine(const QString& line)
{
    return readTextLine(line).value_or(LogLineParts()).text;
}

// A node logs these lines after the error that ends it.
bool isAboutStopping(const QString& line)
{
    const QString text = textOfLogLine(line);
    return text == u"stopping" || text.startsWith(exitLineStart);
}

} // namespace

void rotateLog(const QString& file)
{
    if (QFileInfo(file).size() <= maxLogBytes)
        return;
    const QString old = file + QStringLiteral(".old");
    QFile::remove(old);
    QFile::rename(file, old);
}

QStringList lastLogLines(const QString& file, int maxLines, qsizetype maxLength)
{
    QFile log(file);
    if (!log.open(QIODevice::ReadOnly))
        return {};
    const qint64 from = qMax<qint64>(0, log.size() - tailBytes);
    log.seek(from);
    QStringList lines = QString::fromUtf8(log.read(tailBytes)).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    if (from > 0 && !lines.isEmpty())
        lines.removeFirst(); // probably incomplete
    lines = lines.mid(qMax<qsizetype>(0, lines.size() - maxLines));
    for (QString& line : lines) {
        line.truncate(maxLength);
        for (QChar& c : line) {
            if (c.category() == QChar::Other_Control)
                c = QLatin1Char(' ');
        }
    }
    return lines;
}

QString errorAtEnd(const QString& file)
{
    return errorAtEnd(lastLogLines(file, 3, maxErrorLength));
}

QString errorAtEnd(QStringList lines)
{
    // "2026-12-17T15:57:25.836Z error n3 This data folder ..."
    while (!lines.isEmpty() && isAboutStopping(lines.last()))
        lines.removeLast();
    const QString last = lines.value(lines.size() - 1);
    const std::optional<LogLineParts> parts = readTextLine(last);
    return parts && parts->severity == Severity::Error ? parts->text : QString();
}

std::optional<NodeExitCode> exitCodeAtEnd(const QString& file)
{
    const QString text = textOfLogLine(lastLogLines(file, 1).value(0));
    if (!text.startsWith(exitLineStart))
        return std::nullopt;
    return static_cast<NodeExitCode>(text.mid(exitLineStart.size()).section(u' ', 0, 0).toInt());
}

bool endsWithDamagedStore(const QString& file)
{
    const QString text = textOfLogLine(lastLogLines(file, 1).value(0));
    return text.startsWith(exitLineStart) && text.endsWith(u" store=damaged");
}

} // namespace ringmaster
