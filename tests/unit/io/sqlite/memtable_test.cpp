// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/memtable.h"

#include <QTest>

using namespace ringmaster;

namespace {

constexpr qsizetype plenty = 1 << 30;

Value valueOf(const QByteArray& bytes)
{
    return {true, true, bytes};
}

} // namespace

class MemtableTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aStagedVersionIsLatestButNotDurable()
    {
        Memtable table(plenty);
        Memtable::Entry& entry = table.addClean(1, "k", valueOf("old"));
        table.stage(entry, valueOf("new"));
        QCOMPARE(entry.durable().bytes, QByteArray("old"));
        QCOMPARE(entry.latest().bytes, QByteArray("new"));
        table.commit(entry, valueOf("new"), 1);
        QCOMPARE(entry.durable().bytes, QByteArray("new"));
    }

    void versionsBecomeDurableOneByOne()
    {
        Memtable table(plenty);
        Memtable::Entry& entry = table.addClean(1, "k", {});
        table.stage(entry, valueOf("1"));
        table.stage(entry, valueOf("2"));
        table.commit(entry, valueOf("1"), 1);
        QCOMPARE(entry.durable().bytes, QByteArray("1"));
        QCOMPARE(entry.latest().bytes, QByteArray("2"));
        table.rollBack(entry);
        QCOMPARE(entry.latest().bytes, QByteArray("1"));
    }

    void aRemovalLeavesWithItsFoldUnlessAWriteWaits()
    {
        Memtable table(plenty);
        table.replay(1, "folded", {}, 1);
        table.replay(1, "rewritten", {}, 1);
        table.replay(1, "unfolded", {}, 2);
        table.stage(*table.find(1, "rewritten"), valueOf("v"));
        table.markFolded(1);
        table.trim();
        QVERIFY(!table.find(1, "folded"));
        QVERIFY(table.find(1, "rewritten") && table.find(1, "unfolded"));
    }

    void aSeldomReadEntryLeavesWithItsFoldUnlessItWasRead()
    {
        Memtable table(plenty);
        for (const char* name : {"read", "unread"}) {
            Memtable::Entry& entry = table.addClean(1, name, {});
            entry.markSeldomRead();
            table.stage(entry, valueOf("v"));
            table.commit(entry, valueOf("v"), 1);
        }
        QVERIFY(table.find(1, "read"));
        table.markFolded(1);
        QVERIFY(table.find(1, "read") && !table.find(1, "unread"));
    }

    void aLowerLimitIsReachedInSmallSteps()
    {
        constexpr qsizetype limit = 100'000;
        Memtable table(plenty);
        for (int i = 0; i < 1000; ++i)
            table.addClean(1, QByteArray::number(i), valueOf(QByteArray(1000, 'v')));
        table.setCacheBytes(limit);
        table.trim();
        QCOMPARE_GT(table.cleanBytes(), 10 * limit);
        for (int step = 0; step < 100; ++step)
            table.trim();
        QVERIFY(table.cleanBytes() <= limit && table.cleanBytes() > limit - 2000);
    }

    void onlyCleanEntriesLeaveTheCache()
    {
        Memtable table(0);
        table.stage(table.addClean(1, "pending", {}), valueOf("v"));
        table.replay(1, "unfolded", valueOf("v"), 1);
        table.addClean(1, "clean", valueOf("v"));
        table.trim();
        table.trim(); // the first pass may give a second chance
        QVERIFY(table.find(1, "pending") != nullptr);
        QVERIFY(table.find(1, "unfolded") != nullptr);
        QVERIFY(table.find(1, "clean") == nullptr);
        QCOMPARE(table.cleanBytes(), 0);
    }

    void anEntryIsCleanOnceItsRowIsFoldedAndNothingIsPending()
    {
        Memtable table(0);
        table.replay(1, "a", valueOf("v"), 1);
        table.replay(2, "b", valueOf("v"), 2);
        Memtable::Entry& rewritten = *table.find(1, "a");
        table.stage(rewritten, valueOf("w"));
        table.markFolded(1);
        table.trim();
        QVERIFY(table.find(1, "a") != nullptr);
        QVERIFY(table.find(2, "b") != nullptr);
        table.rollBack(rewritten); // what the keyed table holds is the newest again
        table.markFolded(2);
        table.trim();
        QVERIFY(table.find(1, "a") == nullptr);
        QVERIFY(table.find(2, "b") == nullptr);
        QVERIFY(table.next(0, std::nullopt, areaCount - 1) == nullptr);
    }

    void aVersionCommittedAfterTheFoldStaysUntilTheNext()
    {
        Memtable table(0);
        table.replay(1, "a", valueOf("v"), 1);
        Memtable::Entry& entry = *table.find(1, "a");
        table.stage(entry, valueOf("w"));
        table.commit(entry, valueOf("w"), 2);
        table.markFolded(1);
        table.trim();
        QVERIFY(table.find(1, "a") != nullptr);
        table.markFolded(2);
        table.trim();
        QVERIFY(table.find(1, "a") == nullptr);
    }

    void aUsedEntryOutlivesOneThatIsNot()
    {
        Memtable table(plenty);
        table.addClean(1, "a", valueOf("v"));
        const qsizetype each = table.cleanBytes();
        Memtable small(2 * each);
        for (const char* name : {"a", "b"})
            small.addClean(1, name, valueOf("v"));
        QVERIFY(small.find(1, "a") != nullptr);
        small.addClean(1, "c", valueOf("v"));
        small.trim();
        QVERIFY(small.find(1, "a") != nullptr);
        QVERIFY(small.find(1, "b") == nullptr);
        QVERIFY(small.cleanBytes() <= 2 * each);
    }

    void oneTrimDoesNotPassEveryUsedEntry()
    {
        const auto nameOf = [](int number) { return QByteArray::number(number); };
        constexpr int count = 3 * Memtable::mostSecondChances;
        Memtable one(plenty);
        one.addClean(1, "a", valueOf("v"));
        Memtable table(count * one.cleanBytes());
        for (int i = 0; i <= count; ++i) {
            table.addClean(1, nameOf(i), valueOf("v"));
            QVERIFY(table.find(1, nameOf(i)) != nullptr);
        }
        table.trim();
        for (int i = 0; i <= count; ++i)
            QCOMPARE(table.find(1, nameOf(i)) == nullptr, i == Memtable::mostSecondChances);
    }

    void aFoldOfManyOverwritesSparesTheUsedEntries()
    {
        constexpr int count = 3 * Memtable::mostSecondChances;
        const Value value = valueOf("v");
        Memtable one(plenty);
        one.addClean(1, "a", value);
        Memtable table(count * one.cleanBytes());
        for (int i = 0; i < count; ++i) {
            const QByteArray name = QByteArray::number(i);
            table.addClean(1, name, value);
            QVERIFY(table.find(1, name) != nullptr);
            table.replay(2, name, value, 1);
            table.replay(2, name, value, 1);
        }
        table.markFolded(1);
        table.trim();
        QCOMPARE(table.cleanBytes(), count * one.cleanBytes());
        for (int i = 0; i < count; ++i)
            QVERIFY(table.find(1, QByteArray::number(i)) != nullptr);
    }

    void aWriteIsNoUse()
    {
        Memtable table(plenty);
        table.addClean(1, "a", valueOf("v"));
        Memtable small(table.cleanBytes());
        small.addClean(1, "read", valueOf("v"));
        small.addClean(1, "written", {});
        QVERIFY(small.find(1, "read") != nullptr);
        Memtable::Entry& written = *small.find(1, "written");
        small.stage(written, valueOf("v"));
        small.commit(written, valueOf("v"), 1);
        small.markFolded(1);
        small.trim();
        QVERIFY(small.find(1, "read") != nullptr);
        QVERIFY(small.find(1, "written") == nullptr);
    }

    void newKeysDisplaceOthersOnlyIfTheyAreUsed_data()
    {
        QTest::addColumn<int>("writes");
        QTest::addColumn<bool>("isRead");
        QTest::addColumn<bool>("oldStays");
        QTest::newRow("written once") << 1 << false << true;
        QTest::newRow("written and read") << 1 << true << false;
        QTest::newRow("overwritten") << 2 << false << false;
    }
    void newKeysDisplaceOthersOnlyIfTheyAreUsed()
    {
        QFETCH(int, writes);
        QFETCH(bool, isRead);
        Memtable table(5000);
        table.addClean(1, "old", valueOf("v"));
        for (quint64 seq = 1; seq < 200; ++seq) {
            for (int i = 0; i < writes; ++i)
                table.replay(1, QByteArray::number(seq), valueOf("v"), seq);
            if (isRead)
                QVERIFY(table.find(1, QByteArray::number(seq)) != nullptr);
            table.markFolded(seq);
            table.trim();
            QVERIFY(table.cleanBytes() <= 5000);
        }
        QTEST(table.find(1, "old") != nullptr, "oldStays");
    }

    void removedRecordsDisplaceNoOthers()
    {
        Memtable table(5000);
        table.addClean(1, "old", valueOf("v"));
        for (quint64 seq = 1; seq < 200; ++seq) {
            Memtable::Entry& entry = table.addClean(1, QByteArray::number(seq), valueOf("v"));
            table.stage(entry, {});
            table.commit(entry, {}, seq);
            table.markFolded(seq);
            table.trim();
        }
        QVERIFY(table.find(1, "old") != nullptr);
    }

    void aLongJournalTakesItsRoomOnlyFromUnusedNewKeys()
    {
        Memtable one(plenty);
        const Value value = valueOf("v");
        one.addClean(1, "a", value);
        Memtable table(10 * one.cleanBytes());
        for (int i = 0; i < 7; ++i)
            table.addClean(1, QByteArray::number(i), value);
        for (const char* name : {"unused", "used", "unused too"})
            table.replay(2, name, value, 1);
        table.markFolded(1);
        table.trim();
        QCOMPARE(table.cleanBytes(), 10 * one.cleanBytes());
        QVERIFY(table.find(2, "used") != nullptr);

        for (int i = 0; i < 100; ++i)
            table.replay(3, QByteArray::number(i), value, 2);
        table.trim();
        QCOMPARE(table.cleanBytes(), 8 * one.cleanBytes());
        QVERIFY(table.find(2, "unused") == nullptr);
        QVERIFY(table.find(2, "unused too") == nullptr);
    }

    void aLongNameCountsTowardsTheCache()
    {
        Memtable table(plenty);
        const QByteArray name(4000, 'n');
        table.addClean(1, name, valueOf("v"));
        QCOMPARE(table.find(1, name)->name(), name);
        QVERIFY(table.cleanBytes() > name.size());
    }

    void entriesAreInTheOrderOfAreaAndUnsignedBytes()
    {
        Memtable table(plenty);
        table.addClean(2, "\xff", {});
        table.addClean(2, "a", {});
        table.addClean(65536, "", {});
        table.addClean(1, "z", {});
        QByteArrayList names;
        const Memtable::Entry* at = table.next(0, std::nullopt, 65536);
        for (; at != nullptr; at = table.next(at->area(), at->name(), 65536))
            names.append(at->name().toByteArray());
        QCOMPARE(names, (QByteArrayList{"z", "a", "\xff", ""}));
        QVERIFY(table.next(3, std::nullopt, 65535) == nullptr);
    }
};

QTEST_GUILESS_MAIN(MemtableTest)
#include "memtable_test.moc"
