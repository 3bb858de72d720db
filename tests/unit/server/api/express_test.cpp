// SPDX-License-Identifier: GPL-3.0-or-later
// The Express dialect as a client of the original uses it, over HTTP with a real node.
#include "nodecore/server/api/dialects/express/routes.h"
#include "nodecore/server/http/routing/router.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/http_test_server.h"
#include "tests/unit/server/api/silent_keys.h"

#include <QTest>

using namespace ringmaster;

namespace {

constexpr const char* form = "Content-Type: application/x-www-form-urlencoded\r\n";

struct ExpressNode {
    ExpressNode()
    {
        if (!fixture.waitUntilServing())
            qFatal("The node does not serve.");
    }

    QByteArrayList values(const QByteArray& path)
    {
        QByteArrayList values;
        for (const QJsonValue& value : at(client.get(path), "value").toArray())
            values.append(value.toString().toUtf8());
        std::sort(values.begin(), values.end());
        return values;
    }
    QByteArray clock(const QByteArray& path) { return text(client.get(path), "clock").toLatin1(); }
    int update(const QByteArray& path, const QByteArray& value, const QByteArray& clock)
    {
        client.ask("PUT", path, R"({"value": ")" + value + R"(", "clock": ")" + clock + "\"}");
        return client.last.status;
    }

    HttpNodeFixture fixture;
    HttpApiClient client{fixture.port()};
};

QByteArray clockOf(const QByteArray& json)
{
    return json.toBase64();
}

} // namespace

class ExpressTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void createsReadsUpdatesAndDeletes();
    void showsAllSiblingsUnderOneClock();
    void aClockResolvesOnlyWhatItsReadReturned();
    void aClockShowsTheCountsOfNodes();
    void takesNoClockThatAClientMadeUp_data();
    void takesNoClockThatAClientMadeUp();
    void anUpdateOfAnAbsentKeyIsAConflictWithAnyClock();
    void takesForms();
    void keepsBytes();
    void lowersTheQuorum();
    void saysThatTheQuorumIsNotMet();
    void showsItsStateAndTheRing();
    void predictsTheRing();
    void fixedPathsTakePrecedenceOverKeys();
    void refusesMalformedInput_data();
    void refusesMalformedInput();
};

void ExpressTest::createsReadsUpdatesAndDeletes()
{
    ExpressNode node;
    HttpApiClient& client = node.client;
    client.get("/v1/luke");
    QCOMPARE(client.last.status, 404);
    QCOMPARE(client.last.body, QByteArray());

    QVERIFY(!text(client.ask("POST", "/v1/luke", R"({"value": "Luke"})"), "message").isEmpty());
    QCOMPARE(client.last.status, 200);
    QCOMPARE(namesOf(client.get("/v1/luke")), words("clock value"));
    QCOMPARE(client.last.status, 200);
    QCOMPARE(node.values("/v1/luke"), QByteArrayList({"Luke"}));
    QVERIFY(!text(client.ask("POST", "/v1/luke", R"({"value": "Leia"})"), "message").isEmpty());
    QCOMPARE(client.last.status, 409);

    const QByteArray clock = node.clock("/v1/luke");
    QCOMPARE(node.update("/v1/luke", "Luke Skywalker", clock), 200);
    QCOMPARE(node.values("/v1/luke"), QByteArrayList({"Luke Skywalker"}));
    client.ask("DELETE", "/v1/luke");
    QCOMPARE(client.last.status, 200);
    client.get("/v1/luke");
    QCOMPARE(client.last.status, 404);
    client.ask("DELETE", "/v1/luke");
    QCOMPARE(client.last.status, 404);
    QCOMPARE(node.update("/v1/luke", "Luke", clock), 409);
    client.ask("POST", "/v1/luke", R"({"value": "Luke again"})");
    QCOMPARE(client.last.status, 200);
    QCOMPARE(node.values("/v1/luke"), QByteArrayList({"Luke again"}));
}

void ExpressTest::showsAllSiblingsUnderOneClock()
{
    ExpressNode node;
    node.client.ask("PUT", "/api/v1/kv/twins", "Luke");
    node.client.ask("PUT", "/api/v1/kv/twins", "Leia");
    QCOMPARE(node.values("/v1/twins"), QByteArrayList({"Leia", "Luke"}));
    QCOMPARE(node.update("/v1/twins", "both", node.clock("/v1/twins")), 200);
    QCOMPARE(node.values("/v1/twins"), QByteArrayList({"both"}));
}

