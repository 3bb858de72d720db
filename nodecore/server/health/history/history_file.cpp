// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/history/history_file.h"

#include "nodecore/base/json_document.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/io/files/durable_file.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <utility>

namespace ringmaster {

namespace {

constexpr QByteArrayView episodeKind = "finding ";
constexpr QByteArrayView spanKind = "figures ";
constexpr qsizetype checksumDigits = 16;
constexpr qint64 mostHistoryBytes = qint64{16} * 1024 * 1024; // more than a node ever writes

QByteArray checksumText(QByteArrayView content)
{
    return QByteArray::number(checksumOf(content), 16).rightJustified(checksumDigits, '0');
}

QByteArray historyLine(QByteArrayView kind, const QByteArray& json)
{
    const QByteArray content = kind.toByteArray() + json;
    return checksumText(content) + ' ' + content + '\n';
}

QByteArray historyLines(const NodeHistory& history)
{
    QByteArray lines;
    for (const Episode& episode : history.episodes)
        lines += historyLine(episodeKind, jsonTextOf(episode));
    for (const FigureSpan& span : history.spans)
        lines += historyLine(spanKind, jsonTextOf(span));
    return lines;
}

// Returns false if the line is damaged. A whole line of a kind that only later versions know is passed over.
bool restoreLine(const QByteArray& line, Week& week)
{
    const QByteArray content = line.mid(checksumDigits + 1);
    if (!line.startsWith(checksumText(content)))
        return false;
    const QJsonObject object = documentFrom(content.mid(content.indexOf(' ') + 1)).object();
    if (content.startsWith(episodeKind)) {
        if (const std::optional<Episode> episode = episodeFrom(object))
            week.restore(*episode);
    } else if (content.startsWith(spanKind)) {
        if (const std::optional<FigureSpan> span = figureSpanFrom(object))
            week.add(*span);
    }
    return true;
}

// Does not sync: a power cut may cost the last lines, but the store's commits never wait for them.
Result<void> appendLines(const QString& path, const QByteArray& lines)
{
    QFile file(path);
    const bool isWritten = file.open(QIODevice::Append | QIODevice::ExistingOnly | QIODevice::Unbuffered) &&
                           file.write(lines) == lines.size();
    if (!isWritten)
        return failure(ErrorCode::Unavailable, QStringLiteral("\"%1\": %2").arg(path, file.errorString()));
    return {};
}

Result<void> replaceHistory(const QString& path, const NodeHistory& history)
{
    const QFileInfo file(path);
    QDir folder = file.dir();
    for (const QString& unfinished :
         folder.entryList({file.fileName() + QStringLiteral(".new*")}, QDir::Files))
        folder.remove(unfinished); // left by a kill
    return writeDurably(path, historyLines(history));
}

} // namespace

HistoryFile::HistoryFile(const QString& dataFolder, Week& week, Log& log)
    : m_path(QDir(dataFolder).filePath(QStringLiteral("health-history")))
    , m_week(week)
    , m_log(log)
    , m_worker(std::make_unique<SystemWorker>())
{}

HistoryFile::~HistoryFile()
{
    m_worker.reset();
    if (m_isWriting || m_hasFailed || !m_unwritten.isEmpty())
        std::ignore = replaceHistory(m_path, m_week.history()); // nobody could try again
}

void HistoryFile::load()
{
    QFile file(m_path);
    if (!QFileInfo(m_path).isFile() || !file.open(QIODevice::ReadOnly))
        return;
    int damaged = 0;
    for (const QByteArray& line : file.read(mostHistoryBytes).split('\n')) {
        if (!line.isEmpty() && !restoreLine(line, m_week))
            ++damaged;
    }
    if (damaged > 0)
        m_log.write(
            {.severity = Severity::Warning,
             .event = "history-damaged",
             .text = QStringLiteral(
                 "the history of findings and figures goes on without {lines} damaged lines of {file}"),
             .fields = {{"lines", damaged}, {"file", m_path}}});
}

void HistoryFile::append(const QList<Episode>& episodes, const std::optional<FigureSpan>& span)
{
    NodeHistory changes{.episodes = episodes};
    if (span)
        changes.spans.append(*span);
    const QByteArray lines = historyLines(changes);
    m_appendedBytes += lines.size();
    m_needsReplacing = m_needsReplacing || m_appendedBytes > mostAppendedBytes;
    if (m_needsReplacing) // the week has all changes, so nothing piles up while the disk hangs
        m_unwritten = lines;
    else
        m_unwritten += lines;
    writeNext();
}

void HistoryFile::writeNext()
{
    if (m_isWriting || m_unwritten.isEmpty())
        return;
    m_isWriting = true;
    const auto written = std::make_shared<Result<void>>();
    std::function<void()> write;
    if (m_needsReplacing) {
        write = [written, path = m_path, history = m_week.history()] {
            *written = replaceHistory(path, history);
        };
        m_appendedBytes = 0;
    } else {
        write = [written, path = m_path, lines = m_unwritten] { *written = appendLines(path, lines); };
    }
    m_needsReplacing = false;
    m_unwritten.clear();
    m_worker->run(std::move(write), [this, written] { finishWrite(*written); });
}

void HistoryFile::finishWrite(const Result<void>& written)
{
    m_isWriting = false;
    if (!written && !m_hasFailed)
        m_log.write({.severity = Severity::Warning,
                     .event = "history-not-stored",
                     .text = QStringLiteral(
                         "the history of findings and figures stays in memory until it can be stored: {why}"),
                     .fields = {{"why", written.error().message}}});
    m_hasFailed = !written;
    m_needsReplacing = m_needsReplacing || m_hasFailed;
    writeNext();
}

} // namespace ringmaster
