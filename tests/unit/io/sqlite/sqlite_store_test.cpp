// SPDX-License-Identifier: GPL-3.0-or-later
// What SqliteStore promises beyond the contract of Store.
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QFileInfo>

using namespace ringmaster;
using namespace ringmaster::contract;

namespace {

bool comesFromDisk(SqliteStore& store, int slot, const QByteArray& key)
{
    const quint64 before = store.counters().diskReads;
    return durable(store, slot, key) && store.counters().diskReads > before;
}

} // namespace

class SqliteStoreTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void manyWritesShareACommit()
    {
        SqliteHarness harness;
        for (int i = 0; i < 2000; ++i)
            harness.write(put(i, "k", "v"));
        QVERIFY(harness.settle());
        const StoreCounters counters = harness.store().counters();
        QCOMPARE(counters.batches, quint64{2000});
        QVERIFY2(counters.commits <= 200, qPrintable(QString::number(counters.commits)));
    }

    void theLastOfSeveralLargeValuesIsFoldedWithItsHash()
    {
        SqliteHarness harness;
        const Key key = *Key::fromBytes("k");
        const QByteArray other(40'000, 'o');
        const QByteArray last(40'000, 'c');
        harness.write(put(1, "k", QByteArray(40'000, 'a')));
        harness.write(put(1, "other", other));
        WriteBatch known = put(1, "k", last);
        known.objects.front().hash = recordHash(key, last);
        harness.write(std::move(known));
        QVERIFY(harness.settle());
        QCOMPARE(harness.store().hashOf(Slot{1}, key, last), recordHash(key, last));
        QCOMPARE(harness.store().hashOf(Slot{1}, key, other), recordHash(key, other));
        harness.reopen();
        QCOMPARE(durable(harness.store(), 1, "k"), Bytes(last));
        QCOMPARE(durable(harness.store(), 1, "other"), Bytes(other));
        QCOMPARE(harness.store().slotSummary(Slot{1}).hash,
                 recordHash(key, last) + recordHash(*Key::fromBytes("other"), other));
    }

    void noCallbackRunsInsideWrite()
    {
        SqliteHarness harness;
        int calls = 0;
        for (int i = 0; i < 100; ++i)
            harness.store().write(put(1, "k", "v"), [&](const Result<void>&) { ++calls; });
        QCOMPARE(calls, 0);
        harness.close();
        QCOMPARE(calls, 100);
    }

    void destroyingItCommitsButCallsNobody()
    {
        SqliteHarness harness;
        int calls = 0;
        {
            auto store = SqliteStore::open(harness.options());
            (*store)->write(put(1, "k", "v"), [&](const Result<void>&) { ++calls; });
        }
        QCOMPARE(calls, 0);
        QCOMPARE(durable(harness.store(), 1, "k"), Bytes("v"));
    }

    void closingLeavesNoLogBehind()
    {
        SqliteHarness harness;
        QVERIFY(harness.writeAndSettle(put(1, "k", "v")));
        harness.close();
        QVERIFY(!QFileInfo::exists(harness.databasePath() + QStringLiteral("-wal")));
    }

    void coldReadsComeFromDiskOnceAndFromTheCacheThen()
    {
        SqliteHarness harness;
        for (int i = 0; i < 100; ++i)
            harness.write(put(i / 2, QByteArray::number(i), "v"));
        QVERIFY(harness.settle());
        harness.reopen();
        for (int round = 0; round < 2; ++round) {
            for (int i = 0; i < 100; ++i)
                QCOMPARE(durable(harness.store(), i / 2, QByteArray::number(i)), Bytes("v"));
        }
        // One for each, and one for the store's own identity.
        QCOMPARE(harness.store().counters().diskReads, quint64{101});
        QCOMPARE(durable(harness.store(), 60000, "in an empty slot"), Bytes());
        QCOMPARE(harness.store().counters().diskReads, quint64{101});
    }

    void onlyAVoteThatHasReachedTheDiskIsSoughtThere()
    {
        SqliteHarness harness;
        harness.options().cacheBytes = 0;
        WriteBatch votes;
        votes.put(SideTable::Votes, "open", "vote");
        votes.put(SideTable::Votes, "closed", "vote");
        votes.remove(SideTable::Votes, "closed");
        harness.write(std::move(votes));
        QVERIFY(harness.writeAndSettle(many("k", 2000, QByteArray(100, 'v'))));
        QTRY_VERIFY(comesFromDisk(harness.store(), 49, "k1999"));
        const quint64 before = harness.store().counters().diskReads;
        QCOMPARE(harness.store().side(SideTable::Votes, "open").value(), Bytes("vote"));
        QCOMPARE(harness.store().side(SideTable::Votes, "closed").value(), Bytes());
        QCOMPARE(harness.store().counters().diskReads, before + 1);
    }

    void aFoldedRecordLeavesTheMemoryWithoutFurtherWrites()
    {
        SqliteHarness harness;
        harness.options().cacheBytes = 0;
        QVERIFY(harness.writeAndSettle(many("k", 2000, QByteArray(100, 'v'))));
        QTRY_VERIFY(comesFromDisk(harness.store(), 49, "k1999"));
    }

    // Each round keeps one key, so the filter is filled anew while some are folded and others are not.
    void theFilterForgetsRemovedRecordsAndNoOthers()
    {
        constexpr int rounds = 140;
        SqliteHarness harness;
        harness.options().hasThread = false;
        harness.options().durability = Durability::Relaxed;
        harness.options().cacheBytes = 0;
        harness.options().foldBytes = 200'000;
        const quint64 bytesAtFirst = harness.store().counters().filterBytes;
        for (int round = 0; round < rounds; ++round) {
            WriteBatch batch;
            batch.put(SideTable::Hints, QByteArray::number(round), "v");
            for (int i = 0; i < 1000; ++i) {
                const QByteArray name = "removed " + QByteArray::number(round * 1000 + i);
                batch.put(SideTable::Hints, name, "v");
                batch.remove(SideTable::Hints, name);
            }
            harness.write(std::move(batch));
            harness.store().workNow();
            harness.store().deliverNow();
        }
        QVERIFY(harness.store().counters().filterBytes < 2 * bytesAtFirst);
        for (int round = 0; round < rounds; ++round)
            QCOMPARE(harness.store().side(SideTable::Hints, QByteArray::number(round)).value(), Bytes("v"));
        const quint64 savedBefore = harness.store().counters().savedReads;
        QCOMPARE(harness.store().side(SideTable::Hints, "removed 5").value(), Bytes());
        QCOMPARE(harness.store().counters().savedReads, savedBefore + 1);
    }

    void aQuietStoreFoldsItsJournal()
    {
        SqliteHarness harness;
        QVERIFY(harness.writeAndSettle(put(1, "k", QByteArray(100000, 'v'))));
        QVERIFY(harness.waitFor([&] { return harness.store().counters().folds == 1; }));
        QCOMPARE(durable(harness.store(), 1, "k"), Bytes(QByteArray(100000, 'v')));
    }

    void summariesAndScansHoldWhileFoldsGoOn()
    {
        SqliteHarness harness;
        harness.options().foldBytes = 50000;
        harness.options().cacheBytes = 100000;
        for (int round = 0; round < 20; ++round) {
            for (int i = 0; i < 300; ++i) {
                const int which = (round * 131 + i * 7) % 1000;
                harness.write(
                    put(which * 60, "k", QByteArray(100, static_cast<char>('a' + round)), i % 3 > 0));
            }
            QVERIFY(scanAll(harness.store()).has_value());
            QVERIFY(harness.settle());
            QVERIFY(summariesMatch(harness.store()));
        }
        QVERIFY(harness.store().counters().folds > 0);
        harness.reopen();
        QVERIFY(summariesMatch(harness.store()));
    }

    void aFoldIsSpreadOverTheCommitsAndKeepsUp_data()
    {
        QTest::addColumn<int>("spareBytes");
        QTest::addColumn<int>("foldBytes"); // for some 100 of these writes in a fold
        QTest::newRow("little room") << 3'000'000 << 100'000;
        QTest::newRow("ample room doubles the journal") << 1'000'000'000 << 50'000;
    }
    void aFoldIsSpreadOverTheCommitsAndKeepsUp()
    {
        QFETCH(int, spareBytes);
        QFETCH(int, foldBytes);
        SqliteHarness harness;
        harness.options().hasThread = false;
        harness.options().foldBytes = foldBytes;
        harness.options().freeBytes = [free = harness.options().reserveBytes + spareBytes] { return free; };
        harness.options().foldStep = 8;
        harness.options().stepBytes = 8000;
        std::vector<int> foldedAt;
        for (int i = 0; i < 520; ++i) {
            harness.write(put(i * 100, "k", QByteArray(900, 'v')));
            harness.store().workNow();
            harness.store().deliverNow();
            if (harness.store().counters().folds > foldedAt.size())
                foldedAt.push_back(i);
        }
        QCOMPARE(foldedAt.size(), size_t{4});
        QVERIFY2(foldedAt.front() > 170 && foldedAt.front() < 205, QByteArray::number(foldedAt.front()));
    }

    void aFoldHurriesOnlyAfterALongPause()
    {
        SqliteHarness harness;
        harness.options().foldBytes = 0;
        harness.options().idleBeforeUpkeep = std::chrono::milliseconds(300);
        harness.options().foldStep = 1; // with a pause before each step, the wait below would fail
        harness.open();
        const auto began = std::chrono::steady_clock::now();
        QVERIFY(harness.writeAndSettle(many("k", 200, "v")));
        QVERIFY(harness.waitFor([&] { return harness.store().counters().folds > 0; }));
        QVERIFY(std::chrono::steady_clock::now() - began >= harness.options().idleBeforeUpkeep);
    }

    void aSlowCommitIsNoPause()
    {
        std::chrono::steady_clock::time_point now;
        SteppedStore disk;
        disk.options().now = [&now] { return now; };
        disk.options().freeBytes = [&now] { // each commit asks
            now += std::chrono::milliseconds(100);
            return qint64{-1};
        };
        disk.options().foldBytes = 100'000;
        disk.options().stepBytes = 2000;
        disk.options().idleBeforeUpkeep = std::chrono::milliseconds(50);
        for (int round = 0; round < 2; ++round)
            disk.fold(many("k", 2000, QByteArray(100, 'v')));
        for (int i = 0; i < 150; ++i) {
            disk.write(put(2000, "k", "v"));
            disk.store().workNow();
            disk.store().deliverNow();
        }
        QVERIFY(disk.stripe().deadBytes > 0);
        for (int i = 0; i < 400; ++i) {
            now += std::chrono::seconds(1);
            disk.store().workNow();
        }
        QCOMPARE(disk.stripe().deadBytes, 0);
    }

    void aBatchThatIsTooLargeIsRefusedWhole()
    {
        SqliteHarness harness;
        WriteBatch batch = put(1, "small", "v");
        batch.putObject(Slot{1}, keyOf("big"), QByteArray(maxBatchBytes + 1, 'v'), true);
        ErrorCode code = ErrorCode::Absent;
        harness.store().write(std::move(batch), [&](const Result<void>& done) { code = done.error().code; });
        QVERIFY(harness.waitFor([&] { return code != ErrorCode::Absent; }));
        QCOMPARE(code, ErrorCode::TooLarge);
        QCOMPARE(latest(harness.store(), 1, "small"), Bytes());
        QVERIFY(harness.writeAndSettle(put(1, "small", "v")));
    }

    void severalStoresFitIntoOneProcess()
    {
        SqliteHarness one, two;
        QVERIFY(one.writeAndSettle(put(1, "k", "one")));
        QVERIFY(two.writeAndSettle(put(1, "k", "two")));
        QCOMPARE(durable(one.store(), 1, "k"), Bytes("one"));
        QCOMPARE(durable(two.store(), 1, "k"), Bytes("two"));
    }

    void aSecondStoreInTheSameFolderIsRefused()
    {
        SqliteHarness harness;
        harness.open();
        const auto second = SqliteStore::open(harness.options());
        QCOMPARE(second.error().code, ErrorCode::Conflict);
        harness.close();
        QVERIFY(SqliteStore::open(harness.options()));
    }
};

QTEST_GUILESS_MAIN(SqliteStoreTest)
#include "sqlite_store_test.moc"
