// SPDX-License-Identifier: GPL-3.0-or-later
// Qt HttpServer behind the guard: what it gets, and the web GUI that it serves.
#include "nodecore/server/web/web_gui.h"
#include "tests/support/http_node_fixture.h"

#include <QCryptographicHash>
#include <QHttpServerResponse>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// A router whose route /echo/<name> describes the request that Qt has parsed.
class EchoRouter {
public:
    EchoRouter()
    {
        m_router.server().route(u"/echo/<arg>"_s, [](const QString& name, const QHttpServerRequest& request) {
            QByteArrayList parts{name.toUtf8(), request.url().query().toUtf8()};
            for (const char* field : {"Accept-Language", "Authorization", "Cookie", "Content-Length"})
                parts.append(request.value(field));
            return QHttpServerResponse(QByteArray("text/plain"), parts.join('|'));
        });
        auto listener = std::make_unique<HttpListener>(HttpListenerOptions{}, HostPolicy({}, {}));
        listener->listen(QHostAddress::LocalHost);
        m_router.bind(std::move(listener));
    }

    QtAnswer get(QByteArrayView path, QByteArrayView query = {}, std::vector<HttpField> fields = {})
    {
        HttpRequest request;
        request.method = "GET";
        request.path = path;
        request.query = query;
        request.fields = std::move(fields);
        return m_router.answer(request).value_or(QtAnswer{});
    }
    qsizetype socketCount() { return m_router.server().findChildren<QTcpSocket*>().size(); }

private:
    QtRouter m_router;
};

} // namespace

class WebGuiTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void qtGetsTheRealRequest()
    {
        const QtAnswer answer = EchoRouter().get("/echo/cart", "a=1", {{"Accept-Language", "de"}});
        QCOMPARE(answer.status, 200);
        QCOMPARE(answer.contentType, "text/plain");
        QCOMPARE(answer.body, "cart|a=1|de|||");
    }

    void qtGetsNoCredentialsAndAwaitsNoBody()
    {
        const std::vector<HttpField> fields{
            {"authorization", "Bearer x"}, {"Cookie", "a=b"}, {"Content-Length", "5"}};
        QCOMPARE(EchoRouter().get("/echo/cart", {}, fields).body, "cart|||||");
    }

    void qtDecidesWhatIsMissing() { QCOMPARE(EchoRouter().get("/other").status, 404); }

    void noSocketOutlivesItsRequest()
    {
        EchoRouter router;
        router.get("/echo/a");
        router.get("/other");
        router.get("/echo/a", {}, {{"Host", "[not a host"}});
        QCOMPARE(router.socketCount(), 3);
        QTRY_COMPARE(router.socketCount(), 0);
    }

    void servesEveryFileThatThePageNames()
    {
        HttpNodeFixture node;
        QVERIFY(node.waitUntilServing());
        HttpApiClient client(node.port());
        client.ask("GET", "/", {}, {}, "Accept: text/html\r\n");
        const RawAnswer page = client.last;

        const std::map<QByteArray, QByteArray> types{{"web/icon.svg", "image/svg+xml"},
                                                     {"web/page.css", "text/css; charset=utf-8"}};
        QCOMPARE(page.body.count("=\"web/"), static_cast<qsizetype>(types.size()));
        for (const auto& [file, type] : types) {
            QVERIFY2(page.body.contains(file), file);
            client.get('/' + file);
            QCOMPARE(client.last.status, 200);
            QVERIFY2(client.last.has("Content-Type: " + type), client.last.head);
            QVERIFY(client.last.has("X-Content-Type-Options: nosniff"));
        }
        const qsizetype begin = page.body.indexOf("<script>") + QByteArrayView("<script>").size();
        const QByteArray script = page.body.sliced(begin, page.body.indexOf("</script>") - begin);
        QVERIFY(script.startsWith("'use strict';"));
        const QByteArray hash =
            "sha256-" + QCryptographicHash::hash(script, QCryptographicHash::Sha256).toBase64();
        QVERIFY(page.head.contains(("script-src '" + hash + "';").toLower()));
    }

    void refusesAsEveryRouteDoes_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<int>("status");
        const auto row = [](const char* name, const char* method, const char* path, const QByteArray& fields,
                            int status) {
            QTest::newRow(name) << QByteArray(method) << QByteArray(path) << fields << status;
        };
        row("an unknown file", "GET", "/web/other.js", {}, 404);
        row("a file outside", "GET", "/web/../stories/split.ring", {}, 404);
        row("another method", "DELETE", "/web/page.css", {}, 405);
        row("a parameter", "GET", "/web/page.css?a=1", {}, 400);
        row("a foreign page", "POST", "/web/page.css", "Origin: http://other.example\r\n", 403);
        row("too many fields", "GET", "/web/page.css", QByteArray("A: b\r\n").repeated(101), 431);
        row("two lengths", "GET", "/web/page.css", "Content-Length: 1\r\nContent-Length: 2\r\n", 400);
    }

    void refusesAsEveryRouteDoes()
    {
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, path);
        QFETCH(QByteArray, fields);
        HttpNodeFixture node;
        QVERIFY(node.waitUntilServing());
        HttpApiClient client(node.port());
        client.ask(method, path, {}, {}, fields);
        QTEST(client.last.status, "status");
        QVERIFY2(client.last.body.startsWith(R"({"error":)"), client.last.body);
    }
};

QTEST_GUILESS_MAIN(WebGuiTest)
#include "web_gui_test.moc"
