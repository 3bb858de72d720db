// SPDX-License-Identifier: GPL-3.0-or-later
// The room kafka: its values, and single nodes in this process with the mock broker in another one.
#include "app/ringnode/options/node_options.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "nodecore/engine/version/hybrid_clock.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/kafka/delivery.h"
#include "nodecore/server/kafka/set_spool.h"
#include "nodecore/server/kafka/topic_cursor.h"
#include "nodecore/server/kafka/topic_producer.h"
#include "nodecore/server/telemetry/metric_writer.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"
#include "tests/support/virtual_cluster.h"
#include "tests/unit/server/kafka/mock_broker_process.h"

#include <QtTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

KeyedSet keyWith(const QByteArray& key, const std::vector<SiblingSet::Content>& concurrent)
{
    SiblingSet set;
    quint64 actor = 0;
    for (const SiblingSet::Content& content : concurrent) {
        ++actor;
        set.write(keyOf(key), {}, content, ActorId{actor}, WallTime{qint64(actor)}, 0,
                  withMetadataField({}, 99, "meta"));
    }
    return {keyOf(key), set.encoded()};
}

TopicRecord recordFor(const KeyedSet& change)
{
    return recordOf(change, {"test", "n1"}).value();
}

// Like a broker, it refuses a whole batch that exceeds its limit.
struct LimitedWriter final : TopicWriter {
    Written write(std::span<const TopicRecord> records, const std::stop_token&) override
    {
        qsizetype bytes = 0;
        for (const TopicRecord& record : records)
            bytes += record.key.size() + record.value->size();
        if (bytes > 10)
            return {0, Error{ErrorCode::TooLarge, {}}};
        for (const TopicRecord& record : records)
            topic += record.key + '=' + *record.value;
        return {records.size()};
    }
    void poll() override {}
    QByteArrayList topic;
};

Result<cli::NodeCommand> parsed(const QString& options, const QString& file = {})
{
    return cli::parseNodeCommand((u"--name n1 --data d "_s + options).split(u' '),
                                 {{u"BROKER_LIST"_s, u"k9:1"_s}},
                                 [&file](const QString&) -> Result<QString> { return file; });
}

class LoggingNode {
public:
    using Prepare = std::function<void(NodeHostOptions&, MemoryStore&)>;
    explicit LoggingNode(const KafkaOptions& kafka, const Prepare& prepare = {},
                         const QString& name = u"n1"_s)
        : m_hosted(name, {}, [&](NodeHostOptions& options, MemoryStore& disk) {
            options.node.replicas = 1;
            options.changeLogBytes = 64 << 20;
            options.kafka = kafka;
            if (prepare)
                prepare(options, disk);
        })
    {
        (void)QTest::qWaitFor([this] { return m_hosted.node().status().isServing(); }, patienceMs);
    }

    // Replaces the key's values. The store commits at once.
    [[nodiscard]] bool put(const QByteArray& key, const SiblingSet::Content& content)
    {
        const auto isWritten = std::make_shared<std::optional<bool>>();
        m_hosted.node().requests().put(
            {.key = keyOf(key), .content = content, .context = {}, .options = {}, .replacesAll = true},
            [isWritten](const auto& result) { *isWritten = result.has_value(); });
        return QTest::qWaitFor([&] { return isWritten->has_value(); }, patienceMs) && **isWritten;
    }
    QJsonValue stats() { return HttpApiClient(m_hosted.httpPort()).get("/api/v1/stats").value(u"kafka"); }
    [[nodiscard]] bool catchesUp()
    {
        return QTest::qWaitFor(
            [this] {
                const QJsonValue now = stats();
                return now[u"behind_changes"] == 0 && now[u"scan_slots_left"] == 0;
            },
            patienceMs);
    }
    qsizetype logged(const QString& words) const { return m_hosted.logged(words); }
    NodeHost& host() { return *m_hosted.host; }

private:
    HostedNode m_hosted;
};

QByteArrayList valuesIn(const MockBrokerProcess& broker)
{
    QByteArrayList values;
    for (const TopicRecord& record : broker.records())
        values += record.key + '=' + record.value.value_or("(null)");
    return values;
}

} // namespace

class TopicTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRecordShowsTheJoinOfACounterAndHoldsItsStates()
    {
        SiblingSet both;
        for (const qint64 by : {10, 7}) {
            const crdt::Update update{.changes = {{crdt::Change::Verb::Increment, {.number = by}}},
                                      .maxValueBytes = 1000};
            const auto minter = [by](const VersionVector&) {
                return SpareActors::Minter{ActorId{quint64(by)}, 0};
            };
            SiblingSet side;
            QVERIFY(crdt::write({.content = update.encoded(), .isUpdate = true}, side, keyOf("k"), minter, {},
                                crdt::Layout::Counters));
            both.merge(side);
        }
        const TopicRecord record = recordFor({keyOf("k"), both.encoded()});
        QCOMPARE(record.value, "17");
        QCOMPARE(record.header(record_header::context), "0000000000000007:1,000000000000000a:1");
        QVERIFY(record.header(record_header::contentType)->endsWith("counter+json"));
        QCOMPARE(setIn(record).value().set, both.encoded());
    }

    void aRecordShowsAllSiblingsWithTheLatestAsItsValue()
    {
        const TopicRecord record = recordFor(keyWith("k", {"old", std::nullopt, "new"}));
        QCOMPARE(record.key, "k");
        QCOMPARE(record.value, "new");
        QCOMPARE(record.header(record_header::sibling), "old");
        QCOMPARE(record.header(record_header::dots), "0000000000000003:1,0000000000000001:1");
        QCOMPARE(record.header(record_header::tombstones), "0000000000000002:1");
        QCOMPARE(record.header(record_header::context),
                 "0000000000000001:1,0000000000000002:1,0000000000000003:1");
        QVERIFY(!record.header(record_header::set)->contains("old"));
        QVERIFY(!record.header(record_header::set)->contains("new"));
    }

    void theLastOverwriteIsTheValueOfARecord()
    {
        for (const SiblingSet::Content& last : {SiblingSet::Content("last"), SiblingSet::Content()}) {
            const Key key = keyOf("k");
            SiblingSet set;
            set.write(key, {}, last, ActorId{1}, WallTime{1000}, 0, withStamp({}, 9));
            set.write(key, {}, "lost", ActorId{2}, WallTime{2000}, 0, withStamp({}, 8));
            const TopicRecord record = recordFor({key, set.encoded()});
            QCOMPARE(record.value, last);
            QCOMPARE(record.header(record_header::sibling), "lost");
            QCOMPARE(setIn(record).value().set, set.encoded());
        }
    }

    void aRecordTellsWhatExpires()
    {
        const Key key = keyOf("k");
        SiblingSet set;
        set.write(key, {}, "stays", ActorId{1}, WallTime{1000});
        QVERIFY(!recordFor({key, set.encoded()}).header(record_header::expires));
        set.write(key, {}, "goes", ActorId{2}, WallTime{1000}, 0, withTtl({}, Ttl(500)));
        set.write(key, {}, std::nullopt, ActorId{3}, WallTime{1000}, 0, withExpiredMark({}));
        const TopicRecord record = recordFor({key, set.encoded()});
        QCOMPARE(record.value, "stays");
        QCOMPARE(record.header(record_header::expires), "0000000000000002:1=1500");
        QCOMPARE(record.header(record_header::expired), "0000000000000003:1");
        QCOMPARE(setIn(record).value().set, set.encoded());
    }

    void aRecordTellsTheContentTypes()
    {
        const Key key = keyOf("k");
        SiblingSet set;
        set.write(key, {}, "plain", ActorId{1}, WallTime{1000});
        QVERIFY(!recordFor({key, set.encoded()}).header(record_header::contentType));
        set.write(key, {}, "p{}", ActorId{2}, WallTime{1000}, 0, withContentType({}, "text/css"));
        const TopicRecord record = recordFor({key, set.encoded()});
        QCOMPARE(record.header(record_header::contentType), "0000000000000002:1=text/css");
        QCOMPARE(setIn(record).value().set, set.encoded());
    }

    void aRecordContainsItsExactSet()
    {
        using Contents = std::vector<SiblingSet::Content>;
        for (const Contents& contents : {Contents{"v"}, Contents{""}, Contents{std::nullopt},
                                         Contents{"a", "a", std::nullopt, "", QByteArray(300, 'b')}}) {
            const KeyedSet change = keyWith("k", contents);
            const std::optional<KeyedSet> back = setIn(recordFor(change));
            QVERIFY(back);
            QCOMPARE(back->set, change.set);
        }
    }

    void aChangedRecordContainsNoSet()
    {
        const TopicRecord sound = recordFor(keyWith("k", {"v"}));
        QVERIFY(!setIn({"other", sound.value, sound.headers}));
        QVERIFY(!setIn({"k", "w", sound.headers}));
        QVERIFY(!setIn({"k", std::nullopt, sound.headers}));
        QVERIFY(!setIn({"k", "v"}));
        QVERIFY(!setIn(withoutValues(sound)));
        QVERIFY(!setIn(recordFor(keyWith(reservedKeyPrefix.toByteArray() + "user", {"v"}))));
    }

    void onlyARecordThatIsTooLargeAloneLosesItsValue()
    {
        Delivery delivery{{{"a", "1234"},
                           {"b", "1234"},
                           {"c", "12345678901"},
                           {"a", "5"},
                           {"12345678901", ""},
                           {"d", "6"}}};
        LimitedWriter writer;
        QVERIFY(delivery.writeTo(writer, {}));
        QCOMPARE(writer.topic.join(' '), "a=1234 b=1234 c= a=5 d=6");
        QCOMPARE(delivery.tooLarge.join(' '), "c 12345678901");
        QCOMPARE(delivery.leftOut, 1U);
    }

    void theSpoolKeepsTheLastSetOfEachKeyWithinItsLimitsAndLeavesNoFile()
    {
        const QTemporaryDir folder;
        const auto spool = SetSpool::create(folder.path(), {.keys = 1}).value();
        const KeyedSet first = keyWith("k", {"1"}), last = keyWith("k", {"2"});
        QVERIFY(spool->add(Slot{7}, first) && spool->add(Slot{7}, last));
        QCOMPARE(spool->add(Slot{8}, keyWith("other", {"3"})).error().code, ErrorCode::TooLarge);
        QCOMPARE(spool->find(last.key, recordHash(last.key, last.set)), last.set);
        QVERIFY(spool->find(first.key, recordHash(first.key, first.set)).isEmpty());
        QVERIFY(spool->hasSetsIn(Slot{7}) && !spool->hasSetsIn(Slot{8}));
        QVERIFY(QDir(folder.path()).isEmpty());
        QVERIFY(!SetSpool::create(folder.path(), {.bytes = 10}).value()->add(Slot{7}, first));
    }

    void aCursorIsReadBackUnlessItIsDamaged()
    {
        QByteArray bytes = TopicCursor{u"t"_s, {1, 2}, ObjectCursor{Slot{3}, keyOf("k")}}.encoded();
        QCOMPARE(TopicCursor::decode(bytes).value().encoded(), bytes);
        bytes[1] = 'u';
        QVERIFY(!TopicCursor::decode(bytes));
    }

    void readsTheOptions()
    {
        const auto command = parsed(u"--log kafka:a:1,[::1]:2/t --kafka-load 2m --kafka-properties f"_s,
                                    u"# a comment\n\nsasl.password = a #b=c\r\n"_s);
        QVERIFY(command);
        const KafkaOptions& kafka = *command->options.host.kafka;
        QCOMPARE(kafka.brokers, u"a:1,[::1]:2");
        QCOMPARE(kafka.topic, u"t");
        QCOMPARE(kafka.loadWithin.count(), 120);
        QVERIFY(kafka.properties == (std::vector<KafkaProperty>{{"sasl.password", "a #b=c"}}));
        QVERIFY(command->options.host.changeLogBytes > 0);
        QVERIFY(checkKafkaClient(kafka));
        QCOMPARE(parsed(u"--log kafka:/t"_s)->options.host.kafka->brokers, u"k9:1");
        QVERIFY(!checkKafkaClient({{}, {}, {{"no.such.property", "1"}}}));
    }

    void refusesBadOptions_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("message");
        const QString withFile = u"--log kafka:a:1/t --kafka-properties f"_s;
        QTest::newRow("a file") << u"--log /var/log/n1"_s << QString() << u"Write kafka:BROKERS/TOPIC"_s;
        QTest::newRow("no port") << u"--log kafka:a/t"_s << QString() << u"address of a broker"_s;
        QTest::newRow("no topic") << u"--log kafka:a:1/"_s << QString() << u"name of a topic"_s;
        QTest::newRow("no log") << u"--kafka-load 1m"_s << QString() << u"no effect"_s;
        QTest::newRow("no change log") << u"--log kafka:/t --change-log 0"_s << QString() << u"cannot be 0"_s;
        QTest::newRow("no name") << withFile << u"a=b\nsecret"_s << u"line 2"_s;
        QTest::newRow("acks") << withFile << u"topic.acks=secret"_s << u"the node sets topic.acks"_s;
    }
    void refusesBadOptions()
    {
        QFETCH(QString, options);
        QFETCH(QString, file);
        QFETCH(QString, message);
        const auto command = parsed(options, file);
        QVERIFY(!command);
        QVERIFY2(command.error().message.contains(message), qPrintable(command.error().message));
        QVERIFY(!command.error().message.contains(u"secret"));
    }

    void producesEveryChangeButReservedKeysAndValuesThatAreTooLarge()
    {
        MockBrokerProcess broker(1);
        LoggingNode node(broker.options());
        QVERIFY(node.put("a", "1") && node.put("a", "") && node.put("large", QByteArray(1 << 20, 'x')));
        QVERIFY(node.put(reservedKeyPrefix.toByteArray() + "x", "secret") && node.put("a", std::nullopt));
        QVERIFY(node.catchesUp());
        QCOMPARE(valuesIn(broker).join(' '), "a=1 a= large= a=(null)");
        QCOMPARE(broker.records().at(2).header(record_header::omitted), "1048576");
        QCOMPARE(node.stats()[u"too_large"], 1);
        QCOMPARE(node.logged(u"\"large\" is too large"_s), 1);
        PrometheusWriter metrics;
        node.host().writeMetrics(metrics);
        QVERIFY(metrics.text().contains("\nringmaster_kafka_produced_total 4\n"));
    }

    void sendsAgainWhatTheBrokerRefuses_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("batch too large") << QByteArray("fail 10");
        QTest::newRow("not authorised") << QByteArray("fail 29");
    }
    void sendsAgainWhatTheBrokerRefuses()
    {
        QFETCH(QByteArray, command);
        MockBrokerProcess broker(1);
        QVERIFY(broker.obey(command));
        LoggingNode node(broker.options());
        QVERIFY(node.put("a", "1") && node.put("a", "2"));
        QVERIFY(node.catchesUp());
        QVERIFY2(valuesIn(broker).join(' ').endsWith("a=1 a=2"), valuesIn(broker).join(' '));
    }

    void scansAStoreThatHasDataWhenTheLogIsTurnedOn()
    {
        MockBrokerProcess broker;
        LoggingNode node(broker.options(), [](NodeHostOptions& options, MemoryStore& disk) {
            WriteBatch batch;
            for (int i = 0; i < 600; ++i) {
                const KeyedSet old =
                    keyWith(i == 0 ? reservedKeyPrefix.toByteArray() : QByteArray::number(i), {"v"});
                batch.putObject(slotOf(options.node.partitioner, old.key), old.key, old.set, true);
            }
            disk.write(batch, [](const Result<void>&) {});
        });
        QVERIFY(node.catchesUp());
        QCOMPARE(broker.records().size(), 599U);
        QCOMPARE(node.logged(u"has not written to this topic before"_s), 1);
        QCOMPARE(node.logged(u"has the current state of every key"_s), 1);
    }

    void scansTheStoreAfterTheChangeLogHasOverflowed()
    {
        MockBrokerProcess broker(32);
        QVERIFY(broker.obey("down"));
        LoggingNode node(broker.options(),
                         [](NodeHostOptions& options, MemoryStore&) { options.changeLogBytes = 1 << 20; });
        const QByteArray value(100'000, 'v');
        const int keys = 2 * TopicProducer::maxBytesInFlight / value.size();
        for (int i = 0; i < keys; ++i)
            QVERIFY(node.put(QByteArray::number(i), value));
        QTRY_VERIFY(node.logged(u"sending the current state of every key"_s) > 0);
        QVERIFY(node.put("0", std::nullopt));
        QVERIFY(broker.obey("up"));
        QVERIFY(node.catchesUp());
        QHash<QByteArray, std::optional<QByteArray>> last;
        for (const TopicRecord& record : broker.records())
            last[record.key] = record.value;
        QCOMPARE(last.size(), keys);
        QVERIFY(!last.take("0"));
        QVERIFY(std::all_of(last.begin(), last.end(), [&](const auto& each) { return each == value; }));
    }

    void aNewNodeJoinsWhileTheBrokerIsAway()
    {
        MockBrokerProcess broker;
        QVERIFY(broker.obey("down"));
        LoggingNode first(broker.options());
        for (int i = 0; i < 50; ++i)
            QVERIFY(first.put(QByteArray::number(i), "v"));
        const QTemporaryDir folder;
        const auto join = [&](NodeHostOptions& options, MemoryStore&) {
            options.node.join = {first.host().peerAddress()};
            options.kafka->loadWithin = std::chrono::seconds(1);
            options.kafka->spoolFolder = folder.path();
        };
        LoggingNode second(broker.options(), join, u"n2"_s);
        QTRY_COMPARE(second.stats()[u"load"][u"state"].toString(), u"done");
        const QJsonValue load = second.stats()[u"load"];
        QCOMPARE(load[u"from_topic"], 0);
        QVERIFY(load[u"from_peers"].toInt() > 0);
        QCOMPARE(second.logged(u"was not read to its end"_s), 1);
    }
};

QTEST_GUILESS_MAIN(TopicTest)
#include "topic_test.moc"
