// SPDX-License-Identifier: GPL-3.0-or-later
// A dialect is added from outside: beside the native API of a real node, and over a service without any node.
#include "nodecore/server/http/routing/router.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/http_test_server.h"
#include "tests/unit/server/api/echo_dialect.h"

#include <QTest>

using namespace ringmaster;

namespace {

// A cluster of which no replica answers.
class SilentKeys final : public KeyService {
public:
    void get(GetRequest request, GetCallback done) override
    {
        asked = request;
        done(std::unexpected(
            RequestFailure{{ErrorCode::QuorumNotMet, QStringLiteral("Nobody answered.")}, {}, false}));
    }
    void put(PutRequest, PutCallback) override {}
    void placement(const Key&, PlacementCallback) override {}
    void range(RangeRequest, RangeCallback) override {}
    void keys(const ListRequest&, KeysCallback) override {}
    const ClusterSecrets& secrets() const override { return m_secrets; }
    int mostReplicas() const override { return 3; }

    std::optional<GetRequest> asked;

private:
    ClusterSecrets m_secrets;
};

} // namespace

class EchoDialectTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void sharesKeysWithTheNativeApi();
    void needsNoNode();
};

void EchoDialectTest::sharesKeysWithTheNativeApi()
{
    HttpNodeFixture fixture;
    fixture.server().add(echoDialect(fixture.node().requests()));
    QVERIFY(fixture.waitUntilServing());
    HttpApiClient client(fixture.port());
    client.ask("POST", "/echo/cave?say=hello");
    QCOMPARE(client.last.status, 200);
    client.get("/echo/cave");
    QCOMPARE(client.last.body, QByteArray("hello\n"));
    QCOMPARE(valuesOf(client.get("/api/v1/kv/cave")), words("hello"));
    client.get("/echo/cave?volume=11");
    QVERIFY(client.last.body.startsWith("echo: This path has no parameter \"volume\""));
    client.get("/api/v1/kv/cave?volume=11");
    QVERIFY(client.last.body.startsWith("{\"error\":\"malformed\""));
}

void EchoDialectTest::needsNoNode()
{
    SilentKeys keys;
    Router router(0);
    router.add(echoDialect(keys));
    HttpTestServer server(
        {}, [&router](HttpRequest& request, const HttpReply& reply) { router.handle(request, reply); });
    HttpApiClient client(server.port());
    client.ask("GET", "/echo/cave", {}, {}, "X-Correlation-Id: c1\r\n");
    QCOMPARE(client.last.status, 500);
    QCOMPARE(client.last.body, QByteArray("echo: Nobody answered."));
    QVERIFY(client.last.has("X-Correlation-Id: c1"));
    QCOMPARE(keys.asked->key.bytes(), QByteArray("cave"));
    QCOMPARE(keys.asked->options.correlation.text(), QByteArrayView("c1"));
}

QTEST_GUILESS_MAIN(EchoDialectTest)
#include "echo_dialect_test.moc"
