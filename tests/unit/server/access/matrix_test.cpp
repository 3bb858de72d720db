// SPDX-License-Identifier: GPL-3.0-or-later
// Who may do what on a closed node: every route of the real table, and the doors for Redis, Avro and events.
#include "nodecore/server/access/directory_cache.h"
#include "tests/support/patience.h"
#include "tests/unit/server/access/matrix_fixture.h"

#include <set>

using namespace ringmaster;
using namespace std::chrono_literals;

class MatrixTest : public QObject, private MatrixFixture {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { startWithUsers(); }
    void init() { m_kept.reset(); }
    void onlyTheseRoutesNeedLessThanARole();
    void everyRouteAnswersAsItsPermissionSays_data();
    void everyRouteAnswersAsItsPermissionSays();
    void strangersLearnNothing();
    void grantsAndReservedKeysHoldInEveryDialect();
    void noViewShowsTheReservedKey();
    void usersManageOnlyTheirOwnTokens();
    void guessingLocksOutNobodyElse();
    void foreignPagesNeedAnAllowedOrigin();
    void redisChecksEveryCommand();
    void avroTakesCertificates();
    void anonymousClientsGetTheirRole();
    void changesReachKeptConnectionsOfOtherNodes();
    void withoutAQuorumOnlyRootOutlastsTheGrace();
    void anOpenNodeTakesNoUsers();
    void certificatesEndWithTheirUser();
    void certificatesExpireOnKeptConnections();
    void aStolenServerIsShutOut();
    void aClosedNodeDrains();
};

// Whoever adds to these lists must make sure that the handler reaches keys only through ClientKeys.
void MatrixTest::onlyTheseRoutesNeedLessThanARole()
{
    std::map<Permission, QByteArrayList> found;
    for (const RouteFigures& route : m_cluster->host().http().routes()) {
        if (route.permission != Permission::Read || route.method != "GET")
            found[route.permission] += route.method.toByteArray() + ' ' + route.path;
    }
    const auto listed = [&found](Permission permission) {
        std::sort(found[permission].begin(), found[permission].end());
        return found[permission].join(", ");
    };
    QCOMPARE(listed(Permission::None),
             "GET /, GET /health, GET /node/health, GET /ping, GET /v1/check, GET /web/{file}");
    QCOMPARE(listed(Permission::Identified), "DELETE /api/v1/tokens/{id}, GET /api/v1/tokens, GET "
                                             "/api/v1/whoami, GET /openapi.json, POST /api/v1/tokens, "
                                             "PUT /api/v1/whoami");
    QCOMPARE(listed(Permission::ReadKeys),
             "GET /api/v1/changes, "
             "GET /api/v1/keys, GET /api/v1/kv/{key}, GET /api/v1/placement/{key}, GET /api/v1/range, "
             "GET /api/v1/raw/{key}, GET /node/read_key, "
             "GET /route, GET /rpc, GET /storage/, GET /storage/{base64}, GET /v1/{key}, POST /api/v1/batch, "
             "POST /api/v1/bulk/contexts, POST /storage, POST /storage/");
    QCOMPARE(listed(Permission::WriteKeys),
             "DELETE /api/v1/kv/{key}, DELETE /api/v1/ttl/{key}, "
             "DELETE /rpc, DELETE /v1/{key}, POST /api/v1/bulk/values, "
             "POST /api/v1/counter/{key}, POST /api/v1/incr/{key}, POST /api/v1/map/{key}, "
             "POST /api/v1/set/{key}, POST /api/v1/upload/{key}, POST /node/write_key, POST /route, "
             "POST /rpc, POST /v1/{key}, PUT /api/v1/kv/{key}, PUT /api/v1/ttl/{key}, "
             "PUT /storage, PUT /storage/, PUT /v1/{key}");
    QCOMPARE(listed(Permission::Read), "POST /api/v1/cluster/plan, POST /v1/ring/add"); // they change nothing
    for (const char* route :
         {"GET /api/v1/backup", "GET /api/v1/backup/hashes", "GET /api/v1/backup/sets",
          "PUT /api/v1/alerts/quiet", "DELETE /api/v1/alerts/quiet", "POST /api/v1/alerts/test"})
        QVERIFY2(found[Permission::Operate].contains(route), route);
    const QByteArrayList ofAdmins = found[Permission::Administer];
    for (const char* route : {"GET /api/v1/faults", "POST /api/v1/faults", "POST /api/v1/restore",
                              "POST /api/v1/restart", "POST /api/v1/cluster/finalize", "PUT /api/v1/indexes",
                              "DELETE /api/v1/indexes", "PUT /api/v1/alerts"})
        QVERIFY2(ofAdmins.contains(route), route);
}

