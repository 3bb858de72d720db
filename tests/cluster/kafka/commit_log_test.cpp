// SPDX-License-Identifier: GPL-3.0-or-later
// Three real nodes write to the mock broker, which goes away and comes back; then a fourth node loads itself.
//
//   RINGMASTER_KAFKA_WRITES=100000 RINGMASTER_KAFKA_OUTAGE_SECONDS=60     the full size
#include "nodecore/client/node_client.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"
#include "tests/support/virtual_cluster.h"
#include "tests/unit/server/kafka/mock_broker_process.h"

#include <QtTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int brokerMs = 2 * patienceMs; // the test waits through outages of the brokers
// Every key is written once in each round. The last round deletes every tenth key.
constexpr int rounds = 5;

int sizeFrom(const char* variable, int byDefault)
{
    return qEnvironmentVariableIsSet(variable) ? qEnvironmentVariableIntValue(variable) : byDefault;
}

std::optional<QByteArray> valueOf(int key, int round)
{
    return round == rounds - 1 && key % 10 == 0 ? std::nullopt : std::optional(QByteArray::number(round));
}

bool placedOnLastNode(const QJsonObject& placement)
{
    const QJsonArray replicas = placement[u"preference_list"].toArray();
    return std::any_of(replicas.begin(), replicas.end(),
                       [](const QJsonValue& replica) { return replica[u"node"] == u"n4"_s; });
}

// A consumer of one key that follows the rule in resources/manual/operating/integrations.md.
class KeyConsumer {
public:
    // Returns what is wrong with the record; empty if nothing is.
    QString take(const TopicRecord& record)
    {
        const int round = record.value ? record.value->toInt() : rounds - 1;
        m_story += ' ' + *record.header(record_header::node) + ':' + QByteArray::number(round);
        QSet<int>& ofNode = m_byNode[*record.header(record_header::node)];
        const bool isLate =
            std::any_of(ofNode.begin(), ofNode.end(), [round](int seen) { return seen > round; });
        if (isLate && !ofNode.contains(round))
            return u"a node has sent its changes out of order"_s;
        ofNode.insert(round);
        m_arrived.insert(round);
        m_last = record.value;

        const QByteArrayList dot =
            record.header(record.value ? record_header::dots : record_header::tombstones)->split(':');
        const bool isNew = dot.last().toULongLong() > m_seen.value(dot.first());
        if (isNew && round <= std::exchange(m_newest, round))
            return u"the rule yields a version twice or out of order"_s;
        for (const QByteArray& entry : record.header(record_header::context)->split(',')) {
            quint64& seen = m_seen[entry.split(':').first()];
            seen = std::max(seen, entry.split(':').last().toULongLong());
        }
        return {};
    }

    QString whatIsMissing(int key) const
    {
        if (m_arrived.size() != rounds)
            return u"only %1 writes have arrived"_s.arg(m_arrived.size());
        if (m_newest != rounds - 1 || m_last != valueOf(key, rounds - 1))
            return u"the last record is not the final state"_s;
        return {};
    }

    // The node and the round of each record so far.
    QString story() const { return QString::fromUtf8(m_story); }

private:
    QByteArray m_story;
    QHash<QByteArray, QSet<int>> m_byNode;
    QSet<int> m_arrived;
    QHash<QByteArray, quint64> m_seen; // by actor
    int m_newest = -1;
    std::optional<QByteArray> m_last;
};

} // namespace

class CommitLogTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        for (int i = 0; i < 3; ++i)
            QVERIFY2(start(i), qPrintable(m_nodes[i]->log()));
    }

    void everyWriteArrivesInOrderThoughTheBrokerIsAwayAndANodeIsKilled()
    {
        QCOMPARE(writeRound(0), QString());
        QCOMPARE(writeRound(1), QString());
        QVERIFY(m_broker.obey("down"));
        QCOMPARE(writeRound(2), QString());
        QCOMPARE(writeRound(3), QString());
        QVERIFY2(start(1), qPrintable(m_nodes[1]->log()));
        for (int i = 0; i < 3; ++i) {
            QVERIFY(m_nodes[i]->waitForLog(u"cannot deliver to the topic writes"_s));
            QVERIFY(!kafkaStats(i)[u"problem"].toString().isEmpty());
            QVERIFY(kafkaStats(i)[u"behind_changes"].toInt() >= m_keys);
        }
        QTRY_VERIFY2_WITH_TIMEOUT(status().contains("WARNING: n1, n2, n3 cannot deliver to Kafka: "),
                                  status(), brokerMs);
        QVERIFY2(status().contains(" changes behind, on n"), status());
        const int outageMs = 1000 * sizeFrom("RINGMASTER_KAFKA_OUTAGE_SECONDS", 0);
        QTRY_VERIFY_WITH_TIMEOUT(kafkaStats(0)[u"waiting_ms"].toInt() >= outageMs, outageMs + brokerMs);
        QVERIFY(m_broker.obey("up"));
        QCOMPARE(writeRound(4), QString());

        // The third replica of a write may still be committing it.
        QString flaw;
        for (int attempt = 0; attempt < 3 && (attempt == 0 || !flaw.isEmpty()); ++attempt) {
            QTRY_VERIFY_WITH_TIMEOUT(haveCaughtUp(), brokerMs);
            flaw = flawOfTopic();
        }
        QVERIFY2(flaw.isEmpty(), qPrintable(flaw));
        QTRY_COMPARE_WITH_TIMEOUT(m_nodes[0]->log().count(u"cannot deliver"_s),
                                  m_nodes[0]->log().count(u"writes again"_s), brokerMs);
        QTRY_VERIFY2_WITH_TIMEOUT(status().contains("no change waits") && !status().contains("WARNING"),
                                  status(), brokerMs);
        for (int i = 0; i < 3; ++i)
            QCOMPARE(kafkaStats(i)[u"scans"], 0);
    }

    void aNewNodeLoadsItselfFromTheTopicAndRepairsTheRest()
    {
        // The topic ends with sound records of versions and of keys that the cluster does not have.
        std::vector<TopicRecord> forged;
        for (int key = 1; key < 2 * m_keys; key += 10) {
            SiblingSet set;
            set.write(keyOf(QByteArray::number(key)), {}, QByteArray("forged"), ActorId{666}, {});
            forged.push_back(
                *recordOf({keyOf(QByteArray::number(key)), set.encoded()}, {"ringmaster", "n1"}));
        }
        QVERIFY(m_broker.append(forged));
        QVERIFY2(start(3), qPrintable(m_nodes[3]->log()));
        QVERIFY(m_nodes[3]->waitForLog(u"keys came from the topic"_s));
        const QJsonValue load = kafkaStats(3)[u"load"];
        qInfo() << load;
        QCOMPARE(load[u"problem"].toString(), QString());
        QVERIFY(load[u"from_peers"].toInt() > 0);
        QVERIFY2(load[u"from_topic"].toInt() > 5 * load[u"from_peers"].toInt(),
                 qPrintable(m_nodes[3]->log()));

        // The dialect's path shows the node's own copy, and repairs nothing.
        HttpApiClient client(portOf(3));
        for (int key = 0; key < 2 * m_keys; key += key < 100 ? 1 : m_keys / 10 + 1) {
            const QByteArray name = QByteArray::number(key);
            const bool isOwned = placedOnLastNode(client.get("/api/v1/placement/" + name));
            const auto expected = isOwned && key < m_keys ? valueOf(key, rounds - 1) : std::nullopt;
            QCOMPARE(client.get("/rpc/cluster?key=" + name).value(u"value").toString().toUtf8(),
                     expected.value_or(QByteArray()));
        }
        for (const TopicRecord& record : std::span(forged).last(20)) {
            client.get("/rpc/cluster?key=" + record.key);
            QCOMPARE(client.last.status, 404);
        }
    }

    void aNodeStopsWhileTheBrokerIsAwayAndSendsTheRestLater()
    {
        QVERIFY(m_broker.obey("down"));
        for (int key = 0; key < 30; ++key)
            QVERIFY(!HttpApiClient(portOf(0))
                         .ask("PUT", "/api/v1/kv/late" + QByteArray::number(key), "v")
                         .isEmpty());
        const int behind = kafkaStats(0)[u"behind_changes"].toInt();
        QVERIFY(behind > 0);
        m_nodes[0]->signal(SIGTERM);
        QVERIFY(m_nodes[0]->waitForEnd());
        QCOMPARE(m_nodes[0]->exitCode(), 0);
        QVERIFY(m_broker.obey("up"));
        QVERIFY(start(0));
        QTRY_COMPARE_WITH_TIMEOUT(kafkaStats(0)[u"behind_changes"], 0, brokerMs);
        const int produced = kafkaStats(0)[u"produced"].toInt();
        QVERIFY2(produced >= behind && produced <= 30, qPrintable(QString::number(produced)));
    }

    void theStatusAlsoNamesANodeThatCannotUseItsRegistry()
    {
        QVERIFY(start(1, {u"--discover"_s, u"etcd:http://127.0.0.1:1"_s}));
        QTRY_VERIFY2_WITH_TIMEOUT(status().contains("WARNING: n2 cannot use the registry: "), status(),
                                  brokerMs);
        const QJsonValue member = QJsonDocument::fromJson(status({u"--json"_s}))[u"members"][1];
        QCOMPARE(member[u"discovery"][u"up"], false);
        QCOMPARE(member[u"kafka"][u"topic"].toString(), u"writes");
    }

