// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/import_job.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

ImportJob::ImportJob(const QList<QUrl>& nodes, FileImport file, BulkOptions options)
    : BulkJob(nodes, options)
    , m_file(std::move(file))
    , m_source(m_file.reading.fileName)
    , m_feed(nodes,
             {.onConflict = m_file.onConflict,
              .writes = options.isDryRun ? Writes::None : Writes::Real,
              .acceptsOrdinary = m_file.acceptsOrdinary},
             retries(), m_file.reading)
{
    connect(&m_source, &ByteSource::bytes, &m_feed, &ImportFeed::take);
    connect(&m_source, &ByteSource::ended, this, &ImportJob::sourceEnded);
    connect(&m_feed, &ImportFeed::recordFailed, this, &ImportJob::lineFailed);
    connect(&m_feed, &ImportFeed::progressed, this, [this] {
        m_source.setWanted(m_feed.wantsBytes());
        tally().done = m_feed.importer().written();
        tally().skipped = m_feed.importer().skipped();
        advance();
    });
    connect(&m_feed, &ImportFeed::sortingFailed, this, [this](const QString& problem) {
        m_hasGaps = true;
        tally().problem = refusalOf({ErrorCode::Internal, problem});
    });
    connect(&m_feed, &ImportFeed::finished, this, [this] {
        m_isFeedFinished = true;
        advance();
    });
}

void ImportJob::open()
{
    if (!m_source.open())
        return stopFor(refusalOf({ErrorCode::Internal, u"Cannot read %1: %2."_s.arg(m_file.reading.fileName,
                                                                                    m_source.problem())}));
    m_hasOpened = true;
    if (options().isDryRun)
        m_feed.importer().checkAgainst(limits());
    // What makes a file unreadable may stand at its end. A pipe cannot be read twice.
    if (m_file.scan && m_source.size() > 0 && !options().isDryRun)
        m_feed.checkWholeFileFirst(m_file.scan);
    m_feed.setFileSize(m_source.size());
    m_source.setWanted(true);
}

bool ImportJob::beginMore()
{
    return !m_isFeedFinished;
}

double ImportJob::share() const
{
    return shareOf(m_feed.isChecking() ? m_feed.bytesRead() : m_feed.bytesDone(), m_source.size());
}

void ImportJob::closeInput()
{
    m_hasGaps |= m_feed.hasSorted();
    m_feed.stop();
}

void ImportJob::sourceEnded()
{
    if (m_source.problem().isEmpty())
        return m_feed.end();
    const QString& name = m_file.reading.fileName;
    tally().problem = refusalOf(
        {ErrorCode::Internal, u"%1 could not be read to its end: %2."_s.arg(
                                  name == "-"_L1 ? u"The standard input"_s : name, m_source.problem())});
    m_feed.breakOff();
}

void ImportJob::lineFailed(qint64 line, const QByteArray& key, const ClientError& error)
{
    addFailure({.key = key, .line = line, .error = error});
    if (options().keepsGoing || options().isDryRun)
        return;
    if (report().failed == 1 && !report().problem) {
        m_feed.stopAt(line);
    } else if (!std::exchange(m_hasGaps, true)) {
        m_feed.stop();
    }
}

void ImportJob::conclude()
{
    if (const std::optional<FileRefusal>& refusal = m_feed.findings().refusal)
        tally().problem = refusalOf({ErrorCode::Malformed, refusal->cause});
}

} // namespace ringmaster
