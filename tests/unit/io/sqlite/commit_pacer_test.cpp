// SPDX-License-Identifier: GPL-3.0-or-later
// When the writer lets a group grow, and what ends its wait.
#include "nodecore/io/os/crowding.h"
#include "nodecore/io/sqlite/mailbox.h"

#include <QTemporaryFile>
#include <QTest>

#include <future>

using namespace ringmaster;
using namespace std::chrono_literals;

class CommitPacerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theGoalFollowsTheClients()
    {
        CommitPacer pacer;
        const CommitPacer::Time now(1h);
        pacer.commitBegins(1000, now);
        QCOMPARE(pacer.goal().objects, CommitPacer::enoughObjects);
        QVERIFY(pacer.goal().until > now && pacer.goal().until < now + 5ms);
        pacer.commitBegins(1, now);
        QCOMPARE(pacer.goal().objects, 0);
        for (int i = 0; i < 50; ++i)
            pacer.commitBegins(8, now);
        QCOMPARE(pacer.goal().objects, 4);
    }

    void crowdingStretchesTheWaitWithinALimit()
    {
        const auto waitAfter = [](int objects, double crowding) {
            CommitPacer pacer;
            pacer.commitBegins(objects, {}, crowding);
            return pacer.goal().until.time_since_epoch().count();
        };
        const auto plain = waitAfter(64, 0);
        QVERIFY(plain > 0);
        QCOMPARE(waitAfter(64, 0.9), plain);
        QCOMPARE(waitAfter(64, 2), 2 * plain);
        QCOMPARE(waitAfter(64, 1000), 3 * plain);
        QCOMPARE(waitAfter(1, 1000), 0);
    }

    void commitsPauseOnlyWhereProcessorsAreScarce_data()
    {
        QTest::addColumn<int>("objects");
        QTest::addColumn<double>("crowding");
        QTest::addColumn<int>("microseconds");
        QTest::newRow("free processors") << 10 << 0.0 << 0;
        QTest::newRow("some crowding") << 10 << 0.5 << 1500;
        QTest::newRow("any more crowding") << 10 << 1000.0 << 3000;
        QTest::newRow("two clients") << 2 << 1000.0 << 800;
    }
    void commitsPauseOnlyWhereProcessorsAreScarce()
    {
        QFETCH(const int, objects);
        QFETCH(const double, crowding);
        QFETCH(const int, microseconds);
        CommitPacer pacer;
        const CommitPacer::Time now(1h);
        pacer.commitBegins(objects, now, crowding);
        QCOMPARE((pacer.goal().pauseEnds - now) / 1us, microseconds);
    }

    void aClientThatIsLeftAloneGetsNoPause()
    {
        CommitPacer pacer;
        const CommitPacer::Time now(1h);
        pacer.commitBegins(64, now, 1000);
        pacer.commitBegins(1, now, 1000);
        QVERIFY(pacer.goal().pauseEnds <= now);
    }

    void crowdingIsThatOfTheRecentPast()
    {
        QTemporaryFile counts;
        QVERIFY(counts.open());
        Crowding crowding(counts.fileName());
        Crowding::Time now(1h);
        const auto after = [&](std::chrono::milliseconds time, const char* line) {
            counts.resize(0);
            counts.write(line);
            counts.flush();
            return crowding.at(now += time);
        };
        QCOMPARE(after(1s, ""), 0.0);
        QCOMPARE(after(1s, "0 0 0\n"), 0.0); // a kernel that does not count
        QCOMPARE(after(1s, "1000 4000 7\n"), 4.0);
        QCOMPARE(after(1ms, "1500 4000 8\n"), 4.0); // not read yet
        QCOMPARE(after(199ms, "1500 4000 8\n"), 2.0);
        QCOMPARE(after(1min, "2500 4500 9\n"), 0.5);
        QCOMPARE(Crowding(counts.fileName() + QStringLiteral(".absent")).at(now), 0.0);
    }

    void aLoneClientWithBatchesOfChangingSizeSeldomWaits()
    {
        CommitPacer pacer;
        CommitPacer::Time now;
        int waits = 0;
        for (int i = 0; i < 1000; ++i) {
            const int objects = i % 2 == 0 ? 100 : 2;
            if (objects < pacer.goal().objects) {
                ++waits;
                now = pacer.goal().until;
            }
            pacer.commitBegins(objects, now);
        }
        QVERIFY(waits < 15);
    }

    void aSmallGroupWaitsForTheEndOfThePause()
    {
        Mailbox mailbox([] {});
        PendingBatch batch;
        batch.changes = {pendingChange(7, "k", "v", true)};
        QVERIFY(mailbox.enqueue(std::move(batch)));
        for (const std::chrono::hours longer : {-1h, 0h, 1h}) {
            const CommitPacer::Time pauseEnds = CommitPacer::Time::clock::now() + 5ms;
            mailbox.await({.objects = 1, .until = pauseEnds + longer, .pauseEnds = pauseEnds});
            QVERIFY(CommitPacer::Time::clock::now() >= pauseEnds);
        }
    }

    void aWaitEnds_data()
    {
        QTest::addColumn<int>("objects");
        QTest::addColumn<int>("bytes");
        QTest::addColumn<bool>("pauses");
        QTest::newRow("with the last expected object") << 3 << 1 << false;
        QTest::newRow("with a large object") << 1 << 100'000 << false;
        QTest::newRow("with a stop") << 0 << 0 << false;
        QTest::newRow("in a pause, with enough objects") << CommitPacer::enoughObjects << 1 << true;
        QTest::newRow("in a pause, with a large object") << 1 << 100'000 << true;
        QTest::newRow("in a pause, with a stop") << 0 << 0 << true;
    }
    void aWaitEnds()
    {
        QFETCH(const int, objects);
        QFETCH(const int, bytes);
        QFETCH(const bool, pauses);
        const CommitPacer::Time now = CommitPacer::Time::clock::now();
        for (int round = 0; round < 100; ++round) {
            Mailbox mailbox([] {});
            auto taken = std::async(std::launch::async, [&] {
                mailbox.await({.objects = 3, .until = now + 1h, .pauseEnds = pauses ? now + 1h : now});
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
