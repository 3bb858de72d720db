// SPDX-License-Identifier: GPL-3.0-or-later
// The Dropwizard dialect as a client of the original uses it, over HTTP with a real node.
#include "nodecore/server/api/dialects/dropwizard/routes.h"
#include "nodecore/server/api/dialects/dropwizard/version.h"
#include "nodecore/server/http/routing/router.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/http_test_server.h"
#include "tests/unit/server/api/silent_keys.h"

#include <QTest>

using namespace ringmaster;

namespace {

struct DropwizardNode {
    explicit DropwizardNode(int replicas = 1)
        : fixture(replicas)
    {
        if (!fixture.waitUntilServing())
            qFatal("The node does not serve.");
    }

    // The answer's "value" for a key.
    QJsonObject read(const QByteArray& key)
    {
        return at(client.get("/storage/" + key.toBase64().toPercentEncoding()), "value").toObject();
    }
    QByteArrayList values(const QByteArray& key)
    {
        QByteArrayList values;
        for (const QJsonValue& value : at(read(key), "values").toArray())
            values.append(QByteArray::fromBase64(value.toString().toLatin1()));
        std::sort(values.begin(), values.end());
        return values;
    }
    QByteArray version(const QByteArray& key) { return text(read(key), "version").toLatin1(); }
    // The whole answer.
    QByteArray put(const QByteArray& key, const QByteArray& value, const QByteArray& version)
    {
        client.ask("PUT", "/storage/",
                   R"({"key": ")" + key.toBase64() + R"(", "value": ")" + value.toBase64() +
                       R"(", "fromVersion": ")" + version + R"(", "minNumWrites": 1})",
                   {}, "Content-Type: application/json\r\n");
        return client.last.body;
    }

    HttpNodeFixture fixture;
    HttpApiClient client{fixture.port()};
};

// Decodes and encodes a version like the original's client: standard base64 only, whole entries only, the ten
// latest first.
QByteArray reencoded(const QByteArray& version)
{
    const QByteArray bytes = QByteArray::fromBase64(version, QByteArray::AbortOnBase64DecodingErrors);
    QByteArrayList entries;
    for (qsizetype offset = 0; offset + 16 <= bytes.size(); offset += 16)
        entries.append(bytes.sliced(offset, 16));
    std::sort(entries.begin(), entries.end(),
              [](const QByteArray& a, const QByteArray& b) { return a.sliced(4) > b.sliced(4); });
    return entries.mid(0, 10).join().toBase64();
}

// Adds an entry with the address 10.0.0.1 and the number 1.
QByteArray raised(const QByteArray& version)
{
    return (QByteArray::fromHex("0a000001 0000015000000000 00000001") + QByteArray::fromBase64(version))
        .toBase64();
}

const QByteArray succeeded = R"({"success":true})";
const QByteArray failed = R"({"success":false})";

} // namespace

class DropwizardTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsAndWritesFromVersions();
    void deletesWithTheEmptyString();
    void keepsConcurrentVersions();
    void aReadIgnoresTheWriteQuorum();
    void takesAVersionThatTheClientHasEncodedAgain();
    void aVersionOfManyActorsFitsIntoTenEntries();
    void aRaisedVersionReplacesOnlyWhatWasRead();
    void takesEveryKindOfBase64();
    void sharesBytesWithTheOtherApis();
    void answers503WhenTheQuorumIsNotMet();
    void aWriteWaitsForAReadQuorum();
    void showsConnectivity();
    void dumpsWhatItHolds();
    void namesItsMetrics();
    void refusesMalformedInput_data();
    void refusesMalformedInput();
    void aMalformedWriteDoesNotSucceed_data();
    void aMalformedWriteDoesNotSucceed();
};

void DropwizardTest::readsAndWritesFromVersions()
{
    DropwizardNode node;
    const QJsonObject absent = node.client.get("/storage/a2V5?minNumReads=1");
    QCOMPARE(node.client.last.status, 200);
    QCOMPARE(node.client.last.body, QByteArray(R"({"key":"a2V5","value":{"version":"","values":[]}})"));

    QCOMPARE(node.put("key", "one", ""), succeeded);
    QCOMPARE(node.client.last.status, 200);
    QCOMPARE(node.put("key", "two", ""), failed);
    QCOMPARE(node.client.last.status, 200);
    const QByteArray first = node.version("key");
    QCOMPARE(node.put("key", "two", first), succeeded);
    QCOMPARE(node.put("key", "three", first), failed);
    QCOMPARE(node.values("key"), QByteArrayList({"two"}));

    const QJsonObject byBody = node.client.ask("POST", "/storage", R"({"key": "a2V5", "minNumReads": 1})");
    QCOMPARE(byBody, node.client.get("/storage/a2V5"));
    QCOMPARE(text(byBody, "key"), QStringLiteral("a2V5"));
    node.client.ask("PUT", "/storage", R"({"key": "bmV3", "value": "AA=="})");
    QCOMPARE(node.client.last.body, succeeded);
}

