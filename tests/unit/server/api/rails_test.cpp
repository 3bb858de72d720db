// SPDX-License-Identifier: GPL-3.0-or-later
// The Rails dialect as its clients use it: curl, and jQuery in the original's page.
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"

#include <QTest>
#include <QUrl>

using namespace ringmaster;

namespace {

const QByteArray jsonType = "Content-Type: application/json\r\n";
const QByteArray formType = "Content-Type: application/x-www-form-urlencoded; charset=UTF-8\r\n";

// One sibling of an answer: its name and its counts with the value.
struct Row {
    QString name;
    QJsonObject sibling;
};

class RailsClient {
public:
    explicit RailsClient(quint16 port)
        : http(port)
    {}

    QJsonValue read(const QByteArray& query) { return at(http.get("/node/read_key?" + query), "response"); }
    QJsonValue write(const QJsonObject& fields)
    {
        return at(http.ask("POST", "/node/write_key", QJsonDocument(fields).toJson(), {}, jsonType),
                  "response");
    }
    QJsonValue writeForm(const QByteArray& form)
    {
        return at(http.ask("POST", "/node/write_key", form, {}, formType), "response");
    }
    std::set<QString> values(const QByteArray& key) { return valuesIn(read("key=" + key)); }
    Row rowOf(const QByteArray& key, const char* value)
    {
        const QJsonObject siblings = read("key=" + key).toObject();
        for (auto it = siblings.begin(); it != siblings.end(); ++it) {
            if (text(it->toObject(), "value") == QLatin1String(value))
                return {it.key(), it->toObject()};
        }
        return {};
    }
    static std::set<QString> valuesIn(const QJsonValue& response)
    {
        std::set<QString> values;
        for (const QJsonValue& sibling : response.toObject())
            values.insert(text(sibling.toObject(), "value"));
        return values;
    }

    HttpApiClient http;
};

QJsonObject fields(const char* key, const char* value)
{
    return {{QStringLiteral("key"), QString::fromLatin1(key)},
            {QStringLiteral("value"), QString::fromLatin1(value)}};
}

QJsonObject withClock(QJsonObject write, const QList<Row>& rows)
{
    QJsonObject clock;
    for (const Row& row : rows)
        clock.insert(row.name, row.sibling);
    write.insert(QStringLiteral("vector_clock"), clock);
    return write;
}

// vector_clock[NAME][ACTOR]=1&..., as jQuery.param() writes it.
QByteArray formClock(const Row& row)
{
    QByteArray form;
    for (auto it = row.sibling.begin(); it != row.sibling.end(); ++it) {
        const QString name = QStringLiteral("vector_clock[%1][%2]").arg(row.name, it.key());
        form += '&' + QUrl::toPercentEncoding(name) + '=' + QUrl::toPercentEncoding(it->toString());
    }
    return form;
}

} // namespace

class RailsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void aWriteAnswersInTheShapeOfARead();
    void anUnknownKeyHasOneEntryOfZeros();
    void aWriteWithoutAClockAddsASibling();
    void aClockReplacesItsSiblingOnly_data();
    void aClockReplacesItsSiblingOnly();
    void severalRowsReplaceSeveralSiblings();
    void theClockOfADeletedKeyReplacesTheDelete();
    void aMadeUpClockReplacesNothing();
    void formsAreDecoded();
    void factsAreWrittenAndShownOnRequest();
    void sharesKeysWithTheNativeApi();
    void bytesThatAreNoTextAreAnError();
    void aQuorumAboveTheReplicasIsSaid();
    void anUnmetQuorumIsSaid();
    void listsWhatTheNodeHolds();
    void listsForFewClientsAtOnce();
    void isFine();
    void namesTheRequest();
    void badInputIsRefused_data();
    void badInputIsRefused();
    void servesNoDialectThatIsTurnedOff();

private:
    std::unique_ptr<HttpNodeFixture> m_fixture;
    std::unique_ptr<RailsClient> m_client;
};

void RailsTest::init()
{
    m_fixture = std::make_unique<HttpNodeFixture>();
    QVERIFY(m_fixture->waitUntilServing());
    m_client = std::make_unique<RailsClient>(m_fixture->port());
}

