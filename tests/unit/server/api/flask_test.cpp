// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP API of the Flask store, as its clients use it: on one node, and on a ring of hand-placed nodes.
#include "nodecore/server/api/dialects/flask/token_position.h"
#include "tests/support/answer_fields.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"
#include "tests/unit/server/api/malformed_forms.h"

#include <QTest>

#include <map>

using namespace ringmaster;

namespace {

// The keys of the original's tests, with their positions.
const std::map<QByteArray, quint64> documentedPositions{
    {"roof", 2184}, {"bed", 4019},    {"bathtub", 4324}, {"bee", 4603},    {"gate", 6051},  {"finger", 6823},
    {"gas", 6952},  {"saddle", 8016}, {"mist", 8155},    {"flower", 8700}, {"shoes", 9235}, {"ship", 9381},
};

// A member of a ring without replicas, with a token at position; or a standby. The dialect is served on a
// port of its own: the node has begun to listen on the other one already.
class FlaskNode {
public:
    FlaskNode(const QString& name, std::optional<quint64> position, const QList<QString>& join = {})
        : hosted(name, join,
                 [position](NodeHostOptions& options, MemoryStore&) {
                     NodeConfig& config = options.node;
                     config.partitioner = Partitioner::Md5Mod10000;
                     config.replicas = config.readQuorum = config.writeQuorum = 1;
                     config.standby = !position;
                     if (position)
                         config.tokenSlots = {*slotOfHandPlacedToken(config.partitioner, *position)};
                 })
        , m_server(hosted.node())
    {
        if (!m_server.listen(QStringLiteral("127.0.0.1:0")))
            qFatal("No port is free.");
        m_client.emplace(dialectPort());
    }

    QByteArray get(const QByteArray& path) { return ask("GET", path); }
    QByteArray ask(const QByteArray& method, const QByteArray& path, const QByteArray& form = {})
    {
        m_client->ask(method, path, form);
        return m_client->last.body;
    }
    int status() const { return m_client->last.status; }
    quint16 dialectPort() const
    {
        return m_server.listeningAddress().section(QLatin1Char(':'), -1).toUShort();
    }
    QByteArray address() const { return hosted.host->httpAddress().toUtf8(); }
    QString peerAddress() const { return hosted.host->peerAddress(); }
    QJsonObject ring() { return m_client->get("/hash_ring"); }
    std::set<QString> heldKeys()
    {
        std::set<QString> keys;
        get("/fetch_keys");
        for (const QJsonValue& entry : QJsonDocument::fromJson(m_client->last.body).array())
            keys.insert(entry.toArray().first().toString());
        return keys;
    }

    HostedNode hosted;

private:
    HttpServer m_server;
    std::optional<HttpApiClient> m_client;
};

// The original's default setup: nodes at 3000 and 8000, and a standby.
struct FlaskCluster {
    FlaskNode first{QStringLiteral("n1"), 3000};
    FlaskNode second{QStringLiteral("n2"), 8000, {first.peerAddress()}};
    FlaskNode standby{QStringLiteral("n3"), std::nullopt, {first.peerAddress()}};

    std::array<FlaskNode*, 3> all() { return {&first, &second, &standby}; }
    bool isReady()
    {
        return QTest::qWaitFor(
            [this] {
                const auto nodes = all();
                return std::all_of(nodes.begin(), nodes.end(), [](FlaskNode* each) {
                    const Node& node = each->hosted.node();
                    return node.status().ring().tokens().size() == 2 &&
                           node.status().members().members.size() == 3 && !node.status().refusalOfClients() &&
                           !node.status().change().isChanging && node.status().change().allAgree;
                });
            },
            patienceMs);
    }
    bool writeDocumentedKeys()
    {
        return std::all_of(documentedPositions.begin(), documentedPositions.end(), [this](const auto& each) {
            return standby.ask("POST", "/route", "key=" + each.first + "&val=" + each.first + '1') == "OK";
        });
    }
    QByteArray ringOf(const std::map<int, FlaskNode*>& nodes) const
    {
        QByteArray entries;
        for (const auto& [position, node] : nodes)
            entries += (entries.isEmpty() ? "" : ", ") + QByteArray(R"({"ip": ")") + node->address() +
                       R"(", "key": )" + QByteArray::number(position) + '}';
        return R"({"nodes": [)" + entries + "]}";
    }
};

} // namespace

class FlaskTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRoutedValueIsRead();
    void documentedKeysLieAtTheirPositions();
    void tokensAreShownWhereTheyWerePlaced();
    void keysGoToTheFirstTokenAtOrAfterThem();
    void aStandbyJoinsAndANodeLeaves();
    void theWholeRingIsSet();
    void aNodeTakesThePositionOfALeavingNode();
    void aRingThatCannotBeSetChangesNothing();
    void changesThatCannotBeAreRefused();
    void onlyAMeantGetChangesTheRing();
    void malformedRequestsAreRefusedAsText_data();
    void malformedRequestsAreRefusedAsText();
};

void FlaskTest::aRoutedValueIsRead()
{
    FlaskNode node(QStringLiteral("n1"), 3000);
    QVERIFY(QTest::qWaitFor([&] { return node.hosted.node().status().isServing(); }, patienceMs));
    QCOMPARE(node.get("/route?key=a+key"), QByteArray("N/A"));
    QCOMPARE(node.status(), 200);
    QCOMPARE(node.ask("POST", "/route", "key=a+key&val=1%2B1"), QByteArray("OK"));
    QCOMPARE(node.get("/route?key=a%20key"), QByteArray("1+1"));
    QCOMPARE(node.ask("POST", "/route", "key=a+key&val=2"), QByteArray("OK"));
    QCOMPARE(node.get("/route?key=a+key"), QByteArray("2"));
    QCOMPARE(node.get("/fetch_keys"), QByteArray(R"([["a key","2"]])"));
    QVERIFY(node.get("/clear_cache").startsWith("This node does not delete"));
    QCOMPARE(node.status(), 403);
    HttpApiClient native(node.hosted.httpPort());
    QCOMPARE(valuesOf(native.get("/api/v1/kv/a%20key")), words("2"));
    native.ask("PUT", "/api/v1/kv/bytes", "\xff\xfe");
    QVERIFY(node.get("/route?key=bytes").contains("is not text"));
    QCOMPARE(node.status(), 409);
}

void FlaskTest::documentedKeysLieAtTheirPositions()
{
    for (const auto& [key, position] : documentedPositions)
        QCOMPARE(slotOf(Partitioner::Md5Mod10000, *Key::fromBytes(key)),
                 *slotOfHandPlacedToken(Partitioner::Md5Mod10000, position));
}

void FlaskTest::tokensAreShownWhereTheyWerePlaced()
{
    for (const quint64 position : {0, 1, 2999, 3000, 5000, 9998, 9999}) {
        const Slot slot = *slotOfHandPlacedToken(Partitioner::Md5Mod10000, position);
        QCOMPARE(positionOfToken(Partitioner::Md5Mod10000, slot), position);
    }
    QCOMPARE(positionOfToken(Partitioner::Md5Mod10000, lastSlot), quint64{9999});
    for (const quint16 slot : {0, 1, 40'000, 65'535})
        QCOMPARE(positionOfToken(Partitioner::Md5, Slot{slot}), quint64{slot});
}

void FlaskTest::keysGoToTheFirstTokenAtOrAfterThem()
{
    FlaskCluster cluster;
    QVERIFY(cluster.isReady());
    QVERIFY(cluster.writeDocumentedKeys());
    for (FlaskNode* node : cluster.all()) {
        for (const auto& [key, position] : documentedPositions) {
            const FlaskNode& owner = position > 3000 && position <= 8000 ? cluster.second : cluster.first;
            QCOMPARE(node->get("/route_test?key=" + key), owner.address());
            QCOMPARE(node->get("/route?key=" + key), key + '1');
        }
        const QJsonObject ring = node->ring();
        QCOMPARE(at(ring, "_sorted_keys").toArray(), (QJsonArray{3000, 8000}));
        const QJsonObject tokens = at(ring, "ring").toObject();
        QCOMPARE(namesOf(tokens), words("3000 8000"));
        QCOMPARE(text(tokens, "3000").toUtf8(), cluster.first.address());
        QCOMPARE(text(tokens, "8000").toUtf8(), cluster.second.address());
    }
    QCOMPARE(cluster.first.heldKeys(), words("roof saddle mist flower shoes ship"));
    QCOMPARE(cluster.second.heldKeys(), words("bed bathtub bee gate finger gas"));
    QVERIFY(cluster.standby.heldKeys().empty());
}

