// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/feed/log_readers.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/storage/changelog/change_log.h"
#include "tests/sim/feed/reader_checker.h"

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

constexpr quint64 ampleLogBytes = quint64{1} << 30;

// Tells the checker of every change that the node writes, and of its commit.
class ReportingStore final : public ForwardingStore {
public:
    using IsHeldBack = std::function<bool(const Key&)>;
    ReportingStore(Store& log, ReaderChecker& checker, IsHeldBack isHeldBack)
        : ForwardingStore(log)
        , m_checker(checker)
        , m_isHeldBack(std::move(isHeldBack))
    {}

    void write(WriteBatch batch, WriteDone done) override
    {
        std::vector<WriteBatch::ObjectChange> changes;
        for (const WriteBatch::ObjectChange& change : batch.objects) {
            if (!change.bytes || isReservedKey(change.key.bytes()) ||
                SiblingSet::verify(change.key, *change.bytes) != Soundness::Sound)
                continue;
            m_checker.written({change.key.bytes(), *change.bytes});
            changes.push_back(change);
        }
        under().write(std::move(batch), [this, changes, done = std::move(done)](const Result<void>& stored) {
            if (done)
                done(stored);
            for (const WriteBatch::ObjectChange& change : changes) {
                // The node undoes a write that it holds back, and readers get the key's later set.
                if (stored && !m_isHeldBack(change.key))
                    m_checker.committed({change.key.bytes(), *change.bytes});
            }
        });
    }

private:
    ReaderChecker& m_checker;
    IsHeldBack m_isHeldBack;
};

ReaderChecker::Gap gapOf(FeedGap::Cause cause)
{
    if (cause == FeedGap::Cause::Trimmed)
        return ReaderChecker::Gap::Trimmed;
    return cause == FeedGap::Cause::OtherHistory ? ReaderChecker::Gap::OtherHistory
                                                 : ReaderChecker::Gap::Damaged;
}

} // namespace

// Chosen by the seed's last digit, so that the seeds in resources/manual/internals/simulator.md keep their
// runs.
quint64 drawChangeLogBytes(quint64 seed)
{
    if (seed % 10 != 6)
        return 0;
    SeededRandom random(seed ^ 0x6368616e676573ULL);
    return random.chance(0.5) ? ampleLogBytes : 500 + random.below(8000);
}

struct LogReaders::Reader {
    explicit Reader(bool mayTrim)
        : checker(mayTrim)
    {}

    ReaderChecker checker;
    FeedPosition position;
    // Of the node's current or latest life.
    std::unique_ptr<ChangeLog> log;
    std::unique_ptr<ReportingStore> store;
    ReportingStore::IsHeldBack isHeldBack;
};

LogReaders::LogReaders(VirtualCluster& cluster, const Scenario& scenario, Violated violated)
    : m_cluster(cluster)
    , m_scenario(scenario)
    , m_violated(std::move(violated))
    , m_random(scenario.seed ^ 0x72656164657273ULL)
{
    if (scenario.changeLogBytes == 0)
        return;
    m_cluster.setStoreLayer({.open = [this](int node, Store& disk) -> Store& { return open(node, disk); },
                             .started =
                                 [this](int node) {
                                     const Reader& reader = *m_readers.at(node);
                                     reader.log->start(reader.isHeldBack);
                                 }});
}

LogReaders::~LogReaders() = default;

Store& LogReaders::open(int node, Store& disk)
{
    Result<std::unique_ptr<ChangeLog>> log = ChangeLog::open(disk, m_scenario.changeLogBytes, m_random);
    if (!log)
        qFatal("%s", qPrintable(log.error().message));
    std::unique_ptr<Reader>& reader = m_readers[node];
    if (!reader) {
        // A log stops growing while the disk is full.
        reader = std::make_unique<Reader>(m_scenario.changeLogBytes < ampleLogBytes ||
                                          m_scenario.has(FaultKind::FullDisk));
        reader->position = (*log)->newest();
        reader->isHeldBack = [this, node](const Key& key) {
            return m_cluster.node(node).inspector().isHeldBack(key);
        };
        readLater(node);
    }
    if (m_scenario.has(FaultKind::LosePower)) // any restart may follow a power failure
        reader->checker.storeLost();
    reader->store = std::make_unique<ReportingStore>(**log, reader->checker, reader->isHeldBack);
    reader->log = std::move(*log);
    return *reader->store;
}

void LogReaders::storeLost(int node)
{
    if (const auto reader = m_readers.find(node); reader != m_readers.end())
        reader->second->checker.storeLost();
}

void LogReaders::readLater(int node)
{
    const Duration pause = m_random.between(1ms, m_random.chance(0.05) ? 4s : 100ms);
    m_cluster.queue().after(pause, [this, node] {
        (void)readPage(node);
        readLater(node);
    });
}

void LogReaders::readToEnd()
{
    for (const auto& [node, reader] : m_readers) {
        while (readPage(node)) {
        }
    }
}

// Returns true if there is more to read.
bool LogReaders::readPage(int node)
{
    if (!m_cluster.isUp(node) || m_cluster.isPaused(node))
        return false;
    Reader& reader = *m_readers.at(node);
    const auto report = [this, node](const std::optional<QString>& violation) {
        if (violation)
            m_violated(QStringLiteral("the reader of %1's change log %2").arg(nodeName(node), *violation));
    };
    const auto page = reader.log->read(reader.position, 1 + static_cast<int>(m_random.below(40)),
                                       1 + static_cast<qsizetype>(m_random.below(20'000)));
    if (!page) {
        report(reader.checker.toldOfGap(gapOf(page.error().cause)));
        reader.position = page.error().resumeAt;
        return false;
    }
    for (const KeyChange& change : page->changes)
        report(reader.checker.received({change.key.bytes(), change.set}));
    reader.position = page->next;
    if (reader.position == reader.log->newest())
        report(reader.checker.reachedEnd());
    return page->hasMore;
}

} // namespace ringmaster::sim
