// SPDX-License-Identifier: GPL-3.0-or-later
// The Dropwizard dialect on three real nodes, as a client of the original uses it.
#include "tests/cluster/dialects/three_nodes.h"

#include <QElapsedTimer>

using namespace ringmaster;

class DropwizardClusterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(m_nodes.start()); }
    void aVersionIsGoodOnEveryNode();
    void concurrentVersionsAreKept();
    void theEmptyValueDeletes();
    void bytesComeBack();
    void operatorsSeeEveryNode();
    void anUnmetQuorumIsAnsweredWith503(); // last: kills nodes

private:
    // The answer's "value". minNumReads of 3: what every node holds.
    QJsonObject read(size_t node, const QByteArray& key)
    {
        const QByteArray path = "/storage/" + key.toBase64().toPercentEncoding() + "?minNumReads=3";
        return at(m_nodes.get(node, path), "value").toObject();
    }
    std::set<QByteArray> values(size_t node, const QByteArray& key)
    {
        std::set<QByteArray> values;
        for (const QJsonValue& value : at(read(node, key), "values").toArray())
            values.insert(QByteArray::fromBase64(value.toString().toLatin1()));
        return values;
    }
    QString version(size_t node, const QByteArray& key) { return text(read(node, key), "version"); }
    bool put(size_t node, const QByteArray& key, const QByteArray& value, const QString& fromVersion)
    {
        const QJsonObject body{{QStringLiteral("key"), QString::fromLatin1(key.toBase64())},
                               {QStringLiteral("value"), QString::fromLatin1(value.toBase64())},
                               {QStringLiteral("fromVersion"), fromVersion},
                               {QStringLiteral("minNumWrites"), 3}};
        return at(m_nodes.sendJson(node, "PUT", "/storage/", body), "success").toBool();
    }

    ThreeNodes m_nodes;
};

using Values = std::set<QByteArray>;

void DropwizardClusterTest::aVersionIsGoodOnEveryNode()
{
    QCOMPARE(values(0, "key"), Values{});
    QCOMPARE(m_nodes.last.status, 200);
    QVERIFY(put(0, "key", "one", version(0, "key")));
    const QString first = version(1, "key");
    QVERIFY(put(2, "key", "two", first));
    QVERIFY(!put(0, "key", "three", first));
    QCOMPARE(m_nodes.last.status, 200);
    QVERIFY(!put(1, "key", "three", {}));
    QCOMPARE(values(1, "key"), Values{"two"});
    QVERIFY(m_nodes.restart(0));
    QVERIFY(put(0, "key", "three", version(1, "key")));

    const QByteArray query = R"({"key": "a2V5", "minNumReads": 1})";
    const QJsonObject byBody = m_nodes.ask(2, "POST", "/storage", query, jsonType);
    QCOMPARE(text(byBody, "key"), QStringLiteral("a2V5"));
    QCOMPARE(namesOf(at(byBody, "value").toObject()), words("values version"));
}

void DropwizardClusterTest::concurrentVersionsAreKept()
{
    m_nodes.ask(0, "PUT", "/api/v1/kv/twins?w=3", "a");
    m_nodes.ask(1, "PUT", "/api/v1/kv/twins?w=3", "b");
    QCOMPARE(values(2, "twins"), (Values{"a", "b"}));
    QVERIFY(put(0, "twins", "c", version(2, "twins")));
    QCOMPARE(values(1, "twins"), Values{"c"});
}

void DropwizardClusterTest::theEmptyValueDeletes()
{
    QVERIFY(put(1, "twins", {}, version(0, "twins")));
    QCOMPARE(values(2, "twins"), Values{});
    m_nodes.get(2, "/api/v1/kv/twins");
    QCOMPARE(m_nodes.last.status, 404);
}

void DropwizardClusterTest::bytesComeBack()
{
    const QByteArray key("\0\xff/+%", 5);
    QByteArray all;
    for (int byte = 0; byte < 256; ++byte)
        all.append(static_cast<char>(byte));
    QVERIFY(put(0, key, all, {}));
    QCOMPARE(values(1, key), Values{all});
}

void DropwizardClusterTest::operatorsSeeEveryNode()
{
    m_nodes.get(0, "/ping");
    QCOMPARE(m_nodes.last.status, 200);
    const QJsonObject nodes = m_nodes.get(0, "/check_connectivity");
    for (size_t node = 0; node < 3; ++node)
        QCOMPARE(nodes.value(QString::fromLatin1(m_nodes.address(node))).toString(),
                 QStringLiteral("reachable"));
    QCOMPARE(nodes.size(), 3);

    m_nodes.get(1, "/internal/dump/my");
    const QByteArray own = m_nodes.last.body;
    QVERIFY2(own.startsWith("Count: 2\n{"), own.constData());
    const QJsonObject held = QJsonDocument::fromJson(own.sliced(own.indexOf('{'))).object();
    QCOMPARE(held.value(QStringLiteral("a2V5")).toObject().value(QStringLiteral("values")),
             QJsonValue(QJsonArray{QStringLiteral("dGhyZWU=")}));
    m_nodes.get(1, "/internal/dump/all");
    QCOMPARE(m_nodes.last.body.count("Count: 2\n{"), 3);
    m_nodes.get(1, "/internal/metric-names");
    QVERIFY(!QJsonDocument::fromJson(m_nodes.last.body).array().isEmpty());
}

void DropwizardClusterTest::anUnmetQuorumIsAnsweredWith503()
{
    QVERIFY(m_nodes.kill(1) && m_nodes.kill(2));
    m_nodes.get(0, "/storage/a2V5?minNumReads=2");
    QCOMPARE(m_nodes.last.status, 503);
    QVERIFY(!put(0, "key", "four", {}));
    QCOMPARE(m_nodes.last.status, 503);
    const QString other = QString::fromLatin1(m_nodes.address(2));
    QTRY_COMPARE(m_nodes.get(0, "/check_connectivity").value(other).toString(),
                 QStringLiteral("unreachable"));
    m_nodes.get(0, "/internal/dump/my"); // needs no other node
    QVERIFY(m_nodes.last.body.startsWith("Count: 2\n{"));
}

QTEST_GUILESS_MAIN(DropwizardClusterTest)
#include "dropwizard_test.moc"
