// SPDX-License-Identifier: GPL-3.0-or-later
// The table of routes: what it decides for every path alike, before any handler.
#include "nodecore/server/http/routing/router.h"
#include "tests/support/http_raw_client.h"
#include "tests/support/http_test_server.h"

#include <QTest>

using namespace ringmaster;

namespace {

HttpAnswer shout(const HttpRefusal& error)
{
    return {.status = 200, .contentType = "text/plain", .body = "NO! " + error.message.toUtf8()};
}

// Says which route it was, and what was resolved for it.
RouteHandler says(const QByteArray& name)
{
    return [name](const ApiRequest& request, const HttpReply& reply) {
        QByteArray body = name;
        for (const PathValue& value : request.path)
            body += ' ' + value.name.toByteArray() + '=' + value.encoded.toByteArray();
        if (const auto times = request.parameters.number(QLatin1StringView("times")))
            body += " times=" + QByteArray::number(*times);
        if (request.wantsText)
            body += " as text";
        reply.send({.contentType = "text/plain", .body = body});
    };
}

RouteFamily native()
{
    const ParameterRule times = numberParameter(QLatin1StringView("times"), 1, 3);
    return {
        .routes = {
            {HttpMethod::Get, "/kv/{key}", Permission::Read, says("read"), {times}},
            {HttpMethod::Put, "/kv/{key}", Permission::Write, says("write")},
            {HttpMethod::Get, "/kv/all", Permission::Read, says("all")},
            {HttpMethod::Post, "/move/{node}/to/{slot}", Permission::Administer, says("move")},
            {.path = "/health", .permission = Permission::None, .handler = says("well"), .speaksText = true},
        }};
}

RouteFamily dialect()
{
    return {.root = "/loud/",
            .errors = shout,
            .routes = {{HttpMethod::Get, "/loud/{key}", Permission::Read, says("loud")}}};
}

} // namespace

class RouterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aTakenRouteIsLeftOutOnRequest();
    void findsTheRouteAndItsParameters_data();
    void findsTheRouteAndItsParameters();
    void writesErrorsAsTheFamilyOfThePathDoes_data();
    void writesErrorsAsTheFamilyOfThePathDoes();
    void tellsTheMethodsOfAPath();
    void repeatsTheCorrelationIdOfTheRequest_data();
    void repeatsTheCorrelationIdOfTheRequest();
    void makesCorrelationIdsThatDiffer();
    void checksThePermissionOfARoute();

private:
    RawAnswer ask(const QByteArray& method, const QByteArray& path, const QByteArray& fields = {})
    {
        return m_client->ask(method + ' ' + path + " HTTP/1.1\r\nHost: localhost\r\n" + fields + "\r\n");
    }

    std::unique_ptr<Router> m_router;
    std::unique_ptr<HttpTestServer> m_server;
    std::unique_ptr<HttpRawClient> m_client;
    PrincipalPtr m_principal;
};

void RouterTest::init()
{
    m_principal = openPrincipal();
    m_router = std::make_unique<Router>(7);
    m_router->add(native());
    m_router->add(dialect());
    HttpListenerOptions options;
    options.limits.bodyBytes = 10;
    options.errorsOf = [this](QByteArrayView path) { return m_router->errorsOf(path); };
    m_server =
        std::make_unique<HttpTestServer>(options, [this](HttpRequest& request, const HttpReply& reply) {
            request.principal = m_principal;
            m_router->handle(request, reply);
        });
    m_client = std::make_unique<HttpRawClient>(m_server->port());
}

void RouterTest::findsTheRouteAndItsParameters_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("answer");
    const auto row = [](const char* request, const char* answer) {
        QTest::newRow(request) << QByteArray(request) << QByteArray(answer);
    };
    row("GET /kv/a", "read key=a");
    row("GET /kv/a/b%2F", "read key=a/b%2F");
    row("GET /kv/a?times=3", "read key=a times=3");
    row("PUT /kv/a", "write key=a");
    row("GET /kv/all", "all"); // although it was added behind the pattern
    row("GET /kv/alla", "read key=alla");
    row("POST /move/n1/to/7", "move node=n1 slot=7");
    row("GET /loud/x", "loud key=x");
}

void RouterTest::findsTheRouteAndItsParameters()
{
    QFETCH(QByteArray, request);
    QFETCH(QByteArray, answer);
    const QByteArrayList words = request.split(' ');
    const RawAnswer got = ask(words.at(0), words.at(1));
    QCOMPARE(got.status, 200);
    QCOMPARE(got.body, answer);
}

