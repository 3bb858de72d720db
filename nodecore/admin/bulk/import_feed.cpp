// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/import_feed.h"

#include "nodecore/admin/bulk/files/scratch_file.h"

namespace ringmaster {

ImportFeed::ImportFeed(const QList<QUrl>& nodes, const ImportOptions& options, Retries& retries,
                       ReadOptions reading)
    : m_importer(nodes, options, retries)
    // An import that adds siblings cannot be repeated, so it has to end near the line at which it fails.
    , m_lanes(options.onConflict == OnConflict::Sibling || options.writes == Writes::None
                  ? 0
                  : std::clamp<size_t>(nodes.size() / 3, 1, 8))
    , m_reader(std::move(reading))
{
    m_nextTurn.setSingleShot(true);
    m_nextTurn.callOnTimeout(this, &ImportFeed::readRecords);
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::seconds(1));
    m_pause.callOnTimeout(this, [this] {
        m_reader.pause();
        readRecords();
    });
    connect(&m_importer, &Importer::recordDone, this, &ImportFeed::readRecords);
    connect(&m_importer, &Importer::recordFailed, this,
            [this](const Record& record, const ClientError& error) {
                Q_EMIT recordFailed(record.line, record.key, error);
            });
}

bool ImportFeed::wantsBytes() const
{
    return !m_isStopped && !m_ended && !m_nextTurn.isActive() && hasRoom();
}

// The first records end before more are sorted or written, so that a cluster's refusal concerns only them.
bool ImportFeed::hasRoom() const
{
    return m_order.isBeforeSorted() ? m_importer.isIdle() : m_importer.hasRoom();
}

qint64 ImportFeed::bytesDone() const
{
    const double waiting = static_cast<double>(m_order.waiting()) / static_cast<double>(m_order.added() + 1);
    return m_bytes - static_cast<qint64>(waiting * static_cast<double>(m_bytes));
}

void ImportFeed::setFileSize(qint64 bytes)
{
    constexpr qint64 sortedFrom = qint64{8} << 20; // a store sorts this much in its journal
    m_isPipe = bytes == 0;
    if (bytes >= sortedFrom && m_lanes > 0)
        m_order.allowSorting({.folder = folderForLargeFiles(), .lanes = m_lanes});
}

void ImportFeed::checkWholeFileFirst(Scan scan)
{
    m_scan = std::move(scan);
    m_order.holdFirstRecords();
}

void ImportFeed::endCheck(const FileFindings& found)
{
    m_scan = nullptr;
    m_order.releaseFirstRecords();
    if (found.refusal) {
        m_refusedScan = found;
        m_endLine = 0;
        m_isStopped = true;
    }
}

void ImportFeed::take(const QByteArray& bytes)
{
    m_bytes += bytes.size();
    m_reader.feed(bytes);
    readRecords();
}

void ImportFeed::end()
{
    m_ended = true;
    m_reader.end();
    readRecords();
}

void ImportFeed::breakOff()
{
    m_ended = true;
    m_reader.pause();
    readRecords();
}

void ImportFeed::stop()
{
    m_isStopped = true;
    m_endLine = 0;
    readRecords();
}

void ImportFeed::stopAt(qint64 line)
{
    const bool haveEarlierBegun = m_importer.failed() > 0 && !m_hasSorted;
    if (haveEarlierBegun)
        return stop();
    m_isStopped = true;
    m_endLine = std::min(m_endLine, line + 1); // a line of JSON may have earlier records too
    readRecords();
}

void ImportFeed::noRecord(const QString& problem)
{
    ClientError error;
    error.message = problem;
    Q_EMIT recordFailed(m_reader.line(), {}, error);
}

// Returns false if the reader needs more bytes.
bool ImportFeed::readNext()
{
    auto record = m_reader.next();
    if (!record) {
        m_isStopped = m_ended || findings().refusal;
        if (m_isStopped && isChecking())
            endCheck(m_reader.findings());
        if (m_isPipe && !m_pause.isActive())
            m_pause.start();
        return m_isStopped;
    }
    m_pause.stop();
    if (*record) {
        (*record)->noteStartOfTtls();
        m_order.add(std::move(**record));
    } else {
        m_badLine = record->error().message;
    }
    return true;
}

void ImportFeed::writeNext()
{
    const bool isSorted = m_order.isNextSorted();
    const Result<Record> record = m_order.take();
    if (!record) {
        m_endLine = 0;
        m_isStopped = true;
        Q_EMIT sortingFailed(record.error().message);
    } else if (record->line < m_endLine) {
        m_hasSorted |= isSorted;
        m_repeats.add(record->key);
        Q_EMIT recordBegun(*record);
        m_importer.add(*record);
    }
}

void ImportFeed::readRecords()
{
    constexpr int stepsInTurn = 10'000;
    for (int steps = 0; m_endLine > 0 && hasRoom(); ++steps) {
        if (steps == stepsInTurn && !m_isStopped) {
            m_nextTurn.start(0);
            break;
        }
        if (m_isStopped)
            m_order.end();
        if (isChecking() && (m_order.hasReady() || m_badLine))
            endCheck(m_scan());
        else if (m_order.hasReady())
            writeNext();
        else if (m_badLine && !m_isStopped)
            noRecord(*std::exchange(m_badLine, std::nullopt));
        else if (m_isStopped || !readNext())
            break;
    }
    Q_EMIT progressed();
    if (m_isStopped && m_importer.isIdle() && !std::exchange(m_isFinished, true))
        Q_EMIT finished();
}

} // namespace ringmaster
