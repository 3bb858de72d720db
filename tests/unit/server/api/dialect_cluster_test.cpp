// SPDX-License-Identifier: GPL-3.0-or-later
// Dialects on a cluster of three nodes: what one node hands to a client, the others understand, also after a
// restart; and what a client is told if too few nodes are left.
#include "nodecore/server/api/dialects/dropwizard/routes.h"
#include "nodecore/server/api/dialects/express/routes.h"
#include "nodecore/server/http/routing/router.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/http_test_server.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

using namespace ringmaster;

namespace {

// The dialects of one node of a virtual cluster, over HTTP. Lives no longer than the node.
class Front {
public:
    Front(VirtualCluster& cluster, int node)
        : m_server({},
                   [this, &cluster, node](HttpRequest& request, const HttpReply& reply) {
                       m_router.handle(request, reply);
                       cluster.touched(node);
                   })
        , m_client(m_server.port())
    {
        Node& served = cluster.node(node);
        m_router.add(
            expressDialect({served.requests(), served.ownCopies(), served.ringChanges(), served.status()}));
        m_router.add(dropwizardDialect(
            {served.requests(), served.ownCopies(), served.ringChanges(), served.status()}));
        QObject::connect(&m_heart, &QTimer::timeout, &m_heart,
                         [&cluster] { cluster.runFor(std::chrono::milliseconds(20)); });
        m_heart.start(1);
    }

    QJsonObject ask(const char* method, const QByteArray& path, const QByteArray& body = {})
    {
        return m_client.ask(method, path, body);
    }
    const RawAnswer& last() const { return m_client.last; }

private:
    Router m_router{0};
    HttpTestServer m_server;
    HttpApiClient m_client;
    QTimer m_heart;
};

QByteArray update(const QByteArray& value, const QString& clock)
{
    return R"({"value": ")" + value + R"(", "clock": ")" + clock.toLatin1() + "\"}";
}

QByteArray putFrom(const QString& version)
{
    return R"({"key": "aw==", "value": "Vg==", "fromVersion": ")" + version.toLatin1() + "\"}";
}

void restartAll(VirtualCluster& cluster)
{
    for (int i = 0; i < cluster.size(); ++i)
        cluster.crash(i);
    QVERIFY(cluster.startAll());
}

} // namespace

class DialectClusterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aClockIsGoodOnEveryNodeAndAfterARestart();
    void aVersionIsGoodOnEveryNodeAndAfterARestart();
    void saysThatTheQuorumIsNotMetWhenNodesAreKilled();
    void dumpsEveryNode();
    void dumpHasAllKeysOfALargerRing();
};

void DialectClusterTest::aClockIsGoodOnEveryNodeAndAfterARestart()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    QString clock;
    {
        Front first(cluster, 0);
        Front second(cluster, 1);
        first.ask("POST", "/v1/k?quorum=3", R"({"value": "one"})");
        QCOMPARE(first.last().status, 200);
        second.ask("PUT", "/v1/k?quorum=3", update("two", text(first.ask("GET", "/v1/k"), "clock")));
        QCOMPARE(second.last().status, 200);
        const QJsonObject read = first.ask("GET", "/v1/k?quorum=3");
        QCOMPARE(at(read, "value").toArray(), QJsonArray({QStringLiteral("two")}));
        clock = text(read, "clock");
    }
    restartAll(cluster);
    Front third(cluster, 2);
    third.ask("PUT", "/v1/k", update("three", clock));
    QCOMPARE(third.last().status, 200);
    QCOMPARE(at(third.ask("GET", "/v1/k"), "value").toArray(), QJsonArray({QStringLiteral("three")}));
}

void DialectClusterTest::aVersionIsGoodOnEveryNodeAndAfterARestart()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    QString version;
    {
        Front first(cluster, 0);
        QVERIFY(at(first.ask("PUT", "/storage", putFrom({})), "success").toBool());
        version = text(at(first.ask("GET", "/storage/aw=="), "value").toObject(), "version");
    }
    restartAll(cluster);
    Front second(cluster, 1);
    QVERIFY(at(second.ask("PUT", "/storage", putFrom(version)), "success").toBool());
    Front third(cluster, 2);
    third.ask("PUT", "/storage", putFrom(version));
    QCOMPARE(third.last().body, QByteArray(R"({"success":false})"));
}

void DialectClusterTest::saysThatTheQuorumIsNotMetWhenNodesAreKilled()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    Front front(cluster, 0);
    front.ask("POST", "/v1/k", R"({"value": "V"})");
    QCOMPARE(front.last().status, 200);
    cluster.crash(1);
    cluster.crash(2);
    cluster.runFor(std::chrono::minutes(2));
    for (const char* method : {"GET", "POST", "DELETE"}) {
        front.ask(method, "/v1/k", R"({"value": "V"})");
        QCOMPARE(front.last().body, QByteArray(R"({"message":"Quorum not fulfilled."})"));
        QCOMPARE(front.last().status, 500);
    }
    front.ask("GET", "/storage/aw==?minNumReads=2");
    QCOMPARE(front.last().status, 503);
    QVERIFY(!at(front.ask("PUT", "/storage", putFrom({})), "success").toBool());
    QCOMPARE(front.last().status, 503);
}

void DialectClusterTest::dumpsEveryNode()
{
    VirtualCluster cluster({});
    QVERIFY(cluster.startAll());
    Front front(cluster, 0);
    front.ask("POST", "/v1/k?quorum=3", R"({"value": "V"})");
    front.ask("GET", "/internal/dump/all");
    QCOMPARE(front.last().body.count("Count: 1\n{\"aw==\":{\"version\":"), 3);
    QCOMPARE(front.last().body.count("######################"), 2);
}

void DialectClusterTest::dumpHasAllKeysOfALargerRing()
{
    VirtualCluster cluster({.nodes = 5});
    QVERIFY(cluster.startAll());
    constexpr int keys = 20;
    for (int i = 0; i < keys; ++i)
        QVERIFY(cluster.put(0, QByteArray::number(i), "V", {}, {.quorum = 3}));
    // On slow links the listing takes several pages.
    constexpr std::chrono::milliseconds delay(30);
    cluster.network().faults() = {.leastDelay = delay * 9 / 10, .mostDelay = delay};
    Front front(cluster, 0);
    front.ask("GET", "/internal/dump/all");
    QCOMPARE(front.last().body.count("{\"version\":"), 3 * keys);
    QVERIFY(!front.last().body.contains("not all"));
}

QTEST_GUILESS_MAIN(DialectClusterTest)
#include "dialect_cluster_test.moc"
