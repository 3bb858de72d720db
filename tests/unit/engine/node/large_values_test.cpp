// SPDX-License-Identifier: GPL-3.0-or-later
// What many clients ask for at once is held by a node a bounded part at a time, and all of them are answered.
// In virtual time.
#include "nodecore/engine/request/large_requests.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class LargeValuesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void manyReadsAtOnce();
    void manyWritesAtOnce();
    void aSilentReplicaDoesNotHoldUpLargeWrites();
};

namespace {

constexpr int clients = 40;
constexpr qsizetype valueBytes = 1000 * 1000;

// Clients of node 0.
class Clients {
public:
    explicit Clients(VirtualCluster& cluster)
        : m_cluster(cluster)
    {}

    void read(const QByteArray& key)
    {
        m_cluster.node(0).requests().get({keyOf(key), {}},
                                         [this](const auto& result) { count(result.has_value()); });
        m_cluster.touched(0);
    }
    void write(const QByteArray& key, const QByteArray& value)
    {
        m_cluster.node(0).requests().put({keyOf(key), value, {}, {}},
                                         [this](const auto& result) { count(result.has_value()); });
        m_cluster.touched(0);
    }
    // False where one fails, or the node holds more at once than it may.
    [[nodiscard]] bool areAllAnswered(int number)
    {
        bool isBounded = true;
        const bool areAnswered = m_cluster.runUntil(
            [&] {
                const qint64 held = m_cluster.node(0).status().stats().largeRequestBytes;
                isBounded = isBounded && held <= LargeRequests::Limits().maxInFlight;
                return m_answered + m_failed == number;
            },
            10s);
        return areAnswered && isBounded && m_failed == 0;
    }

private:
    void count(bool isAnswered) { ++(isAnswered ? m_answered : m_failed); }

    VirtualCluster& m_cluster;
    int m_answered = 0;
    int m_failed = 0;
};

} // namespace

void LargeValuesTest::manyReadsAtOnce()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    QVERIFY(cluster.put(0, "small", "v"));
    for (int sibling = 0; sibling < 7; ++sibling)
        QVERIFY(cluster.put(0, "large", QByteArray(valueBytes, 'v')));
    Clients readers(cluster);
    for (int i = 0; i < clients; ++i)
        readers.read("large");
    QVERIFY(cluster.node(0).status().stats().largeRequestsWaiting > 0);
    QVERIFY(cluster.get(0, "small"));
    QVERIFY(cluster.node(0).status().stats().largeRequestsWaiting > 0);
    QVERIFY(readers.areAllAnswered(clients));
    QCOMPARE(cluster.node(0).status().stats().largeRequestBytes, 0);
}

void LargeValuesTest::manyWritesAtOnce()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    Clients writers(cluster);
    for (int i = 0; i < clients; ++i)
        writers.write("key" + QByteArray::number(i), QByteArray(valueBytes, 'v'));
    QVERIFY(writers.areAllAnswered(clients));
}

// It is not known to be away yet. What it misses is kept for it.
void LargeValuesTest::aSilentReplicaDoesNotHoldUpLargeWrites()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    cluster.pause(2);
    Clients writers(cluster);
    for (int i = 0; i < clients; ++i)
        writers.write("key" + QByteArray::number(i), QByteArray(valueBytes, 'v'));
    QVERIFY(writers.areAllAnswered(clients));
    QVERIFY(cluster.runUntil([&] { return cluster.node(0).status().stats().hints == clients; }));
}

QTEST_GUILESS_MAIN(LargeValuesTest)
#include "large_values_test.moc"
