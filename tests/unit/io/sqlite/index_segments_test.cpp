// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of the index in segments: their merges, splits and joins.
#include "nodecore/io/sqlite/upkeep/merge.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QTest>

#include <algorithm>
#include <map>
#include <random>
#include <span>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

using IndexModel = std::map<QByteArray, QByteArray>;
using NamedBytes = std::vector<std::pair<QByteArray, QByteArray>>;

class IndexedDisk : public SteppedStore {
public:
    IndexedDisk() { options().tableStripeBytes = 60'000; }

    std::vector<segments::Stripe> indexStripes()
    {
        std::vector<segments::Stripe> stripes;
        const auto manifest = store().manifest();
        for (const auto& stripe : std::span(manifest->stripes).subspan(manifest->stripeOf({indexArea})))
            stripes.push_back(*stripe);
        return stripes;
    }
    qint64 indexBytes()
    {
        qint64 bytes = 0;
        for (const segments::Stripe& stripe : indexStripes())
            bytes += stripe.bytes();
        return bytes;
    }
};

QByteArray numberedName(size_t number)
{
    return 'k' + QByteArray::number(qulonglong{number}).rightJustified(6, '0');
}

QByteArrayList numberedNames(size_t first, size_t end, size_t step = 1)
{
    QByteArrayList names;
    for (size_t number = first; number < end; number += step)
        names << numberedName(number);
    return names;
}

// Mostly scattered rows. Sometimes a stretch of neighbours is written or removed.
WriteBatch randomRows(std::mt19937& random, IndexModel& model)
{
    constexpr size_t names = 4000;
    const bool isStretch = random() % 8 == 0;
    const bool removesStretch = isStretch && random() % 2 == 0;
    WriteBatch batch;
    size_t number = random() % names;
    for (auto left = 1 + random() % (isStretch ? 1500 : 60); left > 0; --left) {
        number = (isStretch ? number + 1 : random()) % names;
        const QByteArray name =
            numberedName(number).leftJustified(number % 700 == 0 ? segments::maxNameBytes : 0);
        if (removesStretch || random() % 6 == 0) {
            batch.remove(SideTable::Index, name);
            model.erase(name);
        } else {
            model[name] =
                QByteArray(random() % (random() % 100 == 0 ? 3000 : 200), static_cast<char>(random()));
            batch.put(SideTable::Index, name, model[name]);
        }
    }
    return batch;
}

NamedBytes namedBytesOf(const std::vector<SideEntry>& entries)
{
    NamedBytes rows;
    for (const SideEntry& entry : entries)
        rows.emplace_back(entry.name, entry.bytes);
    return rows;
}

void compareRandomRange(std::mt19937& random, const IndexModel& model, Store& store)
{
    const size_t start = random() % 4000;
    SideRange range{.table = SideTable::Index,
                    .names = {numberedName(start), numberedName(start + random() % 600)},
                    .order = static_cast<KeyOrder>(random() % 2),
                    .max = static_cast<int>(1 + random() % 200)};
    if (random() % 10 == 0)
        range.names = {};
    NamedBytes expected;
    for (const auto& row : model) {
        if (range.names.contains(row.first))
            expected.emplace_back(row);
    }
    if (range.order == KeyOrder::Descending)
        std::ranges::reverse(expected);
    QVERIFY(namedBytesOf(entriesOfAllPages(store, range)) == expected);
    const auto row = model.find(numberedName(start));
    QCOMPARE(store.side(SideTable::Index, numberedName(start)).value(),
             row != model.end() ? Bytes(row->second) : Bytes());
}

} // namespace

class IndexSegmentsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void itHoldsWhatAMapHoldsAndLeavesNothingBehind_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= std::max(2, qEnvironmentVariableIntValue("RINGMASTER_SEEDS")); ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void itHoldsWhatAMapHoldsAndLeavesNothingBehind()
    {
        QFETCH(const int, seed);
        std::mt19937 random(seed);
        IndexedDisk disk;
        disk.options().foldBytes = seed % 2 == 0 ? 1 : 16; // with 16, a heavy load has slack
        IndexModel model;
        int splits = 0;
        int joins = 0;
        int interrupted = 0;
        for (int round = 0; round < 400 && !QTest::currentTestFailed(); ++round) {
            const size_t before = disk.indexStripes().size();
            disk.fold(randomRows(random, model));
            disk.rest(random() % 10 == 0 ? 10 : 0);
            const std::vector<segments::Stripe> stripes = disk.indexStripes();
            splits += stripes.size() > before ? 1 : 0;
            joins += stripes.size() < before ? 1 : 0;
            const bool isMerging = std::ranges::any_of(stripes, segments::isMerging);
            if (random() % (isMerging ? 6 : 40) == 0) {
                interrupted += isMerging ? 1 : 0;
                disk.reopen();
                QVERIFY(namedBytesOf(disk.store().durableSide(SideTable::Index).value()) ==
                        NamedBytes(model.begin(), model.end()));
            }
            compareRandomRange(random, model, disk.store());
        }
        QVERIFY(splits > 0 && joins > 0 && interrupted > 0);
        disk.fold(
            indexRowsNamed(namesOfAllPages(disk.store(), {SideTable::Index, {}, {}, 1000}), std::nullopt));
        disk.rest(400);
        QCOMPARE(
            disk.sql(u"SELECT (SELECT count(*) FROM blocks) + (SELECT count(*) FROM large_values)"_s).toInt(),
            0);
        QCOMPARE(disk.sql(u"SELECT max(id) FROM manifest"_s).toInt(), 69);
    }

    void aStripeOfOneRunIsSplitWithoutCopying()
    {
        IndexedDisk disk;
        disk.rest();
        for (size_t first = 0; first < 5000; first += 100)
            disk.fold(indexRowsNamed(numberedNames(first, first + 100), QByteArray(100, 'v')));
        disk.rest();
        QVERIFY(disk.indexStripes().size() >= 10);
        QCOMPARE(disk.sql(u"SELECT max(id) - count(*) FROM blocks"_s).toInt(), 0);
    }

    void atRestAStripeHasFewRunsAndLittleThatIsDead()
    {
        IndexedDisk disk;
        disk.options().tableStripeBytes = 1 << 20;
        for (size_t round = 0; round < 100; ++round)
            disk.fold(indexRowsNamed(numberedNames(round % 5, 3000, 5), QByteArray(100, 'v')));
        disk.rest();
        for (const segments::Stripe& stripe : disk.indexStripes())
            QVERIFY(stripe.runs.size() <= 3);
        QVERIFY(disk.indexBytes() < 3000 * 115 * 3 / 2);
    }

    void aPageEndsAmongManyRemovalsUntilTheyAreMerged()
    {
        IndexedDisk disk;
        disk.options().tableStripeBytes = 1 << 20;
        disk.fold(indexRowsNamed(numberedNames(0, 30'000)));
        disk.rest();
        disk.fold(indexRowsNamed(numberedNames(0, 3000), std::nullopt));
        const SideRange range{SideTable::Index, {}, KeyOrder::Ascending, 10};
        const SidePage page = disk.store().sideRange(range).value();
        QVERIFY(page.entries.empty() && page.next && *page.next < numberedName(3000));
        QCOMPARE(namesOfAllPages(disk.store(), range), numberedNames(3000, 30'000));
        disk.rest();
        QCOMPARE(disk.store().sideRange(range).value().entries.size(), size_t{10});
    }

    void aDamagedBlockFailsOnlyTheRangesThatNeedIt()
    {
        IndexedDisk disk;
        disk.fold(indexRowsNamed(numberedNames(0, 1000), "old"));
        disk.rest();
        disk.fold(indexRowsNamed(
            {numberedName(500), numberedName(501) + " a long name in the directory", numberedName(502)},
            "new"));
        disk.replaceInFile("a long name in the directory", "A LONG NAME IN THE DIRECTORY");
        for (const KeyOrder order : {KeyOrder::Ascending, KeyOrder::Descending}) {
            const auto page =
                disk.store().sideRange({SideTable::Index, {numberedName(495), numberedName(505)}, order, 10});
            QVERIFY(!page && page.error().code == ErrorCode::Damaged);
            for (const size_t first : {100, 900}) {
                const KeyInterval names{numberedName(first), numberedName(first + 50)};
                QCOMPARE(namesOfAllPages(disk.store(), {SideTable::Index, names, order, 10}).size(), 50);
            }
        }
        QVERIFY(!disk.store().health().damage.isEmpty());
    }

    void aSplitThatMeetsDamageEndsAndWritesGoOn()
    {
        IndexedDisk disk;
        disk.options().tableStripeBytes = 1 << 20;
        disk.fold(indexRowsNamed(numberedNames(0, 2000), QByteArray(100, 'v')));
        disk.rest();
        disk.fold(indexRowsNamed(
            {numberedName(0), numberedName(1) + " a long name in the directory", numberedName(1998)}));
        disk.replaceInFile("a long name in the directory", "A LONG NAME IN THE DIRECTORY");
        disk.options().tableStripeBytes = 60'000;
        disk.rest();
        QVERIFY(!disk.store().health().damage.isEmpty());
        QCOMPARE(disk.indexStripes().size(), size_t{1});
        disk.fold(indexRowsNamed({"later"}));
        QCOMPARE(disk.store().side(SideTable::Index, "later").value(), Bytes("v"));
    }
};

QTEST_GUILESS_MAIN(IndexSegmentsTest)
#include "index_segments_test.moc"
