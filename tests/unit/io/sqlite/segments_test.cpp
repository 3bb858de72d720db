// SPDX-License-Identifier: GPL-3.0-or-later
// Segments, their merges and the migration, step by step on a store without a thread.
#include "nodecore/io/sqlite/segments/key_filter.h"
#include "nodecore/io/sqlite/segments/seal.h"
#include "tests/unit/io/sqlite/sqlite_harness.h"

#include <QFile>

#include <map>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

// Folds after each commit and caches nothing, so that reads come from the disk.
class SteppedStore : public SqliteHarness {
public:
    SteppedStore()
    {
        options().hasThread = false;
        options().durability = Durability::Relaxed;
        options().foldBytes = 0;
        options().cacheBytes = 0;
        options().stepBytes = 20'000;
        options().now = [this] { return m_now; };
    }

    // Commits the batch and folds it.
    void fold(WriteBatch batch)
    {
        const quint64 folds = store().counters().folds;
        store().write(std::move(batch), [](const Result<void>& done) { QVERIFY(done); });
        for (int steps = 0; store().counters().folds == folds || store().pending() > 0; ++steps) {
            QVERIFY(steps < 1000);
            store().workNow();
            store().deliverNow();
        }
    }
    void rest(int steps = 200)
    {
        for (; steps > 0; --steps) {
            m_now += std::chrono::seconds(1);
            store().workNow();
            store().deliverNow();
        }
    }
    segments::Stripe stripe() { return *store().manifest()->stripes.front(); }

    // Closes the store, and returns the statement's first value.
    QVariant sql(const QString& statement)
    {
        close();
        return Connection::open(databasePath(), Connection::Access::ReadWrite)
            .value()
            ->value(statement)
            .value();
    }
    void replaceInFile(const QByteArray& from, const QByteArray& to)
    {
        close();
        QFile file(databasePath());
        QVERIFY(file.open(QIODevice::ReadWrite));
        QByteArray whole = file.readAll();
        QVERIFY(whole.contains(from) && file.seek(0));
        QCOMPARE(file.write(whole.replace(from, to)), file.size());
    }

private:
    std::chrono::steady_clock::time_point m_now;
};

// Keys in slots 0 to 49, which are of one stripe.
WriteBatch many(const QByteArray& prefix, int count, const QByteArray& value)
{
    WriteBatch batch;
    for (int i = 0; i < count; ++i)
        batch.putObject(Slot{static_cast<quint16>(i % 50)}, keyOf(prefix + QByteArray::number(i)), value,
                        true);
    return batch;
}

// Writes slot 100's key "k" twice, and damages the block of the newer version beyond correction.
void damageNewerVersion(SteppedStore& disk)
{
    disk.fold(put(100, "k", "old"));
    WriteBatch batch = put(100, "k", "new");
    batch.putObject(Slot{100}, keyOf("a long name in the directory"), "v", true);
    disk.fold(std::move(batch));
    disk.replaceInFile("a long name in the directory", "A LONG NAME IN THE DIRECTORY");
}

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
        QVERIFY(std::count_if(hashes.begin() + 1000, hashes.end(), isKnown) < 400);
    }

    void aDamagedBlockLetsNoOlderVersionThrough()
    {
        SteppedStore disk;
        damageNewerVersion(disk);
        const auto read = disk.store().durableObject(Slot{100}, keyOf("k"));
        QVERIFY(!read && read.error().code == ErrorCode::Damaged);
        QVERIFY(!scanAll(disk.store()));
    }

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
        QTest::newRow("the boundary") << u"DELETE FROM manifest WHERE id = 65"_s;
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

    void aRemovalOutlivesMergesThatLeaveOutTheRemovedValue()
    {
        SteppedStore disk;
        disk.fold(many("old", 2000, QByteArray(100, 'v')));
        disk.fold(removal(7, "old7"));
        for (int i = 0; i < 10; ++i)
            disk.fold(many(QByteArray::number(i) + '-', 50, "v"));
        disk.rest();
        QVERIFY(disk.stripe().runs.size() < 8);
        disk.reopen();
        QCOMPARE(durable(disk.store(), 7, "old7"), Bytes());
    }

    void overwrittenValuesGiveTheirSpaceBack()
    {
        SteppedStore disk;
        for (char round = 0; round < 10; ++round) {
            disk.fold(many("small", 1000, QByteArray(200, round)));
            disk.fold(many("large", 20, QByteArray(20'000, round)));
        }
        disk.rest();
        QCOMPARE(disk.sql(u"SELECT count(*) FROM large_values"_s).toInt(), 20);
        QVERIFY(disk.sql(u"SELECT sum(length(bytes)) FROM blocks"_s).toInt() < 1000 * 230);
    }

    void theSchemaRisesOnlyWhenSegmentsAreAllowedAndTheMigrationResumes()
    {
        SteppedStore disk;
        disk.options().allowsSegments = false;
        disk.fold(many("k", 1000, QByteArray(100, 'v')));
        disk.rest();
        QCOMPARE(disk.sql(u"PRAGMA user_version"_s).toInt(), 1);
        disk.store().allowSegments();
        disk.rest(2);
        QCOMPARE(disk.sql(u"PRAGMA user_version"_s).toInt(), 2);
        const QString rows = u"SELECT count(*) FROM records WHERE area < 65536"_s;
        const int left = disk.sql(rows).toInt();
        QVERIFY(left > 0 && left < 1000);
        disk.rest();
        QCOMPARE(disk.sql(rows).toInt(), 0);
        QCOMPARE(disk.stripe().runs.size(), size_t{1});
        QCOMPARE(scanAll(disk.store()).value().size(), size_t{1000});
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
        disk.options().allowsSegments = false;
        Model model;
        int interrupted = 0;
        for (int round = 0; round < 400 && !QTest::currentTestFailed(); ++round) {
            if (round == 80)
                disk.store().allowSegments();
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
