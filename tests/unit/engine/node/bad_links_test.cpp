// SPDX-License-Identifier: GPL-3.0-or-later
// Writes that meet at one primary go on beside a link that is slow, or works in one direction. In virtual
// time.
#include "tests/unit/engine/node/kinds_of_write.h"

#include <QtTest>

#include <array>

using namespace ringmaster;
using namespace ringmaster::kinds_of_write;
using namespace std::chrono_literals;

namespace {

void writeEachKindThrough(Site& site, size_t through)
{
    const MonoTime began = site.cluster.queue().now();
    QVERIFY(site.put(through, set("set")));
    QVERIFY(site.put(through, setIfUnchanged("decided", site.read(through))));
    QCOMPARE(valuesOf(site.read(through)), QByteArrayList{"decided"});
    QVERIFY(site.put(through, del()));
    QVERIFY(site.put(through, setIfAbsent("last")));
    QVERIFY(site.cluster.queue().now() - began < 8s);
}

} // namespace

class BadLinksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aPeerThatHearsNothingIsUnreachable_data()
    {
        QTest::addColumn<size_t>("from");
        QTest::addColumn<size_t>("to");
        QTest::addRow("to the first primary") << size_t{1} << size_t{0};
        QTest::addRow("from the first primary") << size_t{0} << size_t{1};
    }

    void aPeerThatHearsNothingIsUnreachable()
    {
        QFETCH(const size_t, from);
        QFETCH(const size_t, to);
        Site site;
        site.cluster.network().cut(site.address(from), site.address(to));
        site.cluster.runFor(6s);
        for (int round = 0; round < 20 && !QTest::currentTestFailed(); ++round) {
            writeEachKindThrough(site, 1);
            site.cluster.runFor(700ms);
        }
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"last"});
        QCOMPARE(site.put(1, set("healed")).value().quorum.coordinator, site.cluster.node(site.walk[0]).id());
    }

    void aLaggingFirstPrimaryIsPassedOver_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::addColumn<int>("lagMs");
        for (const int lagMs : {300, 700, 1500}) {
            QTest::addRow("through a primary, %d ms", lagMs) << 3 << lagMs;
            QTest::addRow("through another node, %d ms", lagMs) << 5 << lagMs;
        }
    }

    void aLaggingFirstPrimaryIsPassedOver()
    {
        QFETCH(const int, nodes);
        QFETCH(const int, lagMs);
        Site site(nodes);
        const size_t through = site.walk.size() - 1;
        for (size_t other = 1; other <= through; ++other) {
            site.cluster.network().slowDown(site.address(0), site.address(other), lagMs * 1ms);
            site.cluster.network().slowDown(site.address(other), site.address(0), lagMs * 1ms);
        }
        for (int turn = 0; turn < 100; ++turn) { // busy links are measured too
            site.begin(through, set("early"));
            site.cluster.runFor(100ms);
        }
        site.cluster.runFor(6s);
        writeEachKindThrough(site, through);
        site.heal();
        QCOMPARE(site.last(), QByteArrayList{"last"});
        QCOMPARE(site.put(through, set("healed")).value().quorum.coordinator,
                 site.cluster.node(site.walk[0]).id());
    }

    // The first primary has just started, so it doubts forwarded writes. Nobody knows yet that it lags.
    void aRenewalPassesALinkThatHasJustBecomeSlow()
    {
        Site site;
        QVERIFY(site.put(1, set("login", 1h)));
        site.cluster.crash(site.walk[0]);
        site.cluster.start(site.walk[0]);
        site.cluster.runFor(500ms);
        const SiblingSet read = site.read();
        for (const size_t other : {1, 2})
            site.cluster.network().slowDown(site.address(0), site.address(other), 1200ms);
        PutRequest write = renewal(read, 24h);
        write.replacesAll = true; // as the Redis port sends it
        const RequestResult<PutResponse> renewed = site.put(1, write);
        QVERIFY2(renewed, renewed ? "" : qPrintable(renewed.error().error.message));
        QCOMPARE(renewed->quorum.coordinator, site.cluster.node(site.walk[0]).id());
    }

    void twoLeadersBothGetTheirTurns_data()
    {
        QTest::addColumn<int>("syncMs");
        QTest::addRow("quick disks") << 1;
        QTest::addRow("slow disks") << 10;
    }

    // Each end of the cut link leads the key, and they meet at the third primary.
    void twoLeadersBothGetTheirTurns()
    {
        QFETCH(const int, syncMs);
        Site site;
        site.cut(0, 1);
        site.cluster.network().faults().mostDelay = 10ms;
        site.cluster.runFor(6s);
        for (const int node : site.walk)
            site.cluster.setCommitDelay(node, syncMs * 1ms);
        PutRequest write = set("decided");
        write.needsMajority = true;
        write.options.timeout = 1s;
        std::array<Answer, 6> clients;
        for (int answered = 0; answered < 1000; site.cluster.runFor(200us)) {
            for (size_t client = 0; client < clients.size(); ++client) {
                const Answer last = clients[client];
                if (last && !last->has_value())
                    continue;
                if (last && !**last)
                    QFAIL(qPrintable((*last)->error().error.message));
                answered += last ? 1 : 0;
                clients[client] = site.begin(client % 3, write);
            }
        }
    }

    void theFirstPrimaryStaysIfAllLag()
    {
        Site site;
        site.cluster.network().faults().leastDelay = 260ms;
        site.cluster.network().faults().mostDelay = 270ms;
        site.cluster.runFor(20s);
        QCOMPARE(site.put(1, set("slow")).value().quorum.coordinator, site.cluster.node(site.walk[0]).id());
    }
};

QTEST_GUILESS_MAIN(BadLinksTest)
#include "bad_links_test.moc"