void MatrixTest::everyRouteAnswersAsItsPermissionSays_data()
{
    QTest::addColumn<QByteArray>("user");
    QTest::addColumn<QByteArray>("way");
    for (const QByteArray& role : roles) {
        for (const char* way : {"plain bytes", "token", "password", "certificate", "wrong authority",
                                "expired certificate", "expired token", "revoked token"})
            QTest::addRow("%s, %s", role.constData(), way) << role << QByteArray(way);
    }
    QTest::newRow("no credentials") << QByteArray() << QByteArray("TLS");
    QTest::newRow("root") << QByteArray("root") << QByteArray("certificate");
    QTest::newRow("root, wrong authority") << QByteArray("root") << QByteArray("wrong authority");
    QTest::newRow("a node") << QByteArray("n7") << QByteArray("node's certificate");
    QTest::newRow("a user without a record") << QByteArray("n1") << QByteArray("unknown certificate");
}

void MatrixTest::everyRouteAnswersAsItsPermissionSays()
{
    QFETCH(QByteArray, user);
    QFETCH(QByteArray, way);
    const TestPki other;
    const auto [files, fields] = proofOf(user, way, way == "wrong authority" ? other : m_cluster->pki);
    const bool isUnheard = way == "plain bytes" || way == "wrong authority" || way == "expired certificate";
    const bool isRefused = way.endsWith(" token") || way == "unknown certificate";
    const qsizetype rank = roles.contains(user) ? roles.indexOf(user) : roles.indexOf("admin");

    std::vector<RouteFigures> routes = m_cluster->host().http().routes();
    // Each refusal costs a handshake. The admin's tokens try every route, the others one for each permission.
    if (isRefused && user != "admin") {
        std::set<Permission> seen;
        std::erase_if(routes, [&seen](const auto& route) { return !seen.insert(route.permission).second; });
    }
    const QSslConfiguration configuration = m_cluster->pki.clientConfiguration(files);
    // A refused credential ends its connection.
    std::vector<std::unique_ptr<HttpRawClient>> clients(isRefused ? routes.size() : 1);
    // With all handshakes at once, a busy machine would let the first connections time out.
    constexpr size_t ahead = 16;
    for (size_t i = 0, sent = 0; i < routes.size(); ++i) {
        for (; sent < std::min(i + ahead, routes.size()); ++sent) {
            if (sent < clients.size())
                clients[sent] = dial(way, configuration);
            clients[sent % clients.size()]->send(probeOf(routes[sent], fields));
        }
        const Permission needed = routes[i].permission;
        int expected = holdersOf[static_cast<int>(needed)][rank] == 'x' ? 400 : 403;
        if (isRefused || (way == "TLS" && needed != Permission::None))
            expected = 401;
        const RawAnswer answer = clients[i % clients.size()]->next();
        const QByteArray where = probeOf(routes[i], {}) + answer.head + answer.body;
        // Plain bytes may be told to use TLS.
        if (way == "plain bytes" && answer.status == 400)
            QVERIFY2(!answer.body.contains("probe"), where);
        else
            QVERIFY2(answer.status == (isUnheard ? 0 : expected), where);
    }
}

