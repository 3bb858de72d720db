// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/replica_ranking.h"

#include <QTest>

#include <array>
#include <set>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr NodeId a{1};
constexpr NodeId b{2};
constexpr NodeId c{3};

struct Timed {
    wire::RequestId ask(NodeId peer)
    {
        const auto id = wire::RequestId::received(1, ++requests);
        ranking.asked(peer, id, now);
        return id;
    }
    void answers(NodeId peer, Duration after, int times = 5)
    {
        for (int i = 0; i < times; ++i) {
            const wire::RequestId id = ask(peer);
            now = now + after;
            ranking.answered(peer, id, now);
        }
    }
    // Returns the peers that get this place in some turn.
    std::set<NodeId> inPlace(size_t place)
    {
        std::set<NodeId> seen;
        for (int turn = 0; turn < 3; ++turn, now = now + ReplicaRanking::turnLength) {
            std::array peers{c, a, b};
            ranking.sort(peers, now);
            seen.insert(peers.at(place));
        }
        return seen;
    }

    ReplicaRanking ranking;
    MonoTime now;
    quint64 requests = 0;
};

} // namespace

class ReplicaRankingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void equalsTakeTurnsInEveryPlace()
    {
        Timed timed;
        QCOMPARE(timed.inPlace(0), (std::set{a, b, c}));
        timed.answers(a, 200us);
        timed.answers(b, 600us);
        timed.answers(c, 30ms);
        QCOMPARE(timed.inPlace(0), (std::set{a, b}));
        timed.answers(b, 35ms);
        QCOMPARE(timed.inPlace(1), (std::set{b, c}));
    }

    void aChangeCountsAfterThreeAnswers()
    {
        Timed timed;
        timed.answers(a, 1ms);
        timed.answers(b, 10ms);
        timed.answers(a, 40ms, 2);
        QCOMPARE(timed.inPlace(0), std::set{a});
        timed.answers(a, 40ms, 1);
        QCOMPARE(timed.inPlace(0), std::set{b});
    }

    void aStallCountsOnlyWhileItLasts()
    {
        Timed timed;
        timed.answers(a, 1ms);
        timed.answers(b, 10ms);
        const std::array held{timed.ask(a), timed.ask(a), timed.ask(a)};
        timed.now = timed.now + 1s;
        QCOMPARE(timed.inPlace(0), std::set{b});
        for (const wire::RequestId id : held)
            timed.ranking.answered(a, id, timed.now);
        QCOMPARE(timed.inPlace(0), std::set{a});
    }

    void afterALostAnswerAPeerMustAnswerAProbe()
    {
        Timed timed;
        timed.answers(b, 10ms);
        timed.answers(a, 1ms);
        QVERIFY(!timed.ranking.needsProbe(a, timed.now));
        timed.ask(a);
        QVERIFY(!timed.ranking.needsProbe(a, timed.now + 1s));
        timed.now = timed.now + ReplicaRanking::lostAfter;
        QVERIFY(timed.ranking.needsProbe(a, timed.now));
        const wire::RequestId probe = timed.ask(a);
        QVERIFY(timed.ranking.isOutpaced(a, std::array{b}, timed.now));
        timed.ranking.answered(a, probe, timed.now + 1ms);
        QCOMPARE(timed.inPlace(0), std::set{a});
    }
};

QTEST_GUILESS_MAIN(ReplicaRankingTest)
#include "replica_ranking_test.moc"
