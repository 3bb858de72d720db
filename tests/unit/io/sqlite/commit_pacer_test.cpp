// SPDX-License-Identifier: GPL-3.0-or-later
// When the writer lets a group grow, and what ends its wait.
#include "nodecore/io/sqlite/commit_pacer.h"

#include <QTest>

#include <future>

using namespace ringmaster;
using namespace std::chrono_literals;
using std::chrono::steady_clock;

class CommitPacerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theGoalFollowsTheLastGroup_data()
    {
        QTest::addColumn<int>("committed");
        QTest::addColumn<int>("awaited");
        QTest::newRow("no group") << 0 << 0;
        QTest::newRow("a lone client") << 1 << 0;
        QTest::newRow("a few clients") << 8 << 8;
        QTest::newRow("a large batch") << 1000 << CommitPacer::enoughObjects;
    }
    void theGoalFollowsTheLastGroup()
    {
        QFETCH(const int, committed);
        QFETCH(const int, awaited);
        const steady_clock::time_point began(1h);
        const Mailbox::Goal goal = CommitPacer::goalAfter(committed, began);
        QCOMPARE(goal.objects, awaited);
        QVERIFY(goal.until == began + CommitPacer::longestWait);
    }

    void aSmallerGroupIsTakenWhenItsTimeIsUp()
    {
        Mailbox mailbox([] {});
        CommitPacer pacer;
        const auto began = steady_clock::now();
        for (const int objects : {20, 1}) {
            PendingBatch batch;
            batch.changes.assign(objects, pendingChange(7, "k", "v", true));
            QVERIFY(mailbox.enqueue(std::move(batch)));
            QCOMPARE(pacer.take(mailbox, 0ms).objects, objects);
        }
        QVERIFY(steady_clock::now() >= CommitPacer::goalAfter(20, began).until);
    }

    void aWaitEnds_data()
    {
        QTest::addColumn<int>("objects");
        QTest::addColumn<int>("bytes");
        QTest::newRow("with the last expected object") << 3 << 1;
        QTest::newRow("with a large object") << 1 << 100'000;
        QTest::newRow("with a stop") << 0 << 0;
    }
    void aWaitEnds()
    {
        QFETCH(const int, objects);
        QFETCH(const int, bytes);
        for (int round = 0; round < 100; ++round) {
            Mailbox mailbox([] {});
            auto taken = std::async(std::launch::async, [&] {
                mailbox.await({.objects = 3, .until = steady_clock::now() + 1h});
                return mailbox.take(0ms).objects;
            });
            for (int i = 0; i < objects; ++i) {
                PendingBatch batch;
                batch.bytes = bytes;
                batch.changes = {pendingChange(7, "k", "v", true),
                                 pendingChange(ownArea, "side", "v", false)};
                std::this_thread::yield();
                if (mailbox.enqueue(std::move(batch)))
                    mailbox.wakeWriter();
            }
            if (objects == 0)
                mailbox.stop();
            QCOMPARE(taken.get(), objects);
        }
    }
};

QTEST_GUILESS_MAIN(CommitPacerTest)
#include "commit_pacer_test.moc"