void DropwizardTest::deletesWithTheEmptyString()
{
    DropwizardNode node;
    node.put("key", "one", "");
    QCOMPARE(node.put("key", "", ""), failed);
    QCOMPARE(node.put("key", "", node.version("key")), succeeded);
    QCOMPARE(node.values("key"), QByteArrayList());
    node.client.get("/api/v1/kv/key");
    QCOMPARE(node.client.last.status, 404);
    QCOMPARE(node.put("key", "two", ""), succeeded);
    QCOMPARE(node.put("key", "three", node.version("key")), succeeded);
    QCOMPARE(node.values("key"), QByteArrayList({"three"}));
}

void DropwizardTest::keepsConcurrentVersions()
{
    DropwizardNode node;
    node.put("key", "one", "");
    const QByteArray old = node.version("key");
    node.client.ask("PUT", "/api/v1/kv/key", "two");
    QCOMPARE(node.values("key"), QByteArrayList({"one", "two"}));
    QCOMPARE(node.put("key", "three", old), failed);
    QCOMPARE(node.put("key", "three", node.version("key")), succeeded);
    QCOMPARE(node.values("key"), QByteArrayList({"three"}));
}

void DropwizardTest::aReadIgnoresTheWriteQuorum()
{
    DropwizardNode node;
    node.client.get("/storage/a2V5?minNumWrites=1");
    QCOMPARE(node.client.last.status, 200);
}

void DropwizardTest::takesAVersionThatTheClientHasEncodedAgain()
{
    DropwizardNode node;
    node.put("key", "one", "");
    const QByteArray version = reencoded(node.version("key"));
    QCOMPARE(node.put("key", "two", version), succeeded);
    QCOMPARE(node.put("key", "three", version), failed);
    QCOMPARE(node.values("key"), QByteArrayList({"two"}));
}