void RailsTest::cleanup()
{
    m_client.reset();
    m_fixture.reset();
}

void RailsTest::aWriteAnswersInTheShapeOfARead()
{
    const QJsonValue written = m_client->write(fields("113", "milk"));
    QCOMPARE(m_client->http.last.status, 200);
    const QString actor = m_fixture->node().status().members().members.front().member.actor.toString();
    const QJsonObject expected{
        {actor + QStringLiteral("=1;"),
         QJsonObject{{actor, QStringLiteral("1")}, {QStringLiteral("value"), QStringLiteral("milk")}}}};
    QCOMPARE(written.toObject(), expected);
    QCOMPARE(m_client->read("&key=113").toObject(), expected);
}

void RailsTest::anUnknownKeyHasOneEntryOfZeros()
{
    const QString actor = m_fixture->node().status().members().members.front().member.actor.toString();
    QCOMPARE(
        m_client->read("key=nobody").toObject(),
        (QJsonObject{{actor + QStringLiteral("=0;"),
                      QJsonObject{{actor, QStringLiteral("0")}, {QStringLiteral("value"), QString()}}}}));
    const Row zeros = m_client->rowOf("nobody", "");
    QCOMPARE(RailsClient::valuesIn(m_client->write(withClock(fields("nobody", "x"), {zeros}))), words("x"));
}

void RailsTest::aWriteWithoutAClockAddsASibling()
{
    m_client->write(fields("k", "a"));
    QCOMPARE(RailsClient::valuesIn(m_client->write(fields("k", "b"))), words("a b"));
    QCOMPARE(m_client->values("k"), words("a b"));
}

void RailsTest::aClockReplacesItsSiblingOnly_data()
{
    QTest::addColumn<bool>("isForm");
    QTest::addColumn<QByteArray>("replaced");
    QTest::addColumn<QString>("left");
    QTest::newRow("JSON, the older") << false << QByteArray("a") << "b c";
    QTest::newRow("JSON, the newer") << false << QByteArray("b") << "a c";
    QTest::newRow("form, the older") << true << QByteArray("a") << "b c";
    QTest::newRow("form, the newer") << true << QByteArray("b") << "a c";
}

void RailsTest::aClockReplacesItsSiblingOnly()
{
    QFETCH(bool, isForm);
    QFETCH(QByteArray, replaced);
    m_client->write(fields("k", "a"));
    m_client->write(fields("k", "b"));
    const Row row = m_client->rowOf("k", replaced.constData());
    if (isForm)
        m_client->writeForm("key=k&value=c&write_quorum=" + formClock(row));
    else
        m_client->write(withClock(fields("k", "c"), {row}));
    QCOMPARE(m_client->http.last.status, 200);
    QFETCH(QString, left);
    QCOMPARE(m_client->values("k"), words(qPrintable(left)));
}

void RailsTest::severalRowsReplaceSeveralSiblings()
{
    for (const char* value : {"a", "b", "c"})
        m_client->write(fields("k", value));
    const QList<Row> rows{m_client->rowOf("k", "a"), m_client->rowOf("k", "c")};
    m_client->write(withClock(fields("k", "d"), rows));
    QCOMPARE(m_client->values("k"), words("b d"));
}

void RailsTest::theClockOfADeletedKeyReplacesTheDelete()
{
    m_client->http.ask("DELETE", "/api/v1/kv/k");
    QCOMPARE(m_client->http.last.status, 200);
    const Row deleted = m_client->rowOf("k", "");
    QVERIFY(deleted.name.endsWith(QStringLiteral("=1;")));
    m_client->write(withClock(fields("k", "back"), {deleted}));
    const QJsonObject native = m_client->http.get("/api/v1/kv/k");
    QCOMPARE(at(native, "siblings").toArray().size(), 1);
}

