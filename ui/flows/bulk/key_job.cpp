// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/key_job.h"

#include "ui/session/words.h"

namespace ringmaster {

namespace {

constexpr qint64 bytesAtOnce = 256 * 1024;

double shareOf(qint64 done, qint64 all)
{
    return all > 0 ? static_cast<double>(done) / static_cast<double>(all) : 1;
}

} // namespace

void KeyJob::addFailure(const QString& failure)
{
    ++m_report.failed;
    if (m_report.failures.size() < JobReport::mostNamed)
        m_report.failures.append(failure);
}

void KeyJob::end()
{
    if (!std::exchange(m_isFinished, true))
        Q_EMIT finished();
}

DeleteJob::DeleteJob(const QList<QUrl>& nodes, ChosenKeys keys, QObject* parent)
    : KeyJob(parent)
    , m_remover(nodes)
    , m_keys(std::move(keys))
{
    connect(&m_remover, &KeyRemover::valuesRemoved, this,
            [this](const RemovedKey& removed) { m_receipt += receiptLine(removed); });
    connect(&m_remover, &KeyRemover::keyRemoved, this, &DeleteJob::addMore);
    connect(&m_remover, &KeyRemover::keyFailed, this,
            [this](const QByteArray& key, const ClientError& error) {
                addFailure(tr("%1: %2").arg(visibleBytes(key), error.message));
                addMore();
            });
}

void DeleteJob::addMore()
{
    while (!m_report.isCancelled && !m_keys.atEnd() && m_remover.hasRoom())
        m_remover.add({m_keys.next()});
    m_report.done = m_remover.removed();
    m_report.share = shareOf(m_report.done + m_report.failed, m_keys.count());
    Q_EMIT progressed();
    if (m_remover.isIdle())
        end();
}

void DeleteJob::cancel()
{
    m_report.isCancelled = true;
    addMore();
}

ExportJob::ExportJob(NodeClient& client, ChosenKeys keys, const QString& path, QObject* parent)
    : KeyJob(parent)
    , m_path(path)
    , m_file(path)
    , m_writer(ExportForm::of(path).value_or(ExportForm()),
               [this](const QByteArray& bytes) {
                   return m_file.write(bytes) ? Result<void>()
                                              : failure(ErrorCode::Unavailable, m_file.errorString());
               })
    , m_exporter(client.nodes(), [this](const Record& record) { return m_writer.write(record); })
    , m_keys(std::move(keys))
{
    connect(&m_exporter, &KeyExporter::keyDone, this, &ExportJob::addMore);
    connect(&m_exporter, &KeyExporter::keyFailed, this, [this](const QByteArray& key, const QString& why) {
        addFailure(tr("%1: %2").arg(visibleBytes(key), why));
    });
}

void ExportJob::begin()
{
    const Result<ExportForm> form = ExportForm::of(m_path);
    if (form && m_file.open())
        return addMore();
    m_report.problem = form ? m_file.errorString() : form.error().message;
    end();
}

void ExportJob::addMore()
{
    const bool goesOn = !m_report.isCancelled && m_exporter.whyStopped().isEmpty();
    while (goesOn && !m_keys.atEnd() && m_exporter.hasRoom())
        m_exporter.add(m_keys.next());
    m_report.done = m_exporter.exported();
    m_report.share = shareOf(m_report.done + m_report.failed, m_keys.count());
    Q_EMIT progressed();
    if (m_exporter.isIdle())
        finish();
}

void ExportJob::finish()
{
    m_report.problem = m_exporter.whyStopped();
    const bool triedAllKeys = m_report.problem.isEmpty() && !m_report.isCancelled;
    m_report.keptOldFile = triedAllKeys && m_report.failed > 0 && QFile::exists(m_path);
    if (!triedAllKeys || m_report.keptOldFile) {
        m_report.done = 0;
    } else if (const auto finished = m_writer.finish(); !finished || !m_file.commit()) {
        m_report.done = 0;
        m_report.problem = finished ? m_file.errorString() : finished.error().message;
    } else {
        m_report.warning = visibleText((m_writer.warnings() + m_exporter.warnings()).join(u' '));
    }
    end();
}

void ExportJob::cancel()
{
    m_report.isCancelled = true;
    addMore();
}

ImportJob::ImportJob(const QList<QUrl>& nodes, const ImportOptions& options, const ReadOptions& file,
                     QObject* parent)
    : KeyJob(parent)
    , m_file(file.fileName)
    , m_feed(nodes, options, file)
{
    m_feed.setFileSize(m_file.size());
    // One piece is read in each turn of the event loop, so the window stays quick.
    m_nextTurn.setSingleShot(true);
    m_nextTurn.callOnTimeout(this, &ImportJob::readMore);
    connect(&m_feed, &ImportFeed::progressed, this, [this] {
        if (!m_nextTurn.isActive())
            m_nextTurn.start(0);
    });
    connect(&m_feed, &ImportFeed::finished, this, [this] {
        count();
        m_report.warning =
            visibleText((m_feed.repeats().sentence() + u' ' + m_feed.importer().warning()).trimmed());
        if (const auto& refusal = m_feed.findings().refusal)
            m_report.problem = visibleText(refusal->cause);
        end();
    });
    connect(&m_feed, &ImportFeed::recordFailed, this,
            [this](qint64 line, const QByteArray& key, const ClientError& error) {
                addFailure(key.isEmpty()
                               ? tr("line %1: %2").arg(line).arg(error.message)
                               : tr("line %1, %2: %3").arg(line).arg(visibleBytes(key), error.message));
            });
    connect(&m_feed, &ImportFeed::sortingFailed, this,
            [this](const QString& problem) { m_report.problem = problem; });
}

void ImportJob::begin()
{
    if (m_file.open(QIODevice::ReadOnly))
        return readMore();
    m_report.problem = m_file.errorString();
    end();
}

void ImportJob::count()
{
    m_report.done = m_feed.importer().written();
    m_report.skipped = m_feed.importer().skipped();
}

void ImportJob::readMore()
{
    count();
    m_report.share = shareOf(m_feed.bytesDone(), m_file.size());
    Q_EMIT progressed();
    if (!m_feed.wantsBytes())
        return;
    const QByteArray bytes = m_file.read(bytesAtOnce);
    if (!bytes.isEmpty())
        return m_feed.take(bytes);
    if (m_file.error() == QFileDevice::NoError)
        return m_feed.end();
    m_report.problem = m_file.errorString();
    m_feed.breakOff();
}

void ImportJob::cancel()
{
    m_report.isCancelled = true;
    m_feed.stop();
}

} // namespace ringmaster