void DropwizardTest::aVersionOfManyActorsFitsIntoTenEntries()
{
    DropwizardNode node;
    const ClusterSecrets& secrets = node.fixture.node().requests().secrets();
    const Key key = *Key::fromBytes("key");
    VersionVector context;
    for (quint64 actor = 1; actor <= dropwizard::maxActorsInVersion; ++actor)
        context.raise(ActorId{actor}, 10'000'000'000, WallTime{4'000'000'000'000});
    const QByteArray version =
        reencoded(dropwizard::encodeVersion(encodeContextToken(context, key, secrets)));
    const auto decoded = dropwizard::decodeVersion(version, key, secrets);
    QVERIFY(decoded && decoded->context == context);
}

void DropwizardTest::aRaisedVersionReplacesOnlyWhatWasRead()
{
    DropwizardNode node;
    node.put("key", "read", "");
    const QByteArray version = raised(node.version("key"));
    QCOMPARE(node.put("key", "a", version), succeeded);
    QCOMPARE(node.put("key", "b", version), succeeded);
    QCOMPARE(node.put("key", "c", raised("")), succeeded);
    QCOMPARE(node.values("key"), QByteArrayList({"a", "b", "c"}));
}

void DropwizardTest::takesEveryKindOfBase64()
{
    DropwizardNode node;
    const QByteArray key = "\xfb\xff\xfe?"; // +//+Pw==
    QCOMPARE(node.put(key, "V", ""), succeeded);
    for (const char* path : {"%2B%2F%2F%2BPw%3D%3D", "+//+Pw==", "+//+Pw", "-__-Pw==", "-__-Pw"}) {
        const QJsonObject answer = node.client.get(QByteArray("/storage/") + path);
        QCOMPARE(text(answer, "key"), QStringLiteral("+//+Pw=="));
        QCOMPARE(at(at(answer, "value").toObject(), "values").toArray().size(), 1);
    }
}

void DropwizardTest::sharesBytesWithTheOtherApis()
{
    DropwizardNode node;
    QByteArray all;
    for (int byte = 0; byte < 256; ++byte)
        all.append(static_cast<char>(byte));
    QCOMPARE(node.put("binary", all, ""), succeeded);
    QCOMPARE(node.values("binary"), QByteArrayList({all}));
    const QJsonObject native = first(node.client.get("/api/v1/kv/binary"), "siblings");
    QCOMPARE(QByteArray::fromBase64(text(native, "value_base64").toLatin1()), all);

    node.client.ask("POST", "/v1/text", R"({"value": "Žluť"})");
    QCOMPARE(node.values("text"), QByteArrayList({"Žluť"}));
    QCOMPARE(node.put("text", "kôň", node.version("text")), succeeded);
    QCOMPARE(at(node.client.get("/v1/text"), "value").toArray().first().toString().toUtf8(),
             QByteArray("kôň"));
}

void DropwizardTest::answers503WhenTheQuorumIsNotMet()
{
    DropwizardNode node;
    for (const ErrorCode code : {ErrorCode::QuorumNotMet, ErrorCode::DeadlinePassed}) {
        SilentKeys keys(code, node.fixture.node().requests().secrets());
        Node& served = node.fixture.node();
        Router router(0);
        router.add(dropwizardDialect({keys, served.ownCopies(), served.ringChanges(), served.status()}));
        HttpTestServer server(
            {}, [&router](HttpRequest& request, const HttpReply& reply) { router.handle(request, reply); });
        HttpApiClient client(server.port());
        QCOMPARE(namesOf(client.get("/storage/a2V5?minNumReads=3")), words("code message"));
        QCOMPARE(client.last.status, 503);
        QCOMPARE(keys.lastOptions.quorum, std::optional(3));
        QVERIFY(keys.lastOptions.timeout < std::chrono::seconds(3));
        const QJsonObject put =
            client.ask("PUT", "/storage", R"({"key": "a2V5", "value": "AA==", "minNumWrites": 2})");
        QCOMPARE(client.last.status, 503);
        QCOMPARE(at(put, "success"), QJsonValue(false));
        QCOMPARE(keys.lastOptions.quorum, std::optional(2));
    }
}

void DropwizardTest::aWriteWaitsForAReadQuorum()
{
    HttpNodeFixture fixture(3);
    QVERIFY(fixture.waitUntilServing());
    Node& node = fixture.node();
    SilentKeys keys(ErrorCode::QuorumNotMet, node.requests().secrets());
    Router router(0);
    router.add(dropwizardDialect({keys, node.ownCopies(), node.ringChanges(), node.status()}));
    HttpTestServer server(
        {}, [&router](HttpRequest& request, const HttpReply& reply) { router.handle(request, reply); });
    HttpApiClient client(server.port());
    client.ask("PUT", "/storage", R"({"key": "a2V5", "value": "AA==", "minNumWrites": 1})");
    QCOMPARE(keys.lastOptions.quorum, std::optional(2));
}

void DropwizardTest::showsConnectivity()
{
    DropwizardNode node;
    node.client.get("/ping");
    QCOMPARE(node.client.last.status, 200);
    node.client.get("/check_connectivity");
    QCOMPARE(node.client.last.body, QByteArray(R"({"127.0.0.1:8101":"reachable"})"));
}

void DropwizardTest::dumpsWhatItHolds()
{
    DropwizardNode node;
    node.client.get("/internal/dump/my");
    QCOMPARE(node.client.last.body, QByteArray("Count: 0\n{}\n"));
    for (int i = 0; i < 200; ++i)
        node.put("key" + QByteArray::number(i), "V", "");
    node.put("gone", "V", "");
    node.put("gone", "", node.version("gone"));
    for (const char* path : {"/internal/dump/my", "/internal/dump/all"}) {
        node.client.get(path);
        QVERIFY(node.client.last.has("Content-Type: text/plain; charset=utf-8"));
        const QByteArray dump = node.client.last.body;
        QVERIFY(dump.startsWith("Count: 200\n{"));
        const QJsonObject objects = QJsonDocument::fromJson(dump.sliced(dump.indexOf('{'))).object();
        QCOMPARE(objects.size(), 200);
        QCOMPARE(at(objects, "a2V5Nw==").toObject(), node.read("key7"));
    }
}

void DropwizardTest::namesItsMetrics()
{
    DropwizardNode node;
    node.client.get("/internal/metric-names");
    const QJsonArray names = QJsonDocument::fromJson(node.client.last.body).array();
    QVERIFY(names.contains(QStringLiteral("ringmaster_requests_total")));
}

void DropwizardTest::refusesMalformedInput_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    const auto row = [](const char* name, const char* method, const QByteArray& path,
                        const QByteArray& body = {}, int status = 400) {
        QTest::newRow(name) << QByteArray(method) << path << body << status;
    };
    row("no key", "GET", "/storage/");
    row("not base64", "GET", "/storage/k%C3%A9y");
    row("half a group", "GET", "/storage/a2V5a");
    row("too much padding", "GET", "/storage/a===");
    row("padding inside", "GET", "/storage/a2=5");
    row("a broken path", "GET", "/storage/%zz");
    row("a long key", "GET", "/storage/" + QByteArray(4097, 'k').toBase64(), "", 413);
    for (const char* quorum : {"0", "-1", "abc", "4", ""})
        row(qPrintable(QStringLiteral("minNumReads \"%1\"").arg(QLatin1String(quorum))), "GET",
            "/storage/a2V5?minNumReads=" + QByteArray(quorum));
    row("an unknown parameter", "GET", "/storage/a2V5?color=red");
    row("no body", "POST", "/storage");
    row("no key in the body", "POST", "/storage", "{}");
    row("an empty key in the body", "POST", "/storage", R"({"key": ""})");
    row("a number as key", "POST", "/storage", R"({"key": 5})");
    row("a text as quorum", "POST", "/storage", R"({"key": "a2V5", "minNumReads": "1"})");
    row("a quorum above N", "POST", "/storage", R"({"key": "a2V5", "minNumReads": 4})");
    row("a body above the limit", "PUT", "/storage",
        R"({"key": "a2V5", "value": ")" + QByteArray(1024 * 1024, 'V') + "\"}", 413);
    row("a wrong method", "DELETE", "/storage/a2V5", "", 405);
    row("a wrong method for /ping", "POST", "/ping", "{}", 405);
    row("an unknown path", "GET", "/internal/dump/yours", "", 404);
}

