// SPDX-License-Identifier: GPL-3.0-or-later
// Only an operator gives an existing cluster Redis databases, and no accident takes them from a new one.
#include "tests/unit/engine/node/folder_cluster.h"

#include <QtTest>

#include <chrono>

using namespace ringmaster;

namespace {

int nodesWithDatabases(FolderCluster& cluster)
{
    cluster.runFor(std::chrono::seconds(5));
    int count = 0;
    for (int i = 0; i < cluster.size(); ++i)
        count += cluster.node(i).status().settings().redisDatabases.isOn() ? 1 : 0;
    return count;
}

} // namespace

class DatabaseSwitchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anOlderClusterHasThemOnlyAfterTheSwitch()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        for (int i = 0; i < cluster.size(); ++i)
            cluster.stop(i);
        for (int i = 0; i < cluster.size(); ++i) {
            WriteBatch batch; // An earlier release has stored no switch.
            batch.remove(SideTable::Meta, "redis databases");
            cluster.disk(i).store().write(std::move(batch), [](const Result<void>&) {});
            cluster.disk(i).commitPending();
        }
        cluster.loseStore(0); // The first node begins as the founder of a new cluster.
        for (int i = 0; i < cluster.size(); ++i)
            cluster.start(i);
        QVERIFY(cluster.settle());
        QCOMPARE(nodesWithDatabases(cluster), 0);

        QVERIFY(cluster.node(1).ringChanges().switchRedisDatabases(true));
        cluster.touched(1);
        QCOMPARE(nodesWithDatabases(cluster), 3);
    }

    void aNewClusterKeepsThemWhenStoresAreReplaced()
    {
        FolderCluster cluster(3);
        QVERIFY(cluster.begin());
        cluster.stop(1);
        cluster.loseStore(1);
        cluster.start(1);
        QVERIFY(cluster.settle());
        cluster.stop(2);
        cluster.setAsideAndStart(2);
        QVERIFY(cluster.settle());
        QCOMPARE(nodesWithDatabases(cluster), 3);
    }
};

QTEST_GUILESS_MAIN(DatabaseSwitchTest)
#include "database_switch_test.moc"
