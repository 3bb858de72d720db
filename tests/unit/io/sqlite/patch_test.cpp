// SPDX-License-Identifier: GPL-3.0-or-later
// Patches by themselves, and in the journal and the segments of a store without a thread.
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/io/sqlite/tables/patch.h"
#include "nodecore/io/sqlite/tables/schema.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QDir>

#include <algorithm>
#include <limits>
#include <map>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

// Replaces up to 40 bytes by up to 40 others.
QByteArray slightlyEdited(QByteArray value, std::mt19937& random)
{
    const auto at = static_cast<qsizetype>(random() % (value.size() + 1));
    const auto removed = std::min(static_cast<qsizetype>(random() % 40), value.size() - at);
    return value.replace(at, removed, noise(static_cast<qsizetype>(random() % 40), random()));
}

QByteArray withNewHead(const QByteArray& value, int number)
{
    return QByteArray::number(number) + value.last(value.size() - 4);
}

class PatchingStore : public SteppedStore {
public:
    PatchingStore() { resume(); }

    void resume()
    {
        store().finalizeFormat();
        rest(1);
    }
    // Commits the batch, and folds only what is due.
    void commit(WriteBatch batch)
    {
        store().write(std::move(batch), [](const Result<void>& done) { QVERIFY(done); });
        while (store().pending() > 0) {
            store().workNow();
            store().deliverNow();
        }
    }
    void postponeFolds()
    {
        close();
        options().foldBytes = 8 << 20;
        resume();
    }
    // Gives the other store the files that a kill would leave now.
    void killInto(SteppedStore& other) const
    {
        QVERIFY(QDir().mkpath(other.directory()));
        for (const QString& name : QDir(directory()).entryList({u"ringmaster.db*"_s}))
            QVERIFY(QFile::copy(path(name), other.path(name)));
    }
    int largeRows() { return sql(u"SELECT count(*) FROM large_values"_s).toInt(); }
    qint64 journalBytes() const
    {
        const auto reader = Connection::open(databasePath(), Connection::Access::ReadOnly).value();
        return reader->value(u"SELECT sum(length(changes)) FROM journal"_s).value().toLongLong();
    }
};

using ValuesByKey = std::map<QByteArray, QByteArray>;

WriteBatch randomEdits(std::mt19937& random, ValuesByKey& model)
{
    WriteBatch batch;
    for (auto left = 1 + random() % 12; left > 0; --left) {
        const QByteArray key = QByteArray::number(random() % 40);
        const auto choice = random() % 16;
        if (choice == 0) {
            batch.removeObject(Slot{1}, keyOf(key));
            model.erase(key);
            continue;
        }
        QByteArray& value = model[key];
        const auto size = static_cast<qsizetype>(random() % 8000);
        const QByteArray packable(size / 2, static_cast<char>(random()));
        value =
            choice == 1 || value.isEmpty() ? noise(size, random()) + packable : slightlyEdited(value, random);
        batch.putObject(Slot{1}, keyOf(key), value, true);
    }
    return batch;
}

ValuesByKey valuesIn(Store& store)
{
    ValuesByKey found;
    for (const auto records = scanAll(store); const ObjectRecord& record : records.value())
        found[record.key.bytes()] = record.bytes;
    return found;
}

} // namespace

class PatchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aFewEditsMakeASmallPatch()
    {
        for (unsigned seed = 0; seed < 2000; ++seed) {
            std::mt19937 random(seed);
            const QByteArray base = noise(4000 + static_cast<qsizetype>(random() % 20'000), seed);
            QByteArray value = base;
            for (auto edits = random() % 4; edits > 0; --edits)
                value = slightlyEdited(value, random);
            const QByteArray patch = patchOf(base, value, 1000);
            QVERIFY2(patched(base, patch) == value && patch.size() < 700,
                     QByteArray::number(seed).constData());
        }
    }

    void repetitiveValuesGetACorrectPatchOrNone()
    {
        int patches = 0;
        for (unsigned seed = 0; seed < 2000; ++seed) {
            std::mt19937 random(seed);
            const QByteArray base = noise(1 + static_cast<qsizetype>(seed % 50)).repeated(600);
            const QByteArray value = slightlyEdited(slightlyEdited(base, random), random);
            const QByteArray patch = patchOf(base, value, 1000);
            patches += patch.isEmpty() ? 0 : 1;
            QVERIFY(patch.isEmpty() || patched(base, patch) == value);
            QCOMPARE_LE(patch.size(), std::min<qsizetype>(1000, value.size() / 4));
        }
        QCOMPARE_GT(patches, 1500);
    }

    void anotherValueGetsNoPatch() { QCOMPARE(patchOf(noise(9000, 1), noise(9000, 2), 8192), QByteArray()); }

    void damageNeverGivesAnotherValue()
    {
        const QByteArray base = noise(600);
        const QByteArray value = withNewHead(base, 7);
        const QByteArray patch = patchOf(base, value, 1000);
        for (qsizetype bit = 0; bit < 8 * (patch.size() + base.size()); ++bit) {
            QByteArray both = patch + base;
            both[bit / 8] = static_cast<char>(both[bit / 8] ^ (1 << (bit % 8)));
            QCOMPARE(patched(both.sliced(patch.size()), both.first(patch.size())).value_or(value), value);
        }
        for (qsizetype size = 0; size < patch.size(); ++size)
            QVERIFY(!patched(base, patch.first(size)));
    }

    void theEarlierReleaseCanOpenAStoreUntilItIsFinalized()
    {
        SteppedStore disk;
        const QByteArray value = noise(20'000);
        disk.fold(put(1, "k", value));
        disk.fold(put(1, "k", withNewHead(value, 1)));
        QCOMPARE(disk.sql(u"SELECT max(id) FROM large_values"_s).toInt(), 2);
        QCOMPARE(checkHeader(disk.databasePath()).value(), 4U);
    }

    void theHeaderKeepsTheEarlierReleaseOutBeforeTheFirstPatch()
    {
        const PatchingStore disk;
        SteppedStore killed;
        disk.killInto(killed);
        QCOMPARE(checkHeader(killed.databasePath()).value(), 5U);
    }

    void aNewHeadWritesNoValue()
    {
        PatchingStore disk;
        const QByteArray value = noise(20'000);
        disk.fold(put(1, "k", value));
        disk.postponeFolds();
        for (int number = 0; number < 10; ++number)
            disk.commit(put(1, "k", withNewHead(value, number)));
        QCOMPARE_LT(disk.journalBytes(), 2000);
        QCOMPARE(disk.sql(u"SELECT max(id) FROM large_values"_s).toInt(), 1);
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes(withNewHead(value, 9)));
    }

    void aValueThatShrinksGivesItsRowBack()
    {
        PatchingStore disk;
        const QByteArray value = noise(200'000);
        disk.fold(put(1, "k", value));
        disk.fold(put(1, "k", value.first(3000)));
        disk.rest();
        QCOMPARE(disk.sql(u"SELECT sum(length(bytes)) FROM large_values"_s).toInt(), 3000);
    }

    void theSameBytesAreWrittenWholeToMendTheDisk()
    {
        PatchingStore disk;
        disk.fold(put(1, "k", noise(3000)));
        disk.postponeFolds();
        disk.commit(put(1, "k", noise(3000)));
        QCOMPARE_GT(disk.journalBytes(), 3000);
    }

    void aDamagedBaseIsNotShownAfterAKill()
    {
        PatchingStore disk;
        const QByteArray value = noise(3000) + "the end";
        disk.fold(put(1, "k", value));
        disk.postponeFolds();
        disk.commit(put(1, "k", withNewHead(value, 1)));
        SteppedStore killed;
        disk.killInto(killed);
        killed.replaceInFile("the end", "THE END");
        const QByteArray read = durable(killed.store(), 1, "k").value();
        QVERIFY(!read.isEmpty() && read == damagedBytes(read.size()));
    }

    void aFoldDoesNotBuildOnDamage()
    {
        PatchingStore disk;
        disk.options().cacheBytes = 1 << 20;
        const QByteArray value = noise(3000);
        disk.fold(put(1, "k", value));
        disk.postponeFolds();
        disk.commit(put(1, "k", withNewHead(value, 1)));
        const auto other = Connection::open(disk.databasePath(), Connection::Access::ReadWrite).value();
        QVERIFY(other->execute(u"DELETE FROM large_values"_s));
        disk.reopen();
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes(withNewHead(value, 1)));
    }

    void aListingReadsNoLargeValue()
    {
        const Key key = keyOf("k");
        SiblingSet set;
        const Dot dot = set.write(key, {}, noise(20'000), ActorId{1}, WallTime{1000});
        PatchingStore disk;
        const auto listed = [&disk] {
            const PrefixScan all{.from = {}, .last = lastSlot, .maxRecords = 9, .skipsSoleValues = true};
            return disk.store().scanPrefix(all).value().records.at(0);
        };
        disk.fold(put(1, "k", set.encoded()));
        QCOMPARE(listed().soleUntil.value().msSinceEpoch, std::numeric_limits<qint64>::max());
        set.renew(dot, {.stamp = 1, .at = WallTime{5000}, .ttl = std::chrono::seconds(2)});
        disk.fold(put(1, "k", set.encoded()));
        QCOMPARE(scanAll(disk.store()).value().at(0).bytes, set.encoded());
        disk.sql(u"DELETE FROM large_values"_s);
        QCOMPARE(listed().soleUntil.value().msSinceEpoch, 7000);
        set.write(key, {}, "a sibling", ActorId{2}, WallTime{1000});
        disk.resume();
        disk.fold(put(0, "k", set.encoded()));
        QVERIFY(!listed().soleUntil && listed().bytes == set.encoded());
    }

    // The damage may be in its TTL.
    void aListingGetsTheBytesOfADamagedValue()
    {
        SiblingSet set;
        set.write(keyOf("k"), {}, noise(20'000), ActorId{1}, WallTime{1000});
        const QByteArray damaged = set.encoded().chopped(4) + "flip";
        PatchingStore disk;
        disk.fold(put(1, "k", damaged));
        disk.options().cacheBytes = 1 << 20;
        disk.reopen();
        const PrefixScan all{.from = {}, .last = lastSlot, .maxRecords = 9, .skipsSoleValues = true};
        QCOMPARE(disk.store().scanPrefix(all).value().records.at(0).bytes.size(), damaged.size());
        QCOMPARE(durable(disk.store(), 1, "k"), Bytes(damaged)); // now it is in the cache
        QCOMPARE(disk.store().scanPrefix(all).value().records.at(0).bytes.size(), damaged.size());
    }

    void aListingOfAnEarlierSchemaEndsAtItsByteLimit_data()
    {
        QTest::addColumn<int>("cacheBytes");
        QTest::newRow("on the disk") << 0;
        QTest::newRow("also in the cache") << (1 << 20);
    }
    void aListingOfAnEarlierSchemaEndsAtItsByteLimit()
    {
        QFETCH(const int, cacheBytes);
        SteppedStore disk;
        disk.options().cacheBytes = cacheBytes;
        for (int number = 0; number < 20; ++number) {
            const QByteArray name = QByteArray::number(number);
            SiblingSet set;
            set.write(keyOf(name), {}, noise(20'000), ActorId{1}, WallTime{1000});
            disk.fold(put(1, name, set.encoded()));
        }
        const PrefixScan all{
            .from = {}, .last = lastSlot, .maxRecords = 99, .maxBytes = 100'000, .skipsSoleValues = true};
        const ObjectPage page = disk.store().scanPrefix(all).value();
        QVERIFY(page.next && page.records.size() <= 5);
    }

    void itHoldsWhatAMapHoldsAndLeavesNothingBehind_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(3, qEnvironmentVariableIntValue("RINGMASTER_SEEDS")); ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void itHoldsWhatAMapHoldsAndLeavesNothingBehind()
    {
        QFETCH(const int, seed);
        std::mt19937 random(seed);
        PatchingStore disk;
        disk.options().foldBytes = 50'000;
        disk.options().stepBytes = 4000;
        ValuesByKey model;
        for (int round = 0; round < 400; ++round) {
            if (round % 100 == 0) {
                disk.reopen();
                disk.resume();
            }
            disk.commit(randomEdits(random, model));
            if (random() % 15 == 0) {
                SteppedStore killed;
                disk.killInto(killed);
                QVERIFY(valuesIn(killed.store()) == model);
                QCOMPARE(killed.store().totals(), disk.store().totals());
            }
        }
        disk.reopen();
        QVERIFY(valuesIn(disk.store()) == model);
        WriteBatch all;
        for (const auto& [key, value] : model)
            all.removeObject(Slot{1}, keyOf(key));
        disk.commit(std::move(all));
        disk.rest();
        QCOMPARE(disk.largeRows(), 0);
    }
};

QTEST_GUILESS_MAIN(PatchTest)
#include "patch_test.moc"
