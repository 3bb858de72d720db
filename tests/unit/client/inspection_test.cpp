// SPDX-License-Identifier: GPL-3.0-or-later
// What the client makes of a node's answers about its work: good ones, and those of nobody's node.
#include "nodecore/client/client_json.h"
#include "nodecore/client/undo.h"
#include "nodecore/protocol/answers/fields.h"
#include "tests/unit/client/fake_node.h"

#include <QJsonDocument>
#include <QTest>

using namespace ringmaster;

namespace {

QJsonObject object(const char* json)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(json, &error);
    if (error.error != QJsonParseError::NoError)
        qFatal("%s: %s", json, qPrintable(error.errorString()));
    return document.object();
}

const char* const trace = R"({"id": "00000000000000aa", "node": "n1", "op": "put", "key_base64": "/w==",
    "began_ms": 1764000000000, "outcome": "ok", "ms": 0.7, "needed": 2, "step_count": 2, "steps": [
    {"ms": 0.25, "event": "asked", "node": "n4", "role": "fallback", "owner": "n3"},
    {"ms": 0.7, "event": "minted", "node": "n1", "role": "primary", "dots": ["bb:3"]}]})";

// What each of the calls needs in its answer.
const char* const everything = R"({"node": "n1", "traces": [], "count": 0, "owed": [], "conflicts": [],
    "next_cursor": null, "peers": 2, "passes": 1, "siblings": [], "superseded": [], "keys": []})";

} // namespace

class ClientInspectionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aTraceIsReadWhole();
    void aTraceComesWithAValue();
    void figuresAreRead();
    void whatIsWrongIsRefused_data();
    void whatIsWrongIsRefused();
    void eachCallAsksItsPath();
    void aRepairThatIsNotAnsweredIsNoWrite();
    void historiesOfReplicasAreMerged();
    void anUndoBringsBackWhatTheLastWriteReplaced_data();
    void anUndoBringsBackWhatTheLastWriteReplaced();
};

void ClientInspectionTest::aTraceIsReadWhole()
{
    const auto read = traceFrom(object(trace));
    QVERIFY2(read, read ? "" : qPrintable(read.error()));
    QCOMPARE(read->id, QStringLiteral("00000000000000aa"));
    QCOMPARE(read->node, QStringLiteral("n1"));
    QCOMPARE(read->key, QByteArray("\xff"));
    QCOMPARE(read->beganMs, 1764000000000LL);
    QCOMPARE(read->needed, 2);
    QCOMPARE(read->steps.size(), 2);
    const ClientTraceStep asked{
        0.25, TraceEvent::Asked, QStringLiteral("n4"), ReplicaRole::Fallback, QStringLiteral("n3"), {}, {}};
    QCOMPARE(read->steps.first(), asked);
    QCOMPARE(read->steps.last().dots, QStringList{QStringLiteral("bb:3")});
    QCOMPARE(answerJson(*read), object(trace));
}

void ClientInspectionTest::aTraceComesWithAValue()
{
    QJsonObject answer = fake::value("v");
    QVERIFY(!readFrom(answer)->trace);
    answer.insert(QStringLiteral("trace"), object(trace));
    QCOMPARE(readFrom(answer)->trace->steps.size(), 2);
    answer.insert(QStringLiteral("trace"), QJsonObject());
    QVERIFY(!readFrom(answer));
}

void ClientInspectionTest::figuresAreRead()
{
    const auto stats = statsFrom(object(
        R"({"node": "n1", "uptime_ms": 90, "memory_bytes": 91,
            "requests": {"per_second": 1.5, "get": 11, "failures": {"quorum_not_met": 12}},
            "storage": {"disk_bytes": 92},
            "latency_ms": {"put": {"p50": 1, "p99": 2, "counts": [80, 13, 91, 14]}},
            "peers": {"links": [{"to": "n2", "reachable": true, "measurements": 3, "round_trip_ms": 0.5,
                                 "measured_ms_ago": 7, "last_error": "refused", "error_ms_ago": 9,
                                 "slots_left": 15, "compared_ms_ago": 16}]},
            "repair": {"rounds": 7, "objects_given": 1, "objects_taken": 2, "divergent_slots": 3,
                       "read_repairs": 4, "hints_delivered": 5, "busy": true},
            "hints": {"count": 6, "owed": [{"to": "n3", "hints": 6, "bytes": 60, "reachable": true}]},
            "reaper": {"enabled": true, "held": 8, "waiting": 9, "reaped": 10, "waits_for": "n3"},
            "siblings": {"warn_above": 25, "keys_above": 1, "most": 30}})"));
    QVERIFY2(stats, stats ? "" : qPrintable(stats.error()));
    QCOMPARE(stats->links, (QList<ClientLink>{{QStringLiteral("n2"), true, 3, 0.5, 7,
                                               QStringLiteral("refused"), 9, 15, 16}}));
    QCOMPARE(stats->uptimeMs, 90);
    QCOMPARE(stats->memoryBytes, 91);
    QCOMPARE(stats->diskBytes, 92);
    QCOMPARE(stats->requests.gets, 11);
    QCOMPARE(stats->requests.failures.value(0).first, ErrorWord::QuorumNotMet);
    QCOMPARE(stats->requests.failures.value(0).second, 12);
    QCOMPARE(stats->requests.putLatencies, (ClientLatencies{{80, 13}, {91, 14}}));
    QCOMPARE(stats->requestsPerSecond, 1.5);
    QCOMPARE(stats->putLatency.p99Ms, 2.0);
    QCOMPARE(stats->repair.rounds, 7);
    QCOMPARE(stats->repair.hintsDelivered, 5);
    QVERIFY(stats->repair.busy);
    QCOMPARE(stats->hints.node, QStringLiteral("n1"));
    QCOMPARE(stats->hints.owed.first().to, QStringLiteral("n3"));
    QCOMPARE(stats->reaper.waitsFor, QStringLiteral("n3"));
    QCOMPARE(stats->mostSiblings, 30);
    QVERIFY(statsFrom(object(R"({"node": "n1"})"))); // all else may be missing
}