void MatrixTest::strangersLearnNothing()
{
    const RawAnswer known = m_cluster->caller().call("GET /api/v1/members");
    QCOMPARE(textIn(known, "error"), "unauthenticated");
    QVERIFY(known.has("WWW-Authenticate: Bearer realm=\"ringmaster\""));
    for (const char* line :
         {"GET /api/v1/nothing", "PUT /api/v1/members", "OPTIONS /api/v1/members", "GET /"})
        QCOMPARE(m_cluster->caller().call(line).body, known.body);
    for (const char* line : {"GET /health", "GET /node/health", "GET /v1/check", "GET /ping"}) {
        const RawAnswer health = m_cluster->caller().call(line);
        QCOMPARE(health.status, 200);
        QCOMPARE(health.body, "");
    }
    QVERIFY(m_cluster->caller().call("GET /node/read_key").body.startsWith("{\"response\":"));
    QVERIFY(m_cluster->caller().call("GET /storage/").body.startsWith("{\"code\":401"));
    // The bodies never come.
    const QByteArray large = "Content-Length: 1000000\r\n";
    QCOMPARE(m_cluster->caller(large).call("PUT /api/v1/kv/a").status, 401);
    QCOMPARE(m_cluster->caller(large).call("GET /health").status, 401);
    QCOMPARE(m_cluster->caller(large + bearer(m_tokens["reader"])).call("PUT /api/v1/kv/a").status, 403);

    // A proxy's connection has many clients.
    TlsCaller shared = m_cluster->caller();
    QCOMPARE(shared.ask(requestText("GET /api/v1/ring", bearer(m_tokens["admin"]))).status, 200);
    QCOMPARE(shared.call("GET /api/v1/ring").status, 401);
    QByteArray forged = m_tokens["admin"];
    forged.back() = forged.back() == '0' ? '1' : '0';
    QCOMPARE(shared.ask(requestText("GET /api/v1/ring", bearer(forged))).status, 401);
}

void MatrixTest::grantsAndReservedKeysHoldInEveryDialect()
{
    for (const QByteArray key : {"cart/1", "shop/1", "other"})
        QCOMPARE(call("writer", {"PUT /api/v1/kv/" + key, "v"}).status, 200);
    QVERIFY(isAnswered("none", readsOf("cart/1"), 200));
    QVERIFY(isAnswered("none", readsOf("shop/1"), 200));
    QVERIFY(isAnswered("none", writesOf("cart/2"), 200));
    QVERIFY(isAnswered("none", writesOf("shop/2"), 403));
    QVERIFY(isAnswered("none", readsOf("other"), 403));
    QVERIFY(isAnswered("none", readsOf("cart"), 403));
    for (const auto requestsOf : {readsOf, writesOf}) {
        for (const KeyRequest& request : requestsOf(userDirectoryKey().bytes())) {
            const RawAnswer answer = call("admin", request);
            QVERIFY2(answer.status == 403 || answer.body.contains("UTF-8"), request.line + answer.body);
        }
    }

    const QByteArray batch = R"({"entries":[{"op":"get","key":"shop/1"},{"op":"get","key":"other"},)"
                             R"({"op":"put","key":"shop/3","value":"v"}]})";
    for (const auto& [user, refused] : {std::pair("none", 2), {"reader", 1}, {"writer", 0}})
        QCOMPARE(call(user, {"POST /api/v1/batch", batch}).body.count("\"status\":403"), refused);
}

void MatrixTest::noViewShowsTheReservedKey()
{
    const QByteArray inBase64 = userDirectoryKey().bytes().toBase64();
    std::vector<QByteArray> lines{"GET /api/v1/copies?peer=n1", "GET /rpc/cluster?key=" + reservedInUrl,
                                  "GET /api/v1/history/" + reservedInUrl,
                                  "GET /api/v1/reaping/" + reservedInUrl};
    for (const RouteFigures& route : m_cluster->host().http().routes()) {
        if (route.method == "GET" && route.permission <= Permission::Operate)
            lines.push_back("GET " + route.path);
    }
    lines.push_back("GET /clear_cache");
    TlsCaller admin = m_cluster->caller(bearer(m_tokens["admin"]));
    for (const QByteArray& line : lines) {
        const RawAnswer answer = admin.call(line);
        QVERIFY2(answer.status != 0 && answer.status != 401, line);
        for (const QByteArray& sign :
             {inBase64, QByteArray("ringmaster/users"), reservedInUrl, QByteArray("argon2")})
            QVERIFY2(!answer.body.contains(sign), line + answer.body);
    }
    QVERIFY(admin.call("GET /api/v1/users").body.contains("\"operator\"")); // not cleared
}

