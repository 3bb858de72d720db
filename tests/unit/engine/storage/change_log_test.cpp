// SPDX-License-Identifier: GPL-3.0-or-later
// The change log over a store in memory that crashes, fills up and is restored, and over the store on disk.
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/storage/changelog/change_log.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/io/sqlite/sqlite_store.h"
#include "tests/support/memory_store.h"
#include "tests/support/test_seed.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

namespace {

constexpr quint64 mib = 1024 * 1024;
using Cause = FeedGap::Cause;

class CountingRandom final : public Random {
public:
    quint64 next() override { return ++m_last << 40; }

private:
    quint64 m_last = 0;
};

Key keyOf(const QByteArray& name)
{
    return *Key::fromBytes(name);
}

SiblingSet setOf(const QByteArray& key, const SiblingSet::Content& content)
{
    SiblingSet set;
    set.write(keyOf(key), {}, content, ActorId{1}, WallTime{1});
    return set;
}

WriteBatch batchOf(const QByteArray& key, const SiblingSet::Content& content = "value")
{
    WriteBatch batch;
    batch.putObject(Slot{1}, keyOf(key), setOf(key, content).encoded(), content.has_value());
    return batch;
}

// Reads to the end, and moves the position there. Returns "key=value" for each change, and "gap" for a gap.
QByteArrayList readAll(ChangeFeed& feed, FeedPosition& position)
{
    QByteArrayList seen;
    for (bool hasMore = true; hasMore;) {
        const auto page = feed.read(position, 7, mib);
        if (!page) {
            position = page.error().resumeAt;
            return seen << "gap";
        }
        for (const KeyChange& change : page->changes) {
            const Sibling first = SiblingSet::decode(change.key, change.set)->siblings().front();
            seen += change.key.bytes() + '=' + (first.tombstone ? "deleted" : first.value.left(20));
        }
        position = page->next;
        hasMore = page->hasMore;
    }
    return seen;
}

struct LoggedStore {
    explicit LoggedStore(quint64 capacity = mib) { open(capacity); }

    void open(quint64 capacity = mib)
    {
        log = std::move(*ChangeLog::open(store, capacity, random));
        log->start([this](const Key& key) { return heldBack.contains(key); });
        settle();
    }
    void settle()
    {
        while (store.pending() > 0)
            store.commitPending();
    }
    void put(const QByteArray& key, const SiblingSet::Content& content = "value")
    {
        log->write(batchOf(key, content), nullptr);
        settle();
    }
    void putMany(int count, const SiblingSet::Content& content = "value")
    {
        for (int i = 0; i < count; ++i)
            put("k" + QByteArray::number(i), content);
    }
    QByteArray after(FeedPosition position) { return readAll(*log, position).join(' '); }
    FeedBacklog whole() { return log->backlog(log->oldest()); }
    quint64 entriesOnDisk() const { return store.durableSide(SideTable::Changes).size(); }

    MemoryStore store;
    CountingRandom random;
    QSet<Key> heldBack;
    std::unique_ptr<ChangeLog> log;
};

} // namespace

class ChangeLogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tokensAreParsedStrictly()
    {
        const FeedPosition position{0xab, 1207};
        QCOMPARE(position.token(), "00000000000000ab-1207");
        QVERIFY(FeedPosition::fromToken(position.token()) == position);
        for (const char* wrong : {"", "ab-1", "00000000000000ab-", "00000000000000AB-1", "00000000000000ab+1",
                                  "00000000000000ab-01", "00000000000000ab-18446744073709551616"})
            QVERIFY2(!FeedPosition::fromToken(wrong), wrong);
    }

    void everyCommittedSetIsShownInOrderOnceItIsDurable()
    {
        LoggedStore node;
        const FeedPosition start = node.log->newest();
        int calls = 0;
        auto subscription = node.log->subscribe([&calls] { ++calls; });
        node.log->write(batchOf("a", "1"), nullptr);
        node.log->write(batchOf("a", "2"), nullptr);
        node.log->write(batchOf("a", std::nullopt), nullptr);
        QCOMPARE(node.after(start), "");
        node.store.commitPending(1);
        QCOMPARE(node.after(start), "a=1");
        QCOMPARE(calls, 1);
        subscription.reset();
        node.settle();
        QCOMPARE(node.after(start), "a=1 a=2 a=deleted");
        QCOMPARE(calls, 1);
    }

    void pagesAndBacklogsCountChangesAndBytes()
    {
        LoggedStore node;
        node.putMany(5, QByteArray(1000, 'x'));
        QCOMPARE(node.log->read(node.log->oldest(), 2, mib)->changes.size(), 2);
        const FeedPage first = *node.log->read(node.log->oldest(), 100, 1);
        QCOMPARE(first.changes.size(), 1);
        QVERIFY(first.hasMore && first.next == first.changes[0].position);
        QCOMPARE(node.log->backlog(first.next), (FeedBacklog{4, node.whole().bytes / 5 * 4}));
        QCOMPARE(node.log->backlog(node.log->newest()), FeedBacklog());
    }

    void removalsReservedKeysAndUnsoundSetsAreNoChanges()
    {
        LoggedStore node;
        SiblingSet incomplete = setOf("incomplete", "value");
        incomplete.markIncomplete();
        WriteBatch batch = batchOf(QByteArrayView(reservedKeyPrefix).toByteArray() + "users");
        batch.removeObject(Slot{1}, keyOf("reaped"));
        batch.putObject(Slot{1}, keyOf("incomplete"), incomplete.encoded(), true);
        batch.putObject(Slot{1}, keyOf("damaged"),
                        setOf("damaged", "value").encoded().replace("value", "valve"), true);
        node.log->write(batch, nullptr);
        node.put("sound");
        QCOMPARE(node.after(node.log->oldest()), "sound=value");
    }

    void aFullLogDropsItsOldestChangesInTheSameCommit()
    {
        LoggedStore node(10'000);
        const FeedPosition start = node.log->newest();
        node.putMany(300);
        node.log->write(batchOf("last"), nullptr);
        node.store.commitPending(1);
        QCOMPARE(node.store.pending(), 0);
        QVERIFY(node.whole().bytes <= 10'000 && node.whole().bytes > 9'800);
        QCOMPARE(node.entriesOnDisk(), node.whole().changes);
        const FeedGap gap = node.log->read(start, 1, 1).error();
        QVERIFY(gap.cause == Cause::Trimmed && gap.resumeAt == node.log->newest());
        QVERIFY(node.after(node.log->oldest()).endsWith("k299=value last=value"));
    }

    void aSmallerCapacityTakesEffectWithoutWrites()
    {
        LoggedStore node;
        node.putMany(2000);
        node.store.reopen();
        node.open(10'000);
        QVERIFY(node.whole().bytes <= 10'000);
        QCOMPARE(node.entriesOnDisk(), node.whole().changes);
    }

    void aRefusedBatchLeavesNoGap()
    {
        LoggedStore node;
        const FeedPosition start = node.log->newest();
        // The callback of the first refused batch writes while the second one is still pending.
        node.log->write(batchOf("a"),
                        [&](const Result<void>&) { node.log->write(batchOf("c", std::nullopt), nullptr); });
        node.log->write(batchOf("b"), nullptr);
        node.store.becomeReadOnly(QStringLiteral("full"));
        node.settle();
        node.store.crash();
        node.open();
        node.put("d");
        QCOMPARE(node.after(start), "c=deleted d=value");
        QCOMPARE(node.log->backlog(start).changes, 2);
    }

    void onAFullDiskDeletesAreLoggedButTheLogDoesNotGrow()
    {
        LoggedStore node(100 * mib);
        node.putMany(20, QByteArray(100'000, 'x'));
        const quint64 before = node.whole().bytes;
        FeedPosition position = node.log->newest();
        node.store.becomeReadOnly(QStringLiteral("full"));
        std::optional<ErrorCode> refusal;
        node.log->write(batchOf("refused"),
                        [&](const Result<void>& stored) { refusal = stored.error().code; });
        node.putMany(2000, std::nullopt);
        QVERIFY(refusal == ErrorCode::ReadOnly);
        QVERIFY(node.whole().bytes <= before);
        QCOMPARE(readAll(*node.log, position).size(), 2000);
    }

    void aFullDiskCutsTheLogToItsNewerHalf()
    {
        LoggedStore node(100 * mib);
        node.putMany(60, QByteArray(100'000, 'x'));
        const FeedPosition position = node.log->newest();
        node.putMany(40, QByteArray(100'000, 'x'));
        node.store.becomeReadOnly(QStringLiteral("full"));
        node.putMany(3); // refused
        QCOMPARE(node.entriesOnDisk(), 50);
        FeedPosition reader = position;
        QCOMPARE(readAll(*node.log, reader).size(), 40);
    }

    void onlyAReaderOfLostChangesMustStartAgain_data()
    {
        QTest::addColumn<bool>("isRestored");
        QTest::newRow("a relaxed store loses power") << false;
        QTest::newRow("the store is restored, and does not notice") << true;
    }
    void onlyAReaderOfLostChangesMustStartAgain()
    {
        QFETCH(bool, isRestored);
        LoggedStore node;
        node.store.setRelaxed(true);
        node.put("kept");
        node.store.sync();
        const MemoryStore backup = node.store;
        const FeedPosition behind = node.log->newest();
        node.put("lost");
        const FeedPosition ahead = node.log->newest();
        isRestored ? node.store.rollBack(backup, false) : node.store.losePower();
        node.open();
        QCOMPARE(node.after(ahead), "gap");
        node.putMany(2); // the lost number is in use again
        QCOMPARE(node.log->read(ahead, 1, 1).error().cause, Cause::OtherHistory);
        QCOMPARE(node.after(behind), "k0=value k1=value");
    }

    void aPositionSurvivesMoreRestartsThanTheLogRemembers()
    {
        LoggedStore node;
        const FeedPosition empty = node.log->newest();
        node.put("a");
        for (size_t i = 0; i < LogLineage::mostRemembered + 1; ++i) {
            node.store.crash();
            node.open();
        }
        node.put("b");
        QCOMPARE(node.after(empty), "a=value b=value");
    }

    void aRunWithoutTheLogFreesItsSpaceAndEndsItsPositions()
    {
        LoggedStore node;
        const FeedPosition empty = node.log->newest();
        node.putMany(1000);
        const FeedPosition last = node.log->newest();
        node.store.reopen();
        node.open(0);
        QCOMPARE(node.entriesOnDisk(), 0);
        QCOMPARE(node.store.durableSide(SideTable::Meta).size(), 0);
        node.store.reopen();
        node.open();
        node.putMany(1001);
        QCOMPARE(node.after(empty), "gap");
        QCOMPARE(node.after(last), "gap");
    }

    void aWriteWithoutTheLogEndsItEvenIfTheFirstAttemptWasRefused()
    {
        LoggedStore node;
        node.put("logged");
        const FeedPosition last = node.log->newest();
        node.store.reopen();
        node.log = std::move(*ChangeLog::open(node.store, 0, node.random));
        node.log->start({});
        node.store.becomeReadOnly(QStringLiteral("full"));
        node.log->write(batchOf("not logged", std::nullopt), nullptr);
        node.store.commitPending(1);
        node.store.crash();
        node.open();
        QCOMPARE(node.after(last), "gap");
    }

    void aDamagedEntryIsAGapAndIsTrimmedLikeAnyOther()
    {
        LoggedStore node(10'000);
        node.putMany(3);
        QVERIFY(node.store.flipBit(SideTable::Changes, ChangeEntry::nameOf(1), 77));
        QCOMPARE(node.after(node.log->oldest()), "k0=value gap");
        node.putMany(300);
        QVERIFY(!node.after(node.log->oldest()).contains("gap"));
        QCOMPARE(node.entriesOnDisk(), node.whole().changes);
    }

    void damagedBoundsBeginANewLog()
    {
        LoggedStore node;
        node.putMany(3);
        const FeedPosition last = node.log->newest();
        QVERIFY(node.store.flipBit(SideTable::Meta, logBoundsName.toByteArray(), 3));
        node.store.reopen();
        node.open();
        QCOMPARE(node.after(last), "gap");
        QCOMPARE(node.entriesOnDisk(), 0);
    }

    void aWriteThatIsHeldBackIsNeverShown()
    {
        LoggedStore node;
        FeedPosition position = node.log->newest();
        node.log->write(batchOf("k", "undone"), [&](const Result<void>&) { node.heldBack += keyOf("k"); });
        node.put("other");
        QCOMPARE(readAll(*node.log, position), QByteArrayList());
        bool wasTold = false;
        const auto subscription = node.log->subscribe([&wasTold] { wasTold = true; });
        WriteBatch undo;
        undo.removeObject(Slot{1}, keyOf("k"));
        undo.isRestoring = true;
        node.log->write(undo, [&](const Result<void>&) { node.heldBack.clear(); });
        node.settle();
        QVERIFY(wasTold);
        node.store.crash();
        node.open();
        QCOMPARE(node.after(position), "other=value");
    }

    void theStoreOnDiskTakesASetThatDoesNotFitTwiceAndKeepsTheLog()
    {
        const QTemporaryDir folder;
        SqliteStoreOptions options;
        options.directory = folder.path();
        options.durability = Durability::Relaxed;
        CountingRandom random;
        FeedPosition position;
        {
            const auto store = std::move(*SqliteStore::open(options));
            const auto log = std::move(*ChangeLog::open(*store, mib, random));
            log->start({});
            position = log->newest();
            log->write(batchOf("huge", QByteArray(33 * mib, 'x')), nullptr);
            log->write(batchOf("small"), nullptr);
            store->close();
        }
        const auto store = std::move(*SqliteStore::open(options));
        const auto log = std::move(*ChangeLog::open(*store, mib, random));
        QCOMPARE(readAll(*log, position).join(' '), "huge=xxxxxxxxxxxxxxxxxxxx small=value");
    }

    // The reader gets exactly the acknowledged writes in their order, except where it is told of a gap.
    void aReaderMissesNothingSilently()
    {
        const quint32 seed = testSeed();
        QRandomGenerator random(seed);
        constexpr quint64 capacity = 4000;
        LoggedStore node(capacity);
        FeedPosition position = node.log->newest();
        QByteArrayList unread;
        int writes = 0;
        qsizetype read = 0;
        std::function<void()> write = [&] {
            const QByteArray key = QByteArray::number(++writes);
            const bool isDelete = random.bounded(2) == 0;
            node.log->write(batchOf(key, isDelete ? std::nullopt : SiblingSet::Content("v")),
                            [&, change = key + (isDelete ? "=deleted" : "=v")](const Result<void>& stored) {
                                if (stored)
                                    unread += change;
                                else if (random.bounded(3) == 0)
                                    write();
                            });
        };
        for (int step = 0; step < 20'000; ++step) {
            const int choice = random.bounded(100);
            if (choice < 45) {
                write();
            } else if (choice < 80) {
                node.store.commitPending(random.bounded(4u));
            } else if (choice < 83) {
                node.store.becomeReadOnly(QStringLiteral("full"));
            } else if (choice < 90) {
                node.store.recover();
            } else if (choice < 91) {
                node.store.crash();
                node.open(capacity);
            } else {
                const QByteArrayList seen = readAll(*node.log, position);
                if (!seen.endsWith("gap")) {
                    QCOMPARE(seen, unread);
                    read += seen.size();
                }
                unread.clear();
            }
        }
        QVERIFY2(read > 3000, QByteArray::number(read));
        node.store.crash();
        node.open(capacity);
        QVERIFY(node.whole().bytes <= capacity);
        QVERIFY(node.entriesOnDisk() <= node.log->newest().number - node.log->oldest().number);
    }
};

QTEST_GUILESS_MAIN(ChangeLogTest)
#include "change_log_test.moc"
