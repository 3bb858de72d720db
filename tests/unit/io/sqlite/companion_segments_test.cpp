// SPDX-License-Identifier: GPL-3.0-or-later
// Schema 4: the history, the change log and the expiries in segments, and packed values.
#include "nodecore/io/sqlite/segments/packing.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <map>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

using Rows = std::map<QByteArray, QByteArray>;
using Tables = std::map<SideTable, Rows>;

constexpr std::array tablesInUse{SideTable::History, SideTable::Changes, SideTable::Expiry, SideTable::Votes,
                                 SideTable::Index};

QByteArray nameOfRow(size_t number)
{
    return QByteArray::number(qulonglong{number}).rightJustified(6, '0');
}

WriteBatch randomChanges(std::mt19937& random, Tables& model)
{
    WriteBatch batch;
    const SideTable table = tablesInUse.at(random() % tablesInUse.size());
    const bool isStretch = random() % 6 == 0;
    const bool removesStretch = isStretch && random() % 2 == 0;
    size_t number = random() % 2000;
    for (auto left = 1 + random() % (isStretch ? 800 : 60); left > 0; --left) {
        number = (isStretch ? number + 1 : random()) % 2000;
        const QByteArray name =
            nameOfRow(number).leftJustified(number % 500 == 0 ? segments::maxNameBytes : 0);
        if (removesStretch || random() % 5 == 0) {
            batch.remove(table, name);
            model[table].erase(name);
        } else {
            const size_t size = random() % (random() % 50 == 0 ? 2000 : 150);
            model[table][name] = noise(qsizetype(size), random()).repeated(qsizetype(1 + random() % 4));
            batch.put(table, name, model[table][name]);
        }
    }
    return batch;
}

Rows rowsOf(const std::vector<SideEntry>& entries)
{
    Rows rows;
    for (const SideEntry& entry : entries)
        rows[entry.name] = entry.bytes;
    return rows;
}

void compareRandomReads(std::mt19937& random, Store& store, SideTable table, const Rows& model)
{
    const QByteArray name = nameOfRow(random() % 2000);
    QCOMPARE(store.side(table, name).value(), model.contains(name) ? Bytes(model.at(name)) : Bytes());
    const auto first = model.upper_bound(name);
    const Rows following(first, std::ranges::next(first, 40, model.end()));
    QVERIFY(rowsOf(store.sideScan(table, name, 40).value()) == following);
    if (!isLargeTable(areaOf(table)))
        return;
    const SideRange below{.table = table, .names = {{}, name}, .order = KeyOrder::Descending, .max = 500};
    QVERIFY(rowsOf(entriesOfAllPages(store, below)) == Rows(model.begin(), model.lower_bound(name)));
}

qint64 usedBytes(SteppedStore& disk)
{
    return 4096 * (disk.sql(u"PRAGMA page_count"_s).toLongLong() -
                   disk.sql(u"PRAGMA freelist_count"_s).toLongLong());
}

} // namespace

class CompanionSegmentsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theTablesHoldWhatMapsHold_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(2, qEnvironmentVariableIntValue("RINGMASTER_SEEDS")); ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void theTablesHoldWhatMapsHold()
    {
        QFETCH(const int, seed);
        std::mt19937 random(seed);
        SteppedStore disk;
        disk.options().tableStripeBytes = 40'000;
        disk.options().foldBytes = seed % 2 == 0 ? 1 : 16; // with 16, a heavy load has slack
        Tables model;
        size_t mostStripes = 0;
        for (int round = 0; round < 300 && !QTest::currentTestFailed(); ++round) {
            disk.fold(randomChanges(random, model));
            disk.rest(random() % 10 == 0 ? 10 : 0);
            const auto manifest = disk.store().manifest();
            mostStripes = std::max(mostStripes, manifest->stripes.size() - segments::stripeCount);
            if (random() % 20 == 0)
                disk.reopen();
            for (const SideTable table : tablesInUse)
                compareRandomReads(random, disk.store(), table, model[table]);
        }
        QVERIFY(mostStripes >= 8);
        QCOMPARE(disk.sql(u"PRAGMA user_version"_s).toInt(), 4);
        QCOMPARE(disk.sql(u"SELECT count(*) FROM records WHERE area BETWEEN 65539 AND 65541"_s).toInt(), 0);

        WriteBatch removal;
        for (const auto& [table, rows] : model) {
            for (const auto& [name, bytes] : rows)
                removal.remove(table, name);
        }
        disk.fold(removal);
        disk.rest(400);
        // The index does not merge a small stripe for a few markers.
        for (const auto manifest = disk.store().manifest(); const auto& stripe : manifest->stripes)
            QVERIFY(stripe->runs.empty() || stripe->after.place().area == indexArea);
        QCOMPARE_LT(usedBytes(disk), 256 * 1024);
    }

    void aLogTakesLittleMoreThanItsEntries_data()
    {
        QTest::addColumn<int>("entryBytes");
        for (const int bytes : {150, 1100, 100'000})
            QTest::addRow("%d bytes", bytes) << bytes;
    }
    void aLogTakesLittleMoreThanItsEntries()
    {
        QFETCH(const int, entryBytes);
        constexpr int logBytes = 2'000'000;
        const auto entries = static_cast<size_t>(logBytes / entryBytes);
        SteppedStore disk;
        disk.rest(20);
        for (size_t number = 0; number < 3 * entries;) {
            WriteBatch batch;
            for (const size_t end = number + entries / 10; number < end; ++number) {
                batch.put(SideTable::Changes, nameOfRow(number), noise(entryBytes, unsigned(number)));
                if (number >= entries)
                    batch.remove(SideTable::Changes, nameOfRow(number - entries));
            }
            disk.fold(batch);
        }
        disk.rest(1000);
        QCOMPARE_LT(usedBytes(disk), logBytes * 3 / 2);
    }

    void valuesArePacked()
    {
        SteppedStore disk;
        disk.rest(20);
        const auto valueOf = [](unsigned number) { return noise(200 + 3 * number, number).repeated(8); };
        const auto keyOf = [](unsigned number) { return *Key::fromBytes(nameOfRow(number)); };
        WriteBatch batch;
        qint64 bytes = 0;
        for (unsigned number = 0; number < 500; ++number) {
            batch.putObject(Slot{7}, keyOf(number), valueOf(number), true);
            bytes += valueOf(number).size();
        }
        disk.fold(batch);
        disk.rest(1000);
        disk.reopen();
        QCOMPARE_LT(usedBytes(disk), bytes / 4);
        for (unsigned number = 0; number < 500; ++number)
            QCOMPARE(disk.store().durableObject(Slot{7}, keyOf(number)).value(), Bytes(valueOf(number)));
    }

    void noiseIsNotPacked() { QVERIFY(segments::packed(noise(5000, 1)).isEmpty()); }

    void damagedPackedBytesGiveNoPartOfTheValue()
    {
        const QByteArray value = noise(100, 1).repeated(5);
        const QByteArray sound = segments::packed(value);
        QCOMPARE(segments::unpacked(sound, value.size()), value);
        const QByteArray refused(value.size(), '\xFF');
        for (qsizetype at = 0; at < sound.size(); ++at) {
            QByteArray damaged = sound;
            damaged[at] = char(damaged[at] ^ 4);
            QCOMPARE(segments::unpacked(damaged, value.size()), refused);
            QCOMPARE(segments::unpacked(sound.left(at), value.size()), refused);
        }
        QCOMPARE(segments::unpacked(sound, 499), refused.left(499));
    }
};

QTEST_GUILESS_MAIN(CompanionSegmentsTest)
#include "companion_segments_test.moc"