void ExpressTest::aClockResolvesOnlyWhatItsReadReturned()
{
    ExpressNode node;
    node.client.ask("POST", "/v1/k", R"({"value": "seen"})");
    const QByteArray clock = node.clock("/v1/k");
    node.client.ask("PUT", "/api/v1/kv/k", "unseen");
    QCOMPARE(node.update("/v1/k", "mine", clock), 200);
    QCOMPARE(node.values("/v1/k"), QByteArrayList({"mine", "unseen"}));
}

void ExpressTest::aClockShowsTheCountsOfNodes()
{
    ExpressNode node;
    node.client.ask("POST", "/v1/k", R"({"value": "V"})");
    const QByteArray json = QByteArray::fromBase64(node.clock("/v1/k"));
    const QJsonObject clock = QJsonDocument::fromJson(json).object();
    QCOMPARE(namesOf(clock), words("127.0.0.1:8101 context"));
    QVERIFY(at(clock, "127.0.0.1:8101").toInt() > 0);
}

void ExpressTest::takesNoClockThatAClientMadeUp_data()
{
    QTest::addColumn<QByteArray>("clock");
    QTest::newRow("of the original") << clockOf(R"({"127.0.0.1:8101": 99})");
    QTest::newRow("of unknown nodes") << clockOf(R"({"10.1.2.3:80": 1, "context": ""})");
    QTest::newRow("with a made-up context") << clockOf(R"({"127.0.0.1:8101": 99, "context": "AgAAAAAA"})");
    QTest::newRow("with a number as context") << clockOf(R"({"context": 5})");
    QTest::newRow("of nothing") << clockOf("{}");
    QTest::newRow("an array") << clockOf("[1]");
    QTest::newRow("not JSON") << clockOf("not JSON");
    QTest::newRow("not base64") << QByteArray("{%}");
    QTest::newRow("half a group of base64") << QByteArray("e");
    QTest::newRow("of another key") << QByteArray();
}

void ExpressTest::takesNoClockThatAClientMadeUp()
{
    QFETCH(QByteArray, clock);
    ExpressNode node;
    node.client.ask("POST", "/v1/k", R"({"value": "kept"})");
    node.client.ask("POST", "/v1/other", R"({"value": "V"})");
    if (clock.isEmpty())
        clock = node.clock("/v1/other");
    QCOMPARE(node.update("/v1/k", "harm", clock), 400);
    QCOMPARE(node.client.last.body, QByteArray(R"({"message":"Invalid version specified."})"));
    QCOMPARE(node.values("/v1/k"), QByteArrayList({"kept"}));
}

void ExpressTest::anUpdateOfAnAbsentKeyIsAConflictWithAnyClock()
{
    ExpressNode node;
    node.client.ask("POST", "/v1/other", R"({"value": "V"})");
    QCOMPARE(node.update("/v1/k", "V", node.clock("/v1/other")), 409);
    QCOMPARE(node.update("/v1/k", "V", clockOf(R"({"10.1.2.3:80": 1})")), 409);
    QCOMPARE(node.update("/v1/k", "V", "no clock"), 400);
    QCOMPARE(node.values("/v1/k"), QByteArrayList());
}

void ExpressTest::takesForms()
{
    ExpressNode node;
    node.client.ask("POST", "/v1/k", "value=a+b%26c%2B", {}, form);
    QCOMPARE(node.client.last.status, 200);
    QCOMPARE(node.values("/v1/k"), QByteArrayList({"a b&c+"}));
    const QByteArray clock = node.clock("/v1/k").toPercentEncoding();
    node.client.ask("PUT", "/v1/k", "value=new&clock=" + clock, {}, form);
    QCOMPARE(node.client.last.status, 200);
    QCOMPARE(node.values("/v1/k"), QByteArrayList({"new"}));
}

