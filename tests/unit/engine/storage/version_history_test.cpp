// SPDX-License-Identifier: GPL-3.0-or-later
// Superseded versions: which are kept, for how long, and with what.
#include "nodecore/engine/storage/forwarding_store.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/version/seen.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_time.h"

#include <QtTest>

#include <memory>

using namespace ringmaster;

namespace {

const Key key = *Key::fromBytes("k");

// A store with a replica that keeps its history.
struct Kept {
    explicit Kept(HistoryLimits limits, std::unique_ptr<MemoryStore> from = nullptr)
        : store(from ? std::move(from) : std::make_unique<MemoryStore>(MemoryStore::Commit::AtOnce))
        , history(*store, clock, timers, limits)
    {
        replica.minter().setActor(ActorId{1});
        if (history.isOn())
            replica.keepHistoryIn(history);
        history.start();
    }

    Dot write(const QByteArray& value, const VersionVector& context)
    {
        Dot dot;
        replica.minter().mint(key, Edit{.content = value, .context = context},
                              [&](const Result<MintedWrite>& minted) { dot = minted ? minted->dot : Dot(); });
        return dot;
    }
    // Writes value over everything that is there.
    Dot replace(const QByteArray& value)
    {
        const auto held = replica.read(key);
        return write(value,
                     held && !held->isEmpty() ? SiblingSet::decode(key, *held)->context() : VersionVector());
    }
    QList<QByteArray> superseded() const
    {
        QList<QByteArray> values;
        const std::vector<PastVersion> versions = history.of(key).value();
        for (const PastVersion& past : versions)
            values.append(past.version.tombstone ? QByteArray("(deleted)") : past.version.value);
        return values;
    }
    void pass(Duration time)
    {
        queue.runFor(time);
        for (int i = 0; i < 100 && timers.nextDue() && *timers.nextDue() <= clock.now(); ++i) {
            timers.runDue(clock.now());
            queue.runFor(std::chrono::milliseconds(20));
        }
    }

    EventQueue queue;
    VirtualClock clock{queue};
    Timers timers;
    std::unique_ptr<MemoryStore> store;
    HintStore hints{*store};
    Replica replica{*store, hints, clock, Partitioner::Md5};
    VersionHistory history;
};

} // namespace

class VersionHistoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLatestVersionsAreKept();
    void aSiblingThatStaysIsNotSuperseded();
    void aMergeSupersedesToo();
    void largeVersionsPushOthersOut();
    void aVersionSaysWhatItsWriterHadSeen();
    void aDamagedEntryIsLeftOut();
    void oldVersionsAreRemoved();
    void removalKeepsPaceWithWrites();
    void removalGoesOnBehindUnreadableEntries();
    void withoutHistoryNothingIsKeptAndWhatWasKeptIsRemoved();
    void aStoreWithoutRoomKeepsNone();
};

void VersionHistoryTest::theLatestVersionsAreKept()
{
    Kept kept({.versions = 2});
    for (const char* value : {"a", "b", "c", "d"})
        kept.replace(value);
    QCOMPARE(kept.superseded(), (QList<QByteArray>{"c", "b"}));
}

void VersionHistoryTest::aSiblingThatStaysIsNotSuperseded()
{
    Kept kept({.versions = 4});
    const Dot first = kept.write("first", {});
    kept.write("second", {});
    QVERIFY(kept.superseded().isEmpty());
    VersionVector context;
    context.raise(first.actor, first.counter);
    kept.write("third", context);
    QCOMPARE(kept.superseded(), QList<QByteArray>{"first"});
}

void VersionHistoryTest::aMergeSupersedesToo()
{
    Kept kept({.versions = 4});
    kept.replace("old");
    SiblingSet newer = *SiblingSet::decode(key, *kept.replica.read(key));
    newer.write(key, newer.context(), QByteArray("new"), ActorId{2}, {});
    bool isMerged = false;
    kept.replica.merger().merge(key, newer.encoded(),
                                [&](const Result<void>& done) { isMerged = bool(done); });
    QVERIFY(isMerged);
    QCOMPARE(kept.superseded(), QList<QByteArray>{"old"});
}

void VersionHistoryTest::largeVersionsPushOthersOut()
{
    Kept kept({.versions = 10, .bytes = 1000});
    kept.replace("small");
    kept.replace(QByteArray(600, 'x'));
    kept.replace(QByteArray(600, 'y'));
    kept.replace(QByteArray(2000, 'z')); // alone over the limit
    QCOMPARE(kept.superseded(), QList<QByteArray>{QByteArray(600, 'y')});
    kept.replace("end");
    QCOMPARE(kept.superseded(), QList<QByteArray>{QByteArray(600, 'y')});
}