void RailsTest::aMadeUpClockReplacesNothing()
{
    m_client->write(fields("k", "a"));
    Row row = m_client->rowOf("k", "a");
    const QString actor = m_fixture->node().status().members().members.front().member.actor.toString();
    for (const char* count : {"7", "18446744073709551616", "0"}) {
        row.sibling.insert(actor, QString::fromLatin1(count));
        m_client->write(withClock(fields("k", "b"), {row}));
        QCOMPARE(m_client->http.last.status, 200);
        QVERIFY(m_client->values("k").count(QStringLiteral("a")) == 1);
    }
    // As the original's documents show it.
    const QByteArray documented =
        R"({"key":"k","value":"c","write_quorum":"1","vector_clock":{"68535db237f3=1;a36909a4384f=1;":)"
        R"({"68535db237f3":"1","value":"some_random_stored_value","a36909a4384f":"1"}}})";
    m_client->http.ask("POST", "/node/write_key", documented); // of no type, as from curl -d
    QCOMPARE(m_client->http.last.status, 200);
    QCOMPARE(m_client->values("k"), words("a b c"));
}

void RailsTest::formsAreDecoded()
{
    m_client->writeForm("key=two+words&value=1%2B1+%3D+2%26%C3%A9&vector_clock=");
    QCOMPARE(m_client->http.last.status, 200);
    const Row row = m_client->rowOf("two+words", "1+1 = 2&\xe9");
    QVERIFY(!row.name.isEmpty());
    // A row as it stands in the page, in one field.
    const QByteArray clock = QJsonDocument(QJsonObject{{row.name, row.sibling}}).toJson();
    m_client->writeForm("key=two%20words&value=3&vector_clock=" + clock.toPercentEncoding());
    QCOMPARE(m_client->values("two%20words"), words("3"));
}

void RailsTest::factsAreWrittenAndShownOnRequest()
{
    m_client->writeForm("key=k&value=v&facts[ttl_s]=3600&facts[content_type]=text/css");
    QCOMPARE(namesOf(m_client->http.get("/node/read_key?key=k")), words("response"));

    const QJsonObject answer = m_client->http.get("/node/read_key?key=k&facts=true");
    QCOMPARE(at(answer, "strict"), QJsonValue(false));
    const QJsonObject facts = at(answer, "facts").toObject().value(m_client->rowOf("k", "v").name).toObject();
    QCOMPARE(text(facts, "content_type"), QStringLiteral("text/css"));
    QCOMPARE_GT(at(facts, "ttl_s").toInt(), 3000);
}

void RailsTest::sharesKeysWithTheNativeApi()
{
    m_client->http.ask("PUT", "/api/v1/kv/k", "native");
    QCOMPARE(m_client->values("k"), words("native"));
    m_client->write(withClock(fields("k", "rails"), {m_client->rowOf("k", "native")}));
    QCOMPARE(valuesOf(m_client->http.get("/api/v1/kv/k")), words("rails"));
}

void RailsTest::bytesThatAreNoTextAreAnError()
{
    m_client->http.ask("PUT", "/api/v1/kv/k", "\xff\xfe");
    QVERIFY(m_client->read("key=k").toString().contains(QStringLiteral("not UTF-8")));
    QCOMPARE(m_client->http.last.status, 409);
    const QString written = m_client->write(fields("k", "text")).toString();
    QCOMPARE(m_client->http.last.status, 200);
    QVERIFY(written.startsWith(QStringLiteral("The value was written.")));
    const QJsonObject all = at(m_client->http.get("/node/get_all_data"), "response").toObject();
    QVERIFY(text(all, "k").contains(QStringLiteral("not UTF-8")));
}

void RailsTest::aQuorumAboveTheReplicasIsSaid()
{
    const QString said = QStringLiteral("Quorum can not be satisfied, not enough replications");
    QCOMPARE(m_client->read("key=k&read_quorum=2").toString(), said);
    QCOMPARE(m_client->http.last.status, 200);
    QJsonObject write = fields("k", "x");
    write.insert(QStringLiteral("write_quorum"), QStringLiteral("99999999999999999999"));
    QCOMPARE(m_client->write(write).toString(), said);
    QCOMPARE(m_client->http.last.status, 200);
    QCOMPARE(m_client->values("k"), words("")); // nothing was written
}

