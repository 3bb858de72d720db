// SPDX-License-Identifier: GPL-3.0-or-later
// The journal's rows on sheets.
#include "nodecore/io/sqlite/segments/seal.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QDir>
#include <QFileInfo>

#include <atomic>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

// Folds only when it rests, or after many commits.
class JournalStore : public SteppedStore {
public:
    JournalStore()
    {
        options().foldBytes = 100'000;
        options().freeBytes = [free = m_freeBytes] { return free->load(); };
    }
    void setFreeBytes(qint64 bytes) { *m_freeBytes = bytes; }

    void commit(WriteBatch batch)
    {
        store().write(std::move(batch), [](const Result<void>& done) { QVERIFY(done); });
        store().workNow();
        store().deliverNow();
        QCOMPARE(store().pending(), size_t{0});
    }
    void commitOnTwoSheets(char letter) { commit(put(1, "k", QByteArray(6000, letter))); }

    quint64 sheetCount() { return sheets::tableOn(*reader()).lastId().value(); }
    QByteArray sheet(sheets::RowId id) { return sheets::tableOn(*reader()).read(id).value(); }
    void setSheet(sheets::RowId id, const QByteArray& bytes)
    {
        sql(u"UPDATE sheets SET bytes = x'%1' WHERE id = %2"_s.arg(QLatin1String(bytes.toHex())).arg(id));
    }
    bool isRefusedAsDamaged()
    {
        const auto opened = SqliteStore::open(options());
        return !opened && opened.error().code == ErrorCode::Damaged;
    }
    // Gives the other store, which must not have been opened, the files that a kill would leave now.
    void copyTo(JournalStore& other)
    {
        QVERIFY(QDir().mkpath(other.options().directory));
        for (const QString& suffix : {u""_s, u"-wal"_s})
            QVERIFY(QFile::copy(databasePath() + suffix, other.databasePath() + suffix));
    }

private:
    std::unique_ptr<Connection> reader()
    {
        return Connection::open(databasePath(), Connection::Access::ReadOnly).value();
    }

    std::shared_ptr<std::atomic<qint64>> m_freeBytes = std::make_shared<std::atomic<qint64>>(qint64{1} << 40);
};

} // namespace

class SheetsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aCommitOnFreeSheetsLogsOnlyThese()
    {
        JournalStore disk;
        disk.rest(5);
        disk.commitOnTwoSheets('a');
        disk.rest(5);
        const auto logBytes = [&disk] { return QFileInfo(disk.databasePath() + u"-wal"_s).size(); };
        const qint64 before = logBytes();
        disk.commitOnTwoSheets('b');
        QCOMPARE(logBytes() - before, 2 * (24 + 4096));
        QCOMPARE(disk.sheetCount(), 2U);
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
        QMap<QByteArray, QByteArray> model;
        auto disk = std::make_unique<JournalStore>();
        bool hasReused = false;
        for (int step = 0; step < 120; ++step) {
            const std::array<qsizetype, 6> sizes{10, 10, 2500, sheets::partBytes - 30, 20'000, 70'000};
            const QByteArray key = QByteArray::number(random() % 12);
            const qsizetype size = sizes.at(random() % sizes.size());
            model[key] = QByteArray::number(step).leftJustified(size + step % 30);
            disk->commit(put(1, key, model[key]));
            disk->rest(random() % 8 == 0 ? 1 + step % 12 : 0);
            auto restarted = std::make_unique<JournalStore>();
            disk->copyTo(*restarted);
            for (const auto& [name, value] : model.asKeyValueRange())
                QCOMPARE(durable(restarted->store(), 1, name), Bytes(value));
            QVERIFY(summariesMatch(restarted->store()));
            QVERIFY(disk->sheetCount() < 100);
            hasReused = hasReused || disk->store().counters().reusedSheets > 0;
            if (random() % 20 == 0)
                disk = std::move(restarted);
        }
        QVERIFY(hasReused);
    }

    // Only a side table changes, so no slot's summary has the last number.
    void numbersGoOnAfterTheMark()
    {
        const auto note = [](char letter) {
            WriteBatch batch;
            batch.put(SideTable::Meta, "note", QByteArray(3000, letter));
            return batch;
        };
        std::array<JournalStore, 3> disks;
        disks[0].rest(5);
        disks[0].commit(note('a'));
        disks[0].rest(5);
        disks[0].copyTo(disks[1]);
        disks[1].commit(note('b'));
        disks[1].copyTo(disks[2]);
        QCOMPARE(disks[2].store().side(SideTable::Meta, "note").value(), Bytes(QByteArray(3000, 'b')));
    }

    void aStoreThatTheLastReleaseMayOpenHasNone()
    {
        JournalStore disk;
        disk.options().allowsSegments = false;
        disk.rest(5);
        disk.commitOnTwoSheets('a');
        QCOMPARE(disk.sheetCount(), 0U);
    }

    void theyGoAfterALongRestAndWithTheClose()
    {
        JournalStore disk;
        disk.rest(5);
        disk.commitOnTwoSheets('a');
        disk.rest(590);
        QCOMPARE(disk.sheetCount(), 2U);
        disk.rest(20);
        QCOMPARE(disk.sheetCount(), 0U);
        disk.commitOnTwoSheets('b');
        QCOMPARE(disk.sheetCount(), 2U);
        QCOMPARE(disk.sql(u"SELECT count(*) FROM sheets"_s).toInt(), 0);
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes(QByteArray(6000, 'b')));
    }

    void theyGoInStepsAndMayComeBackBetweenThese()
    {
        JournalStore disk;
        disk.options().stepBytes = 16'000;
        disk.rest(5);
        disk.commit(put(1, "k", QByteArray(40'000, 'a')));
        disk.rest(599);
        QCOMPARE(disk.sheetCount(), 10U);
        disk.rest(1);
        QCOMPARE(disk.sheetCount(), 6U);
        disk.commit(put(1, "k", QByteArray(30'000, 'b')));
        QCOMPARE(disk.sheetCount(), 8U);
        JournalStore restarted;
        disk.copyTo(restarted);
        QCOMPARE(durable(restarted.store(), 1, "k"), Bytes(QByteArray(30'000, 'b')));
    }

    void theWriterWakesToDropThemWhenSpaceRunsShort()
    {
        JournalStore disk;
        disk.rest(5);
        disk.options().hasThread = true;
        disk.reopen();
        QVERIFY(disk.writeAndSettle(put(1, "a", QByteArray(6000, 'a'))));
        QCOMPARE(disk.sheetCount(), 2U);
        disk.setFreeBytes(disk.options().reserveBytes + 1'000'000);
        QVERIFY(disk.writeAndSettle(put(1, "b", QByteArray(6000, 'b'))));
        QTRY_COMPARE_WITH_TIMEOUT(disk.sheetCount(), 0U, 30'000);
    }

    void aWriteThatTheDiskHasLostIsNoticed_data()
    {
        QTest::addColumn<int>("id");
        QTest::newRow("the mark") << 0;
        QTest::newRow("the first row") << 1;
        QTest::newRow("a later row") << 2;
    }
    void aWriteThatTheDiskHasLostIsNoticed()
    {
        QFETCH(int, id);
        JournalStore disk;
        const auto fillThreeSheets = [&disk] {
            disk.rest(5);
            for (const char letter : {'a', 'b', 'c'})
                disk.commit(put(1, "k", QByteArray(3000, letter)));
        };
        fillThreeSheets();
        const QByteArray stale = disk.sheet(id);
        fillThreeSheets();
        JournalStore restarted;
        disk.copyTo(restarted);
        restarted.setSheet(id, stale);
        QVERIFY(restarted.isRefusedAsDamaged());
    }

    void aDamagedNumberIsCorrected()
    {
        JournalStore disk;
        disk.rest(5);
        disk.commitOnTwoSheets('a');
        JournalStore restarted;
        disk.copyTo(restarted);
        for (const sheets::RowId id : {0, 1, 2})
            restarted.setSheet(id, disk.sheet(id).replace(segments::sealBytes, 3, "bad"));
        QCOMPARE(durable(restarted.store(), 1, "k"), Bytes(QByteArray(6000, 'a')));
    }

    void aStoreThatHasLostAPartDoesNotOpen_data()
    {
        QTest::addColumn<QString>("harm");
        QTest::newRow("the mark") << u"DELETE FROM sheets WHERE id = 0"_s;
        QTest::newRow("the mark's seal") << u"UPDATE sheets SET bytes = zeroblob(24) WHERE id = 0"_s;
        QTest::newRow("the first part") << u"DELETE FROM sheets WHERE id = 1"_s;
        QTest::newRow("the last part") << u"DELETE FROM sheets WHERE id = 2"_s;
        QTest::newRow("a seal") << u"UPDATE sheets SET bytes = zeroblob(length(bytes)) WHERE id = 2"_s;
        QTest::newRow("an end") << u"UPDATE sheets SET bytes = substr(bytes, 1, 99) WHERE id = 1"_s;
    }
    void aStoreThatHasLostAPartDoesNotOpen()
    {
        QFETCH(QString, harm);
        JournalStore disk;
        disk.rest(5);
        disk.commitOnTwoSheets('a');
        JournalStore restarted;
        disk.copyTo(restarted);
        restarted.sql(harm);
        QVERIFY(restarted.isRefusedAsDamaged());
    }
};

QTEST_GUILESS_MAIN(SheetsTest)
#include "sheets_test.moc"
