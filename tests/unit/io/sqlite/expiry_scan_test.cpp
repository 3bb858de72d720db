// SPDX-License-Identifier: GPL-3.0-or-later
// An ExpiryIndex on a store whose memory holds many removed entries. The store has no thread, so it folds
// none.
#include "nodecore/engine/storage/expiry_index.h"
#include "tests/unit/io/sqlite/sqlite_harness.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int pageSize = 10;

class Index final : Clock {
public:
    Index()
    {
        m_harness.options().hasThread = false;
        m_index.emplace(m_harness.store(), static_cast<const Clock&>(*this));
    }
    // No TTL: removes the key's entries.
    // Returns the number of rows that this changes.
    size_t set(int number, Ttl ttl)
    {
        const Key key = Key::fromBytes(QByteArray::number(number)).value();
        SiblingSet set;
        set.write(key, {}, QByteArray("v"), ActorId{++m_writes}, m_now, 0, withTtl({}, ttl));
        WriteBatch batch;
        m_index->update(batch, key, set);
        const size_t rows = batch.side.size();
        m_harness.store().write(std::move(batch), [](const Result<void>&) {});
        return rows;
    }
    void moveClock(Ttl by) { m_now.msSinceEpoch += by.count(); }
    struct Pass {
        QSet<int> due;
        int pages = 0;
    };
    Pass pass(int most = pageSize)
    {
        Pass found;
        for (QByteArray after; found.pages == 0 || !after.isEmpty(); ++found.pages) {
            const ExpiryIndex::Page page = m_index->dueKeys(after, most).value();
            for (const Key& key : page.keys)
                found.due.insert(key.bytes().toInt());
            after = page.next;
        }
        return found;
    }

    MonoTime now() const override { return {}; }
    WallTime wallNow() const override { return m_now; }

private:
    std::optional<ExpiryIndex> m_index; // outlives the store's last callbacks
    SqliteHarness m_harness;
    WallTime m_now{1'000'000};
    quint64 m_writes = 0;
};

} // namespace

class ExpiryScanTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void removedEntriesArePassedInPagesAndOnlyOnce()
    {
        Index index;
        for (int key = 1; key <= 1000; ++key) {
            index.set(key, Ttl(key));
            index.set(key, noTtl);
        }
        index.set(0, 5s);
        index.moveClock(6s);
        for (const int pages : {4, 1}) {
            const Index::Pass pass = index.pass();
            QCOMPARE(pass.due, QSet{0});
            QCOMPARE(pass.pages, pages);
        }
    }

    // A leader that is behind finds its keys between those that the other leaders have deleted.
    void aLargePagePassesAsManyRemovedEntries()
    {
        Index index;
        for (int key = 1; key <= 1500; ++key) {
            index.set(key, Ttl(key));
            if (key % 3 != 0)
                index.set(key, noTtl);
        }
        index.moveClock(2s);
        const Index::Pass pass = index.pass(2000);
        QCOMPARE(pass.due.size(), 500);
        QCOMPARE(pass.pages, 1);
    }

    void aLaterExpiryChangesOneRowAndIsFoundOnTime()
    {
        Index index;
        index.set(1, 5s);
        for (int second = 0; second < 3; ++second) {
            index.moveClock(1s);
            QCOMPARE(index.set(1, 5s), 1U);
        }
        index.moveClock(5s);
        QCOMPARE(index.pass().due, QSet<int>());
        index.moveClock(1ms);
        QCOMPARE(index.pass().due, QSet{1});
    }

    void eachPassFindsExactlyTheDueKeys()
    {
        QRandomGenerator random(1);
        Index index;
        std::map<int, qint64> dueAt;
        for (int step = 0; step < 2000; ++step) {
            const int key = random.bounded(15);
            const Ttl ttl = random.bounded(3) == 0 ? noTtl : Ttl(random.bounded(1, 40));
            index.set(key, ttl);
            dueAt[key] = ttl == noTtl ? INT64_MAX : index.wallNow().msSinceEpoch + ttl.count();
            index.moveClock(Ttl(random.bounded(-6, 9)));
            QSet<int> expected;
            for (const auto& [each, due] : dueAt) {
                if (due < index.wallNow().msSinceEpoch)
                    expected.insert(each);
            }
            QCOMPARE(index.pass().due, expected);
        }
    }
};

QTEST_GUILESS_MAIN(ExpiryScanTest)
#include "expiry_scan_test.moc"
