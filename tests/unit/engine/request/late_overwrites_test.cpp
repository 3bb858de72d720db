// SPDX-License-Identifier: GPL-3.0-or-later
// An overwrite that has failed does not run later and replace its successor. In virtual time.
#include "nodecore/engine/membership/reach/peer_reach.h"
#include "nodecore/engine/request/late_overwrites.h"
#include "tests/unit/engine/node/key_writes.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

static_assert(LateOverwrites::answerHoldsFor <= PeerReach::suspectLimit);

PutRequest overwrite(const SiblingSet::Content& value, Precondition precondition = Precondition::None)
{
    return {.key = keyOf("k"),
            .content = value,
            .context = {},
            .options = {},
            .precondition = precondition,
            .replacesAll = true};
}

struct Scene {
    int questions = 0;
    std::optional<RequestResult<PutResponse>> outcome;
    VirtualCluster cluster{{.nodes = 4}};
    int coordinator = 0;
    int entry = 0; // holds no replica

    bool start()
    {
        if (!cluster.startAll())
            return false;
        const std::vector<int> walk = walkOf(cluster, "k");
        coordinator = walk[0];
        entry = walk[3];
        cluster.runFor(60s);
        cluster.network().watch([this](int, int, auto, QByteArrayView bytes, MonoTime) {
            const std::optional<wire::Message> message = wire::decode(bytes);
            const auto* check = message ? std::get_if<wire::ForwardCheck>(&*message) : nullptr;
            questions += check && check->step == wire::ForwardCheck::Step::Ask ? 1 : 0;
        });
        return put(overwrite("first"));
    }

    bool put(PutRequest request) { return putThrough(cluster, entry, std::move(request)).has_value(); }

    void beginPut(const QByteArray& value, Duration timeout)
    {
        PutRequest request = overwrite(value);
        request.options.timeout = timeout;
        cluster.node(entry).requests().put(
            std::move(request), [this](RequestResult<PutResponse> result) { outcome = std::move(result); });
        cluster.touched(entry);
    }

    void putDuringShortPause(const QByteArray& value, Duration timeout = defaultRequestTimeout)
    {
        cluster.pause(coordinator);
        beginPut(value, timeout);
        cluster.runFor(700ms); // a stall, but no hang
        cluster.resume(coordinator);
    }

    bool runUntilAsked()
    {
        return cluster.runUntil([this] { return questions > 0; });
    }
    bool runUntilAnswered()
    {
        return cluster.runUntil([this] { return outcome.has_value(); });
    }
    void clog() { cluster.network().clog(cluster.address(entry), cluster.address(coordinator)); }
    void clogWayBack() { cluster.network().clog(cluster.address(coordinator), cluster.address(entry)); }

    QByteArrayList settledValues()
    {
        cluster.runFor(10s);
        const auto read = cluster.get(entry, "k", {.quorum = 3});
        return read ? valuesOf(read->siblings) : QByteArrayList{"unread"};
    }
};

} // namespace

class LateOverwritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aCoordinatorWakes_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("seconds");
        for (const char* command : {"SET", "SET XX", "DEL"}) {
            for (const int seconds : {0, 10, 100})
                QTest::addRow("%s, %d s later", command, seconds) << QString::fromLatin1(command) << seconds;
        }
    }

    void aCoordinatorWakes()
    {
        QFETCH(const QString, command);
        QFETCH(const int, seconds);
        Scene scene;
        QVERIFY(scene.start());
        scene.cluster.pause(scene.coordinator);
        QVERIFY(!scene.put(overwrite(command == u"DEL" ? SiblingSet::Content() : QByteArray("failed"),
                                     command == u"SET" ? Precondition::None : Precondition::Present)));
        QVERIFY(scene.put(overwrite("last")));
        scene.cluster.runFor(std::chrono::seconds(seconds));
        scene.cluster.resume(scene.coordinator);
        QCOMPARE(scene.settledValues(), QByteArrayList{"last"});
    }

    void aCloggedLinkClears()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.clog();
        scene.clogWayBack();
        QVERIFY(!scene.put(overwrite("failed")));
        QVERIFY(scene.put(overwrite("last")));
        scene.cluster.network().healAll();
        QCOMPARE(scene.settledValues(), QByteArrayList{"last"});
    }

    void anAwaitedWriteOutlastsAPause()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.putDuringShortPause("awaited");
        QCOMPARE(scene.settledValues(), QByteArrayList{"awaited"});
        QVERIFY(scene.outcome && *scene.outcome);
        QVERIFY(scene.questions > 0);
    }

    void aConfirmationDoesNotOutlastAnotherPause()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.putDuringShortPause("failed");
        QVERIFY(scene.runUntilAsked());
        scene.cluster.pause(scene.coordinator);
        QVERIFY(scene.runUntilAnswered());
        QVERIFY(scene.put(overwrite("last")));
        scene.cluster.resume(scene.coordinator);
        QCOMPARE(scene.settledValues(), QByteArrayList{"last"});
    }

    void aConfirmationDoesNotOutlastAClog()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.putDuringShortPause("failed");
        scene.clog();
        QVERIFY(scene.runUntilAsked());
        scene.cluster.runFor(100ms);
        scene.clogWayBack();
        QVERIFY(scene.runUntilAnswered());
        QVERIFY(scene.put(overwrite("last")));
        scene.cluster.network().healAll();
        QCOMPARE(scene.settledValues(), QByteArrayList{"last"});
    }

    void aConfirmationDoesNotOutlastTheDeadline()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.putDuringShortPause("failed", 1100ms);
        scene.clog();
        QVERIFY(scene.runUntilAsked());
        QVERIFY(scene.runUntilAnswered());
        QCOMPARE(scene.outcome->error().error.code, ErrorCode::DeadlinePassed);
        scene.cluster.network().healAll();
        QCOMPARE(scene.settledValues(), QByteArrayList{"first"});
    }

    void aShortDelayCrossesTheDeadline()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.clog();
        scene.beginPut("failed", 200ms);
        QVERIFY(scene.runUntilAnswered());
        scene.cluster.network().healAll();
        QCOMPARE(scene.settledValues(), QByteArrayList{"first"});
    }

    void aShortTimeoutIsEnough()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.beginPut("awaited", 200ms);
        QCOMPARE(scene.settledValues(), QByteArrayList{"awaited"});
        QVERIFY(scene.outcome && *scene.outcome);
    }

    void withoutAnAnswerNothingIsWritten()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.putDuringShortPause("failed");
        scene.clog();
        QVERIFY(scene.runUntilAsked());
        scene.cluster.runFor(2 * defaultRequestTimeout);
        scene.cluster.network().healAll();
        QCOMPARE(scene.settledValues(), QByteArrayList{"first"});
    }

    void aWriteThatWaitsForItsTurnEndsWithItsOrigin()
    {
        Scene scene;
        QVERIFY(scene.start());
        scene.cluster.node(scene.coordinator).requests().askForTurn(keyOf("k"), [] {});
        scene.cluster.touched(scene.coordinator);
        scene.cluster.node(scene.entry).requests().put(overwrite("failed"), [](const auto&) {});
        scene.cluster.touched(scene.entry);
        scene.cluster.runFor(50ms);
        scene.cluster.crash(std::exchange(scene.entry, scene.coordinator));
        QCOMPARE(scene.settledValues(), QByteArrayList{"first"});
    }

    void questionsEndWithTheDoubt()
    {
        Scene scene;
        QVERIFY(scene.start());
        QCOMPARE(scene.questions, 0);
        scene.putDuringShortPause("awaited");
        scene.cluster.runFor(2 * LateOverwrites::doubtFor);
        scene.questions = 0;
        QVERIFY(scene.put(overwrite("last")));
        QCOMPARE(scene.questions, 0);
    }
};

QTEST_GUILESS_MAIN(LateOverwritesTest)
#include "late_overwrites_test.moc"