private:
    // Kills the node first if it runs.
    bool start(int i, const QStringList& more = {})
    {
        const QString name = u"n%1"_s.arg(i + 1);
        QStringList arguments{u"--name"_s, name, u"--data"_s, m_folder.filePath(name)};
        for (const QString& port : {u"http"_s, u"peer"_s})
            arguments += {u"--"_s + port, m_nodes[i] ? m_nodes[i]->listening(port) : u"127.0.0.1:0"_s};
        arguments += u"--kafka-load 4m --log kafka:%1/writes"_s.arg(m_broker.options().brokers).split(u' ');
        if (i > 0)
            arguments += {u"--join"_s, m_nodes[0]->listening(u"peer"_s)};
        m_nodes[i].reset();
        m_nodes[i] = std::make_unique<RingnodeProcess>(arguments + more);
        RingnodeProcess& node = *m_nodes[i];
        const auto isServing = [&node] { return node.log().contains(u" serving "); };
        return QTest::qWaitFor([&] { return isServing() || !node.isRunning(); }, brokerMs) && isServing();
    }

    quint16 portOf(int i) { return m_nodes[i]->listening(u"http"_s).section(u':', -1).toUShort(); }
    QJsonValue kafkaStats(int i) { return HttpApiClient(portOf(i)).get("/api/v1/stats").value(u"kafka"); }
    QByteArray status(const QStringList& options = {})
    {
        return ringctl(QStringList{u"status"_s} + options, {}, u"http://127.0.0.1:%1"_s.arg(portOf(0)))
            .output;
    }
    bool haveCaughtUp()
    {
        return std::ranges::all_of(std::array{0, 1, 2},
                                   [this](int i) { return kafkaStats(i)[u"behind_changes"] == 0; });
    }

    // Writes every key with the context of its last write, each round through another node. Returns the first
    // error.
    QString writeRound(int round)
    {
        constexpr int writers = 32;
        NodeClient client({QUrl(u"http://127.0.0.1:%1"_s.arg(portOf(round % 3)))});
        ClientOptions options;
        options.timeoutMs = 30'000;
        int started = 0, answered = 0;
        QString error;
        QEventLoop loop;
        std::function<void()> writeNext = [&] {
            const int key = started++;
            if (key >= m_keys)
                return;
            const auto done = [&, key](const ClientResult<ClientValue>& result) {
                if (result)
                    m_contexts[key] = result->context;
                else
                    error = result.error().message;
                ++answered == m_keys || !result ? loop.quit() : writeNext();
            };
            if (const auto value = valueOf(key, round))
                client.put(keyOf(QByteArray::number(key)), {.bytes = *value}, m_contexts[key], options, &loop,
                           done);
            else
                client.remove(keyOf(QByteArray::number(key)), m_contexts[key], options, &loop, done);
        };
        for (int i = 0; i < writers; ++i)
            writeNext();
        loop.exec();
        return error;
    }

    QString flawOfTopic() const
    {
        std::vector<KeyConsumer> consumers(m_keys);
        for (const TopicRecord& record : m_broker.records()) {
            KeyConsumer& consumer = consumers.at(record.key.toInt());
            if (const QString flaw = consumer.take(record); !flaw.isEmpty())
                return u"key %1: %2"_s.arg(record.key.toInt()).arg(flaw + consumer.story());
        }
        for (int key = 0; key < m_keys; ++key) {
            if (const QString flaw = consumers[key].whatIsMissing(key); !flaw.isEmpty())
                return u"key %1: %2"_s.arg(key).arg(flaw + consumers[key].story());
        }
        return {};
    }

    const int m_keys = sizeFrom("RINGMASTER_KAFKA_WRITES", 2500) / rounds;
    std::vector<QByteArray> m_contexts = std::vector<QByteArray>(m_keys);
    // A partition keeps 5 MiB, and the records of one key take about 6 KiB.
    MockBrokerProcess m_broker{4 + m_keys / 400};
    const QTemporaryDir m_folder;
    std::array<std::unique_ptr<RingnodeProcess>, 4> m_nodes;
};

QTEST_GUILESS_MAIN(CommitLogTest)
#include "commit_log_test.moc"