void ClientInspectionTest::whatIsWrongIsRefused_data()
{
    QTest::addColumn<QString>("kind");
    QTest::addColumn<QString>("json");
    const auto row = [](const char* kind, const char* json) {
        QTest::addRow("%s %s", kind, json) << QString::fromLatin1(kind) << QString::fromLatin1(json);
    };
    row("trace", R"({})");
    row("trace", R"({"id": 1, "key": "k"})");
    row("trace", R"({"id": "00000000000000000", "key": "k"})");
    row("trace", R"({"id": "a"})");
    row("trace", R"({"id": "a", "key": "k", "steps": {}})");
    row("trace", R"({"id": "a", "key": "k", "steps": [1]})");
    row("trace", R"({"id": "a", "key": "k", "steps": [{"ms": "now", "event": "asked"}]})");
    row("trace", R"({"id": "a", "key": "k", "steps": [{"ms": 1}]})");
    row("traces", R"({"traces": 1})");
    for (const char* kind : {"traces", "hints", "stats", "conflicts", "repair", "history", "density"}) {
        row(kind, R"({})");
        row(kind, R"({"status": "ok"})");
    }
    row("hints", R"({"count": 0.5})");
    row("stats", R"({"node": "n1", "latency_ms": {"get": {"counts": [216, 1]}}})");
    row("stats", R"({"node": "n1", "latency_ms": {"get": {"counts": [1, -1]}}})");
    row("hints", R"({"count": 1, "owed": [{"hints": 1}]})");
    row("stats", R"({"repair": {"busy": 1}})");
    row("stats", R"({"repair": []})");
    row("stats", R"({"hints": {"owed": 1}})");
    row("conflicts", R"({"conflicts": [{"siblings": 2}]})");
    row("conflicts", R"({"conflicts": [{"key": "k", "siblings": 1e99}]})");
    row("repair", R"({"peers": "all"})");
    row("history", R"({"node": "n1", "siblings": [{"dot": "a:1"}], "superseded": []})");
    row("history",
        R"({"node": "n1", "siblings": [{"dot": "a:1", "value": "v", "seen": 1}], "superseded": []})");
}

void ClientInspectionTest::whatIsWrongIsRefused()
{
    QFETCH(QString, kind);
    QFETCH(QString, json);
    const QJsonObject answer = object(json.toUtf8().constData());
    QString problem;
    const auto take = [&](const auto& parsed) { problem = parsed ? QString() : parsed.error(); };
    if (kind == QStringLiteral("trace"))
        take(traceFrom(answer));
    else if (kind == QStringLiteral("traces"))
        take(tracesFrom(answer));
    else if (kind == QStringLiteral("hints"))
        take(hintsFrom(answer));
    else if (kind == QStringLiteral("stats"))
        take(statsFrom(answer));
    else if (kind == QStringLiteral("conflicts"))
        take(conflictsPageFrom(answer));
    else if (kind == QStringLiteral("history"))
        take(keyHistoryFrom(answer));
    else if (kind == QStringLiteral("density"))
        take(densityFrom(answer));
    else
        take(repairBegunFrom(answer));
    QVERIFY(!problem.isEmpty());
}

void ClientInspectionTest::eachCallAsksItsPath()
{
    FakeNode node([](const FakeRequest& request) {
        if (request.path == "/api/v1/stats")
            return FakeAnswer::json(200, object(R"({"node": "n1"})"));
        return FakeAnswer::json(200, object(request.path.startsWith("/api/v1/traces/") ? trace : everything));
    });
    NodeClient client({node.url()});
    int answers = 0;
    const auto count = [&](const auto& answer) { answers += answer ? 1 : 0; };
    client.traces(5, this, count);
    client.trace(QStringLiteral("a/b"), this, count);
    client.stats(this, count);
    client.hints(this, count);
    client.conflicts(QStringLiteral("c+"), 7, this, count);
    client.repair(Slot{9}, this, count);
    client.repair({}, this, count);
    client.history(*Key::fromBytes("a/b"), this, count);
    client.density(16, this, count);
    QTRY_COMPARE(answers, 9);
    QList<QByteArray> asked;
    for (const FakeRequest& request : node.requests())
        asked.append(request.method + ' ' + request.path + '?' + request.query);
    std::sort(asked.begin(), asked.end());
    QCOMPARE(asked,
             (QList<QByteArray>{"GET /api/v1/conflicts?limit=7&cursor=c%2B", "GET /api/v1/density?parts=16",
                                "GET /api/v1/hints?", "GET /api/v1/history/a%2Fb?", "GET /api/v1/stats?",
                                "GET /api/v1/traces/a%2Fb?", "GET /api/v1/traces?limit=5",
                                "POST /api/v1/repair?", "POST /api/v1/repair?slot=9"}));
}

