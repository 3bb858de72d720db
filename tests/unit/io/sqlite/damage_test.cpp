// SPDX-License-Identifier: GPL-3.0-or-later
// Damage that SQLite does not notice is found by the witnesses of a store, and a rebuild saves what is left.
#include "nodecore/io/sqlite/damage/rebuild.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/tables/journal_codec.h"
#include "tests/unit/io/sqlite/journal_store.h"

#include <QDir>
#include <QFile>
#include <QTest>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

using Files = QMap<QString, QByteArray>;

// Reading the database of an open store releases SQLite's locks, which no other process asks for here.
Files filesOf(const JournalStore& disk)
{
    Files files;
    for (const QString& name : QDir(disk.directory()).entryList(QDir::Files)) {
        QFile file(disk.path(name));
        if (file.open(QIODevice::ReadOnly))
            files.insert(name, file.readAll());
    }
    return files;
}

void lay(const Files& files, const JournalStore& disk)
{
    QVERIFY(QDir().mkpath(disk.directory()));
    for (auto each = files.begin(); each != files.end(); ++each) {
        QFile file(disk.path(each.key()));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(*each) == each->size());
    }
}

void flipIn(QByteArray& bytes, const QByteArray& needle)
{
    QVERIFY(bytes.contains(needle));
    QByteArray flipped = needle;
    flipped[0] = static_cast<char>(flipped[0] ^ 1);
    bytes.replace(needle, flipped);
}

WriteBatch sideEntry(SideTable table, const QByteArray& name, const QByteArray& bytes)
{
    WriteBatch batch;
    batch.put(table, name, bytes);
    return batch;
}

WriteBatch newActor()
{
    return sideEntry(SideTable::Meta, actorEntryName.toByteArray(), "12345678");
}

RebuildRules withReplicas()
{
    return {.hasOtherReplicas = [](Store&) { return true; }};
}

RebuildRules asOnlyCopy()
{
    return {.hasOtherReplicas = [](Store&) { return false; }};
}

RebuildRules byForce(RebuildRules rules = asOnlyCopy())
{
    rules.isForced = true;
    return rules;
}

const QString database = u"ringmaster.db"_s;
const QString wal = u"ringmaster.db-wal"_s;
const QString sheetFile = u"ringmaster.db-sheets"_s;
const QString commitMark = u"store.commit"_s;

} // namespace

class DamageTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aKilledStoreKnowsWhetherItHasLostCommits_data()
    {
        QTest::addColumn<bool>("onSheets");
        QTest::addColumn<Harm>("harm");
        QTest::addColumn<bool>("isLost");
        const auto row = [](const char* name, bool onSheets, bool isLost, const Harm& harm) {
            QTest::newRow(name) << onSheets << harm << isLost;
        };
        row("no harm", false, false, [](Files&, const Files&) {});
        row("no harm to sheets", true, false, [](Files&, const Files&) {});
        row("a bit of the log", false, true,
            [](Files& now, const Files&) { flipIn(now[wal], "the newest"); });
        row("a log that is cut short", false, true,
            [](Files& now, const Files&) { now[wal].truncate(now[wal].indexOf("the newest")); });
        row("older sheets", true, true,
            [](Files& now, const Files& older) { now[sheetFile] = older[sheetFile]; });
        row("an older mark", false, false,
            [](Files& now, const Files& older) { now[commitMark] = older[commitMark]; });
        row("a bit of the mark", false, false, [](Files& now, const Files&) { now[commitMark][16] ^= 1; });
        row("an empty mark", false, false, [](Files& now, const Files&) { now[commitMark].clear(); });
    }
    void aKilledStoreKnowsWhetherItHasLostCommits()
    {
        QFETCH(const bool, onSheets);
        QFETCH(const Harm, harm);
        QFETCH(const bool, isLost);
        for (const Durability durability : {Durability::Fsync, Durability::Relaxed}) {
            JournalStore running(durability);
            running.commit(newActor());
            if (onSheets)
                running.createSheets();
            running.commit(put(1, "k", "the oldest"));
            const Files older = filesOf(running);
            running.commit(put(1, "k", "the newest"));
            Files now = filesOf(running);
            harm(now, older);
            JournalStore killed;
            lay(now, killed);
            QCOMPARE(durable(killed.store(), 1, "k"), Bytes(isLost ? "the oldest" : "the newest"));
            QCOMPARE(killed.store().hasLostWrites(), isLost);
            QCOMPARE(killed.store().holdsAllAcknowledged(), !isLost);
        }
    }

    void aLossIsReportedUntilThereIsANewActor()
    {
        JournalStore disk;
        disk.commit(newActor());
        disk.rest(5);
        disk.close();
        disk.commit(put(1, "k", "old"));
        const Files older = filesOf(disk);
        disk.commit(put(1, "k", "new"));
        disk.close();
        lay({{database, older[database]}, {wal, older[wal]}}, disk);
        for (int opening = 0; opening < 2; ++opening) {
            QVERIFY(disk.store().isContinuation() && disk.store().hasLostWrites());
            disk.commit(put(2, "other", "v"));
            disk.close();
        }
        disk.commit(newActor());
        disk.reopen();
        QVERIFY(!disk.store().hasLostWrites() && disk.store().holdsAllAcknowledged());
    }

    void anEmptiedLogIsNoticedAlthoughItTookTheStampAlong()
    {
        JournalStore running;
        running.commit(newActor());
        running.close();
        const Files closed = filesOf(running);
        running.commit(put(1, "k", "v"));
        Files now = filesOf(running);
        now[database] = closed[database];
        now[wal].clear();
        JournalStore killed;
        lay(now, killed);
        QVERIFY(killed.store().hasLostWrites());
    }

    void aFoldOfSideEntriesKeepsTheNumberOfItsRow()
    {
        JournalStore disk;
        disk.commit(newActor());
        disk.commit(sideEntry(SideTable::Votes, "lock", "a vote"));
        disk.reopen();
        QVERIFY(!disk.store().hasLostWrites());
    }

    void theWitnessesOfAnEarlierOpeningAccuseNoStore()
    {
        JournalStore disk;
        fill(disk);
        // What a release without witnesses does.
        disk.sql(u"UPDATE records SET bytes = x'01' WHERE name IN (CAST('identity' AS BLOB), "
                 "CAST('members' AS BLOB))"_s);
        disk.sql(u"UPDATE slots SET seq = 1"_s);
        for (int opening = 0; opening < 2; ++opening) {
            QVERIFY(!disk.store().hasLostWrites());
            disk.commit(newActor());
            disk.close();
        }
    }

    void aFlippedBitInAJournalRowIsFoundUnlessItIsInAValue()
    {
        const Change change{.area = 7, .name = "key", .next = {true, true, "value"}, .delta = {1, 1, 99}};
        JournalEncoder encoder;
        encoder.add(change);
        const QByteArray row = encoder.take();
        for (qsizetype bit = 0; bit < 8 * (row.size() - JournalEncoder::emptyRowBytes + 1); ++bit) {
            QByteArray flipped = row;
            flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ (1 << bit % 8));
            Result<std::vector<Change>> read = decodeJournalRow(flipped);
            if (!read)
                continue;
            read->front().next.bytes = change.next.bytes;
            QVERIFY2(*read == std::vector{change}, QByteArray::number(bit));
        }
    }

    void dataWithoutAChecksumOfItsOwnIsGuarded_data()
    {
        QTest::addColumn<QString>("harm");
        QTest::addColumn<bool>("canBeRebuilt");
        QTest::addColumn<bool>("isComplete");
        QTest::newRow("the member table")
            << u"UPDATE records SET bytes = x'00' WHERE name = CAST('members' AS BLOB)"_s << false << false;
        QTest::newRow("a vote") << u"DELETE FROM records WHERE name = CAST('lock' AS BLOB)"_s << true
                                << false;
        QTest::newRow("a hint") << u"DELETE FROM records WHERE name = CAST('hint' AS BLOB)"_s << true
                                << false;
        QTest::newRow("a summary") << u"UPDATE slots SET summaries = zeroblob(length(summaries))"_s << true
                                   << true;
    }
    void dataWithoutAChecksumOfItsOwnIsGuarded()
    {
        QFETCH(const QString, harm);
        QFETCH(const bool, canBeRebuilt);
        QFETCH(const bool, isComplete);
        JournalStore disk;
        fill(disk);
        disk.sql(harm);
        QVERIFY(disk.isRefusedAsDamaged());
        QCOMPARE(rebuildStore(disk.options(), isComplete ? asOnlyCopy() : withReplicas()).has_value(),
                 canBeRebuilt);
        if (!canBeRebuilt)
            QVERIFY(!rebuildStore(disk.options(), byForce(withReplicas())) && disk.isRefusedAsDamaged() &&
                    rebuildStore(disk.options(), byForce()));
        QCOMPARE(disk.store().totals().objects, quint64{filledKeys});
        QCOMPARE(disk.store().hasLostWrites(), !isComplete);
    }

    void aRebuildKeepsEveryRecordThatCanBeRead()
    {
        JournalStore disk;
        fill(disk);
        disk.options().foldBytes = 0;
        damageNewerVersion(disk);
        QVERIFY(!disk.store().health().damage.isEmpty());
        disk.commit(removal(7, "key7"));
        disk.close();
        QVERIFY(!rebuildStore(disk.options(), asOnlyCopy()));

        const Result<RebuiltStore> rebuilt = rebuildStore(disk.options(), withReplicas());
        QVERIFY(rebuilt && QFile::exists(StorePaths(rebuilt->setAsideFolder).database));
        QVERIFY(unmergedStoresIn(disk.directory()).empty());
        SqliteStore& store = disk.store();
        QVERIFY(store.health().damage.isEmpty() && store.hasLostWrites() && !store.isContinuation());
        QCOMPARE(durable(store, 100, "k"), std::nullopt); // and not the older version
        QCOMPARE(durable(store, 7, "key7"), std::nullopt);
        QCOMPARE(scanAll(store).value().size(), size_t{filledKeys - 1});
        QCOMPARE(store.side(SideTable::Votes, "lock").value(), Bytes("a vote"));
    }

    void damageToTheIndexByKeyCostsOnlyThatIndex_data()
    {
        QTest::addColumn<QString>("harm");
        QTest::newRow("a stripe") << u"DELETE FROM manifest WHERE id = 69"_s;
        QTest::newRow("a segment") << u"DELETE FROM blocks WHERE id = (SELECT max(id) - 1 FROM blocks)"_s;
    }
    void damageToTheIndexByKeyCostsOnlyThatIndex()
    {
        QFETCH(const QString, harm);
        JournalStore disk;
        disk.options().foldBytes = 0;
        disk.fold(put(1, "k", "v"));
        disk.rest();
        disk.fold(indexRowsNamed({"k"}));
        disk.sql(harm);
        const auto opened = SqliteStore::open(disk.options());
        QVERIFY(!opened && opened.error().code == ErrorCode::Damaged);
        QVERIFY(rebuildStore(disk.options(), asOnlyCopy()).value().isComplete);
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes("v"));
        QVERIFY(disk.store().durableSide(SideTable::Index).value().empty());
    }

    void aLostIndexCostsItsSegmentAndTheOlderRunsOfItsStripe()
    {
        JournalStore disk;
        disk.options().foldBytes = 0;
        disk.fold(put(1, "k", "old"));
        disk.fold(put(1, "k", "new")); // its index is row 3
        disk.fold(put(0, "of a newer run", "v"));
        disk.fold(put(60'000, "of another stripe", "v"));
        disk.sql(u"UPDATE blocks SET bytes = zeroblob(60) WHERE id = 3"_s);
        QVERIFY(disk.isRefusedAsDamaged() && rebuildStore(disk.options(), withReplicas()));
        QCOMPARE(durable(disk.store(), 1, "k"), std::nullopt);
        QVERIFY(durable(disk.store(), 0, "of a newer run") &&
                durable(disk.store(), 60'000, "of another stripe"));
    }

    void aFileThatIsCutShortKeepsItsOtherRecords()
    {
        JournalStore disk;
        fill(disk);
        disk.commit(put(60'000, "large", noise(400'000)));
        disk.close();
        QVERIFY(QFile::resize(disk.databasePath(), QFile(disk.databasePath()).size() - 8192));
        QVERIFY(disk.isRefusedAsDamaged() && rebuildStore(disk.options(), byForce()));
        QVERIFY(durable(disk.store(), 7, "key7") && disk.store().hasLostWrites());
    }

    // As if the page of the row were an older one.
    void aRebuildBringsNoDeletedValueBack()
    {
        JournalStore disk;
        fill(disk);
        disk.commit(removal(7, "key7"));
        disk.sql(u"INSERT INTO records VALUES(7, CAST('key7' AS BLOB), 1, x'01')"_s);
        QCOMPARE(rebuildStore(disk.options(), withReplicas()).error().code, ErrorCode::Damaged);
    }

    void aRebuildWithoutRoomChangesNothing()
    {
        JournalStore disk;
        fill(disk);
        disk.close();
        const QByteArray before = filesOf(disk)[database];
        disk.setFreeBytes(qint64{20} << 20);
        QCOMPARE(rebuildStore(disk.options(), withReplicas()).error().code, ErrorCode::ReadOnly);
        QCOMPARE(filesOf(disk)[database], before);
        QVERIFY(disk.store().isContinuation() && disk.store().holdsAllAcknowledged());
    }

    void aNewDatabaseCountsOnlyOnceTheDamagedOneIsSetAside()
    {
        JournalStore disk;
        fill(disk);
        disk.close();
        lay({{u"ringmaster.db.rebuilt"_s, "of a rebuild that was interrupted"}}, disk);
        QCOMPARE(disk.store().totals().objects, quint64{filledKeys});
        QVERIFY(!QFile::exists(StorePaths(disk.directory()).rebuilt));
    }

    void aCopyWithoutItsSheetsIsRebuiltOnlyByForce()
    {
        JournalStore running;
        running.createSheets();
        running.commit(put(1, "on a sheet", "v"));
        running.commit(put(1, "long", QByteArray(JournalStore::mostBacklog * sheets::partBytes, 'b')));
        const Files files = filesOf(running);
        JournalStore copy;
        lay({{database, files[database]}, {wal, files[wal]}}, copy);
        QVERIFY(copy.isRefusedAsDamaged() && lacksItsSheetFile(copy.directory()));
        QVERIFY(!rebuildStore(copy.options(), withReplicas()));
        QVERIFY(rebuildStore(copy.options(), byForce()));
        QVERIFY(durable(copy.store(), 2, "load") && durable(copy.store(), 1, "long"));
        QCOMPARE(copy.store().totals().objects, quint64{2});
        QVERIFY(copy.store().hasLostWrites());
    }

private:
    using Harm = std::function<void(Files& now, const Files& older)>;
    static constexpr int filledKeys = 500;

    static void fill(JournalStore& disk)
    {
        disk.commit(newActor());
        disk.commit(sideEntry(SideTable::Meta, "members", "n1, n2, n3"));
        disk.commit(sideEntry(SideTable::Hints, "hint", "for n3"));
        disk.commit(sideEntry(SideTable::Votes, "lock", "a vote"));
        disk.commit(many("key", filledKeys, QByteArray(100, 'v')));
        disk.rest();
    }
};

QTEST_GUILESS_MAIN(DamageTest)
#include "damage_test.moc"
