// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/committer.h"

#include "nodecore/io/files/durable_file.h"

#include <QFileInfo>
#include <QRandomGenerator>

namespace ringmaster::sheets {

namespace {

using std::chrono::milliseconds;

// Each step is synced, so that the commits of the main database never wait behind much of it.
constexpr size_t blanksPerStep = 256;
// Waking the writer for each commit would cost nearly as much as the commit. A longer wait would hide
// the clients' pauses from the writer, which uses them for merges.
constexpr size_t sheetsPerReport = 64;
constexpr milliseconds longestReport{15};
// A relaxed store syncs after a pause, when half of the backlog is not synced, or when a row has waited long.
// Without the last rule, the writer would get a light load in large bursts, and would keep the file for them.
constexpr milliseconds idleBeforeSync{100};
constexpr milliseconds longestUnsynced{1000};

} // namespace

Committer::Committer(Settings settings, Mailbox& mailbox)
    : m_settings(std::move(settings))
    , m_mailbox(mailbox)
    , m_fileId(QRandomGenerator::system()->generate64())
    , m_freeSheets(m_settings.sheets.count)
{
    if (m_settings.sheets.hasThread)
        m_thread = std::thread([this] { run(); });
    else
        createFile();
}

Committer::~Committer()
{
    {
        const std::scoped_lock lock(m_mutex);
        m_ends = true;
    }
    m_changed.notify_all();
    if (m_thread.joinable())
        m_thread.join();
}

bool Committer::hasGivenUp()
{
    const std::scoped_lock lock(m_mutex);
    return m_state == State::GivenUp;
}

bool Committer::canResume()
{
    const std::scoped_lock lock(m_mutex);
    return m_state == State::Paused && m_freeSheets >= m_settings.sheets.mostBacklog;
}

void Committer::resume(quint64 nextSeq)
{
    const std::scoped_lock lock(m_mutex);
    m_nextSeq = nextSeq;
    m_syncedSeq = nextSeq - 1;
    m_state = State::Running;
    m_changed.notify_all();
}

Committer::Report Committer::await(std::optional<milliseconds> patience)
{
    if (!m_thread.joinable()) {
        workOn(m_mailbox.take(patience));
        const std::scoped_lock lock(m_mutex);
        return takeReport();
    }
    std::unique_lock lock(m_mutex);
    const auto isDue = [this] { return isReportDue(); };
    m_awaitedSheets = 1;
    if (patience)
        m_changed.wait_for(lock, *patience, isDue);
    else
        m_changed.wait(lock, isDue);
    m_awaitedSheets = std::min(sheetsPerReport, m_settings.sheets.mostBacklog / 2);
    if (m_report.sheetsWritten > 0)
        m_changed.wait_for(lock, longestReport, isDue);
    m_awaitedSheets = 0;
    return takeReport();
}

Committer::Report Committer::recall()
{
    std::unique_lock lock(m_mutex);
    m_isRecalled = true;
    if (m_state == State::Running) {
        lock.unlock();
        if (m_thread.joinable())
            m_mailbox.interrupt();
        else
            workOn({});
        lock.lock();
    }
    m_changed.wait(lock, [this] { return m_state != State::Running; });
    m_isRecalled = false;
    return takeReport();
}

void Committer::release(size_t sheets)
{
    const std::scoped_lock lock(m_mutex);
    m_freeSheets += sheets;
}

// In a relaxed store, a sync may bring rows whose sheets an earlier report has counted.
bool Committer::isReportDue() const
{
    const size_t news = std::max(m_report.sheetsWritten, m_report.rows.size());
    return m_state != State::Running || news >= m_awaitedSheets ||
           (!m_report.rows.empty() && 2 * m_backlog >= m_settings.sheets.mostBacklog);
}

Committer::Report Committer::takeReport()
{
    for (const CommittedRow& row : m_report.rows)
        m_backlog -= row.sheets + sheetsFor(row.patchedBytes);
    m_report.isPaused = m_state != State::Running;
    return std::exchange(m_report, {});
}

void Committer::run()
{
    createFile();
    CommitPacer pacer;
    std::chrono::steady_clock::time_point syncBy;
    while (awaitRunning()) {
        if (m_unsyncedSheets == 0) {
            workOn(pacer.take(m_mailbox, std::nullopt));
            syncBy = std::chrono::steady_clock::now() + longestUnsynced;
        } else if (std::chrono::steady_clock::now() < syncBy) {
            workOn(pacer.take(m_mailbox, idleBeforeSync));
        } else {
            workOn({}); // syncs
        }
    }
    m_file.reset();
}

void Committer::createFile()
{
    const Result<void> created =
        SheetFile::create(m_settings.path, m_fileId, m_settings.sheets.count)
            .transform([this](std::unique_ptr<SheetFile> file) { m_file = std::move(file); })
            .and_then([this] { return fillFile(); });
    const std::scoped_lock lock(m_mutex);
    m_state = created ? State::Paused : State::GivenUp;
}

Result<void> Committer::fillFile()
{
    while (const size_t missing = m_settings.sheets.count - m_file->size()) {
        if (const std::scoped_lock lock(m_mutex); m_ends)
            return {};
        const Result<void> added =
            m_file->addBlanks(std::min(missing, blanksPerStep)).and_then([this] { return m_file->sync(); });
        if (!added)
            return added;
    }
    return syncFolder(QFileInfo(m_settings.path).path());
}

bool Committer::awaitRunning()
{
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, [this] { return m_ends || m_state == State::Running; });
    return !m_ends;
}