void MatrixTest::usersManageOnlyTheirOwnTokens()
{
    TlsCaller reader = m_cluster->caller(basic("reader", "secret of reader"));
    const RawAnswer own = reader.call("POST /api/v1/tokens", R"({"ttl_s":60,"label":"mine"})");
    QCOMPARE(textIn(own, "user"), "reader");
    QCOMPARE(reader.call("POST /api/v1/tokens", R"({"ttl_s":60,"user":"admin"})").status, 403);
    QCOMPARE(call("reader", {"POST /api/v1/tokens", R"({"ttl_s":60})"}).status, 403);
    const QByteArray listed = reader.call("GET /api/v1/tokens").body;
    QVERIFY(listed.contains("mine") && !listed.contains("admin") && !listed.contains("rmt_"));
    QCOMPARE(call("writer", {"DELETE /api/v1/tokens/" + textIn(own, "id")}).status, 404);
    QCOMPARE(reader.call("DELETE /api/v1/tokens/" + textIn(own, "id")).status, 200);

    for (const KeyRequest& bad : std::vector<KeyRequest>{
             {"PUT /api/v1/users/root", "{}"},
             {"PUT /api/v1/users/node:n1", "{}"},
             {"PUT /api/v1/users/a", R"({"role":"king"})"},
             {"PUT /api/v1/users/a", R"({"password":"short"})"},
             {"PUT /api/v1/users/none/grants", R"({"grants":[{"prefix":"a","role":"admin"}]})"},
             {"PUT /api/v1/users/none/grants", R"({"grants":[{"prefix":"","role":"reader"}]})"},
             {"POST /api/v1/tokens", R"({"user":"reader"})"},
             {"POST /api/v1/tokens", R"({"ttl_s":60})"}})
        QVERIFY2(m_cluster->asRoot(bad.line, bad.body).status == 400, bad.line + bad.body);
}

void MatrixTest::guessingLocksOutNobodyElse()
{
    const QByteArray token = m_cluster->addUser("victim", "reader");
    const RawAnswer wrong = fromElsewhere(basic("victim", "wrong"));
    QCOMPARE(wrong.status, 401);
    QCOMPARE(fromElsewhere(basic("nobody", "wrong")).body, wrong.body);
    QVERIFY(
        QTest::qWaitFor([&] { return fromElsewhere(basic("victim", "wrong")).status == 429; }, patienceMs));
    QCOMPARE(fromElsewhere(bearer(token)).status, 200);
    QCOMPARE(fromElsewhere(basic("writer", "secret of writer")).status, 200);
    QCOMPARE(m_cluster->caller(basic("victim", "secret of victim")).call("GET /api/v1/whoami").status, 200);
}

void MatrixTest::foreignPagesNeedAnAllowedOrigin()
{
    const QByteArray user = bearer(m_tokens["admin"]);
    const QByteArray allowed = "Origin: https://app.example.org\r\nSec-Fetch-Site: cross-site\r\n";
    const QByteArray foreign = "Origin: https://evil.example.org\r\nSec-Fetch-Site: cross-site\r\n";
    const QByteArray preflight = "Access-Control-Request-Method: PUT\r\n";
    const QByteArray consent = "Access-Control-Allow-Origin: https://app.example.org";
    QVERIFY(m_cluster->caller(allowed + preflight).call("OPTIONS /api/v1/kv/a").has(consent));
    QCOMPARE(m_cluster->caller(foreign + preflight).call("OPTIONS /api/v1/kv/a").status, 401);
    const RawAnswer written = m_cluster->caller(allowed + user).call("PUT /api/v1/kv/a", "v");
    QCOMPARE(written.status, 200);
    QVERIFY(written.has(consent) && written.has("Cache-Control: no-store"));
    QCOMPARE(m_cluster->caller(foreign + user).call("PUT /api/v1/kv/a", "v").status, 403);
    // As for an image on a foreign page.
    const RawAnswer forged =
        m_cluster->caller("Sec-Fetch-Site: same-site\r\n" + user).call("GET /api/v1/kv/a");
    QCOMPARE(forged.status, 401);
    QVERIFY(!forged.head.contains("access-control"));
    QCOMPARE(m_cluster->caller().call("GET /api/v1/kv/a?token=" + m_tokens["admin"]).status, 401);

    const RawAnswer page = m_cluster->caller("Accept: text/html\r\n").call("GET /");
    QVERIFY(m_cluster->caller(user).call("GET /").body.contains("curl https://"));
    QVERIFY(page.head.contains("script-src 'sha256-") && page.head.contains("frame-ancestors 'none'"));
}