void ExpressTest::keepsBytes()
{
    ExpressNode node;
    const QByteArray value = "\xef\xbb\xbf\xc5\xbelu\xc5\xa5 \"\\\n\xf0\x9f\x90\x99";
    QByteArray escaped = value;
    escaped.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
    node.client.ask("POST", "/v1/a%2Fb", R"({"value": ")" + escaped + "\"}");
    QCOMPARE(node.client.last.status, 200);
    node.client.get("/api/v1/kv/a%2Fb");
    QVERIFY(node.client.last.body.contains('"' + escaped + '"'));
    node.client.get("/v1/a/b");
    QVERIFY(node.client.last.body.contains('"' + escaped + '"'));

    node.client.ask("PUT", "/api/v1/kv/binary", "\xff\xfe");
    QVERIFY(!text(node.client.get("/v1/binary"), "message").isEmpty());
    QCOMPARE(node.client.last.status, 409);
}

void ExpressTest::lowersTheQuorum()
{
    ExpressNode node;
    for (const char* path : {"/v1/a", "/v1/b?quorum=1", "/v1/c?quorum=99"}) {
        node.client.ask("POST", path, R"({"value": "V"})");
        QCOMPARE(node.client.last.status, 200);
        QCOMPARE(node.values(path), QByteArrayList({"V"}));
    }
}

void ExpressTest::saysThatTheQuorumIsNotMet()
{
    ExpressNode node;
    node.client.ask("POST", "/v1/k", R"({"value": "V"})");
    const QByteArray update = R"({"value": "V", "clock": ")" + node.clock("/v1/k") + "\"}";
    for (const ErrorCode code : {ErrorCode::QuorumNotMet, ErrorCode::DeadlinePassed}) {
        SilentKeys keys(code, node.fixture.node().requests().secrets());
        Node& served = node.fixture.node();
        Router router(0);
        router.add(expressDialect({keys, served.ownCopies(), served.ringChanges(), served.status()}));
        HttpTestServer server(
            {}, [&router](HttpRequest& request, const HttpReply& reply) { router.handle(request, reply); });
        HttpApiClient client(server.port());
        for (const char* method : {"GET", "POST", "PUT", "DELETE"}) {
            client.ask(method, "/v1/k", update, {}, "X-Correlation-Id: c1\r\n");
            QCOMPARE(client.last.status, 500);
            QCOMPARE(client.last.body, QByteArray(R"({"message":"Quorum not fulfilled."})"));
            QCOMPARE(keys.lastOptions.correlation.text(), QByteArrayView("c1"));
        }
    }
}

void ExpressTest::showsItsStateAndTheRing()
{
    ExpressNode node;
    node.client.get("/v1/check");
    QCOMPARE(node.client.last.status, 200);
    QCOMPARE(node.client.last.body, QByteArray("Everything is normal."));
    const QJsonObject ping = node.client.get("/v1/ping");
    QCOMPARE(namesOf(ping), words("hostname ring status"));
    QCOMPARE(text(ping, "hostname"), QStringLiteral("n1"));
    QCOMPARE(text(ping, "status"), QStringLiteral("READY"));
    QCOMPARE(at(ping, "ring").toArray().size(), 8);
    QCOMPARE(text(first(ping, "ring"), "address"), QStringLiteral("127.0.0.1:8101"));
    QVERIFY(at(first(ping, "ring"), "offset").isDouble());
}

void ExpressTest::predictsTheRing()
{
    ExpressNode node;
    const QJsonArray before = at(node.client.get("/v1/ping"), "ring").toArray();
    const QJsonObject predicted = node.client.ask(
        "POST", "/v1/ring/add", R"({"node": {"address": "127.0.0.1:8102"}, "predict": true})");
    QCOMPARE(node.client.last.status, 200);
    std::set<QString> addresses;
    for (const QJsonValue& token : at(predicted, "ring").toArray())
        addresses.insert(text(token.toObject(), "address"));
    QCOMPARE(addresses, words("127.0.0.1:8101 127.0.0.1:8102"));
    QCOMPARE(at(predicted, "ring").toArray().size(), 16);
    QCOMPARE(at(node.client.get("/v1/ping"), "ring").toArray(), before);

    node.client.ask("POST", "/v1/ring/add", R"({"node": {"address": "127.0.0.1:8101"}, "predict": true})");
    QCOMPARE(node.client.last.status, 409);
}

