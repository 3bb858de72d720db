// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/committer.h"

#include "nodecore/io/files/durable_file.h"

#include <QFileInfo>

namespace ringmaster::sheets {

namespace {

using std::chrono::milliseconds;

// Each step is synced, so that the commits of the main database never wait behind much of it.
constexpr size_t blanksPerStep = 256;
// Waking the writer for each commit would cost nearly as much as the commit.
constexpr size_t sheetsPerReport = 64;
constexpr milliseconds longestReport{50};
// A relaxed store syncs when nothing was written for this long, or when half of the backlog is not synced.
constexpr milliseconds idleBeforeSync{100};

} // namespace

Committer::Committer(Settings settings, Mailbox& mailbox)
    : m_settings(std::move(settings))
    , m_mailbox(mailbox)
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

Result<bool> Committer::canResume()
{
    const std::scoped_lock lock(m_mutex);
    if (m_report.error)
        return tl::make_unexpected(*m_report.error);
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
    const auto isDue = [this] {
        return m_state != State::Running || m_report.sheetsWritten >= m_awaitedSheets;
    };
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

Committer::Report Committer::takeReport()
{
    for (const CommittedRow& row : m_report.rows)
        m_backlog -= row.sheets;
    m_report.isPaused = m_state != State::Running;
    return std::exchange(m_report, {});
}

void Committer::run()
{
    createFile();
    PacedQueue queue(m_mailbox);
    while (awaitResume()) {
        while (workOn(queue.take(m_unsyncedSheets > 0 ? std::optional(idleBeforeSync) : std::nullopt))) {
        }
    }
    m_file.reset();
}

void Committer::createFile()
{
    const Result<void> created =
        SheetFile::create(m_settings.path)
            .map([this](std::unique_ptr<SheetFile> file) { m_file = std::move(file); })
            .and_then([this] { return fillFile(); });
    pause(created ? std::nullopt : std::optional(created.error()));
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

bool Committer::awaitResume()
{
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, [this] { return m_ends || m_state == State::Running; });
    return !m_ends;
}

bool Committer::workOn(Mailbox::Taken taken)
{
    const Result<bool> goesOn =
        taken.batches.empty() ? sync().map([&] { return !taken.stopping && handOver(0); }) : tryCommit(taken);
    if (goesOn && *goesOn)
        return true;
    if (!taken.batches.empty())
        m_mailbox.putBack(std::move(taken));
    // A second sync after a failed one would succeed without having written anything.
    const bool maySync = goesOn || goesOn.error().code == ErrorCode::ReadOnly;
    const Result<void> synced = maySync ? sync() : Result<void>();
    handOver(0);
    const Result<void> outcome = synced.and_then([&] { return goesOn.map([](bool) {}); });
    pause(outcome ? std::nullopt : std::optional(outcome.error()));
    return false;
}

// Takes the batches if it commits them. Returns false if the committer must pause.
Result<bool> Committer::tryCommit(Mailbox::Taken& taken)
{
    if (!hasRoomFor(sheetsFor(mostRowBytesOf(taken.batches))))
        return false;
    const GroupRow row = journalRowOf(taken.batches);
    const size_t sheets = sheetsFor(row.bytes.size());
    quint64 seq = 0;
    if (sheets > 0) {
        if (Result<void> written = m_file->write(m_nextSeq, m_syncedSeq, row.bytes); !written)
            return tl::make_unexpected(written.error());
        seq = m_nextSeq++;
        m_unsyncedSheets += sheets;
        const bool isSynced = m_settings.syncEachCommit || row.needsSync ||
                              2 * m_unsyncedSheets >= m_settings.sheets.mostBacklog;
        if (Result<void> synced = isSynced ? sync() : Result<void>(); !synced)
            return tl::make_unexpected(synced.error());
        m_rows.push_back(takeCommittedRow(taken.batches, seq, row.bytes.size()));
        m_rows.back().sheets = sheets;
    }
    m_mailbox.post({WriterEvent::Kind::Committed, std::exchange(taken.batches, {}), seq, {}});
    return handOver(sheets);
}

bool Committer::hasRoomFor(size_t sheets)
{
    const std::scoped_lock lock(m_mutex);
    return sheets <= m_freeSheets && m_backlog + sheets <= m_settings.sheets.mostBacklog;
}

Result<void> Committer::sync()
{
    if (m_unsyncedSheets == 0)
        return {};
    return m_file->sync().map([this] {
        m_unsyncedSheets = 0;
        m_syncedSeq = m_nextSeq - 1;
    });
}

// Counts the sheets, and gives the writer the rows if they are synced. Returns false if it is recalled.
bool Committer::handOver(size_t sheetsWritten)
{
    std::unique_lock lock(m_mutex);
    m_freeSheets -= sheetsWritten;
    m_backlog += sheetsWritten;
    m_report.sheetsWritten += sheetsWritten;
    if (m_unsyncedSheets == 0) {
        std::ranges::move(m_rows, std::back_inserter(m_report.rows));
        m_rows.clear();
    }
    const bool isAwaited = m_awaitedSheets > 0 && m_report.sheetsWritten >= m_awaitedSheets;
    const bool goesOn = !m_isRecalled;
    lock.unlock();
    if (isAwaited)
        m_changed.notify_all();
    return goesOn;
}

void Committer::pause(std::optional<Error> error)
{
    const std::scoped_lock lock(m_mutex);
    m_state = State::Paused;
    m_report.error = std::move(error);
    m_changed.notify_all();
}

} // namespace ringmaster::sheets
