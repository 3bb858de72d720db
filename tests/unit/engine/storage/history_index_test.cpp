// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/forwarding_store.h"
#include "nodecore/engine/storage/history_index.h"
#include "nodecore/engine/storage/memory_store.h"
#include "nodecore/engine/storage/version_history.h"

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
    int scans = 0;
};

// Keeps three entries of one key. Each is a letter.
struct Table {
    enum class Index : quint8 { Written, LeftAlone }; // release 1a3720ab does not know it

    void append(const QByteArray& letters, Index index = Index::Written)
    {
        for (const char letter : letters) {
            WriteBatch batch;
            HistoryIndex::of(store, key)->append(batch, {QByteArray(1, letter)}, {.versions = 3});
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
                QVERIFY(!HistoryIndex::isCurrent(table.store, table.all().front()));
                table.append("yz");
                QCOMPARE(table.listed(), theirs.right(1) + "yz");
                QVERIFY(HistoryIndex::isCurrent(table.store, table.all().front()));
                QCOMPARE(table.all().size(), size_t{4});
            }
        }
    }

    void aDamagedIndexIsNotUsed()
    {
        Table table;
        table.append("abcd");
        const SideEntry index = table.all().front();
        for (quint64 bit = 0; std::cmp_less(bit, 8 * index.bytes.size()); ++bit) {
            QVERIFY(table.memory.flipBit(SideTable::History, index.name, bit));
            QVERIFY(!HistoryIndex::isCurrent(table.store, table.all().front()));
            QCOMPARE(table.listed(), "bcd");
            QVERIFY(table.memory.flipBit(SideTable::History, index.name, bit));
        }
    }
};

QTEST_GUILESS_MAIN(HistoryIndexTest)
#include "history_index_test.moc"
