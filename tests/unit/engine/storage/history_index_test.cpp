// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/forwarding_store.h"
#include "nodecore/engine/storage/history_index.h"
#include "nodecore/engine/storage/version_history.h"
#include "tests/support/memory_store.h"

#include <QTest>

using namespace ringmaster;

namespace {

struct CountingStore : ForwardingStore {
    explicit CountingStore(Store& store)
        : ForwardingStore(store)
    {}
    Result<std::vector<SideEntry>> sideScan(SideTable table, const QByteArray& after, int max) override
    {
        ++scans;
        return under().sideScan(table, after, max);
    }
    Result<std::optional<QByteArray>> side(SideTable table, const QByteArray& name) override
    {
        if (name == unreadable)
            return failure(ErrorCode::Damaged, QStringLiteral("unreadable"));
        return under().side(table, name);
    }
    bool writesBlindly(SideTable /*table*/) const override { return isBlind; }
    bool isBlind = false;
    int scans = 0;
    QByteArray unreadable;
};

// Keeps three entries of one key. Each is a letter.
struct Table {
    enum class Index : quint8 { Written, LeftAlone }; // release 1a3720ab does not know it

    void append(const QByteArray& letters, Index index = Index::Written)
    {
        for (const char letter : letters) {
            WriteBatch batch;
            QVERIFY(HistoryIndex::of(store, key)
                        .value()
                        .append(store, batch, {QByteArray(1, letter)}, {.versions = 3}));
            if (index == Index::LeftAlone)
                batch.side.pop_back();
            store.write(std::move(batch), [](const Result<void>&) {});
        }
    }
    QByteArray listed()
    {
        QByteArray letters;
        for (const QByteArray& name : HistoryIndex::of(store, key)->names())
            letters += store.side(SideTable::History, name)->value_or("?");
        return letters;
    }
    bool usesIndex()
    {
        const int scans = store.scans;
        return HistoryIndex::of(store, key) && store.scans == scans;
    }
    std::vector<SideEntry> all() { return *memory.sideScan(SideTable::History, {}, 100); }

    Key key = *Key::fromBytes("k");
    MemoryStore memory{MemoryStore::Commit::AtOnce};
    CountingStore store{memory};
};

} // namespace

class HistoryIndexTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onlyTheFirstWriteScans()
    {
        Table table;
        table.append("abcdefg");
        QCOMPARE(table.listed(), "efg");
        QCOMPARE(table.store.scans, 1);
        QCOMPARE(table.all().size(), size_t{4});
    }

    void entriesOfAnEarlierReleaseAreFound()
    {
        for (const QByteArray ours : {"", "a", "abcd"}) {
            for (const QByteArray theirs : {"m", "mno", "mnopqrs"}) {
                Table table;
                table.append(ours);
                table.append(theirs, Table::Index::LeftAlone);
                QCOMPARE(table.listed(), QByteArray(ours + theirs).right(3));
                QVERIFY(!table.usesIndex());
                table.append("yz");
                QCOMPARE(table.listed(), theirs.right(1) + "yz");
                QVERIFY(table.usesIndex());
                QCOMPARE(table.all().size(), size_t{4});
            }
        }
    }

    void anUnreadableEntryStaysOutOfTheBatch()
    {
        Table table;
        table.append("abc");
        table.store.unreadable = table.all()[2].name;
        WriteBatch batch;
        HistoryIndex index = *HistoryIndex::of(table.store, table.key);
        QVERIFY(!std::move(index).append(table.store, batch, {"d", "e"}, {.versions = 3}));
        QVERIFY(batch.side.empty());
    }

    void aBlindStoreReadsNoEntryForAWrite()
    {
        Table table;
        table.append("ab");
        table.append("m", Table::Index::LeftAlone);
        table.store.isBlind = true;
        table.append("c");
        QCOMPARE(table.listed(), "bmc");
        table.store.unreadable = table.all()[1].name;
        QVERIFY(table.usesIndex());
        table.append("d");
        QCOMPARE(table.listed(), "mcd");
        QCOMPARE(table.all().size(), size_t{4});
    }

    void aDamagedIndexIsNotUsed()
    {
        Table table;
        table.append("abcd");
        const SideEntry index = table.all().front();
        for (quint64 bit = 0; std::cmp_less(bit, 8 * index.bytes.size()); ++bit) {
            QVERIFY(table.memory.flipBit(SideTable::History, index.name, bit));
            QVERIFY(!table.usesIndex());
            QCOMPARE(table.listed(), "bcd");
            QVERIFY(table.memory.flipBit(SideTable::History, index.name, bit));
        }
    }
};

QTEST_GUILESS_MAIN(HistoryIndexTest)
#include "history_index_test.moc"
