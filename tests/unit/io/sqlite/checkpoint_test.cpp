// SPDX-License-Identifier: GPL-3.0-or-later
// When the writer copies SQLite's log to the database file.
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QFileInfo>
#include <QScopeGuard>
#include <QSemaphore>

#include <latch>
#include <thread>

using namespace ringmaster;
using namespace ringmaster::contract;

namespace {

// Holds one read transaction after the other, each for some milliseconds, as on a slow disk.
void readSlowly(const QString& path, int milliseconds, std::latch& started, QSemaphore& stop)
{
    const auto reader = Connection::open(path, Connection::Access::ReadOnly).value();
    started.count_down();
    for (bool stops = false; !stops;) {
        QVERIFY(reader->execute(QStringLiteral("BEGIN")));
        QVERIFY(reader->value(QStringLiteral("SELECT max(seq) FROM journal")));
        stops = stop.tryAcquire(1, milliseconds);
        QVERIFY(reader->execute(QStringLiteral("COMMIT")));
    }
}

} // namespace

class CheckpointTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theLogIsCopiedEarlyUnderAModerateLoad_data()
    {
        QTest::addColumn<int>("millisecondsBetweenCommits");
        QTest::addColumn<int>("commitsBetweenCheckpoints");
        QTest::newRow("a heavy load fills the log") << 1 << 20;
        QTest::newRow("a moderate load waits for the interval") << 15 << 10;
        QTest::newRow("a light load fills a quarter") << 100 << 5;
    }
    void theLogIsCopiedEarlyUnderAModerateLoad()
    {
        QFETCH(const int, millisecondsBetweenCommits);
        QFETCH(const int, commitsBetweenCheckpoints);
        SteppedStore disk;
        disk.options().foldBytes = qsizetype{100} << 20;
        disk.options().checkpointBytes = qint64{2} << 20;
        disk.options().sheets.createAtBytes = qsizetype{1} << 40; // so that commits fill the log
        disk.options().checkpointInterval = std::chrono::milliseconds(150);
        const QByteArray twentiethOfTheLog(98'000, 'v'); // with the pages that any commit logs
        // Returns the commits until the file grows, which only a checkpoint causes.
        const auto commitUntilCheckpoint = [&] {
            const qint64 before = QFileInfo(disk.databasePath()).size();
            int commits = 0;
            for (; commits < 100 && QFileInfo(disk.databasePath()).size() == before; ++commits) {
                disk.pass(std::chrono::milliseconds(millisecondsBetweenCommits));
                disk.store().write(put(1, "k", twentiethOfTheLog), nullptr);
                disk.store().workNow();
                disk.store().deliverNow();
            }
            return commits;
        };
        disk.open();
        commitUntilCheckpoint();
        commitUntilCheckpoint();
        QCOMPARE(commitUntilCheckpoint(), commitsBetweenCheckpoints);
    }

    void theLogStaysShortAlthoughSomeReaderIsAlwaysActive()
    {
        constexpr int readerCount = 16;
        SteppedStore disk;
        disk.options().checkpointBytes = qint64{256} << 10;
        disk.rest(5);
        std::latch started(readerCount);
        QSemaphore stop;
        std::vector<std::jthread> readers;
        const auto stopping = qScopeGuard([&] { stop.release(readerCount); });
        readers.reserve(readerCount);
        for (int i = 0; i < readerCount; ++i)
            readers.emplace_back([&, i] { readSlowly(disk.databasePath(), 3 + i, started, stop); });
        started.wait();
        for (int i = 0; i < 150; ++i)
            disk.fold(put(1, QByteArray::number(i), noise(50'000)));
        QCOMPARE_LT(QFileInfo(StorePaths(disk.directory()).log).size(), 8 * disk.options().checkpointBytes);
    }
};

QTEST_GUILESS_MAIN(CheckpointTest)
#include "checkpoint_test.moc"
