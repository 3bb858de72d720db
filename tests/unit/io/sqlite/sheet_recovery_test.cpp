// SPDX-License-Identifier: GPL-3.0-or-later
// What an opening makes of a sheet file after a crash, a lost write, or damage.
#include "nodecore/io/sqlite/damage/rebuild.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "tests/unit/io/sqlite/journal_store.h"

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

using Harm = std::function<void(JournalStore&)>;

// Gives `killed` the values "a", "b" and "c" of one key, on sheets 1, 2 and 3.
void killAfterThreeRows(JournalStore& killed)
{
    JournalStore disk(killed.options().durability);
    disk.createSheets();
    for (const char* value : {"a", "b", "c"})
        disk.commit(put(1, "k", value));
    disk.copyTo(killed);
}

// Also SQLite's header of each page is lost. The sheets are in the order of their ids.
void zeroPages(JournalStore& disk, const QByteArray& sheetOnFirstPage, qsizetype pages)
{
    QFile file(disk.sheetPath());
    QVERIFY(file.open(QIODevice::ReadWrite));
    const qsizetype at = file.readAll().indexOf(sheetOnFirstPage);
    QVERIFY(at > 0 && file.seek(at / 4096 * 4096));
    QCOMPARE(file.write(QByteArray(pages * 4096, '\0')), pages * 4096);
}

QByteArray blank(sheets::RowId id)
{
    return sheets::encodeSheet(id, {}, {});
}

} // namespace

class SheetRecoveryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRowThatLacksAPartIsDropped_data()
    {
        QTest::addColumn<int>("id");
        QTest::newRow("the first") << 2;
        QTest::newRow("a middle one") << 3;
        QTest::newRow("the last") << 4;
    }
    void aRowThatLacksAPartIsDropped()
    {
        QFETCH(int, id);
        std::array<JournalStore, 2> disks;
        disks[0].createSheets();
        disks[0].commit(put(1, "k", "a"));
        disks[0].commit(put(1, "k", QByteArray(10'000, 'b')));
        disks[0].copyTo(disks[1]);
        disks[1].blankSheet(id);
        QCOMPARE(durable(disks[1].store(), 1, "k"), Bytes("a"));
        QVERIFY(disks[1].store().holdsAllAcknowledged());
    }

    void aBrokenLastSheetMayHaveBeenAcknowledged()
    {
        JournalStore disk;
        killAfterThreeRows(disk);
        disk.sqlOnSheets(u"UPDATE sheets SET bytes = zeroblob(length(bytes)) WHERE id = 3"_s);
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("b"));
        QCOMPARE(disk.store().openingReport().doubt, OpeningReport::Doubt::BrokenSheets);
        disk.reopen();
        QVERIFY(!disk.store().holdsAllAcknowledged());
    }

    void aLostPageThatHeldNoRowDoesNotStopTheOpening()
    {
        JournalStore disk;
        killAfterThreeRows(disk);
        zeroPages(disk, blank(4), 1);
        zeroPages(disk, blank(JournalStore::sheetCount), 1);
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("c"));
        QVERIFY(!disk.store().holdsAllAcknowledged());
    }

    void aDamagedWordIsCorrected()
    {
        JournalStore disk;
        killAfterThreeRows(disk);
        for (const int id : {1, 2, 3}) {
            QByteArray sheet =
                disk.sqlOnSheets(u"SELECT bytes FROM sheets WHERE id = %1"_s.arg(id)).toByteArray();
            disk.setSheet(id, sheet.replace(qsizetype{16} * id, 3, "bad"));
        }
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("c"));
        QVERIFY(disk.store().holdsAllAcknowledged());
    }

    void aSyncedRowThatTheDiskHasLostIsNoticed_data()
    {
        QTest::addColumn<int>("id");
        QTest::newRow("the first") << 1;
        QTest::newRow("a later one") << 2;
    }
    void aSyncedRowThatTheDiskHasLostIsNoticed()
    {
        QFETCH(int, id);
        JournalStore disk;
        killAfterThreeRows(disk);
        disk.blankSheet(id);
        QVERIFY(disk.isRefusedAsDamaged());
    }

    void aRebuildTakesEveryRowThatCanBeRead_data()
    {
        QTest::addColumn<Harm>("harm");
        QTest::addColumn<int>("lostKey");
        QTest::newRow("the first row") << Harm([](JournalStore& disk) { disk.blankSheet(1); }) << 1;
        QTest::newRow("a later row") << Harm([](JournalStore& disk) { disk.blankSheet(3); }) << 3;
        QTest::newRow("many pages") << Harm([](JournalStore& disk) { zeroPages(disk, blank(10), 20); }) << 0;
        QTest::newRow("the file's end")
            << Harm([](JournalStore& disk) { QFile::resize(disk.sheetPath(), qint64{16} * 4096); }) << 0;
    }
    void aRebuildTakesEveryRowThatCanBeRead()
    {
        QFETCH(Harm, harm);
        QFETCH(int, lostKey);
        constexpr int keys = 5;
        std::array<JournalStore, 2> disks;
        disks[0].createSheets();
        for (int id = 1; id <= keys; ++id)
            disks[0].commit(put(1, QByteArray::number(id), "v"));
        disks[0].commit(put(2, "load", "replaced"));
        disks[0].copyTo(disks[1]);
        harm(disks[1]);
        QVERIFY(disks[1].isRefusedAsDamaged());
        QVERIFY(rebuildStore(disks[1].options(),
                             {.isForced = true, .hasOtherReplicas = [](Store&) { return false; }}));
        for (int id = 1; id <= keys; ++id)
            QCOMPARE(durable(disks[1].store(), 1, QByteArray::number(id)).has_value(), id != lostKey);
        QCOMPARE(durable(disks[1].store(), 2, "load"), Bytes("replaced"));
        QVERIFY(disks[1].store().hasLostWrites());
    }

    void aRowInTheMainDatabaseProvesTheSheetsBeforeIt()
    {
        std::array<JournalStore, 2> disks;
        disks[0].createSheets();
        disks[0].commit(put(1, "k", "a"));
        disks[0].commit(put(1, "long", QByteArray(JournalStore::mostBacklog * sheets::partBytes, 'b')));
        disks[0].copyTo(disks[1]);
        disks[1].blankSheet(1);
        QVERIFY(disks[1].isRefusedAsDamaged());
    }

    void aRelaxedJournalEndsAtItsFirstGapForGood()
    {
        JournalStore disk(Durability::Relaxed);
        killAfterThreeRows(disk);
        disk.blankSheet(2);
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("a"));
        QVERIFY(!disk.store().holdsAllAcknowledged());
        disk.commit(put(1, "k", "takes the number of b"));
        JournalStore killedAgain;
        disk.copyTo(killedAgain);
        QCOMPARE(durable(killedAgain.store(), 1, "k"), Bytes("takes the number of b"));
    }

    // After a failed sync, the kernel returns the sheet until the machine restarts.
    void aRowThatWasServedSurvivesTheLossOfItsSheet()
    {
        JournalStore disk;
        killAfterThreeRows(disk);
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("c"));
        JournalStore killedAgain;
        disk.copyTo(killedAgain);
        killedAgain.blankSheet(3);
        QCOMPARE(durable(killedAgain.store(), 1, "k"), Bytes("c"));
    }

    // Only a side table changes, so no slot's summary has the last number.
    void numbersGoOnAfterTheMark()
    {
        const auto note = [](const char* text) {
            WriteBatch batch;
            batch.put(SideTable::Meta, "note", text);
            return batch;
        };
        std::array<JournalStore, 3> disks;
        disks[0].createSheets();
        disks[0].commit(note("a"));
        disks[0].rest(5);
        disks[0].copyTo(disks[1]);
        disks[1].commit(note("b"));
        disks[1].copyTo(disks[2]);
        QCOMPARE(disks[2].store().side(SideTable::Meta, "note").value(), Bytes("b"));
    }

    void aFileWithoutAMarkMeansNothing()
    {
        JournalStore disk;
        killAfterThreeRows(disk);
        const QString kept = disk.path(u"kept"_s);
        QVERIFY(QFile::copy(disk.sheetPath(), kept));
        disk.commit(put(1, "k", "d"));
        disk.close();
        QVERIFY(QFile::rename(kept, disk.sheetPath()));
        disk.rest(1);
        QVERIFY(!disk.hasSheetFile());
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("d"));
    }

    void aStoreThatHasLostAPartDoesNotOpen_data()
    {
        QTest::addColumn<Harm>("harm");
        QTest::newRow("the file") << Harm([](JournalStore& disk) { QFile::remove(disk.sheetPath()); });
        QTest::newRow("its content") << Harm([](JournalStore& disk) { QFile::resize(disk.sheetPath(), 0); });
        QTest::newRow("its end") << Harm([](JournalStore& disk) { QFile::resize(disk.sheetPath(), 16384); });
        QTest::newRow("many pages") << Harm([](JournalStore& disk) { zeroPages(disk, blank(4), 20); });
        QTest::newRow("its own file for another") << Harm([](JournalStore& disk) {
            JournalStore other;
            killAfterThreeRows(other);
            QVERIFY(QFile::remove(disk.sheetPath()) && QFile::copy(other.sheetPath(), disk.sheetPath()));
        });
        QTest::newRow("the mark's seal")
            << Harm([](JournalStore& disk) { disk.sql(u"UPDATE sheets SET bytes = zeroblob(40)"_s); });
        QTest::newRow("the main database") << Harm([](JournalStore& disk) {
            QFile::remove(disk.databasePath());
            QFile::remove(disk.databasePath() + u"-wal"_s);
        });
    }
    void aStoreThatHasLostAPartDoesNotOpen()
    {
        QFETCH(Harm, harm);
        JournalStore disk;
        killAfterThreeRows(disk);
        harm(disk);
        QVERIFY(disk.isRefusedAsDamaged());
    }

    void aStoreThatIsSetAsideTakesItsSheetsAlong()
    {
        JournalStore disk;
        killAfterThreeRows(disk);
        const Result<QString> aside = setStoreAside(disk.directory());
        QVERIFY(aside && !disk.hasSheetFile());
        disk.options().directory = *aside;
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("c"));
    }
};

QTEST_GUILESS_MAIN(SheetRecoveryTest)
#include "sheet_recovery_test.moc"