void ExpressTest::fixedPathsTakePrecedenceOverKeys()
{
    ExpressNode node;
    for (const char* path : {"/v1/check", "/v1/ping"}) {
        node.client.ask("POST", path, R"({"value": "V"})");
        QCOMPARE(node.client.last.status, 405);
    }
    node.client.ask("POST", "/v1/%63heck", R"({"value": "V"})");
    QCOMPARE(node.client.last.status, 200);
    QCOMPARE(valuesOf(node.client.get("/api/v1/kv/check")), words("V"));
}

void ExpressTest::refusesMalformedInput_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("type");
    QTest::addColumn<int>("status");
    const auto row = [](const char* name, const char* method, const QByteArray& path,
                        const QByteArray& body = {}, const char* type = "application/json",
                        int status = 400) {
        QTest::newRow(name) << QByteArray(method) << path << body << QByteArray(type) << status;
    };
    const char* const value = R"({"value": "V"})";
    row("no key", "GET", "/v1/");
    row("no key to write", "POST", "/v1/", value);
    row("a broken key", "GET", "/v1/%zz");
    row("a long key", "GET", "/v1/" + QByteArray(4097, 'k'), "", "application/json", 413);
    row("no body", "POST", "/v1/new");
    row("not JSON", "POST", "/v1/new", "value");
    row("an array", "POST", "/v1/new", R"(["value"])");
    row("no value", "POST", "/v1/new", "{}");
    row("null", "POST", "/v1/new", R"({"value": null})");
    row("a number", "POST", "/v1/new", R"({"value": 5})");
    row("an array as value", "POST", "/v1/new", R"({"value": ["V"]})");
    row("half a character", "POST", "/v1/new", R"({"value": "\ud800"})");
    row("JSON as a form", "POST", "/v1/new", value, "application/x-www-form-urlencoded");
    row("bytes that are no text", "POST", "/v1/new", "value=%FF", "application/x-www-form-urlencoded");
    row("a form as JSON", "POST", "/v1/new", "value=V");
    row("another type", "POST", "/v1/new", value, "text/plain");
    row("a body above the limit", "POST", "/v1/new", R"({"value": ")" + QByteArray(1024 * 1024, 'v') + "\"}",
        "application/json", 413);
    row("no clock", "PUT", "/v1/k", value);
    row("an empty clock", "PUT", "/v1/k", R"({"value": "V", "clock": ""})");
    row("a number as clock", "PUT", "/v1/k", R"({"value": "V", "clock": 5})");
    for (const char* quorum : {"0", "-1", "abc", "1.5", "", "99999999999"})
        row(qPrintable(QStringLiteral("quorum \"%1\"").arg(QLatin1String(quorum))), "GET",
            "/v1/k?quorum=" + QByteArray(quorum));
    row("an unknown parameter", "GET", "/v1/k?color=red");
    row("no node", "POST", "/v1/ring/add", R"({"predict": true})");
    row("no address", "POST", "/v1/ring/add", R"({"node": "127.0.0.1:8102", "predict": true})");
    row("an address without a port", "POST", "/v1/ring/add",
        R"({"node": {"address": "a"}, "predict": true})");
    row("no prediction", "POST", "/v1/ring/add", R"({"node": {"address": "a:1"}, "predict": false})");
    row("a wrong method", "PATCH", "/v1/k", value, "application/json", 405);
    row("a wrong method for the ring", "GET", "/v1/ring/add", "", "application/json", 405);
}

void ExpressTest::refusesMalformedInput()
{
    QFETCH(QByteArray, method);
    QFETCH(QByteArray, path);
    QFETCH(QByteArray, body);
    QFETCH(QByteArray, type);
    QFETCH(int, status);
    ExpressNode node;
    node.client.ask("POST", "/v1/k", R"({"value": "kept"})");
    HttpApiClient client(node.fixture.port()); // the node may close the connection
    const QJsonObject answer = client.ask(method, path, body, {}, "Content-Type: " + type + "\r\n");
    QCOMPARE(client.last.status, status);
    QCOMPARE(namesOf(answer), words("message"));
    QVERIFY(!text(answer, "message").isEmpty());
    QCOMPARE(node.values("/v1/k"), QByteArrayList({"kept"}));
    node.client.get("/v1/new");
    QCOMPARE(node.client.last.status, 404);
}

QTEST_GUILESS_MAIN(ExpressTest)
#include "express_test.moc"
