// SPDX-License-Identifier: GPL-3.0-or-later
// Ranges of the side table that is written without being read.
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/io/sqlite/merged_range.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QTest>

#include <algorithm>
#include <deque>
#include <random>
#include <set>

using namespace ringmaster;
using namespace ringmaster::contract;

namespace {

const SideRange wholeIndex{.table = SideTable::Index, .names = {}, .max = 10};

} // namespace

class SideRangeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void pagesEqualASortedSetAmidCommitsFoldsAndRestarts()
    {
        std::mt19937 random(71);
        const auto name = [&random] { return QByteArray(1, static_cast<char>(100 + random() % 60)); };
        SteppedStore disk;
        disk.options().foldBytes = 1500;
        std::set<QByteArray> model;
        for (int turn = 1; turn <= 2000; ++turn) {
            WriteBatch batch = indexRowsNamed({name()});
            if (random() % 2 == 0) {
                batch.side.front().bytes.reset();
                model.erase(batch.side.front().name);
            } else {
                model.insert(batch.side.front().name);
            }
            disk.store().write(std::move(batch), [](const Result<void>& done) { QVERIFY(done); });
            disk.rest(turn % 40 == 0 ? 3 : 0);
            if (turn % 400 == 0)
                disk.reopen();
            const SideRange range{.table = SideTable::Index,
                                  .names = {name(), random() % 3 == 0 ? std::nullopt : std::optional(name())},
                                  .order = static_cast<KeyOrder>(random() % 2),
                                  .max = static_cast<int>(1 + random() % 5)};
            QByteArrayList expected(model.begin(), model.end());
            expected.removeIf([&range](const QByteArray& each) { return !range.names.contains(each); });
            if (range.order == KeyOrder::Descending)
                std::reverse(expected.begin(), expected.end());
            QCOMPARE(namesOfAllPages(disk.store(), range), expected);
        }
    }

    void aWriteReadsNothingAndTheFilterHidesNoRow()
    {
        SteppedStore disk;
        disk.fold(indexRowsNamed({"a"}));
        disk.reopen();
        const quint64 reads = disk.store().counters().diskReads;
        disk.fold(indexRowsNamed({"a", "b"}));
        QCOMPARE(disk.store().counters().diskReads, reads);
        QVERIFY(disk.store().side(SideTable::Index, "b").value());
    }

    void aRefusedWriteLeavesTheDiskToAnswer()
    {
        const Area area = areaOf(SideTable::Index);
        Memtable memtable(1000);
        Memtable::Entry& removed = memtable.addUnread(area, "old");
        Memtable::Entry& added = memtable.addUnread(area, "new");
        memtable.stage(removed, {});
        memtable.stage(added, {true, false, "1"});
        memtable.stage(added, {true, false, "2"});
        for (Memtable::Entry* const entry : {&removed, &added, &added})
            memtable.rollBack(*entry);
        memtable.endRollBack();
        const SidePage page = mergedRange(wholeIndex, {{area, "old", {true, false, "stored"}}}, memtable);
        QCOMPARE(page.entries.size(), size_t{1});
        QCOMPARE(page.entries.front().bytes, "stored");
    }

    void aPreloadedRangeHidesNoLaterRow()
    {
        std::deque<std::function<void()>> steps;
        SteppedStore disk;
        disk.fold(indexRowsNamed({"a"}));
        disk.store().simulateReaders(
            [&steps](std::function<void()> next) { steps.push_back(std::move(next)); });
        const Rehearsal reads = [](StoreReader& reader) { std::ignore = reader.sideRange(wholeIndex); };
        QVERIFY(!disk.store().isLoaded(reads));
        const Preloader preloader(disk.store());
        preloader.load(reads, [] {});
        for (; !steps.empty(); steps.pop_front())
            steps.front()();
        QVERIFY(disk.store().isLoaded(reads));
        disk.fold(indexRowsNamed({"b"}));
        QCOMPARE(namesOfAllPages(disk.store(), wholeIndex), (QByteArrayList{"a", "b"}));
    }

    void aDamagedNameDoesNotEndARangeEarly()
    {
        SteppedStore disk;
        disk.fold(indexRowsNamed({"room/1", "room/2 and a long name", "room/3"}));
        disk.replaceInFile("room/2 and a long name", "ZOOM/2 AND A LONG NAME");
        const auto page = disk.store().sideRange(
            {.table = SideTable::Index, .names = KeyInterval::withPrefix("room/"), .max = 10});
        QVERIFY(!page && page.error().code == ErrorCode::Damaged);
    }
};

QTEST_GUILESS_MAIN(SideRangeTest)
#include "side_range_test.moc"
