// SPDX-License-Identifier: GPL-3.0-or-later
// Overwrites, renewals and conditions, each beside a failure. In virtual time.
#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/engine/wire/hello.h"
#include "tests/unit/engine/node/kinds_of_write.h"

#include <QtTest>

#include <array>

using namespace ringmaster;
using namespace ringmaster::kinds_of_write;
using namespace std::chrono_literals;

class KindsOfWriteTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFailedOverwriteLosesAgainstALaterOne_data()
    {
        QTest::addColumn<int>("aheadSeconds");
        QTest::addRow("right clocks") << 0;
        QTest::addRow("its clock is a day ahead") << 86'400;
    }

    void aFailedOverwriteLosesAgainstALaterOne()
    {
        QFETCH(const int, aheadSeconds);
        Site site;
        site.cluster.clock(site.walk[0]).jump(std::chrono::seconds(aheadSeconds));
        QVERIFY(site.put(1, set("first")));
        QVERIFY(site.failOnFirstPrimary(set("failed")));
        QVERIFY(site.put(1, set("acknowledged")));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"acknowledged"});
        QCOMPARE(valuesOf(site.cluster.get(site.walk[1], "k", {.quorum = 3})->siblings),
                 (QByteArrayList{"acknowledged", "failed"}));
    }

    void aRestartKeepsTheLeadThatAWrongClockHasLeft()
    {
        Site site;
        for (const auto jump : {120s, -120s}) {
            site.cluster.clock(site.walk[1]).jump(jump);
            site.cluster.runFor(3s);
        }
        QVERIFY(site.failOnFirstPrimary(set("failed")));
        QVERIFY(site.put(1, set("acknowledged")));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"acknowledged"});
    }

    void aDeleteThatFindsNothingStillWins()
    {
        Site site;
        QVERIFY(site.failOnFirstPrimary(set("failed")));
        QVERIFY(isUnmet(site.put(1, del())));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList());
        QVERIFY(!site.isListed());
        QVERIFY(site.put(2, setIfAbsent("new")));
        QCOMPARE(valuesOf(site.read()), QByteArrayList{"new"});
        QVERIFY(site.isListed());
    }

    void aDeletedKeyMayBecomeStrictBesideItsOverwrittenValue()
    {
        Site site;
        QVERIFY(site.failOnFirstPrimary(set("failed")));
        QVERIFY(isUnmet(site.put(1, del())));
        site.heal();
        site.cluster.node(0).strictKeys().changeStrictPrefixes(
            StrictPrefixes::from({"k"}).value(), [](const Result<void>& changed) { QVERIFY(changed); });
        site.cluster.touched(0);
        site.cluster.runFor(30s);
        QVERIFY(!site.read().hasValue());
        QCOMPARE(site.put(1, setIfAbsent("strict")).value().dot.actor, strictActor);
        site.cluster.runFor(1s);
        QCOMPARE(valuesOf(site.cluster.node(site.walk[0]).ownCopies().ownCopy(keyOf("k")).value()),
                 QByteArrayList{"strict"});
    }

    void aDeleteOfAnAbsentKeyWritesNothingWhileAllIsWell()
    {
        Site site;
        QVERIFY(isUnmet(site.put(1, del())));
        QVERIFY(site.read().isEmpty());
    }

    void aDelayedOverwriteUndoesNoLaterDelete_data()
    {
        QTest::addColumn<bool>("findsValue");
        QTest::addRow("of a value") << true;
        QTest::addRow("of nothing") << false;
    }

    void aDelayedOverwriteUndoesNoLaterDelete()
    {
        QFETCH(const bool, findsValue);
        Site site;
        QVERIFY(!findsValue || site.put(0, set("first")));
        PutRequest delayed = set("delayed");
        delayed.options.beganAt = site.cluster.clock(site.walk[2]).now();
        site.cluster.runFor(2s);
        QCOMPARE(site.put(1, del()).has_value(), findsValue);
        const RequestResult<PutResponse> late = site.put(2, delayed);
        QVERIFY(!late && !late.error().mayExist);
        QVERIFY(site.put(2, set("fresh")));
    }

    void noOverwriteShowsThroughAnExpiredOne()
    {
        Site site;
        QVERIFY(site.failOnFirstPrimary(set("failed")));
        QVERIFY(site.put(1, set("short", 40s)));
        site.heal();
        for (int second = 0; second < 90; ++second) {
            QVERIFY(!site.last().contains("failed"));
            site.cluster.runFor(1s);
        }
        QVERIFY(!site.read().hasValue());
    }

    void aWriteWithAContextStillAsksForAMerge()
    {
        Site site;
        QVERIFY(site.failOnFirstPrimary(plain("merge me")));
        QVERIFY(site.put(1, set("overwrite")));
        site.heal();
        QCOMPARE(site.last(), (QByteArrayList{"merge me", "overwrite"}));
    }

    void aWriteWithoutAContextReplacesTombstones()
    {
        Site site;
        QVERIFY(site.put(0, plain("one")));
        QVERIFY(site.put(1, plain({}, site.read().context())));
        site.cluster.runFor(10ms);
        QVERIFY(site.put(2, plain("two")));
        QCOMPARE(valuesOf(site.read()), QByteArrayList{"two"});
    }

    void aDeleteGoesOnHidingWhatItHasOverwritten()
    {
        Site site;
        QVERIFY(site.failOnFirstPrimary(set("failed")));
        QVERIFY(isUnmet(site.put(1, del())));
        site.heal();
        PutRequest brief = plain("brief");
        brief.ttl = 2s;
        QVERIFY(site.put(1, brief));
        site.cluster.runFor(10s);
        QCOMPARE(site.last(), QByteArrayList());
    }

    void theDecisionsOfTwoClustersAreConcurrent()
    {
        SiblingSet both;
        for (const quint64 seed : {1U, 2U}) {
            VirtualCluster cluster({.seed = seed});
            QVERIFY(cluster.startAll());
            both.merge(putThrough(cluster, 0, setIfAbsent(QByteArray::number(seed))).value().siblings);
        }
        QCOMPARE(valuesOf(both), (QByteArrayList{"1", "2"}));
    }

    void aWriteThatWaitedInAStalledNodeIsRefused_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addRow("plain") << 0;
        QTest::addRow("overwrite") << 1;
        QTest::addRow("condition") << 2;
    }

    void aWriteThatWaitedInAStalledNodeIsRefused()
    {
        QFETCH(const int, kind);
        Site site;
        PutRequest write =
            std::array{plain("late"), set("late"), setIfAbsent("late")}.at(static_cast<size_t>(kind));
        write.options.receivedAt = site.cluster.clock(site.walk[1]).now();
        site.cluster.pause(site.walk[1]);
        site.cluster.runFor(2s);
        site.cluster.resume(site.walk[1]);
        const RequestResult<PutResponse> late = site.put(1, write);
        QVERIFY(!late && !late.error().mayExist);
        site.cluster.runFor(1ms);
        QVERIFY(site.put(1, plain("fresh")));

        QCOMPARE(site.last(), QByteArrayList{"fresh"});
    }

    void aWriteThatAStallHasStoppedMayBeRepeated()
    {
        Site site;
        QVERIFY(site.put(0, set("first")));
        PutRequest write = set("second");
        write.idempotencyId = "id";
        write.options.receivedAt = site.cluster.clock(site.walk[0]).now();
        const Answer stopped = site.begin(0, write);
        site.cluster.pause(site.walk[0]);
        site.cluster.runFor(1s);
        site.cluster.resume(site.walk[0]);
        site.cluster.runFor(10s);
        QVERIFY(stopped->value().error_or(RequestFailure()).error.message.contains(u"stood still"));

        write.options.receivedAt = site.cluster.clock(site.walk[0]).now();
        const RequestResult<PutResponse> repeated = site.put(0, write);
        QVERIFY2(repeated, qPrintable(repeated.error_or(RequestFailure()).error.message));
        QCOMPARE(site.last(), QByteArrayList{"second"});
    }

    void aRenewalOutdatesNoContextAndUndoesNoDelete()
    {
        Site site;
        QVERIFY(site.put(0, set("login", 600s)));
        const SiblingSet before = site.read();
        QVERIFY(site.failOnFirstPrimary(renewal(before, 900s)));
        QVERIFY(site.put(1, renewal(before, 1200s)));
        QVERIFY(site.put(2, plain({}, before.context())));
        site.heal();
        QCOMPARE(valuesOf(site.read()), QByteArrayList{"(deleted)"});
    }

    void aRenewalOfAValueThatItsCoordinatorLacksMakesNoVersion()
    {
        Site site;
        QVERIFY(site.put(0, set("first")));
        QVERIFY(site.failOnFirstPrimary(set("unknown")));
        SiblingSet elsewhere = site.read();
        elsewhere.write(keyOf("k"), elsewhere.context(), "unknown", elsewhere.siblings().at(0).dot.actor, {});
        const RequestResult<PutResponse> refused = site.put(1, renewal(elsewhere, 600s));
        QVERIFY(!refused && !refused.error().mayExist);
        QCOMPARE(valuesOf(site.read()), QByteArrayList{"first"});
    }

    void theLastRenewalDecidesWhenAValueIsDeleted()
    {
        Site site;
        QVERIFY(site.put(0, set("login", 10s)));
        const SiblingSet before = site.read();
        QVERIFY(site.put(1, renewal(before, 600s)));
        QVERIFY(site.put(2, renewal(before, 30s)));
        site.cluster.runFor(25s);
        QCOMPARE(site.read().context(), before.context());
        QCOMPARE(site.last(), QByteArrayList{"login"});
        site.cluster.runFor(10s);
        QVERIFY(!site.read().hidesValue() && !site.read().hasValue());
    }

    void aConditionFollowsTheRenewedExpiry()
    {
        Site site;
        QVERIFY(site.put(0, set("one", 5s)));
        SiblingSet before = site.read();
        QVERIFY(site.put(1, renewal(before, 600s)));
        site.cluster.runFor(10s);
        QVERIFY(site.put(2, setIfUnchanged("two", before)));

        before = site.read();
        QVERIFY(site.put(1, renewal(before, 1s)));
        site.cluster.crash(site.walk[2]); // so that the expired value is not deleted
        site.cluster.runFor(10s);
        QVERIFY(isUnmet(site.put(1, setIfUnchanged("three", before))));
        QVERIFY(site.put(1, setIfUnchanged("four", site.read())));
    }

    void aWriteThatKeepsTheExpiryNoticesARenewal()
    {
        Site site;
        QVERIFY(site.put(0, set("1")));
        const SiblingSet before = site.read();
        QVERIFY(site.put(1, renewal(before, 60s)));
        PutRequest increment = setIfUnchanged("2", before);
        increment.seenRenewal = before.lastRenewal();
        QVERIFY(isUnmet(site.put(2, increment)));
    }

    void aConditionKeepsATtlThatWasSetAfterItsRead()
    {
        Site site;
        QVERIFY(site.put(0, set("1")));
        const SiblingSet before = site.read();
        QVERIFY(site.put(1, renewal(before, 60s)));
        QVERIFY(site.put(2, setIfUnchanged("2", before)));
        QVERIFY(expiryOf(site.read().siblings().at(0)));
        QVERIFY(site.put(2, setIfUnchanged("3", site.read()))); // has read the TTL, and names none
        QVERIFY(!expiryOf(site.read().siblings().at(0)));
    }

    void aCutLinkLeavesOneWinner()
    {
        Site site;
        site.cut(0, 1);
        QVERIFY(runUntilReaches(site.cluster, site.walk[0], 2) &&
                runUntilReaches(site.cluster, site.walk[1], 2));
        const Answer ann = site.begin(0, setIfAbsent("ann"));
        const Answer bob = site.begin(1, setIfAbsent("bob"));
        site.cluster.runFor(6s);
        const RequestResult<PutResponse> ofAnn = ann->value_or(RequestResult<PutResponse>());
        QVERIFY(isUnmet(ofAnn ? bob->value_or(ofAnn) : ofAnn));
        site.heal();
        QCOMPARE(valuesOf(site.read()), QByteArrayList{ofAnn ? "ann" : "bob"});
    }

    void aDeleteWinsOverWhatOnlyFallbacksHold()
    {
        Site site(5);
        for (const size_t fallback : {3U, 4U}) {
            for (const size_t primary : {0U, 1U, 2U})
                site.cut(fallback, primary);
        }
        site.cluster.runFor(10s);
        QVERIFY(site.put(3, set("login")));
        site.cluster.runFor(2s);
        QVERIFY(isUnmet(site.put(0, del())));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList());
    }

    // Large hints fill the links on which the holders of the value would answer.
    void aConditionAwaitsSlowHoldersAfterPrimariesHaveReturned()
    {
        Site site(5);
        for (const size_t primary : {0U, 1U})
            site.cluster.crash(site.walk[primary]);
        site.cluster.runFor(10s);
        QVERIFY(site.put(2, set("acknowledged")));
        site.cluster.network().tamper([](int, int, QByteArray& bytes) {
            if (std::holds_alternative<wire::HandoffRequest>(wire::decode(bytes).value()))
                bytes = wire::encode(wire::HintsReturned{});
        });
        for (const size_t primary : {0U, 1U})
            site.cluster.start(site.walk[primary]);
        QVERIFY(runUntilReaches(site.cluster, site.walk[0], 5) &&
                runUntilReaches(site.cluster, site.walk[1], 5));
        for (const size_t primary : {0U, 1U}) {
            QVERIFY(site.cluster.node(site.walk[primary]).ownCopies().ownCopy(keyOf("k")).value().isEmpty());
            for (const size_t holder : {2U, 3U, 4U})
                site.cluster.network().clog(site.address(holder), site.address(primary));
        }
        const Answer answer = site.begin(0, setIfAbsent("later"));
        site.cluster.runFor(300ms);
        site.cluster.network().tamper({});
        site.heal();
        QVERIFY(isUnmet(answer->value()));
        QCOMPARE(site.last(), QByteArrayList{"acknowledged"});
    }

    void onlyOverwritesGoOnWithoutAMajority()
    {
        Site site(5);
        for (const size_t minority : {0U, 3U}) {
            for (const size_t other : {1U, 2U, 4U})
                site.cut(minority, other);
        }
        QVERIFY(runUntilReaches(site.cluster, site.walk[0], 2) &&
                runUntilReaches(site.cluster, site.walk[3], 2) &&
                runUntilReaches(site.cluster, site.walk[1], 3));
        const RequestResult<PutResponse> refused = site.put(3, setIfAbsent("minority"));
        QVERIFY(!refused && !refused.error().mayExist);
        QVERIFY(site.put(4, setIfAbsent("majority")));
        QVERIFY(site.put(3, set("overwrite")));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"overwrite"});
    }

    void overwritesAndDecisionsTakeTurns()
    {
        Site site;
        for (int delay = 0; delay < 40; ++delay) {
            QVERIFY(site.put(0, set("base")));
            const Answer condition = site.begin(1, setIfUnchanged("condition", site.read()));
            site.cluster.runFor(delay * 100us);
            QVERIFY(site.put(2, set("overwrite")));
            site.cluster.runFor(1s);
            QVERIFY(condition->has_value());
            QCOMPARE(valuesOf(site.read()), QByteArrayList{"overwrite"});
        }
    }

    void aDecisionHidesNoWriteBehindACutLink_data()
    {
        QTest::addColumn<bool>("renews");
        QTest::addRow("overwrite") << false;
        QTest::addRow("renewal") << true;
    }

    void aDecisionHidesNoWriteBehindACutLink()
    {
        QFETCH(const bool, renews);
        Site site;
        site.cut(0, 1);
        for (int delay = 0; delay < 40; ++delay) {
            site.cluster.runFor(10s);
            QVERIFY(site.put(2, set("10")));
            site.cluster.runFor(1s);
            const SiblingSet before = site.read(2);
            const Answer other = site.begin(1, renews ? renewal(before, 600s) : set("100"));
            site.cluster.runFor(delay * 100us);
            const bool isDecided = site.put(0, setIfUnchanged("11", before)).has_value();
            site.cluster.runFor(1s);
            QVERIFY(other->has_value());
            SiblingSet after = site.read(2);
            after.hideOverwritten();
            QCOMPARE(valuesOf(after), QByteArrayList{!renews ? "100" : isDecided ? "11" : "10"});
            QCOMPARE(expiryOf(after.siblings().at(0)).has_value(), renews && other->value());
        }
    }

    void aDecisionReplacesTheWriteThatItsClientHasRead()
    {
        Site site;
        QVERIFY(site.put(0, set("10")));
        site.cut(0, 1);
        site.cluster.runFor(10s);
        site.cluster.setCommitDelay(site.walk[2], 100ms);
        site.begin(1, set("100"));
        site.cluster.runFor(50ms);
        const SiblingSet ahead = site.cluster.node(site.walk[1]).ownCopies().ownCopy(keyOf("k")).value();
        QCOMPARE(valuesOf(ahead), QByteArrayList{"100"});
        QVERIFY(site.put(0, setIfUnchanged("101", ahead)));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"101"});
    }

    void aFailedRenewalEndsNoValueThatItCannotHaveMeant_data()
    {
        QTest::addColumn<int>("ttlSeconds");
        QTest::addColumn<bool>("keepsExpiry");
        QTest::addRow("it has run out before the increment") << 5 << true;
        QTest::addRow("the write names no TTL") << 600 << false;
    }

    void aFailedRenewalEndsNoValueThatItCannotHaveMeant()
    {
        QFETCH(const int, ttlSeconds);
        QFETCH(const bool, keepsExpiry);
        Site site;
        QVERIFY(site.put(0, set("1")));
        QVERIFY(site.failOnFirstPrimary(renewal(site.read(), std::chrono::seconds(ttlSeconds))));
        PutRequest write = setIfUnchanged("2", site.read());
        write.replacesAll = true;
        write.keepsExpiry = keepsExpiry;
        QVERIFY(site.put(1, write));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"2"});
        QVERIFY(!expiryOf(site.read().siblings().at(0)));
    }

    void aDecisionWinsOverAWriteThatHasJustFailed()
    {
        Site site;
        QVERIFY(site.put(0, set("first")));
        site.cluster.runFor(1s);
        const SiblingSet before = site.read();
        site.cluster.network().cut(site.address(0), site.address(1));
        site.cluster.network().cut(site.address(0), site.address(2));
        site.begin(0, set("failed"));
        site.cluster.runFor(20ms);
        site.cluster.crash(site.walk[0]);
        site.cluster.network().healAll();
        QVERIFY(runUntilReaches(site.cluster, site.walk[1], 2));
        QVERIFY(site.put(1, setIfUnchanged("decided", before)));
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"decided"});
    }

    void aRetryOfAConditionGetsTheFirstAnswer()
    {
        Site site;
        PutRequest write = setIfAbsent("ann");
        write.idempotencyId = "one";
        const Dot first = site.put(1, write).value().dot;
        QVERIFY(site.put(2, set("bob")));
        const PutResponse again = site.put(2, write).value();
        QCOMPARE(again.dot, first);
        QVERIFY(!contextAfterWrite(again.siblings, again.dot, {}).covers(site.read().siblings().at(0).dot));
        QCOMPARE(site.last(), QByteArrayList{"bob"});
    }

    void aRetryOfAConditionSucceedsAtALeaderThatHasMissedIt()
    {
        Site site;
        PutRequest write = setIfAbsent("ann");
        write.idempotencyId = "one";
        site.cut(0, 1);
        site.cut(0, 2);
        QVERIFY(runUntilReaches(site.cluster, site.walk[1], 2));
        const Dot first = site.put(1, write).value().dot;
        QVERIFY(runUntilReaches(site.cluster, site.walk[0], 1));
        site.cluster.crash(site.walk[1]);
        site.cluster.network().healAll();
        QVERIFY(runUntilReaches(site.cluster, site.walk[0], 2));
        const RequestResult<PutResponse> again = site.put(0, write);
        QVERIFY2(again, qPrintable(again ? QString() : again.error().error.message));
        QCOMPARE(again->dot, first);
    }

    void aMajorityDecidesUpdatesOfASet()
    {
        Site site;
        const auto change = [&site](crdt::Change::Verb verb, const QByteArray& member) {
            PutRequest write = setIfUnchanged({}, site.read());
            setUpdate(write,
                      {.type = crdt::Type::Set, .changes = {{.verb = verb, .item = {.name = member}}}});
            return write;
        };
        QVERIFY(site.put(0, change(crdt::Change::Verb::Put, "a")));
        QVERIFY(site.put(1, change(crdt::Change::Verb::Put, "b")));
        const PutRequest pop = change(crdt::Change::Verb::Remove, "a");
        QVERIFY(site.put(1, pop));
        QVERIFY(isUnmet(site.put(2, pop)));
        QCOMPARE(site.last(), QByteArrayList{R"(["b"])"});
    }

    void aDecidedKeyIsReaped()
    {
        Site site;
        QVERIFY(site.failOnFirstPrimary(setIfAbsent("doubtful")));
        QVERIFY(site.put(1, setIfAbsent("ann")));
        QVERIFY(site.put(1, del()));
        site.heal();
        site.cluster.runFor(20min);
        QVERIFY(site.read().isEmpty());
    }

    // Nodes of the last release could not read a renewal, and would drop the votes.
    void nothingNewIsStoredBeforeTheUpgradeIsFinalized()
    {
        Site site(3, firstVersionWithKindsOfWrite - 1);
        QVERIFY(site.put(1, setIfAbsent("ann")));
        QVERIFY(site.put(1, renewal(site.read(), 60s)));
        const SiblingSet read = site.read();
        QVERIFY(!isMajorityActor(read.siblings().at(0).dot.actor));
        QCOMPARE(read.lastRenewal(), 0U);
        QVERIFY(expiryOf(read.siblings().at(0)));
    }
};

QTEST_GUILESS_MAIN(KindsOfWriteTest)
#include "kinds_of_write_test.moc"
#include "nodecore/engine/version/strict_prefixes.h"
