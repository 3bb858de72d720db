// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/import_feed.h"

#include <QDir>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// /tmp is often in memory.
QString folderForLargeFiles()
{
    const QFileInfo onDisk(u"/var/tmp"_s);
    return qEnvironmentVariableIsEmpty("TMPDIR") && onDisk.isWritable() ? onDisk.filePath()
                                                                        : QDir::tempPath();
}

} // namespace

ImportFeed::ImportFeed(const QList<QUrl>& nodes, const ImportOptions& options,
                       std::optional<RecordFormat> format, RecordColumns columns, QObject* parent)
    : QObject(parent)
    , m_format(format)
    , m_columns(std::move(columns))
    , m_importer(nodes, options)
    // An import that adds siblings cannot be repeated, so it has to end near the line at which it fails.
    , m_lanes(options.onConflict == OnConflict::Sibling ? 0 : std::clamp<size_t>(nodes.size() / 3, 1, 8))
{
    connect(&m_importer, &Importer::recordDone, this, &ImportFeed::readRecords);
    connect(&m_importer, &Importer::retrying, this, &ImportFeed::retrying);
    connect(&m_importer, &Importer::recordFailed, this,
            [this](const Record& record, const ClientError& error) {
                Q_EMIT recordFailed(record.line, record.key, error);
            });
}

bool ImportFeed::wantsBytes() const
{
    return !m_isStopped && !m_ended && hasRoom();
}

// The sorting begins when the first records have ended, so that a refusal does not wait for it.
bool ImportFeed::hasRoom() const
{
    return m_order.isAboutToSort() ? m_importer.isIdle() : m_importer.hasRoom();
}

qint64 ImportFeed::bytesDone() const
{
    const double waiting = static_cast<double>(m_order.waiting()) / static_cast<double>(m_order.added() + 1);
    return m_bytes - static_cast<qint64>(waiting * static_cast<double>(m_bytes));
}

void ImportFeed::setFileSize(qint64 bytes)
{
    constexpr qint64 sortedFrom = qint64{8} << 20; // a store sorts this much in its journal
    if (bytes >= sortedFrom && m_lanes > 0)
        m_order.allowSorting({.folder = folderForLargeFiles(), .lanes = m_lanes});
}

void ImportFeed::take(const QByteArray& bytes)
{
    m_bytes += bytes.size();
    if (m_reader) {
        m_reader->feed(bytes);
    } else {
        m_beginning += bytes;
        chooseFormat();
    }
    readRecords();
}

void ImportFeed::end()
{
    m_ended = true;
    chooseFormat();
    if (m_reader)
        m_reader->end();
    readRecords();
}

void ImportFeed::stop()
{
    stopAt(0);
}

void ImportFeed::stopAt(qint64 line)
{
    m_isStopped = true;
    m_endLine = std::min(m_endLine, line);
    readRecords();
}

void ImportFeed::giveUp(Unreadable why, const QString& problem)
{
    m_isStopped = true;
    Q_EMIT unreadable(why, problem);
}

void ImportFeed::chooseFormat()
{
    const qsizetype lineEnd = m_beginning.indexOf('\n');
    const bool isKnown =
        m_format || lineEnd >= 0 || m_ended || m_beginning.size() > RecordReader::maxRecordBytes;
    if (m_reader || !isKnown)
        return;
    if (!m_format)
        m_format = recordFormatOfLine(lineEnd < 0 ? m_beginning : m_beginning.left(lineEnd));
    if (!m_format && !m_beginning.isEmpty())
        giveUp(Unreadable::UnknownFormat);
    else if (m_format == RecordFormat::JsonLines && !m_columns.isDefault())
        giveUp(Unreadable::ColumnsOfJson);
    m_reader.emplace(m_format.value_or(RecordFormat::Tsv), m_columns);
    m_reader->feed(std::exchange(m_beginning, {}));
}

void ImportFeed::noRecord(const QString& problem)
{
    ClientError error;
    error.message = problem;
    Q_EMIT recordFailed(m_reader->line(), {}, error);
}

// Returns false if the reader needs more bytes.
bool ImportFeed::readNext()
{
    auto record = m_reader ? m_reader->next() : std::nullopt;
    if (!record) {
        m_isStopped = m_ended;
        return m_ended;
    }
    if (*record)
        m_order.add(std::move(**record));
    else if (m_reader->isUnreadable())
        giveUp(Unreadable::BadFile, u"line %1: %2"_s.arg(m_reader->line()).arg(record->error().message));
    else
        noRecord(record->error().message);
    return true;
}

void ImportFeed::writeNext()
{
    const Result<Record> record = m_order.take();
    if (!record) {
        m_endLine = 0;
        giveUp(Unreadable::TemporaryFile, record.error().message);
    } else if (record->line < m_endLine) {
        m_importer.add(*record);
    }
}

void ImportFeed::readRecords()
{
    while (m_endLine > 0 && hasRoom()) {
        if (m_isStopped)
            m_order.end();
        if (m_order.hasReady())
            writeNext();
        else if (m_isStopped || !readNext())
            break;
    }
    Q_EMIT progressed();
    if (m_isStopped && m_importer.isIdle() && !std::exchange(m_isFinished, true))
        Q_EMIT finished();
}

} // namespace ringmaster