void RailsTest::anUnmetQuorumIsSaid()
{
    HttpNodeFixture lonely(3);
    QVERIFY(lonely.waitUntilServing());
    RailsClient client(lonely.port());
    const QString said = QStringLiteral("Sorry, request quorum was not satisfied by DynamoDB");
    QCOMPARE(client.read("key=k&read_quorum=3").toString(), said);
    QCOMPARE(client.http.last.status, 200);
    QCOMPARE(client.writeForm("key=k&value=x&write_quorum=3").toString(), said);
    QCOMPARE(client.http.last.status, 200);
}

void RailsTest::listsWhatTheNodeHolds()
{
    for (int key = 1; key <= 250; ++key)
        m_client->write(fields(QByteArray::number(key).constData(), "v"));
    const QJsonObject all = at(m_client->http.get("/node/get_all_data"), "response").toObject();
    QCOMPARE(all.size(), 250);
    QCOMPARE(at(all, "9"), m_client->read("key=9"));
    const QJsonObject some =
        at(m_client->http.get("/node/get_data_for_range?from=9&to=11"), "response").toObject();
    QCOMPARE(namesOf(some), words("9 10 11"));
}

void RailsTest::listsForFewClientsAtOnce()
{
    for (int key = 1; key <= 1000; ++key) // several pages
        m_fixture->node().requests().put({*Key::fromBytes(QByteArray::number(key)), "v", {}, {}},
                                         [](const auto&) {});
    const auto isListed = [](HttpRawClient& client) {
        const RawAnswer answer = client.next();
        return answer.status == 200 || (answer.status == 503 && answer.body.contains("Try again"))
                   ? answer.status
                   : 0;
    };
    std::vector<std::unique_ptr<HttpRawClient>> clients;
    for (int i = 0; i < 12; ++i)
        clients.push_back(std::make_unique<HttpRawClient>(m_fixture->port()));
    for (const auto& client : clients)
        client->send("GET /node/get_all_data HTTP/1.1\r\nHost: localhost\r\n\r\n");
    std::map<int, int> statuses;
    for (const auto& client : clients)
        ++statuses[isListed(*client)];
    QCOMPARE(statuses[0], 0);
    QVERIFY(statuses[200] >= 4);
    QVERIFY(statuses[503] > 0);
    m_client->http.get("/node/get_all_data");
    QCOMPARE(m_client->http.last.status, 200);
}

void RailsTest::isFine()
{
    m_client->http.get("/node/health");
    QCOMPARE(m_client->http.last.body, QByteArray(R"({"response":"Hi, I am fine, no worries!"})"));
}

void RailsTest::namesTheRequest()
{
    m_client->http.ask("GET", "/node/read_key?key=k", {}, {}, "CORRELATION-ID: c7\r\n");
    QVERIFY(m_client->http.last.has("X-Correlation-Id: c7"));
    m_client->read("key=k&correlation_id=c8");
    QCOMPARE(m_fixture->node().tracing().traces(1).front().correlation.text(), QByteArrayView("c8"));
}