void VersionHistoryTest::aVersionSaysWhatItsWriterHadSeen()
{
    Kept kept({.versions = 4});
    const Dot first = kept.replace("first");
    kept.replace("second");
    const SiblingSet set = *SiblingSet::decode(key, *kept.replica.read(key));
    const std::vector<Sibling> siblings = set.siblings();
    const auto seen = seenByWriterOf(siblings.front());
    QVERIFY(seen);
    QVERIFY(seen->covers(first));
    QCOMPARE(seenByWriterOf(kept.history.of(key)->front().version), std::optional(VersionVector()));
    QVERIFY(!seenByWriterOf(Sibling{}));
}

void VersionHistoryTest::aDamagedEntryIsLeftOut()
{
    Kept kept({.versions = 4});
    for (const char* value : {"first", "second", "third"})
        kept.replace(value);
    const SideEntry first = kept.store->sideScan(SideTable::History, {}, 2)->back(); // after the index
    const auto lastByteOfValue = static_cast<quint64>(first.bytes.size() - 1);
    QVERIFY(kept.store->flipBit(SideTable::History, first.name, 8 * lastByteOfValue));
    QCOMPARE(kept.superseded(), QList<QByteArray>{"second"});
}

void VersionHistoryTest::oldVersionsAreRemoved()
{
    Kept kept({.versions = 4, .age = std::chrono::hours(3)});
    kept.replace("first");
    kept.replace("second");
    kept.pass(std::chrono::hours(2));
    kept.replace("third");
    QCOMPARE(kept.superseded(), (QList<QByteArray>{"second", "first"}));
    kept.pass(std::chrono::hours(2));
    QCOMPARE(kept.superseded(), QList<QByteArray>{"second"});
    kept.pass(std::chrono::hours(2));
    QVERIFY(kept.store->sideScan(SideTable::History, {}, 1)->empty()); // not even the index
}

void VersionHistoryTest::removalKeepsPaceWithWrites()
{
    Kept kept({.versions = 1, .age = std::chrono::minutes(1)});
    const auto supersede = [&kept](int number) {
        const Key other = *Key::fromBytes(QByteArray::number(number));
        VersionVector seen;
        for (const char* value : {"old", "new"})
            kept.replica.minter().mint(
                other, Edit{.content = value, .context = seen},
                [&](const Result<MintedWrite>& minted) { seen = minted->set.context(); });
    };
    constexpr int keys = 2000;
    for (int i = 0; i < keys; ++i)
        supersede(i);
    kept.queue.runFor(std::chrono::hours(1));
    for (int i = 0; i < keys; ++i) { // 1 000 a second
        supersede(keys + i);
        kept.queue.runFor(std::chrono::milliseconds(1));
        kept.timers.runDue(kept.clock.now());
    }
    for (int i = 0; i < keys; ++i)
        QVERIFY(kept.history.of(*Key::fromBytes(QByteArray::number(i)))->empty());
}

void VersionHistoryTest::removalGoesOnBehindUnreadableEntries()
{
    struct UnreadableAtFirst : ForwardingStore {
        using ForwardingStore::ForwardingStore;
        Result<SidePage> sidePage(SideTable table, const QByteArray& after, int max) override
        {
            if (after < QByteArray("\x03"))
                return failure(ErrorCode::Damaged, QStringLiteral("a damaged block"));
            return ForwardingStore::sidePage(table, after, max);
        }
    };
    Kept kept({.versions = 4});
    kept.replace("first");
    kept.replace("second");
    QCOMPARE(kept.superseded().size(), 1);
    UnreadableAtFirst damaged(*kept.store);
    VersionHistory turnedOff(damaged, kept.clock, kept.timers, {.versions = 0});
    turnedOff.start();
    kept.pass(std::chrono::seconds(1));
    QVERIFY(kept.superseded().isEmpty());
}

void VersionHistoryTest::withoutHistoryNothingIsKeptAndWhatWasKeptIsRemoved()
{
    std::unique_ptr<MemoryStore> store;
    {
        Kept kept({.versions = 20});
        for (int i = 0; i < 20; ++i)
            kept.replace(QByteArray::number(i));
        QCOMPARE(kept.superseded().size(), 19);
        store = std::move(kept.store);
    }
    Kept kept({.versions = 0}, std::move(store));
    kept.pass(std::chrono::seconds(1));
    QVERIFY(kept.store->sideScan(SideTable::History, {}, 1)->empty());
    QVERIFY(!kept.timers.nextDue());
    kept.replace("last");
    QVERIFY(kept.store->sideScan(SideTable::History, {}, 1)->empty());
}

void VersionHistoryTest::aStoreWithoutRoomKeepsNone()
{
    Kept kept({.versions = 4});
    kept.replace("value");
    kept.store->becomeReadOnly(QStringLiteral("The disk is full."));
    const VersionVector context = SiblingSet::decode(key, *kept.replica.read(key))->context();
    bool isDeleted = false;
    kept.replica.minter().mint(key, Edit{.content = std::nullopt, .context = context},
                               [&](const Result<MintedWrite>& minted) { isDeleted = minted.has_value(); });
    QVERIFY(isDeleted);
    QVERIFY(kept.superseded().isEmpty());
}

QTEST_GUILESS_MAIN(VersionHistoryTest)
#include "version_history_test.moc"
