// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/side_changes.h"

#include <QTest>

using namespace ringmaster;

class SideChangesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theNewestChangesComeInOrder()
    {
        SideChanges changes;
        changes.add({ownArea + 1, "a", {true, false, "third"}, {}});
        changes.add({ownArea, "c", {true, false, "replaced"}, {}});
        changes.add({ownArea, "b", {true, false, "first"}, {}});
        changes.add({ownArea, "c", {true, false, "second"}, {}});
        for (const char* expected : {"first", "second", "third"})
            QCOMPARE(changes.takeFirst().next.bytes, expected);
        QCOMPARE(changes.size(), size_t{0});
    }

    void aRemovalIsLeftOutOnlyIfTheDiskCannotHaveTheRecord()
    {
        SideChanges changes;
        changes.add({ownArea, "new", {true, false, "v"}, {}, 0});
        changes.add({ownArea, "replayed", {true, false, "v"}, {}, std::nullopt});
        changes.add({ownArea, "stored", {}, {}, 20});
        changes.add({ownArea, "stored", {true, false, "v"}, {}, 0});
        for (const char* name : {"new", "replayed", "stored"})
            changes.add({ownArea, name, {}, {}, 20});
        QCOMPARE(changes.size(), size_t{2});
        for (const char* name : {"replayed", "stored"}) {
            const Change change = changes.takeFirst();
            QVERIFY(change.name == name && !change.next.present);
        }
    }
};

QTEST_GUILESS_MAIN(SideChangesTest)
#include "side_changes_test.moc"
