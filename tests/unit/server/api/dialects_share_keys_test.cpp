// SPDX-License-Identifier: GPL-3.0-or-later
// What one API has written, every other reads, byte for byte.
#include "nodecore/base/json_document.h"
#include "nodecore/base/utf8.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"

#include <QTest>

#include <array>

using namespace ringmaster;

namespace {

const QByteArray jsonType = "Content-Type: application/json\r\n";
const QByteArray formType = "Content-Type: application/x-www-form-urlencoded\r\n";

// One way to write a text and to read it again.
struct Api {
    const char* name;
    void (*write)(HttpApiClient& client, const QByteArray& key, const QByteArray& value);
    QByteArray (*read)(HttpApiClient& client, const QByteArray& key);
};

QJsonObject ask(HttpApiClient& client, const QByteArray& path)
{
    client.get(path);
    return documentFrom(client.last.body).object();
}

QByteArray json(const QJsonObject& object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

const std::array<Api, 6> apis{{
    {"native",
     [](HttpApiClient& client, const QByteArray& key, const QByteArray& value) {
         client.ask("PUT", "/api/v1/kv/" + key.toPercentEncoding(), value);
     },
     [](HttpApiClient& client, const QByteArray& key) {
         const QJsonObject answer = ask(client, "/api/v1/kv/" + key.toPercentEncoding());
         return text(first(answer, "siblings"), "value").toUtf8();
     }},
    {"Rails",
     [](HttpApiClient& client, const QByteArray& key, const QByteArray& value) {
         client.ask("POST", "/node/write_key",
                    json({{QStringLiteral("key"), textFromUtf8(key)},
                          {QStringLiteral("value"), textFromUtf8(value)}}),
                    {}, jsonType);
     },
     [](HttpApiClient& client, const QByteArray& key) {
         const QJsonObject answer = ask(client, "/node/read_key?key=" + key.toPercentEncoding());
         return text(at(answer, "response").toObject().begin()->toObject(), "value").toUtf8();
     }},
    {"Express",
     [](HttpApiClient& client, const QByteArray& key, const QByteArray& value) {
         client.ask("POST", "/v1/" + key.toPercentEncoding(),
                    json({{QStringLiteral("value"), textFromUtf8(value)}}), {}, jsonType);
     },
     [](HttpApiClient& client, const QByteArray& key) {
         const QJsonObject answer = ask(client, "/v1/" + key.toPercentEncoding());
         return at(answer, "value").toArray().first().toString().toUtf8();
     }},
    {"Dropwizard",
     [](HttpApiClient& client, const QByteArray& key, const QByteArray& value) {
         client.ask("PUT", "/storage",
                    R"({"key": ")" + key.toBase64() + R"(", "value": ")" + value.toBase64() + "\"}", {},
                    jsonType);
     },
     [](HttpApiClient& client, const QByteArray& key) {
         const QJsonObject answer = ask(client, "/storage/" + key.toBase64().toPercentEncoding());
         const QJsonArray values = at(at(answer, "value").toObject(), "values").toArray();
         return QByteArray::fromBase64(values.first().toString().toLatin1());
     }},
    {"Flask",
     [](HttpApiClient& client, const QByteArray& key, const QByteArray& value) {
         client.ask("POST", "/route", "key=" + key.toPercentEncoding() + "&val=" + value.toPercentEncoding(),
                    {}, formType);
     },
     [](HttpApiClient& client, const QByteArray& key) {
         client.get("/route?key=" + key.toPercentEncoding());
         return client.last.body;
     }},
    {"Bitacora",
     [](HttpApiClient& client, const QByteArray& key, const QByteArray& value) {
         client.ask("POST", "/rpc?key=" + key.toPercentEncoding() + "&value=" + value.toPercentEncoding());
     },
     [](HttpApiClient& client, const QByteArray& key) {
         return text(ask(client, "/rpc?key=" + key.toPercentEncoding()), "value").toUtf8();
     }},
}};

} // namespace

class DialectsShareKeysTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whatOneHasWrittenAllRead_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("words") << QByteArray("two words");
        QTest::newRow("slashes and percent signs") << QByteArray("a/b%2Fc?d&e=f+g#h/");
        QTest::newRow("quotes and control characters") << QByteArray("\"\\\t\r\n\x01\x7f");
        QTest::newRow("a zero byte") << QByteArray("a\0b", 3);
        QTest::newRow("a byte order mark") << QByteArray("\xef\xbb\xbfmark");
        QTest::newRow("beyond 16 bits") << QByteArray("Ž \xf0\x9f\x90\x99");
    }
    void whatOneHasWrittenAllRead()
    {
        QFETCH(QByteArray, text);
        HttpNodeFixture node;
        QVERIFY(node.waitUntilServing());
        HttpApiClient client(node.port());
        for (const Api& writer : apis) {
            const QByteArray key = writer.name + text;
            writer.write(client, key, text);
            QVERIFY2(client.last.status == 200, client.last.body.constData());
            for (const Api& reader : apis) {
                const QByteArray seen = reader.read(client, key);
                QVERIFY2(seen == text,
                         qPrintable(QStringLiteral("%1 wrote, %2 reads %3")
                                        .arg(QLatin1String(writer.name), QLatin1String(reader.name),
                                             QString::fromLatin1(seen.toPercentEncoding()))));
            }
        }
    }
};

QTEST_GUILESS_MAIN(DialectsShareKeysTest)
#include "dialects_share_keys_test.moc"
