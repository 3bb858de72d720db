// SPDX-License-Identifier: GPL-3.0-or-later
// Segments and their merges, step by step on a store without a thread.
#include "nodecore/io/sqlite/segments/key_filter.h"
#include "nodecore/io/sqlite/segments/seal.h"
#include "nodecore/io/sqlite/tables/journal_codec.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <map>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

using Model = std::map<std::pair<int, QByteArray>, QByteArray>;

WriteBatch randomChanges(std::mt19937& random, Model& model)
{
    WriteBatch batch;
    for (auto left = 1 + random() % (random() % 20 == 0 ? 800 : 20); left > 0; --left) {
        const auto number = static_cast<int>(random() % 3000);
        const Slot slot{static_cast<quint16>(1020 + number % 6)}; // two stripes
        const QByteArray key =
            QByteArray::number(number).rightJustified(number % 500 == 0 ? Key::maxBytes : 1);
        if (random() % 4 == 0) {
            batch.removeObject(slot, keyOf(key));
            model.erase({slot.value, key});
        } else {
            const QByteArray value(random() % (random() % 30 == 0 ? 3000 : 200), static_cast<char>(random()));
            batch.putObject(slot, keyOf(key), value, true);
            model[{slot.value, key}] = value;
        }
    }
    return batch;
}

void compareWith(const Model& model, Store& store)
{
    Model found;
    for (const auto records = scanAll(store); const ObjectRecord& record : records.value())
        QVERIFY(found.insert({{record.slot.value, record.key.bytes()}, record.bytes}).second);
    QVERIFY(found == model);
    for (int number = 1; number < 3000; number += 13) {
        const std::pair place{1020 + number % 6, QByteArray::number(number)};
        QCOMPARE(durable(store, place.first, place.second),
                 model.contains(place) ? Bytes(model.at(place)) : Bytes());
    }
}

} // namespace

class SegmentsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSealCorrectsAnyOneByteAndRefusesMore()
    {
        const QByteArray content = "the names of some records, of an odd length";
        const QByteArray sound = segments::sealed(content, 7);
        QVERIFY(!segments::unsealed(sound, 8));
        for (qsizetype at = 0; at < sound.size(); ++at) {
            QByteArray damaged = sound;
            damaged[at] = static_cast<char>(~damaged[at]);
            QCOMPARE(segments::unsealed(damaged, 7), Bytes(content));
            damaged[(at + 20) % 32 + 16] ^= 1;
            QVERIFY(segments::unsealed(damaged, 7).value_or(content) == content);
            QVERIFY(!segments::unsealed(sound.first(at), 7));
        }
    }

    void aFilterKnowsItsKeysAndFewOthers()
    {
        std::vector<quint64> hashes(101'000);
        for (int i = 0; quint64 & hash : hashes)
            hash = segments::filterHashOf({1, QByteArray::number(i++)});
        const QByteArray filter = segments::filterOf(std::span(hashes).first(1000));
        const auto isKnown = [&filter](quint64 hash) { return segments::mayContain(filter, hash); };
        QVERIFY(std::all_of(hashes.begin(), hashes.begin() + 1000, isKnown));
        QVERIFY(std::count_if(hashes.begin() + 1000, hashes.end(), isKnown) < 100);
    }

    void theLargestInlineRecordHidesNoOther()
    {
        const QByteArray key(Key::maxBytes, 'k');
        const QByteArray value = noise(segments::maxInlineBytes);
        SteppedStore disk;
        WriteBatch batch = put(1, key, value);
        batch.putObject(Slot{2}, keyOf("next"), "v", true);
        disk.fold(std::move(batch));
        disk.reopen();
        QCOMPARE(durable(disk.store(), 1, key), Bytes(value));
        QCOMPARE(durable(disk.store(), 2, "next"), Bytes("v"));
    }

    void aBlockTakesASecondPageOnlyToSaveSpace_data()
    {
        QTest::addColumn<int>("valueBytes");
        QTest::addColumn<int>("records");
        QTest::newRow("small records fill one page") << 150 << 28;
        QTest::newRow("large records fill one page") << 890 << 5;
        QTest::newRow("large records would waste a tenth of it") << 1000 << 8;
    }
    void aBlockTakesASecondPageOnlyToSaveSpace()
    {
        QFETCH(const int, valueBytes);
        const QByteArray name = "name";
        const Value value{.present = true, .live = true, .bytes = QByteArray(valueBytes, 'v')};
        const segments::Entry entry = segments::Entry::of({1, name}, value);
        int added = 0;
        for (segments::BlockBuilder block; block.hasRoomFor(entry); ++added)
            block.add(entry);
        QTEST(added, "records");
    }

    void neighboursAreReadFromOneCopyOfTheirBlock()
    {
        SteppedStore disk;
        disk.fold(many("k", 50, "v"));
        disk.reopen();
        QCOMPARE(durable(disk.store(), 1, "k1"), Bytes("v"));
        const auto other = Connection::open(disk.databasePath(), Connection::Access::ReadWrite).value();
        QVERIFY(other->execute(u"DELETE FROM blocks"_s));
        QCOMPARE(durable(disk.store(), 2, "k2"), Bytes("v"));
    }

    void aDamagedBlockLetsNoOlderVersionThrough() { QVERIFY(aDamagedBlockFailsItsReads()); }

    void mergesGoOnAboveADamagedBlock()
    {
        SteppedStore disk;
        damageNewerVersion(disk);
        for (int i = 0; i < 60; ++i) {
            disk.fold(many(QByteArray::number(i) + '-', 50, "v"));
            disk.rest(5);
        }
        QVERIFY(disk.stripe().runs.size() < 25);
        QCOMPARE(disk.store().health().state, StoreHealth::State::Ok);
        QVERIFY(!disk.store().durableObject(Slot{100}, keyOf("k")));
        QCOMPARE(scanAll(disk.store(), Slot{0}, Slot{99}).value().size(), size_t{3000});
    }

    void aDamagedByteOfANameIsCorrected()
    {
        SteppedStore disk;
        disk.fold(put(1, "some name", "v"));
        disk.replaceInFile("some name", "some game");
        QCOMPARE(durable(disk.store(), 1, "some name"), Bytes("v"));
    }

    void aStoreThatHasLostTrackOfSegmentsDoesNotOpen_data()
    {
        QTest::addColumn<QString>("harm");
        QTest::newRow("a stripe") << u"DELETE FROM manifest WHERE id = 1"_s;
        QTest::newRow("the head") << u"DELETE FROM manifest WHERE id = 65"_s;
        QTest::newRow("the manifest") << u"DELETE FROM manifest"_s;
        QTest::newRow("an index") << u"UPDATE blocks SET bytes = zeroblob(60) WHERE id = 1"_s;
    }
    void aStoreThatHasLostTrackOfSegmentsDoesNotOpen()
    {
        QFETCH(QString, harm);
        SteppedStore disk;
        disk.fold(put(1, "k", "v"));
        disk.sql(harm);
        const auto opened = SqliteStore::open(disk.options());
        QVERIFY(!opened && opened.error().code == ErrorCode::Damaged);
    }

    void aRemovedValueDoesNotReturn() { QVERIFY(aRemovalOutlivesAMerge()); }

    // A full disk has no room for them.
    void aFoldThatIsRepeatedAfterAKillWritesNoRecordTwice()
    {
        SteppedStore disk;
        const QByteArray value = noise(5000);
        disk.fold(put(1, "k", value));
        JournalEncoder row;
        row.add({.area = 1, .name = "k", .next = {true, true, value}, .delta = {}});
        disk.sql(u"INSERT INTO journal VALUES(1, x'%1')"_s.arg(QLatin1String(row.take().toHex())));
        disk.rest();
        QCOMPARE(disk.sql(u"SELECT count(*) FROM journal"_s).toInt(), 0);
        QCOMPARE(disk.sql(u"SELECT max(id) FROM large_values"_s).toInt(), 1);
    }

    void aScanLeapsOverSlotsThatHaveOnlyRemovals()
    {
        SteppedStore disk;
        WriteBatch batch = many("k", 10'000, "v");
        WriteBatch removals;
        for (const WriteBatch::ObjectChange& change : batch.objects) {
            if (change.slot.value % 49 != 0 && change.key.bytes() != "k40")
                removals.removeObject(change.slot, change.key);
        }
        disk.fold(std::move(batch));
        disk.fold(std::move(removals));
        QVERIFY(disk.stripe().deadBytes > 100'000);
        QCOMPARE(scanAll(disk.store()).value().size(), size_t{401});
    }

    void overwrittenValuesGiveTheirSpaceBack()
    {
        SteppedStore disk;
        for (char round = 0; round < 10; ++round) {
            disk.fold(many("small", 1000, QByteArray(200, round)));
            disk.fold(many("large", 20, noise(20'000, static_cast<unsigned>(round))));
        }
        disk.rest();
        QCOMPARE(disk.sql(u"SELECT count(*) FROM large_values"_s).toInt(), 20);
        QVERIFY(disk.sql(u"SELECT sum(length(bytes)) FROM blocks"_s).toInt() < 1000 * 230);
    }

    void aMergeThatWasPutOffFollowsAtRest_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("after the load") << false;
        QTest::newRow("after a restart, on its own thread") << true;
    }
    void aMergeThatWasPutOffFollowsAtRest()
    {
        QFETCH(const bool, restarts);
        SteppedStore disk;
        disk.options().foldBytes = 8 << 20;
        for (char round = 0; round < 2; ++round)
            disk.fold(many("k", 1000, QByteArray(200, round)));
        QVERIFY(disk.stripe().deadBytes > 200'000);
        if (restarts) {
            disk.close();
            disk.options().hasThread = true;
            disk.options().now = {};
        } else {
            disk.rest();
        }
        QTRY_COMPARE(disk.stripe().deadBytes, 0);
    }

    void onlyAHeavyLoadPutsOffAMerge_data()
    {
        QTest::addColumn<int>("bytesEach");
        QTest::addColumn<bool>("isMerged");
        QTest::newRow("a heartbeat") << 100 << true;
        QTest::newRow("a load") << 40'000 << false;
    }
    void onlyAHeavyLoadPutsOffAMerge()
    {
        QFETCH(const int, bytesEach);
        SteppedStore disk;
        disk.options().foldBytes = 8 << 20;
        for (char round = 0; round < 2; ++round)
            disk.fold(many("k", 1000, QByteArray(200, round)));
        for (char beat = 0; beat < 100; ++beat) {
            disk.store().write(put(5000, "beat", QByteArray(bytesEach, beat)),
                               [](const Result<void>& done) { QVERIFY(done); });
            for (int step = 0; step < 3; ++step) {
                disk.pass(std::chrono::milliseconds(30));
                disk.store().workNow();
                disk.store().deliverNow();
            }
        }
        QTEST(disk.stripe().deadBytes == 0, "isMerged");
    }

    void theFileShrinksAfterAReaderHasLeft()
    {
        SteppedStore disk;
        disk.fold(many("k", 100, noise(20'000)));
        disk.reopen();
        auto reader = Connection::open(disk.databasePath(), Connection::Access::ReadOnly).value();
        QVERIFY(reader->execute(u"BEGIN"_s) && reader->value(u"SELECT count(*) FROM blocks"_s));
        disk.fold(many("k", 100, "v"));
        disk.rest();
        QVERIFY(QFile(disk.databasePath()).size() > 2'000'000);
        reader.reset();
        disk.rest();
        QVERIFY(QFile(disk.databasePath()).size() < 200'000);
    }

    void itHoldsWhatAMapHoldsAndLeavesNothingBehind_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(3, qEnvironmentVariableIntValue("RINGMASTER_SEEDS")); ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void itHoldsWhatAMapHoldsAndLeavesNothingBehind()
    {
        QFETCH(int, seed);
        std::mt19937 random(seed);
        SteppedStore disk;
        Model model;
        int interrupted = 0;
        for (int round = 0; round < 400 && !QTest::currentTestFailed(); ++round) {
            disk.fold(randomChanges(random, model));
            const bool isMerging = segments::isMerging(disk.stripe());
            if (random() % (isMerging ? 6 : 60) == 0) {
                interrupted += isMerging ? 1 : 0;
                compareWith(model, disk.store());
                disk.reopen();
                disk.rest(1);
            }
        }
        QVERIFY(interrupted > 0);
        compareWith(model, disk.store());
        WriteBatch all;
        for (const auto& [place, value] : model)
            all.removeObject(Slot{static_cast<quint16>(place.first)}, keyOf(place.second));
        disk.fold(std::move(all));
        disk.rest();
        QCOMPARE(
            disk.sql(u"SELECT (SELECT count(*) FROM blocks) + (SELECT count(*) FROM large_values)"_s).toInt(),
            0);
    }
};

QTEST_GUILESS_MAIN(SegmentsTest)
#include "segments_test.moc"
