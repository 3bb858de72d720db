// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/import_feed.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

ImportFeed::ImportFeed(const QList<QUrl>& nodes, const ImportOptions& options,
                       std::optional<RecordFormat> format, RecordColumns columns, QObject* parent)
    : QObject(parent)
    , m_format(format)
    , m_columns(std::move(columns))
    , m_importer(nodes, options)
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
    return !m_isStopped && !m_ended && m_importer.hasRoom();
}

void ImportFeed::take(const QByteArray& bytes)
{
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
    m_isStopped = true;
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

void ImportFeed::readRecords()
{
    bool isAllRead = m_isStopped;
    while (m_reader && !m_isStopped && m_importer.hasRoom()) {
        const auto record = m_reader->next();
        if (!record) {
            isAllRead = m_ended;
            break;
        }
        if (*record)
            m_importer.add(**record);
        else if (m_reader->isUnreadable())
            giveUp(Unreadable::BadFile, u"line %1: %2"_s.arg(m_reader->line()).arg(record->error().message));
        else
            noRecord(record->error().message);
    }
    Q_EMIT progressed();
    if ((isAllRead || m_isStopped) && m_importer.isIdle() && !std::exchange(m_isFinished, true))
        Q_EMIT finished();
}

} // namespace ringmaster