void DropwizardTest::refusesMalformedInput()
{
    QFETCH(QByteArray, method);
    QFETCH(QByteArray, path);
    QFETCH(QByteArray, body);
    QFETCH(int, status);
    DropwizardNode node(3);
    const QJsonObject answer = node.client.ask(method, path, body);
    QCOMPARE(node.client.last.status, status);
    QCOMPARE(namesOf(answer), words("code message"));
    QCOMPARE(at(answer, "code").toInt(), status);
}

void DropwizardTest::aMalformedWriteDoesNotSucceed_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("type");
    const auto row = [](const char* name, const char* body, const char* type = "application/json") {
        QTest::newRow(name) << QByteArray(body) << QByteArray(type);
    };
    row("nothing", "");
    row("not JSON", "key=a2V5&value=Vg==");
    row("an array", "[]");
    row("no key", R"({"value": "Vg=="})");
    row("an empty key", R"({"key": "", "value": "Vg=="})");
    row("no value", R"({"key": "a2V5"})");
    row("a number as value", R"({"key": "a2V5", "value": 5})");
    row("a value that is not base64", R"({"key": "a2V5", "value": "V!"})");
    row("a made-up version", R"({"key": "a2V5", "value": "Vg==", "fromVersion": "10.0.0.1:1"})");
    row("half an entry", R"({"key": "a2V5", "value": "Vg==", "fromVersion": "AAAAAAAAAAA="})");
    row("a part longer than its entry",
        R"({"key": "a2V5", "value": "Vg==", "fromVersion": "8P8AAAAAAAAAAAAAAAAAAA=="})");
    row("a part without a seal",
        R"({"key": "a2V5", "value": "Vg==", "fromVersion": "8AwAAAIAAAAAAAAAAAAAAA=="})");
    row("a number as version", R"({"key": "a2V5", "value": "Vg==", "fromVersion": 1})");
    row("quorum 0", R"({"key": "a2V5", "value": "Vg==", "minNumWrites": 0})");
    row("quorum -1", R"({"key": "a2V5", "value": "Vg==", "minNumWrites": -1})");
    row("quorum 1.5", R"({"key": "a2V5", "value": "Vg==", "minNumWrites": 1.5})");
    row("quorum abc", R"({"key": "a2V5", "value": "Vg==", "minNumWrites": "abc"})");
    row("a quorum above N", R"({"key": "a2V5", "value": "Vg==", "minNumWrites": 2})");
    row("another type", R"({"key": "a2V5", "value": "Vg=="})", "text/plain");
    row("JSON as a form", R"({"key": "a2V5", "value": "Vg=="})", "application/x-www-form-urlencoded");
}

void DropwizardTest::aMalformedWriteDoesNotSucceed()
{
    QFETCH(QByteArray, body);
    QFETCH(QByteArray, type);
    DropwizardNode node;
    const QJsonObject answer =
        node.client.ask("PUT", "/storage/", body, {}, "Content-Type: " + type + "\r\n");
    QCOMPARE(node.client.last.status, 400);
    QCOMPARE(namesOf(answer), words("code message success"));
    QCOMPARE(at(answer, "success"), QJsonValue(false));
    QCOMPARE(node.values("key"), QByteArrayList());
}

QTEST_GUILESS_MAIN(DropwizardTest)
#include "dropwizard_test.moc"
