// SPDX-License-Identifier: GPL-3.0-or-later
// What a node remembers of its former actors.
#include "nodecore/engine/membership/records/actor_history.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;

namespace {

MemberView ownView(VirtualCluster& cluster)
{
    return cluster.node(0).status().members().members.front();
}

bool restart(VirtualCluster& cluster)
{
    cluster.start(0);
    return cluster.runUntil([&] { return cluster.node(0).status().isServing(); });
}

void put(MemoryStore& store, const QByteArray& entry)
{
    WriteBatch batch;
    batch.put(SideTable::Meta, "actor history", entry);
    store.write(std::move(batch), {});
}

} // namespace

class FormerActorsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNodeListsItsFormerActorsAlsoAfterARestart()
    {
        VirtualCluster cluster({});
        cluster.setRelaxed(0, true);
        QVERIFY(cluster.startAll());
        QVERIFY(ownView(cluster).formerActors.empty());
        const ActorId first = ownView(cluster).member.actor;
        QVERIFY(cluster.put(0, "k", "v"));
        cluster.losePower(0, cluster.store(0).unsynced());
        QVERIFY(restart(cluster));
        QCOMPARE(ownView(cluster).formerActors, std::vector{first});
        cluster.stop(0);
        QVERIFY(restart(cluster));
        QCOMPARE(ownView(cluster).formerActors, std::vector{first});
    }

    void theOldestActorsAreOnlyCounted()
    {
        MemoryStore store;
        ActorHistory history = ActorHistory::recall(store, std::nullopt, ActorId{1});
        for (quint64 actor = 2; actor <= 100; ++actor)
            history.add(ActorId{actor});
        WriteBatch batch;
        history.remember(batch);
        store.write(std::move(batch), {});
        // A release without a history has meanwhile changed to the actor 101.
        const ActorHistory recalled = ActorHistory::recall(store, ActorId{101}, ActorId{102});
        QCOMPARE(recalled.former().size(), ActorHistory::mostFormer);
        QCOMPARE(recalled.former().back(), ActorId{101});
        QCOMPARE(recalled.forgotten() + 1, recalled.former().front().value);
    }

    void aDamagedEntryCountsAsEmpty()
    {
        for (const QByteArray& entry : {QByteArray(), QByteArray("short"), QByteArray(600, '\xff')}) {
            MemoryStore store;
            put(store, entry);
            const ActorHistory history = ActorHistory::recall(store, ActorId{1}, ActorId{2});
            QCOMPARE(history.former(), std::vector{ActorId{1}});
            QCOMPARE(history.forgotten(), quint64{0});
        }
    }
};

QTEST_GUILESS_MAIN(FormerActorsTest)
#include "former_actors_test.moc"
