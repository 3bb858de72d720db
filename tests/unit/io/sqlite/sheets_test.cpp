// SPDX-License-Identifier: GPL-3.0-or-later
// When a store commits to its sheet file, and how the file comes and goes.
#include "tests/unit/io/sqlite/journal_store.h"
#include "tests/unit/io/sqlite/small_volume.h"
#include "tests/unit/io/sqlite/torture_turnstile.h"

#include <QFileInfo>
#include <QScopeGuard>

#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

QByteArray bytesOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

// For a store with threads, which creates the file in the background.
bool writeUntilOnSheets(JournalStore& disk)
{
    return disk.waitFor([&disk] {
        return disk.writeAndSettle(put(2, "load", QByteArray(2000, 'l'))) &&
               disk.store().counters().sheetsWritten > 0;
    });
}

bool isFolded(JournalStore& disk, int valueBytes)
{
    return Connection::open(disk.databasePath(), Connection::Access::ReadOnly)
        .value()
        ->value(u"SELECT count(*) FROM large_values WHERE length(bytes) = %1"_s.arg(valueBytes))
        .value_or(0)
        .toBool();
}

} // namespace

class SheetsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aCommitChangesOnlyItsOwnPagesOfTheSheetFile()
    {
        JournalStore disk;
        disk.createSheets();
        const QByteArray log = bytesOf(disk.databasePath() + u"-wal"_s);
        const QByteArray before = bytesOf(disk.sheetPath());
        disk.commit(put(1, "k", QByteArray(6000, 'a')));
        const QByteArray after = bytesOf(disk.sheetPath());
        QCOMPARE(after.size(), before.size());
        int changed = 0;
        for (qsizetype at = 0; at < after.size(); at += 4096)
            changed += before.mid(at, 4096) != after.mid(at, 4096) ? 1 : 0;
        QCOMPARE(changed, 2);
        QVERIFY(bytesOf(disk.databasePath() + u"-wal"_s) == log);
    }

    // Rows of all sizes overwrite the same keys, so a row that is lost, out of order or back again shows.
    void aKillAfterAnyStepLosesNothing_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 0; seed < std::max(2, qEnvironmentVariableIntValue("RINGMASTER_SEEDS")); ++seed)
            QTest::addRow("%d", seed) << seed;
    }
    void aKillAfterAnyStepLosesNothing()
    {
        QFETCH(int, seed);
        std::mt19937 random(seed);
        const Durability durability = seed % 2 == 0 ? Durability::Fsync : Durability::Relaxed;
        QMap<QByteArray, QByteArray> model;
        auto disk = std::make_unique<JournalStore>(durability);
        bool hasReused = false;
        for (int step = 0; step < 160; ++step) {
            const std::array<qsizetype, 6> sizes{10, 10, 2500, sheets::partBytes - 30, 20'000, 70'000};
            const QByteArray key = QByteArray::number(random() % 12);
            const qsizetype size = sizes.at(random() % sizes.size());
            model[key] = QByteArray::number(step).leftJustified(size + step % 30);
            disk->commit(put(1, key, model[key]));
            disk->rest(random() % 8 == 0 ? 1 + step % 12 : 0);
            auto restarted = std::make_unique<JournalStore>(durability);
            disk->copyTo(*restarted);
            for (const auto& [name, value] : model.asKeyValueRange())
                QCOMPARE(durable(restarted->store(), 1, name), Bytes(value));
            QVERIFY(summariesMatch(restarted->store()));
            hasReused = hasReused || disk->store().counters().sheetsWritten > JournalStore::sheetCount;
            if (hasReused && random() % 20 == 0)
                disk = std::move(restarted);
        }
        QVERIFY(hasReused);
    }

    void smallRowsNeverRunOutOfSheets()
    {
        JournalStore disk;
        disk.createSheets();
        const size_t commits = 5 * JournalStore::sheetCount;
        for (size_t i = 0; i < commits; ++i)
            disk.commit(put(static_cast<quint16>(i * 97), "k", "v"));
        QCOMPARE(disk.store().counters().sheetsWritten, commits);
    }

    void aLongRowGoesToTheMainDatabase()
    {
        JournalStore disk;
        disk.createSheets();
        disk.commit(put(1, "long", QByteArray(JournalStore::mostBacklog * sheets::partBytes, 'a')));
        QCOMPARE(disk.store().counters().sheetsWritten, 0U);
        disk.commit(put(1, "short", "b"));
        QCOMPARE(disk.store().counters().sheetsWritten, 1U);
    }

    void commitsGoOnWhileTheWriterIsHeldUp()
    {
        JournalStore disk;
        disk.rest(5);
        std::atomic<bool> holds = false;
        torture::Turnstile turnstile([] {});
        disk.options().hasThread = true;
        disk.options().freeBytes = [&] {
            if (holds)
                turnstile.pass();
            return qint64{1} << 40;
        };
        disk.reopen();
        const auto closing = qScopeGuard([&] {
            turnstile.openForGood();
            disk.close();
        });
        QVERIFY(writeUntilOnSheets(disk));
        holds = true;
        QVERIFY(disk.writeAndSettle(put(1, "first", "v")));
        QVERIFY(disk.waitFor([&] { return turnstile.asked() > 0; }));
        for (size_t i = 2; i < JournalStore::mostBacklog; ++i)
            QVERIFY(disk.writeAndSettle(put(1, QByteArray::number(i), "v")));
    }

    void theWriterOfARelaxedStoreWakesForRowsThatAreSyncedLater()
    {
        JournalStore disk(Durability::Relaxed);
        disk.rest(5);
        disk.options().hasThread = true;
        disk.options().now = {};
        disk.options().sheets = {.count = 400, .mostBacklog = 100, .createAtBytes = 1000};
        disk.reopen();
        QVERIFY(writeUntilOnSheets(disk));
        QVERIFY(disk.writeAndSettle(put(1, "k", noise(80'000))));
        QVERIFY(disk.waitFor([&] { return isFolded(disk, 80'000); }));
    }

    void theSyncOfARelaxedStoreStartsNoFold()
    {
        JournalStore disk(Durability::Relaxed);
        disk.createSheets();
        const quint64 folds = disk.store().counters().folds;
        for (int i = 0; i < 10; ++i) {
            disk.commit(put(1, "k", "v"));
            disk.pass(std::chrono::milliseconds(100));
            disk.store().workNow();
        }
        disk.store().deliverNow();
        QCOMPARE(disk.store().counters().folds, folds);
    }

    void aLightLoadGetsNoFile()
    {
        JournalStore disk;
        for (int i = 0; i < 20; ++i) {
            disk.rest(10);
            disk.commit(put(1, "k", QByteArray(500, 'a')));
        }
        QVERIFY(!disk.hasSheetFile());
    }

    void theFileOfARareLoadGoesSoon()
    {
        JournalStore disk;
        for (int load = 0; load < 2; ++load) {
            disk.createSheets();
            disk.rest(20);
            QVERIFY(!disk.hasSheetFile());
            disk.rest(600);
        }
    }

    void theFileOfAReturningLoadGoesAfterALongRestAndWithTheClose()
    {
        JournalStore disk;
        disk.createSheets();
        disk.rest(60);
        disk.createSheets();
        disk.commit(put(1, "k", "a"));
        disk.rest(590);
        QVERIFY(disk.hasSheetFile());
        disk.rest(20);
        QVERIFY(!disk.hasSheetFile());
        disk.createSheets();
        disk.commit(put(1, "k", "b"));
        disk.close();
        QVERIFY(!disk.hasSheetFile());
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("b"));
    }

    void aTrickleDoesNotKeepTheFile()
    {
        JournalStore disk;
        disk.createSheets();
        for (int second = 0; second < 630; ++second) {
            disk.pass(std::chrono::seconds(1));
            disk.commit(put(1, "k", "v"));
        }
        QVERIFY(!disk.hasSheetFile());
    }

    void theFileOfAKilledProcessIsFoldedAndReplaced()
    {
        std::array<JournalStore, 2> disks;
        disks[0].createSheets();
        disks[0].commit(put(1, "k", "a"));
        disks[0].copyTo(disks[1]);
        for (int i = 0; i < 5; ++i)
            disks[1].commit(put(1, "without a pause", "v"));
        QCOMPARE(disks[1].store().counters().sheetsWritten, 0U);
        QVERIFY(!disks[1].hasSheetFile());
        disks[1].createSheets();
        QCOMPARE(durable(disks[1].store(), 1, "k"), Bytes("a"));
    }

    void theWriterWakesToDropTheFileWhenSpaceRunsShort()
    {
        JournalStore disk;
        disk.rest(5);
        disk.options().hasThread = true;
        disk.reopen();
        QVERIFY(writeUntilOnSheets(disk));
        disk.setFreeBytes(disk.options().reserveBytes + 1'000'000);
        QVERIFY(disk.writeAndSettle(put(1, "k", "v")));
        QVERIFY(disk.waitFor([&] { return !disk.hasSheetFile(); }));
    }

    void aKilledStoreOpensAndDeletesOnAVolumeThatOthersHaveFilled()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(qint64{48} << 20);
        if (!volume)
            QSKIP("This system does not let the test mount a volume.");
        JournalStore disk;
        disk.createSheets();
        const QByteArray value = noise(40'000);
        disk.commit(put(1, "k", value));
        JournalStore killed;
        killed.options().directory = volume->path() + u"/data"_s;
        killed.options().freeBytes = {};
        killed.rest(5); // for its reserve
        killed.close();
        QVERIFY(QFile::remove(killed.databasePath()));
        disk.copyTo(killed);
        QFile filler(volume->path() + u"/filler"_s);
        QVERIFY(filler.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        while (filler.write(QByteArray(4096, 'x')) == 4096) {
        }
        QCOMPARE(durable(killed.store(), 1, "k"), Bytes(value));
        killed.commit(removal(1, "k"));
        killed.rest(5);
        QVERIFY(!killed.hasSheetFile());
        QCOMPARE(killed.store().totals().objects, 1U);
    }

    void aFileThatMadeTheSpaceShortDoesNotComeBackAtOnce()
    {
        JournalStore disk;
        disk.createSheets();
        disk.setFreeBytes(disk.options().reserveBytes + 1'000'000);
        disk.commit(put(1, "k", "a"));
        disk.rest(5);
        disk.setFreeBytes(qint64{1} << 40);
        disk.commit(put(1, "k", QByteArray(2000, 'b')));
        QVERIFY(!disk.hasSheetFile());
        disk.rest(600);
        disk.createSheets();
    }

    void aStoreThatCannotCreateTheFileGoesOnWithoutIt()
    {
        JournalStore disk;
        disk.rest(5);
        QVERIFY(QDir().mkpath(disk.sheetPath()));
        for (const char letter : {'a', 'b'})
            disk.commit(put(1, "k", QByteArray(2000, letter)));
        QCOMPARE(disk.store().counters().sheetsWritten, 0U);
        disk.reopen();
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes(QByteArray(2000, 'b')));
    }
};

int main(int argc, char** argv)
{
    SmallVolume::prepareProcess();
    const QCoreApplication app(argc, argv);
    SheetsTest test;
    return QTest::qExec(&test, argc, argv);
}
#include "sheets_test.moc"