void Committer::workOn(Mailbox::Taken taken)
{
    Result<void> done;
    if (taken.batches.empty())
        done = sync().transform([this] { handOver(0); });
    else if (hasRoomFor(taken.batches))
        done = commit(taken.batches);
    bool mustPause = !done || taken.stopping;
    if (!taken.batches.empty()) {
        m_mailbox.putBack(std::move(taken));
        mustPause = true;
    } else if (const std::scoped_lock lock(m_mutex); m_isRecalled) {
        mustPause = true;
    }
    if (mustPause)
        pause(done ? std::nullopt : std::optional(done.error()));
}

// Takes the batches, unless it fails.
Result<void> Committer::commit(std::vector<PendingBatch>& batches)
{
    const GroupRow row = journalRowOf(batches);
    if (row.bytes.isEmpty()) {
        m_mailbox.post({WriterEvent::Kind::Committed, std::exchange(batches, {}), 0, {}});
        return {};
    }
    if (Result<void> written = m_file->write(m_nextSeq, m_syncedSeq, row.bytes); !written)
        return written;
    const quint64 seq = m_nextSeq++;
    const size_t sheets = sheetsFor(row.bytes.size());
    const size_t sheetsSaved = sheetsFor(row.patchedBytes);
    m_unsyncedSheets += sheets + sheetsSaved;
    if (m_settings.syncEachCommit || row.needsSync || 2 * m_unsyncedSheets >= m_settings.sheets.mostBacklog) {
        if (Result<void> synced = sync(); !synced)
            return synced;
    }
    m_rows.push_back(takeCommittedRow(batches, seq, row.bytes.size()));
    m_rows.back().sheets = sheets;
    m_settings.commitMark->advance(m_rows.back());
    // The owner must hear of the commit before it hears of its fold.
    m_mailbox.post({WriterEvent::Kind::Committed, std::exchange(batches, {}), seq, {}});
    handOver(sheets, sheetsSaved);
    return {};
}

bool Committer::hasRoomFor(const std::vector<PendingBatch>& batches)
{
    const size_t sheets = sheetsFor(mostRowBytesOf(batches));
    const std::scoped_lock lock(m_mutex);
    return sheets <= m_freeSheets && m_backlog + sheets <= m_settings.sheets.mostBacklog;
}

Result<void> Committer::sync()
{
    if (m_unsyncedSheets == 0)
        return {};
    return m_file->sync().transform([this] {
        m_unsyncedSheets = 0;
        m_syncedSeq = m_nextSeq - 1;
    });
}

// Counts the sheets, and gives the writer the rows if they are synced. The backlog bounds the memory and the
// disk space that the rows' fold needs, so it includes the sheets that patches have saved.
void Committer::handOver(size_t sheetsWritten, size_t sheetsSaved)
{
    std::unique_lock lock(m_mutex);
    m_freeSheets -= sheetsWritten;
    m_backlog += sheetsWritten + sheetsSaved;
    m_report.sheetsWritten += sheetsWritten;
    if (m_unsyncedSheets == 0) {
        std::ranges::move(m_rows, std::back_inserter(m_report.rows));
        m_rows.clear();
    }
    const bool isAwaited = m_awaitedSheets > 0 && isReportDue();
    lock.unlock();
    if (isAwaited)
        m_changed.notify_all();
}

// The writer's commits prove that all earlier rows are on the disk, so the last sheets are synced first. But
// not after a failure of the disk: that sync could succeed without having written anything.
void Committer::pause(std::optional<Error> error)
{
    if (!error || error->code == ErrorCode::ReadOnly) {
        if (const Result<void> synced = sync())
            handOver(0);
        else
            error = synced.error();
    }
    const std::scoped_lock lock(m_mutex);
    m_state = State::Paused;
    m_report.error = std::move(error);
    m_changed.notify_all();
}

} // namespace ringmaster::sheets
