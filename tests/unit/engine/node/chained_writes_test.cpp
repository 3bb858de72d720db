// SPDX-License-Identifier: GPL-3.0-or-later
// A client that writes with the context of its last write replaces that write and nothing else. In virtual
// time.
#include "nodecore/engine/version/read_view.h"
#include "nodecore/engine/wire/hello.h"
#include "tests/unit/engine/node/key_writes.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// A client of the native API that never reads.
class Chain {
public:
    // Returns the number of siblings after the write; 0 if it failed.
    size_t write(VirtualCluster& cluster, int through, const QByteArray& value)
    {
        const auto written = putThrough(cluster, through,
                                        {.key = keyOf("k"),
                                         .content = value,
                                         .context = m_context,
                                         .options = {},
                                         .wantsOwnContext = true});
        if (!written)
            return 0;
        m_context = contextAfterWrite(written->siblings, written->dot, m_context);
        return written->siblings.siblingCount();
    }

private:
    VersionVector m_context;
};

QByteArrayList valuesOnAll(VirtualCluster& cluster, int through)
{
    const auto read = cluster.get(through, "k", {.quorum = 3});
    return read ? valuesOf(read->siblings) : QByteArrayList{"failed"};
}

} // namespace

class ChainedWritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aChainLeavesAnOlderSiblingOfItsCoordinator_data();
    void aChainLeavesAnOlderSiblingOfItsCoordinator();
    void severalChainsKeepOneValueEach();
    void theUnseenSiblingCanBeDeletedWithAnEarlierContext();
    void aChainContinuesAfterARestart();
    void aFallbackMintsNoDotTwiceAfterItsHintIsGone();
};

void ChainedWritesTest::aChainLeavesAnOlderSiblingOfItsCoordinator_data()
{
    QTest::addColumn<int>("place"); // on the key's walk
    QTest::newRow("through a primary") << 1;
    QTest::newRow("forwarded") << 3;
}

void ChainedWritesTest::aChainLeavesAnOlderSiblingOfItsCoordinator()
{
    QFETCH(int, place);
    VirtualCluster cluster({.nodes = 4});
    QVERIFY(cluster.startAll());
    const int through = walkOf(cluster, "k")[static_cast<size_t>(place)];
    QVERIFY(cluster.put(through, "k", "unseen"));
    Chain chain;
    for (int i = 0; i <= 150; ++i)
        QCOMPARE(chain.write(cluster, through, QByteArray::number(i)), size_t(2));
    QCOMPARE(valuesOnAll(cluster, 0), (QByteArrayList{"150", "unseen"}));
    QCOMPARE(cluster.get(0, "k")->siblings.context().entries().size(), size_t(2));
}

void ChainedWritesTest::severalChainsKeepOneValueEach()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    std::vector<Chain> chains(20);
    QByteArrayList last;
    for (int round = 0; round < 10; ++round) {
        last.clear();
        for (Chain& chain : chains) {
            last.append(QByteArray::number(100 * round + last.size()));
            QVERIFY(chain.write(cluster, round / 4, last.back()) > 0);
        }
    }
    // From the fifth on, each chain has begun on a crowded key.
    for (size_t first = 4; first < chains.size(); ++first)
        last.append(QByteArray::number(first));
    std::sort(last.begin(), last.end());
    QByteArrayList found = valuesOnAll(cluster, 0);
    QVERIFY2(std::includes(last.begin(), last.end(), found.begin(), found.end()), found.join(' '));
    found.removeIf([](const QByteArray& value) { return value.size() < 3; });
    QCOMPARE(found.size(), std::ssize(chains));
}

// This fails if the chain makes room for itself by giving the sibling a new dot.
void ChainedWritesTest::theUnseenSiblingCanBeDeletedWithAnEarlierContext()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    const auto unseen = cluster.put(0, "k", "unseen");
    QVERIFY(unseen);
    Chain chain;
    for (const char* value : {"1", "2", "3"})
        QCOMPARE(chain.write(cluster, 0, value), size_t(2));
    QVERIFY(cluster.put(1, "k", std::nullopt, unseen->siblings.context()));
    QCOMPARE(valuesOnAll(cluster, 0), (QByteArrayList{"(deleted)", "3"}));
}

void ChainedWritesTest::aChainContinuesAfterARestart()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "k", "unseen"));
    Chain chain;
    for (const char* value : {"1", "2", "3"}) {
        QCOMPARE(chain.write(cluster, 0, value), size_t(2));
        cluster.crash(0);
        cluster.start(0);
        QVERIFY(cluster.runUntil([&] { return cluster.node(0).status().isServing(); }));
    }
    QCOMPARE(valuesOnAll(cluster, 0), (QByteArrayList{"3", "unseen"}));
}

void ChainedWritesTest::aFallbackMintsNoDotTwiceAfterItsHintIsGone()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    const std::vector<int> walk = walkOf(cluster, "k");
    for (const QByteArray& round : QByteArrayList{"1", "2"}) {
        for (const size_t primary : {0U, 1U, 2U})
            cluster.crash(walk[primary]);
        QVERIFY(runUntilReaches(cluster, walk[3], 2));
        QVERIFY(cluster.put(walk[3], "k", "unseen" + round));
        Chain chain;
        for (int i = 0; i < 3; ++i)
            QCOMPARE(chain.write(cluster, walk[3], "chain" + round), size_t(2));
        for (const size_t primary : {0U, 1U, 2U})
            cluster.start(walk[primary]);
        QVERIFY(cluster.runUntil([&] {
            return cluster.node(walk[3]).status().stats().hints +
                       cluster.node(walk[4]).status().stats().hints ==
                   0;
        }));
    }
    QCOMPARE(valuesOnAll(cluster, walk[3]), (QByteArrayList{"chain1", "chain2", "unseen1", "unseen2"}));
}

QTEST_GUILESS_MAIN(ChainedWritesTest)
#include "chained_writes_test.moc"