void ClientInspectionTest::aRepairThatIsNotAnsweredIsNoWrite()
{
    FakeNode node([](const FakeRequest&) { return FakeAnswer::hangUp(); });
    NodeClient client({node.url()});
    std::optional<ClientResult<int>> begun;
    client.repair({}, this, [&](const ClientResult<int>& answer) { begun = answer; });
    QTRY_VERIFY(begun);
    QVERIFY(!*begun);
    QVERIFY(!begun->error().mayExist);
}

void ClientInspectionTest::historiesOfReplicasAreMerged()
{
    // n2 has not heard of the version that superseded "red".
    const auto ahead = keyHistoryFrom(object(R"({"node": "n1", "keeps": 16,
        "siblings": [{"dot": "aa:2", "value": "blue", "written_ms": 20, "seen": {"aa": 1}}],
        "superseded": [{"dot": "aa:1", "value": "red", "written_ms": 10, "seen": {}, "superseded_ms": 21}]})"));
    const auto behind = keyHistoryFrom(object(R"({"node": "n2", "keeps": 0,
        "siblings": [{"dot": "aa:1", "value": "red", "written_ms": 10}], "superseded": []})"));
    QVERIFY(ahead && behind);
    const QList<ClientVersion> merged = mergedHistory({*behind, *ahead});
    QCOMPARE(merged.size(), 2);
    QCOMPARE(merged.at(0).value, QByteArray("blue"));
    QVERIFY(!merged.at(0).supersededMs);
    QCOMPARE(merged.at(1).supersededMs, std::optional<qint64>(21));
    QVERIFY(hadSeen(merged.at(0), merged.at(1)));
    QVERIFY(!hadSeen(merged.at(1), merged.at(0)));
}

// A history has one character for each write of one actor, the oldest first; each writer had read the write
// before. v: a value, d: a delete, ?: a value that the history lacks, r: a delete whose tombstone was reaped.
void ClientInspectionTest::anUndoBringsBackWhatTheLastWriteReplaced_data()
{
    using Expected = std::expected<QString, NoUndo>;
    QTest::addColumn<Expected>("expected");
    QTest::newRow("vvv") << Expected(QStringLiteral("a:2"));
    QTest::newRow("vvd") << Expected(QStringLiteral("a:2"));
    QTest::newRow("vdd") << Expected(QStringLiteral("a:1"));
    QTest::newRow("vvr") << Expected(QStringLiteral("a:2"));
    QTest::newRow("?vv") << Expected(QStringLiteral("a:2"));
    QTest::newRow("v") << Expected(std::unexpect, NoUndo::NothingReplaced);
    QTest::newRow("vdv") << Expected(std::unexpect, NoUndo::NothingReplaced);
    QTest::newRow("v?v") << Expected(std::unexpect, NoUndo::NotKept);
    QTest::newRow("?d") << Expected(std::unexpect, NoUndo::NotKept);
    QTest::newRow("?r") << Expected(std::unexpect, NoUndo::NeverWritten);
}

void ClientInspectionTest::anUndoBringsBackWhatTheLastWriteReplaced()
{
    using Expected = std::expected<QString, NoUndo>;
    QFETCH(Expected, expected);
    const QByteArray writes = QTest::currentDataTag();
    KeyPast past{{}, {}, 16};
    for (qsizetype i = 0; i < writes.size(); ++i) {
        ClientVersion version;
        version.dot = QStringLiteral("a:%1").arg(i + 1);
        version.deleted = writes.at(i) == 'd';
        version.seen.emplace();
        if (i > 0)
            version.seen->insert(QStringLiteral("a"), static_cast<quint64>(i));
        if (i + 1 < writes.size())
            version.supersededMs = i;
        else if (writes.at(i) == 'v')
            past.present.siblings.emplaceBack().dot = version.dot;
        if (writes.at(i) == 'v' || version.deleted)
            past.versions.prepend(version);
    }
    QVERIFY(lastReplacedValue(past).transform([](const ClientVersion& version) { return version.dot; }) ==
            expected);
    past.keeps = 0;
    QVERIFY(lastReplacedValue(past).error() == NoUndo::NoHistory);
}

QTEST_GUILESS_MAIN(ClientInspectionTest)
#include "inspection_test.moc"