void RailsTest::badInputIsRefused_data()
{
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("type");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    const auto read = [](const char* name, const char* query) {
        QTest::newRow(name) << QByteArray("GET") << QByteArray("/node/read_key") + query << QByteArray()
                            << QByteArray() << 400;
    };
    read("read: no key", "");
    read("read: an empty key", "?key=");
    read("read: a key twice", "?key=a&key=b");
    read("read: a bad percent", "?key=%zz");
    read("read: quorum 0", "?key=k&read_quorum=0");
    read("read: quorum -1", "?key=k&read_quorum=-1");
    read("read: quorum abc", "?key=k&read_quorum=abc");
    const auto write = [](const char* name, const QByteArray& type, const char* body) {
        QTest::newRow(name) << QByteArray("POST") << QByteArray("/node/write_key") << type << QByteArray(body)
                            << 400;
    };
    write("write: nothing", jsonType, "");
    write("write: no key", jsonType, R"({"value":"v"})");
    write("write: an empty key", jsonType, R"({"key":"","value":"v"})");
    write("write: no value", jsonType, R"({"key":"k"})");
    write("write: a key of a wrong type", jsonType, R"({"key":["k"],"value":"v"})");
    write("write: a value of a wrong type", jsonType, R"({"key":"k","value":{"a":"b"}})");
    write("write: half a character", jsonType, R"({"key":"k","value":"\ud800"})");
    write("write: half a number", jsonType, R"({"key":1.5,"value":"v"})");
    write("write: quorum 0", jsonType, R"({"key":"k","value":"v","write_quorum":0})");
    write("write: quorum -1", jsonType, R"({"key":"k","value":"v","write_quorum":"-1"})");
    write("write: a form that says it is JSON", jsonType, "key=k&value=v");
    write("write: half a JSON object", formType, R"({"key":"k","value")");
    write("write: another type", "Content-Type: multipart/form-data; boundary=x\r\n", "--x\r\n");
    write("write: a clock that is a number", jsonType, R"({"key":"k","value":"v","vector_clock":7})");
    write("write: a clock that is a word", formType, "key=k&value=v&vector_clock=yes");
    write("write: a clock of other things", jsonType,
          R"({"key":"k","value":"v","vector_clock":{"n":{"zebra":"1"}}})");
    write("write: a count below 0", jsonType,
          R"({"key":"k","value":"v","vector_clock":{"n":{"0123456789abcdef":"-1"}}})");
    write("write: a clock too deep", jsonType,
          R"({"key":"k","value":"v","vector_clock":{"n":{"a":{"b":{"c":"1"}}}}})");
    write("write: brackets that do not match", formType, "key=k&value=v&vector_clock[a=1");
    write("write: brackets too deep", formType, "key=k&value=v&vector_clock[a][b][c][d]=1");
    write("write: an expiry of 0", formType, "key=k&value=v&facts[ttl_s]=0");
    write("write: an expiry that is a word", formType, "key=k&value=v&facts[ttl_s]=soon");
    write("write: a type with a line end", formType, "key=k&value=v&facts[content_type]=a/b%0d%0aX:y");
    write("write: an unknown fact", formType, "key=k&value=v&facts[ttl]=5");
    write("write: a field twice", formType, "key=k&value=v&value=w");
    write("write: bytes that are no text", formType, "key=k&value=%ff");
    QTest::newRow("a body above the limit") << QByteArray("POST") << QByteArray("/node/write_key") << formType
                                            << "key=k&value=" + QByteArray(1024 * 1024, 'v') << 413;
    QTest::newRow("a key above the limit")
        << QByteArray("GET") << "/node/read_key?key=" + QByteArray(4097, 'k') << QByteArray() << QByteArray()
        << 413;
    QTest::newRow("a wrong method") << QByteArray("PUT") << QByteArray("/node/write_key") << jsonType
                                    << QByteArray("{}") << 405;
    QTest::newRow("no such path") << QByteArray("GET") << QByteArray("/node/nothing") << QByteArray()
                                  << QByteArray() << 404;
}

void RailsTest::badInputIsRefused()
{
    QFETCH(QByteArray, method);
    QFETCH(QByteArray, path);
    QFETCH(QByteArray, type);
    QFETCH(QByteArray, body);
    HttpApiClient client(m_fixture->port()); // the node may close the connection
    const QJsonObject answer = client.ask(method, path, body, {}, type);
    QTEST(client.last.status, "status");
    QCOMPARE(namesOf(answer), words("response"));
    QVERIFY(!text(answer, "response").isEmpty());
    QCOMPARE(m_client->values("k"), words("")); // nothing was written
}

void RailsTest::servesNoDialectThatIsTurnedOff()
{
    HttpServerOptions options;
    options.dialects = {};
    HttpNodeFixture plain(1, options);
    QVERIFY(plain.waitUntilServing());
    HttpApiClient client(plain.port());
    QCOMPARE(text(client.get("/node/health"), "error"), QStringLiteral("absent"));
}

QTEST_GUILESS_MAIN(RailsTest)
#include "rails_test.moc"