void FlaskTest::aStandbyJoinsAndANodeLeaves()
{
    FlaskCluster cluster;
    QVERIFY(cluster.isReady());
    QVERIFY(cluster.writeDocumentedKeys());
    QCOMPARE(cluster.first.get("/add_node/5000/" + cluster.standby.address()), QByteArray("OK"));
    for (FlaskNode* node : cluster.all())
        QCOMPARE(namesOf(at(node->ring(), "ring").toObject()), words("3000 5000 8000"));
    QCOMPARE(cluster.standby.heldKeys(), words("bed bathtub bee"));

    QCOMPARE(cluster.standby.get("/remove_node/" + cluster.second.address()), QByteArray("OK"));
    for (FlaskNode* node : cluster.all()) {
        QCOMPARE(namesOf(at(node->ring(), "ring").toObject()), words("3000 5000"));
        for (const auto& [key, position] : documentedPositions)
            QCOMPARE(node->get("/route?key=" + key), key + '1');
    }
    QCOMPARE(cluster.standby.heldKeys(), words("bed bathtub bee"));
    QCOMPARE(cluster.first.heldKeys(), words("roof gate finger gas saddle mist flower shoes ship"));
}

void FlaskTest::theWholeRingIsSet()
{
    FlaskCluster cluster;
    QVERIFY(cluster.isReady());
    QVERIFY(cluster.writeDocumentedKeys());
    const QByteArray same = cluster.ringOf({{3000, &cluster.first}, {8000, &cluster.second}});
    QCOMPARE(cluster.first.ask("POST", "/hash_ring", "data=" + same), QByteArray("OK"));
    const QByteArray other = cluster.ringOf({{4000, &cluster.first}, {5000, &cluster.standby}});
    QCOMPARE(cluster.first.ask("POST", "/hash_ring", "data=" + other), QByteArray("OK"));
    for (FlaskNode* node : cluster.all())
        QCOMPARE(namesOf(at(node->ring(), "ring").toObject()), words("4000 5000"));
    for (const auto& [key, position] : documentedPositions)
        QCOMPARE(cluster.second.get("/route?key=" + key), key + '1');
}

void FlaskTest::aNodeTakesThePositionOfALeavingNode()
{
    FlaskCluster cluster;
    QVERIFY(cluster.isReady());
    QVERIFY(cluster.writeDocumentedKeys());
    const QByteArray ring = cluster.ringOf({{3000, &cluster.first}, {8000, &cluster.standby}});
    QCOMPARE(cluster.first.ask("POST", "/hash_ring", "data=" + ring), QByteArray("OK"));
    QCOMPARE(cluster.standby.heldKeys(), words("bed bathtub bee gate finger gas"));
}

void FlaskTest::aRingThatCannotBeSetChangesNothing()
{
    FlaskCluster cluster;
    QVERIFY(cluster.isReady());
    const QJsonObject before = cluster.first.ring();
    const QByteArray swapped =
        cluster.ringOf({{3000, &cluster.second}, {5000, &cluster.standby}, {8000, &cluster.first}});
    const QByteArray shared =
        cluster.ringOf({{100, &cluster.first}, {200, &cluster.second}}).replace("200}", "100}");
    for (const QByteArray& ring : {swapped, shared}) {
        cluster.first.ask("POST", "/hash_ring", "data=" + ring);
        QCOMPARE(cluster.first.status(), 400);
        QCOMPARE(cluster.first.ring(), before);
    }
}

void FlaskTest::changesThatCannotBeAreRefused()
{
    FlaskCluster cluster;
    QVERIFY(cluster.isReady());
    QVERIFY(cluster.first.get("/remove_node/" + cluster.standby.address()).contains("refuses: "));
    QCOMPARE(cluster.first.status(), 409);
    cluster.first.get("/add_node/5000/" + cluster.second.address());
    QCOMPARE(cluster.first.status(), 409);
    cluster.first.get("/add_node/5000/127.0.0.1:1");
    QCOMPARE(cluster.first.status(), 404);
    const QByteArray taken = cluster.first.get("/add_node/8000/" + cluster.standby.address());
    QCOMPARE(cluster.first.status(), 409);
    QVERIFY2(taken.contains("Position 8000 belongs to"), taken.constData());
    QCOMPARE(namesOf(at(cluster.first.ring(), "ring").toObject()), words("3000 8000"));
}