void RouterTest::writesErrorsAsTheFamilyOfThePathDoes_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("begin");
    QTest::addColumn<QByteArray>("complaint");
    const auto row = [](const char* name, const char* method, const char* path, const char* fields,
                        int status, const char* begin, const char* complaint) {
        QTest::newRow(name) << QByteArray(method) << QByteArray(path) << QByteArray(fields) << status
                            << QByteArray(begin) << QByteArray(complaint);
    };
    const char* const json = "{\"error\":";
    const char* const loud = "NO! ";
    const char* const large = "Content-Length: 11\r\n";
    row("no path", "GET", "/else", "", 404, json, "/move/{node}/to/{slot}");
    row("no path of the dialect", "GET", "/loud/", "", 200, loud, "key");
    row("a parameter", "GET", "/kv/a?x=1", "", 400, json, "x");
    row("a parameter of the dialect", "GET", "/loud/a?x=1", "", 200, loud, "x");
    row("a number out of range", "GET", "/kv/a?times=4", "", 400, json, "from 1 to 3");
    row("a bad key", "GET", "/kv/%zz", "", 400, json, "hexadecimal");
    row("a method", "DELETE", "/kv/a", "", 405, json, "DELETE");
    row("a method of the dialect", "DELETE", "/loud/a", "", 200, loud, "DELETE");
    row("a body too large", "PUT", "/kv/a", large, 413, json, "10 bytes");
    row("a body too large for the dialect", "PUT", "/loud/a", large, 200, loud, "10 bytes");
    row("text", "GET", "/health?x=1", "Accept: text/plain\r\n", 400, "This path has no parameter", "x");
    row("text or JSON", "GET", "/health?x=1", "Accept: application/json, text/plain\r\n", 400, json, "x");
}

void RouterTest::writesErrorsAsTheFamilyOfThePathDoes()
{
    QFETCH(QByteArray, method);
    QFETCH(QByteArray, path);
    QFETCH(QByteArray, fields);
    QFETCH(int, status);
    QFETCH(QByteArray, begin);
    QFETCH(QByteArray, complaint);
    const RawAnswer answer = ask(method, path, fields);
    QCOMPARE(answer.status, status);
    QVERIFY2(answer.body.startsWith(begin), answer.body);
    QVERIFY2(answer.body.contains(complaint), answer.body);
}

void RouterTest::tellsTheMethodsOfAPath()
{
    const RawAnswer options = ask("OPTIONS", "/kv/a");
    QCOMPARE(options.status, 200);
    QVERIFY(options.body.isEmpty());
    QVERIFY(options.has("Allow: GET, HEAD, PUT, OPTIONS"));
    QVERIFY(ask("POST", "/kv/a").has("Allow: GET, HEAD, PUT, OPTIONS"));
    m_client->send("HEAD /kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n");
    const RawAnswer head = m_client->next(true);
    QCOMPARE(head.status, 200);
    QVERIFY(head.has("Content-Length: 10"));
}

void RouterTest::repeatsTheCorrelationIdOfTheRequest_data()
{
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<QByteArray>("id"); // empty: another one
    QTest::newRow("ours") << QByteArray("x-correlation-id: a-1.b:c_D\r\n") << QByteArray("a-1.b:c_d");
    QTest::newRow("the other name") << QByteArray("CORRELATION-ID: 42\r\n") << QByteArray("42");
    QTest::newRow("the longest") << "X-Correlation-Id: " + QByteArray(64, 'x') + "\r\n"
                                 << QByteArray(64, 'x');
    QTest::newRow("too long") << "X-Correlation-Id: " + QByteArray(65, 'x') + "\r\n" << QByteArray();
    QTest::newRow("harmful") << QByteArray("X-Correlation-Id: <script>\r\n") << QByteArray();
}

void RouterTest::repeatsTheCorrelationIdOfTheRequest()
{
    QFETCH(QByteArray, fields);
    QFETCH(QByteArray, id);
    for (const char* const path : {"/kv/a", "/else"}) {
        const RawAnswer answer = ask("GET", path, fields);
        QVERIFY(answer.head.contains("\r\nx-correlation-id: "));
        QCOMPARE(answer.has("X-Correlation-Id: " + id), !id.isEmpty());
    }
}

void RouterTest::makesCorrelationIdsThatDiffer()
{
    QVERIFY(ask("GET", "/kv/a").has("X-Correlation-Id: 0000000000000008"));
    QVERIFY(ask("GET", "/kv/a").has("X-Correlation-Id: 0000000000000009"));
}

void RouterTest::checksThePermissionOfARoute()
{
    m_principal = std::make_shared<const Principal>(Principal{QStringLiteral("ann"), {UserRole::Reader}});
    QCOMPARE(ask("GET", "/kv/a").status, 200);
    QCOMPARE(ask("PUT", "/kv/a").status, 403);
    QCOMPARE(ask("POST", "/move/n1/to/7").status, 403);
    m_principal = nullptr;
    QCOMPARE(ask("GET", "/kv/a").status, 401);
    QCOMPARE(ask("GET", "/health").status, 200);
}

void RouterTest::aTakenRouteIsLeftOutOnRequest()
{
    Router router(0);
    router.add(native());
    router.add(
        {.root = "/health", .errors = shout, .routes = {{.path = "/health", .handler = says("other")}}},
        Router::Taken::KeepsFirst);
    HttpTestServer server(
        {}, [&router](HttpRequest& request, const HttpReply& reply) { router.handle(request, reply); });
    HttpRawClient client(server.port());
    QCOMPARE(client.ask("GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n").body, QByteArray("well"));
}

QTEST_GUILESS_MAIN(RouterTest)
#include "router_test.moc"