void MatrixTest::redisChecksEveryCommand()
{
    const QString address = m_cluster->host().redisAddress();
    const auto client = dialAs(address);
    for (const RespCommandSpec& command : respCommands()) {
        if (command.name != "quit" && command.name != "auth")
            QVERIFY(converse(*client, command.name.toByteArray() + " a b\r\n").startsWith("-NOAUTH"));
    }
    const std::pair<QByteArray, QByteArray> dialogue[] = {
        {"AUTH " + m_tokens["admin revoked token"], "-WRONGPASS"},
        {"AUTH none \"secret of none\"", "+OK"},
        {"SET cart/r 1", "-ERR the last SELECT was refused"},
        {"SELECT 0", "+OK"},
        {"SET cart/r 1", "+OK"},
        {"SET shop/r 1", "-NOPERM"},
        {"MSET cart/s 1 other 1", "-NOPERM"},
        {"EXISTS cart/s", ":0"},
        {"RING.GET other", "-NOPERM"},
        {"RING.PLACEMENT other", "-NOPERM"},
        {"SCAN 0", "-NOPERM"},
        {"KEYS *", "-NOPERM"},
        {"FLUSHALL", "-NOPERM"},
        {"INCR other", "-NOPERM"},
        {"SADD cart/set a", ":1"},
        {"SCARD shop/set", ":0"},
        {"SPOP shop/set", "-NOPERM"},
        {"HGETALL other", "-NOPERM"},
        {"EVAL \"return 1\" 1 other", "-NOPERM"},
        {"EVAL \"return redis.call('get', 'other')\" 1 cart/r", "-CROSSSLOT"},
        {"SCRIPT LOAD return", "$40"},
        {"SCRIPT Flush", "-NOPERM"},
        {"SCRIPT FLUSH ASYNC", "-NOPERM"},
        {"SCAN 0 MATCH cart/*", "*2"},
        {"DBSIZE", "-NOPERM"},
        {"HELLO 3 AUTH default " + m_tokens["reader"], "%7"},
        {"DBSIZE", ":"},
        {"DEL cart/r", "-NOPERM"},
        {"GET \"\\xffringmaster/users\"", "-NOPERM"},
        {"AUTH reader wrong", "-WRONGPASS"},
        {"GET cart/r", "-NOAUTH"}};
    for (const auto& [command, expected] : dialogue) {
        const QByteArray reply = converse(*client, command + "\r\n");
        QVERIFY2(reply.startsWith(expected), command + ": " + reply);
    }
    QCOMPARE(converse(*dialAs(address), "GET cart/r\r\nAUTH writer \"secret of writer\"\r\nGET cart/r\r\n",
                      "\r\n1\r\n")
                 .split('\n')
                 .mid(1)
                 .join('\n'),
             "+OK\r\n$1\r\n1\r\n");
    QCOMPARE(converse(*dialAs(address, "writer"), "SET r 1\r\n"), "+OK\r\n");
    QCOMPARE(converse(*dialAs(address, "writer"), "SCRIPT FLUSH\r\n"), "+OK\r\n");
    QVERIFY(converse(*dialAs(address, "nobody"), "GET r\r\n").startsWith("-NOAUTH"));

    const auto flooder = dialAs(address);
    flooder->write("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1000000\r\n" + QByteArray(100'000, 'x'));
    QTRY_COMPARE(flooder->state(), QAbstractSocket::UnconnectedState);
}

void MatrixTest::avroTakesCertificates()
{
    const QString address = m_cluster->host().avroAddress();
    QCOMPARE(call("writer", {"PUT /api/v1/kv/shop/avro", "apples"}).status, 200);
    const QByteArray read = firstAvroCall("getValue", {"shop/avro"});
    QVERIFY(converse(*dialAs(address, "none"), read, "apples").contains("apples"));
    QCOMPARE(converse(*dialAs(address), read, "apples"), "");
    QCOMPARE(converse(*dialAs(address, "nobody"), read, "apples"), "");
    const QByteArray write = firstAvroCall("setValue", {"shop/avro", "pears"});
    for (const char* user : {"none", "reader"})
        QVERIFY(converse(*dialAs(address, user), write, "may write").contains("may write"));
    QVERIFY(converse(*dialAs(address, "none"), firstAvroCall("getValue", {"a"}), "may read")
                .contains("may read"));
}

void MatrixTest::anonymousClientsGetTheirRole()
{
    ClosedCluster cluster(1, [](NodeHostOptions& options) { options.access.anonymous = UserRole::Reader; });
    QCOMPARE(cluster.caller().call("GET /api/v1/kv/a").status, 404);
    QCOMPARE(cluster.caller().call("PUT /api/v1/kv/a", "v").status, 401);
    QCOMPARE(cluster.caller().call("POST /api/v1/tokens", R"({"ttl_s":1})").status, 401);
    QCOMPARE(cluster.caller(bearer("wrong")).call("GET /api/v1/kv/a").status, 401);
}

void MatrixTest::changesReachKeptConnectionsOfOtherNodes()
{
    ClosedCluster cluster(3, [](NodeHostOptions& options) { options.access.refreshEvery = 100ms; });
    const QByteArray token = cluster.addUser("ann", "writer");
    TlsCaller byToken = cluster.caller(bearer(token), 1);
    TlsCaller byPassword = cluster.caller(basic("ann", "secret of ann"), 2);
    QCOMPARE(byToken.call("PUT /api/v1/kv/a", "v").status, 200);
    QCOMPARE(byPassword.call("GET /api/v1/kv/a").status, 200);
    const auto redis = dialTls(cluster.host(1).redisAddress(), cluster.pki.clientConfiguration());
    QCOMPARE(converse(*redis, "AUTH " + token + "\r\n"), "+OK\r\n");
    const auto events = dialTls(cluster.host(2).httpAddress(), cluster.pki.clientConfiguration());
    QVERIFY(converse(*events, eventHandshake(bearer(token)), "hello").startsWith("HTTP/1.1 101"));
    QCOMPARE(cluster.caller().ask(eventHandshake({})).status, 401);
    QCOMPARE(cluster.caller().ask(eventHandshake(bearer(cluster.addUser("bob", "none", cartGrants)))).status,
             403);

    QCOMPARE(cluster.asRoot("PUT /api/v1/users/ann", R"({"role":"reader","password":"another one"})").status,
             200);
    QVERIFY(becomes(byToken, "DELETE /rpc?key=b", 403));
    QVERIFY(!byToken.hasEnded());
    QVERIFY(becomes(byPassword, "GET /api/v1/kv/a", 401));

    QCOMPARE(cluster.asRoot("DELETE /api/v1/users/ann").status, 200);
    cluster.addUser("ann", "writer");
    QVERIFY(becomes(byToken, "GET /api/v1/kv/a", 401));
    QVERIFY(converse(*redis, "GET a\r\n").startsWith("-NOAUTH"));
    QTRY_COMPARE(events->state(), QAbstractSocket::UnconnectedState);

    // Changes at all nodes at once are all kept.
    std::vector<std::unique_ptr<TlsCaller>> admins;
    const QByteArray admin = bearer(cluster.addUser("admin", "admin"));
    for (size_t i = 0; i < 6; ++i) {
        admins.emplace_back(new TlsCaller(cluster.caller(admin, i % 3)));
        QCOMPARE(admins.back()->call("GET /api/v1/whoami").status, 200);
    }
    for (size_t i = 0; i < admins.size(); ++i)
        admins[i]->send(requestText("PUT /api/v1/users/twin" + QByteArray::number(i), admin, "{}"));
    for (const auto& each : admins)
        QCOMPARE(each->next().status, 200);
    QCOMPARE(cluster.asRoot("GET /api/v1/users").body.count("twin"), 6);
}

void MatrixTest::withoutAQuorumOnlyRootOutlastsTheGrace()
{
    ClosedCluster cluster(2, [](NodeHostOptions& options) {
        options.access.refreshEvery = 100ms;
        options.access.grace = options.node.name == u"n1" ? 1s : 1h;
    });
    const QByteArray user = bearer(cluster.addUser("ann", "admin"));
    cluster.nodes.pop_back();
    QTRY_COMPARE(cluster.caller(user).call("GET /api/v1/ring").status, 503);
    QTRY_COMPARE(cluster.nodes[0]->logged(QStringLiteral("cannot read the users")), 1);
    QCOMPARE(cluster.asRoot("GET /api/v1/ring").status, 200);
    QVERIFY(cluster.asRoot("DELETE /api/v1/users/ann").status >= 503);
}

void MatrixTest::anOpenNodeTakesNoUsers()
{
    HostedNode open(QStringLiteral("n1"));
    QTRY_VERIFY(open.node().status().isServing());
    HttpRawClient client(open.httpPort());
    QCOMPARE(client.ask(requestText("PUT /api/v1/users/eve", {}, R"({"role":"admin"})")).status, 409);
    QCOMPARE(client.ask(requestText("GET /api/v1/users")).body, R"({"users":[]})");
}

void MatrixTest::certificatesEndWithTheirUser()
{
    const QString address = m_cluster->host().redisAddress();
    m_cluster->addUser("leaver", "reader");
    const auto kept = dialAs(address, "leaver");
    QCOMPARE(converse(*kept, "PING\r\n"), "+PONG\r\n");
    QCOMPARE(m_cluster->asRoot("DELETE /api/v1/users/leaver").status, 200);
    const QByteArray token = m_cluster->addUser("leaver", "admin");
    QVERIFY(converse(*kept, "PING\r\n").startsWith("-NOAUTH An earlier user named leaver"));
    QCOMPARE(converse(*kept, "AUTH " + token + "\r\n"), "+OK\r\n");
}

void MatrixTest::certificatesExpireOnKeptConnections()
{
    const TestPki& pki = m_cluster->pki;
    // On a slow machine the certificate may expire before its handshake.
    for (int seconds = 1; seconds < 60; seconds *= 2) {
        const TlsFiles files =
            pki.userUntil(QStringLiteral("root"), QDateTime::currentDateTimeUtc().addSecs(seconds));
        TlsCaller root(m_cluster->host().httpAddress(), pki.clientConfiguration(files));
        if (root.call("GET /api/v1/whoami").status != 200)
            continue;
        QTRY_VERIFY(root.hasEnded() || root.call("GET /api/v1/whoami").status == 0);
        QVERIFY(root.hasEnded());
        return;
    }
    QFAIL("no certificate was accepted");
}

// The steps of resources/manual/operating/security.md, while the thief keeps n3 running.
void MatrixTest::aStolenServerIsShutOut()
{
    TlsFiles stolen;
    ClosedCluster cluster(3, [&stolen](NodeHostOptions& options) { stolen = *options.tls; });
    const QSslConfiguration thief = cluster.pki.clientConfiguration(stolen);
    TlsCaller kept(cluster.host().httpAddress(), thief);
    QCOMPARE(textIn(kept.call("GET /api/v1/whoami"), "role"), "admin");

    cluster.pki.revoke(stolen); // n3 refuses the file, and goes on with the previous one
    for (const size_t node : {0U, 1U}) {
        HostedNode& honest = *cluster.nodes[node];
        QTRY_VERIFY(honest.logged(QStringLiteral("revoked keys: 1")) > 0);
        QCOMPARE(TlsCaller(honest.host->httpAddress(), thief).call("GET /api/v1/whoami").status, 0);
        QCOMPARE(converse(*dialTls(honest.host->redisAddress(), thief), "PING\r\n"), "");
        QTRY_COMPARE(honest.host->linkCount(), 1);
    }
    QCOMPARE(kept.call("GET /api/v1/whoami").status, 0);
    const QByteArray removal = R"({"node":"n3","force":true})"; // two members are fewer than N
    QVERIFY(QTest::qWaitFor(
        [&] { return cluster.asRoot("POST /api/v1/cluster/remove", removal).status / 100 == 2; },
        patienceMs));
    QTRY_COMPARE(cluster.host(1).node().status().ring().nodes().size(), 2U);
    QCOMPARE(cluster.host(2).linkCount(), 0);
}

void MatrixTest::aClosedNodeDrains()
{
    ClosedCluster cluster(1);
    QTcpSocket stalled; // never begins its handshake
    stalled.connectToHost(QHostAddress::LocalHost,
                          cluster.host().redisAddress().section(u':', -1).toUShort());
    const QByteArray user = bearer(cluster.addUser("ann", "writer"));
    TlsCaller idle = cluster.caller(user);
    QCOMPARE(idle.call("GET /api/v1/whoami").status, 200);
    TlsCaller writer = cluster.caller();
    const QByteArray begun = "Content-Length: 1\r\nExpect: 100-continue\r\n";
    QCOMPARE(writer.ask(requestText("PUT /api/v1/kv/a", user + begun)).status, 100);
    cluster.host().drain();
    QCOMPARE(idle.call("GET /api/v1/whoami").status, 503);
    QVERIFY(!cluster.host().isDrained());
    QCOMPARE(writer.ask("v").status, 200);
    QTRY_VERIFY(cluster.host().isDrained());
}

QTEST_GUILESS_MAIN(MatrixTest)
#include "matrix_test.moc"
