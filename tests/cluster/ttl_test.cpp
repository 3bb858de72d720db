// SPDX-License-Identifier: GPL-3.0-or-later
// Values with a TTL on three real nodes, through the native API, a dialect and ringctl.
#include "nodecore/client/client_ttl.h"
#include "tests/cluster/chaos_cluster.h"
#include "tests/support/http_node_fixture.h"

#include <QJsonArray>

using namespace ringmaster;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

class TtlTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        m_cluster =
            std::make_unique<ChaosCluster>(3, u"--history 8 --reap-after 1 --reap-quiet 1"_s.split(u' '));
        QVERIFY(m_cluster->start());
        m_http = std::make_unique<HttpApiClient>(static_cast<quint16>(m_cluster->url(1).port()));
    }
    void cleanupTestCase()
    {
        m_http.reset();
        m_cluster.reset();
    }

    void timesAreReadAndWritten()
    {
        QCOMPARE(parseTtl(u" 90 "_s).value(), 90s);
        QCOMPARE(parseTtl(u"1h 30m"_s).value(), 5400s);
        for (const QString& wrong : {u""_s, u"0"_s, u"-5"_s, u"1.5h"_s, u"5x"_s, u"1m 1h"_s, u"3651d"_s})
            QVERIFY2(!parseTtl(wrong), qPrintable(wrong));
        QCOMPARE(ttlText(3598s), u"59m 58s"_s);
        QCOMPARE(ttlText(168h - 5s), u"7d"_s);
    }

    void aValueExpiresAndLeavesTheDisks()
    {
        m_http->ask("PUT", "/api/v1/kv/short?ttl_s=1", "v");
        QCOMPARE(m_http->last.status, 200);
        QTRY_COMPARE(sumOf([](const QJsonObject& stats) { return stats["expiry"_L1]["deleted"_L1]; }), 1);
        QCOMPARE(run(u"get short"_s).exitCode, 3);
        QTRY_COMPARE(sumOf([](const QJsonObject& stats) { return stats["objects"_L1]; }), 0);
    }

    void anUndoGivesAValueItsTtlAgain()
    {
        QVERIFY(run(u"undo short --yes"_s).output.contains("its TTL of 1s"));
        QTRY_COMPARE(run(u"get short"_s).exitCode, 3);
    }

    void aBadTtlWritesNothing()
    {
        for (const QByteArray wrong : {"0", "-1", "1.5", "\"9\"", "315360001", "99999999999999999999"}) {
            const QJsonObject single =
                m_http->ask("PUT", "/api/v1/kv/bad?ttl_s=" + wrong.toPercentEncoding(), "v");
            QCOMPARE(m_http->last.status, 400);
            QVERIFY2(single["message"_L1].toString().contains("ttl_s"_L1), m_http->last.body);
            m_http->ask("POST", "/api/v1/batch",
                        R"({"entries": [{"op": "put", "key": "bad", "value": "v", "ttl_s": )" + wrong +
                            "}]}");
            QCOMPARE(m_http->last.status, 400);
            QVERIFY2(m_http->last.body.contains("ttl_s"), m_http->last.body);
        }
        m_http->ask("DELETE", "/api/v1/kv/bad?ttl_s=5");
        QCOMPARE(m_http->last.status, 400);
        m_http->ask("POST", "/rpc?key=bad&value=v&ttl=-1");
        QCOMPARE(m_http->last.status, 400);
        QCOMPARE(run(u"put bad v --ttl soon"_s).exitCode, 2);
        const RingctlResult import =
            run(u"import - --format jsonl"_s, R"({"key": "bad", "value": "v", "ttl_s": 0})");
        QVERIFY2(import.exitCode != 0 && import.errors.contains("ttl_s"), import.errors);
        QCOMPARE(run(u"get bad"_s).exitCode, 3);
    }

    void readsShowTheTimeLeft()
    {
        QVERIFY(run(u"put long v --ttl 7d"_s).output.contains("expires in 7d"));
        const RingctlResult get = run(u"get long"_s);
        QCOMPARE(get.output, "v");
        QCOMPARE(get.errors, "(expires in 7d)\n");
        const QJsonObject sibling = siblingsOf("long").first().toObject();
        QCOMPARE(sibling["expires_ms"_L1].toInteger() - sibling["written_ms"_L1].toInteger(), 604'800'000);
        m_http->ask("POST", "/rpc?key=entry&value=v&ttl=86400");
        const int left = m_http->get("/rpc?key=entry")["ttl"_L1].toInt();
        QVERIFY(left > 80'000 && left <= 86'400);
    }

    void aResolutionKeepsTheLongestTtl()
    {
        for (const QString& put :
             {u"both a --ttl 2d"_s, u"both b --ttl 3d"_s, u"one a --ttl 2d"_s, u"one b"_s})
            QCOMPARE(run(u"put --quorum 3 "_s + put).exitCode, 0);
        QVERIFY(run(u"resolve both --value c"_s).output.contains("The value expires in 3d."));
        QCOMPARE(daysLeftOf("both"), QList<int>{3});
        QVERIFY(run(u"resolve one --value c"_s).output.contains("The value does not expire."));
        QCOMPARE(daysLeftOf("one"), QList<int>{0});
    }

    void anExportAndABackupCarryTheTtl()
    {
        QCOMPARE(run(u"put mixed a --quorum 3"_s).exitCode, 0);
        QCOMPARE(run(u"put mixed b --quorum 3 --ttl 5d"_s).exitCode, 0);
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"all.jsonl"_s);
        const QString backup = folder.filePath(u"backup"_s);
        QCOMPARE(run(u"export "_s + file).exitCode, 0);
        QVERIFY(run(u"export - --format csv"_s).errors.contains("it has a TTL"));
        QCOMPARE(run(u"backup "_s + backup).exitCode, 0);
        for (const QString& bringBack : {u"import "_s + file, u"restore --undelete --yes "_s + backup}) {
            QCOMPARE(run(u"delete long --quorum 3"_s).exitCode, 0);
            QCOMPARE(run(u"delete mixed --quorum 3"_s).exitCode, 0);
            const RingctlResult result = run(bringBack);
            QVERIFY2(result.exitCode == 0, result.errors);
            QCOMPARE(daysLeftOf("long"), QList<int>{7});
            QCOMPARE(daysLeftOf("mixed"), (QList<int>{0, 5}));
        }
    }

private:
    RingctlResult run(const QString& line, const QByteArray& input = {}) const
    {
        return ringctl(line.split(u' '), input, m_cluster->url(0).toString());
    }
    QJsonArray siblingsOf(const QByteArray& key) const
    {
        return m_http->get("/api/v1/kv/" + key + "?r=3")["siblings"_L1].toArray();
    }
    // Of each sibling, rounded and sorted; 0: no TTL.
    QList<int> daysLeftOf(const QByteArray& key) const
    {
        QList<int> days;
        for (const QJsonValue& sibling : siblingsOf(key))
            days.append(qRound(sibling["ttl_s"_L1].toDouble() / 86'400));
        std::ranges::sort(days);
        return days;
    }
    int sumOf(const std::function<QJsonValue(const QJsonObject&)>& figure) const
    {
        int sum = 0;
        for (int i = 0; i < m_cluster->size(); ++i)
            sum += figure(m_cluster->json(i, u"/api/v1/stats"_s)).toInt(-1000);
        return sum;
    }

    std::unique_ptr<ChaosCluster> m_cluster;
    std::unique_ptr<HttpApiClient> m_http;
};

QTEST_GUILESS_MAIN(TtlTest)
#include "ttl_test.moc"