void FlaskTest::onlyAMeantGetChangesTheRing()
{
    FlaskNode node(QStringLiteral("n1"), 3000);
    QVERIFY(QTest::qWaitFor([&] { return node.hosted.node().status().isServing(); }, patienceMs));
    const QByteArray target = "/remove_node/" + node.address();
    HttpApiClient page(node.dialectPort());
    for (const char* head : {"Sec-Fetch-Site: cross-site\r\n", "User-Agent: Mozilla/5.0\r\n",
                             "Referer: http://shop.example/\r\n"}) {
        page.ask("GET", target, {}, {}, head);
        QCOMPARE(page.last.status, 403);
    }
    HttpRawClient raw(node.dialectPort());
    raw.send("HEAD " + target + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
    QCOMPARE(raw.next(true).status, 405);
    QCOMPARE(at(node.ring(), "_sorted_keys").toArray(), QJsonArray{3000});
}

void FlaskTest::malformedRequestsAreRefusedAsText_data()
{
    addRequestColumns();
    addMalformedForms("/route", "val");
    addRequest("node of no key", "GET", "/route_test", 400);
    addRequest("ring without data", "POST", "/hash_ring", 400);
    addRequest("ring that is no JSON", "POST", "/hash_ring", 400, formType, "data={");
    addRequest("ring that is an array", "POST", "/hash_ring", 400, formType, "data=[]");
    addRequest("ring without nodes", "POST", "/hash_ring", 400, formType, R"(data={"nodes": []})");
    addRequest("nodes of a wrong type", "POST", "/hash_ring", 400, formType, R"(data={"nodes": 3})");
    addRequest("node of a wrong type", "POST", "/hash_ring", 400, formType, R"(data={"nodes": [3]})");
    addRequest("node without a key", "POST", "/hash_ring", 400, formType,
               R"(data={"nodes": [{"ip": "a:1"}]})");
    addRequest("key of a wrong type", "POST", "/hash_ring", 400, formType,
               R"(data={"nodes": [{"ip": "a:1", "key": "3"}]})");
    addRequest("key beyond the ring", "POST", "/hash_ring", 400, formType,
               R"(data={"nodes": [{"ip": "a:1", "key": 10000}]})");
    addRequest("key that is no whole number", "POST", "/hash_ring", 400, formType,
               R"(data={"nodes": [{"ip": "a:1", "key": 0.5}]})");
    addRequest("unknown node in the ring", "POST", "/hash_ring", 404, formType,
               R"(data={"nodes": [{"ip": "a:1", "key": 3}]})");
    addRequest("joining without an address", "GET", "/add_node/5000", 400);
    addRequest("joining without a position", "GET", "/add_node/a:1", 400);
    addRequest("joining beyond the ring", "GET", "/add_node/10000/a:1", 400);
    addRequest("joining at no number", "GET", "/add_node/-1/a:1", 400);
    addRequest("joining at a huge number", "GET", "/add_node/99999999999999999999/a:1", 400);
    addRequest("joining of a stranger", "GET", "/add_node/5000/a:1", 404);
    addRequest("leaving of a stranger", "GET", "/remove_node/a:1", 404);
    addRequest("leaving without an address", "GET", "/remove_node/", 404);
    addRequest("leaving with a broken percent", "GET", "/remove_node/%4", 404);
    addRequest("clearing a node that must not be cleared", "GET", "/clear_cache", 403);
    addRequest("clearing by POST", "POST", "/clear_cache", 405);
    addRequest("joining by POST", "POST", "/add_node/5000/a:1", 405);
}

void FlaskTest::malformedRequestsAreRefusedAsText()
{
    QFETCH(const QByteArray, method);
    QFETCH(const QByteArray, path);
    QFETCH(const QByteArray, type);
    QFETCH(const QByteArray, body);
    FlaskNode node(QStringLiteral("n1"), 3000);
    QVERIFY(QTest::qWaitFor([&] { return node.hosted.node().status().isServing(); }, patienceMs));
    HttpApiClient client(node.dialectPort());
    client.ask(method, path, body, {}, type.isEmpty() ? QByteArray() : "Content-Type: " + type + "\r\n");
    QTEST(client.last.status, "status");
    QVERIFY(client.last.has("Content-Type: text/plain; charset=utf-8"));
    QVERIFY(!client.last.body.isEmpty());
    QVERIFY(node.heldKeys().empty());
}

QTEST_GUILESS_MAIN(FlaskTest)
#include "flask_test.moc"
