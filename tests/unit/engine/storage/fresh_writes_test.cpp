// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/storage/replica/fresh_writes.h"
#include "tests/support/memory_store.h"
#include "tests/support/virtual_time.h"

#include <QTest>

using namespace ringmaster;

class FreshWritesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // A second set would replace the first instead of being merged with it. The keys are so many that some
    // share their bit in the batch's filter.
    void aBatchTakesEachKeyOnce()
    {
        EventQueue queue;
        const VirtualClock clock(queue);
        MemoryStore store(MemoryStore::Commit::AtOnce);
        HintStore hints(store);
        Replica replica(store, hints, clock, Partitioner::Md5);
        replica.minter().setActor(ActorId{1});
        constexpr int keys = 1000;
        const ActorId minter{2};
        FreshWrites writes(replica.merger(), minter, keys);
        for (const bool isFirst : {true, false}) {
            for (int i = 0; i < keys; ++i) {
                const Key key = *Key::fromBytes(QByteArray::number(i));
                SiblingSet set;
                set.write(key, {}, QByteArray("v"), minter, WallTime{1});
                QCOMPARE(writes.add(replica.slot(key), key, set.encoded()), isFirst);
            }
        }
    }
};

QTEST_GUILESS_MAIN(FreshWritesTest)
#include "fresh_writes_test.moc"
