// SPDX-License-Identifier: GPL-3.0-or-later
// The file of a recording, the state at any point of a run, and the events that a trace becomes.
#include "nodecore/lab/recording/recorder/clock_offset.h"
#include "nodecore/lab/recording/recorder/trace_events.h"
#include "nodecore/lab/recording/recording_reader.h"
#include "nodecore/lab/recording/recording_writer.h"
#include "nodecore/lab/recording/run.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster::recording;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using ringmaster::ClientTrace;
using ringmaster::ErrorCode;
using ringmaster::RequestTrace;
using ringmaster::TraceEvent;
using Indexes = std::vector<EventIndex>;

namespace {

const QByteArray header = R"({"format":"ringmaster-recording","version":1,"source":"cluster"})"
                          "\n";

// Has each kind of event.
Recording sampleRun()
{
    const QString n1 = u"n1"_s;
    const QString n2 = u"n2"_s;
    const QStringList key{u"\ufeffk"_s};
    return {.source = Source::Cluster,
            .title = u"a \"run\"\n"_s,
            .remarks = {u"one"_s, u"two"_s},
            .events = {
                {0us, Ring{2, 1, 2, {{n1, u"east"_s, {0, 65535}}, {u"n10"_s, {}, {7}}}}},
                {0us, NodeChange{Process::Up, u"READY"_s}, n2},
                {5us, Request{1, 7}, n1, key, u"put k"_s, u"op 1"_s},
                {6us, Fault{4}, {}, {}, {}, u"n2 paused"_s},
                {6us, NodeChange{Process::Paused}, n2},
                {7us, Stored{}, n1, key, {}, u"w1"_s},
                {8us, Message{n2, 7us, Fate::Lost}, n1, key},
                {9us, Message{n2, 8us}, n1, {}, u"probe"_s, {}, true},
                {10us, Request{2}, n1, {u"other"_s}},
                {11us, Answer{1, Outcome::Failed}, n1, key},
                {12us, Healed{4}},
                {13us, Fault{}},
                {14us, Note{}, n2},
                {15us, Objection{7, u"promised"_s, {1}}, {}, {u"other"_s}},
            }};
}

ClientTrace traceOfAPut()
{
    ClientTrace trace;
    trace.node = u"n1"_s;
    trace.op = RequestTrace::Kind::Put;
    trace.key = "my (secret)";
    trace.outcome = RequestTrace::Outcome::Failed;
    trace.error = u"The copy of my (secret) is damaged."_s;
    trace.ms = 9;
    const auto step = [&trace](double ms, TraceEvent event, const QString& node) {
        trace.steps.append({ms, event, node, {}, {}, {}, u"refused \"my (secret)\""_s});
    };
    step(1, TraceEvent::Asked, u"n2"_s);
    step(1, TraceEvent::Asked, u"n3"_s);
    step(3, TraceEvent::Answered, u"n2"_s);
    step(8, TraceEvent::Missing, u"n3"_s);
    return trace;
}

} // namespace

class RecordingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRecordingSurvivesItsFileInPiecesOfAnySize();
    void aFileThatIsCutAnywhereOpensAsFarAsItGoes();
    void aBadFileIsRefusedWithItsLine_data();
    void aBadFileIsRefusedWithItsLine();
    void aDamagedFileIsRefusedOrCanBePlayed();
    void theWriterKeepsToTheLimitsOfTheReader();

    void theStateIsKnownAfterEveryEvent();
    void aFilterKeepsWhatExplainsItsKey();

    void aReplicaAnswersHalfwayThroughItsRoundTrip();
    void aTraceDoesNotGiveItsKeyAway();
    void readingsNarrowTheOffsetOfAClock();
};

void RecordingTest::aRecordingSurvivesItsFileInPiecesOfAnySize()
{
    const QByteArray file = fileOf(sampleRun());
    for (const qsizetype size : {1, 7, 100, 100'000}) {
        RecordingReader reader;
        for (qsizetype at = 0; at < file.size(); at += size)
            QVERIFY(reader.read(file.mid(at, size)));
        QVERIFY(reader.finish() == sampleRun());
    }
    QVERIFY(recordingFrom(file.chopped(1)) == sampleRun());
}

void RecordingTest::aFileThatIsCutAnywhereOpensAsFarAsItGoes()
{
    const QByteArray file = fileOf(sampleRun());
    for (qsizetype size = file.indexOf('\n'); size < file.size() - 1; ++size) {
        Recording expected = sampleRun();
        expected.events.resize(static_cast<size_t>(file.left(size + 1).count('\n') - 1));
        expected.isCutShort = true;
        QVERIFY2(recordingFrom(file.left(size)) == expected, QByteArray::number(size));
    }
}

void RecordingTest::aBadFileIsRefusedWithItsLine_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<ErrorCode>("code");
    QTest::addColumn<QString>("words");
    // In `lines`, ' stands for ".
    const auto row = [](QByteArray lines, const char* words, ErrorCode code = ErrorCode::Malformed) {
        QTest::newRow(words) << header + lines.replace('\'', '"') + '\n' << code << QString::fromUtf8(words);
    };
    QTest::newRow("empty") << QByteArray() << ErrorCode::Foreign << u"no recording"_s;
    QTest::newRow("other JSON") << QByteArray("{}\n") << ErrorCode::Foreign << u"no recording"_s;
    QTest::newRow("no lines") << QByteArray(2 * maxLineBytes, 'x') << ErrorCode::Foreign << u"no recording"_s;
    QTest::newRow("newer") << QByteArray(header).replace(":1,", ":2,") << ErrorCode::Newer << u"version 2"_s;
    row("[1]", "Line 2: it is not a JSON object");
    row("{'kind':'dance','at_us':1}", "Line 2: \"kind\" must be one of note, node");
    row("{'kind':'note'}", "Line 2: \"at_us\" must be a whole number");
    row("{'kind':'note','at_us':1.5}", "\"at_us\" must be a whole number from 0");
    row("{'kind':'note','at_us':1,'value':'v'}", "Line 2: the field \"value\" is unknown");
    row("{'kind':'note','at_us':1,'keys':'k'}", "Line 2: \"keys\" must be a list");
    row("{'kind':'note','at_us':1,'node':'" + QByteArray(129, 'n') + "'}", "at most 128 characters");
    row("{'kind':'note','at_us':2}\n{'kind':'note','at_us':1}", "Line 3: the event is earlier");
    row("{'kind':'request','at_us':1,'id':1}", "Line 2: the name of a node is missing");
    row("{'kind':'request','at_us':1,'node':'n','id':1,'slot':65536}", "\"slot\" must be a whole number");
    row("{'kind':'message','at_us':1,'node':'a','to':'b','sent_us':2,'fate':'lost'}", "before it is sent");
    row("{'kind':'stored','at_us':1,'node':'a'}", "must name one key");
    row("{'kind':'ring','at_us':1,'replicas':1,'read_quorum':1,'write_quorum':1,'members':[{'tokens':[-1]}]}",
        "\"tokens\" must be a whole number");
    row("{'kind':'end','events':1}", "Line 2: it counts 1 events, but the file has 0");
    row("{'kind':'end','events':0}\n{}", "Line 3: it follows the last line");
    row(QByteArray(maxLineBytes + 1, ' '), "Line 2: it has more than", ErrorCode::TooLarge);
    QByteArrayList nodes;
    for (int node = 0; node <= maxNodes; ++node)
        nodes.append("{'kind':'note','at_us':1,'node':'" + QByteArray::number(node) + "'}");
    row(nodes.join('\n'), "Line 1026: a recording has at most 1024 nodes", ErrorCode::TooLarge);
}

void RecordingTest::aBadFileIsRefusedWithItsLine()
{
    QFETCH(QByteArray, file);
    QFETCH(QString, words);
    const auto read = recordingFrom(file);
    QVERIFY(!read);
    QTEST(read.error().code, "code");
    QVERIFY2(read.error().message.contains(words), qPrintable(read.error().message));
}

void RecordingTest::aDamagedFileIsRefusedOrCanBePlayed()
{
    QRandomGenerator random(15);
    const QByteArray sound = fileOf(sampleRun());
    int opened = 0;
    for (int round = 0; round < 3000; ++round) {
        QByteArray file = sound;
        file[random.bounded(int(file.size()))] = sound.at(random.bounded(int(sound.size())));
        const auto read = recordingFrom(file);
        if (!read) {
            QVERIFY2(read.error().message.contains(u"line "_s, Qt::CaseInsensitive), file);
            continue;
        }
        ++opened;
        QCOMPARE(Run(*read).select({{}, true}).size(), read->events.size());
        QVERIFY2(recordingFrom(fileOf(*read)) == *read, file);
    }
    QVERIFY(opened > 0 && opened < 3000);
}

void RecordingTest::theWriterKeepsToTheLimitsOfTheReader()
{
    const QString endless = u"\U0001F600"_s.repeated(maxTextLength);
    const auto read =
        recordingFrom(fileOf({.events = {{0us, Note{}, endless, QStringList(100, endless), {}, endless}}}));
    QVERIFY(read);
    QCOMPARE(read->events.front().keys.size(), maxListLength);
    QVERIFY(read->events.front().text.isValidUtf16());
    QVERIFY(read->events.front().text.endsWith(u'…'));
}

void RecordingTest::theStateIsKnownAfterEveryEvent()
{
    const Run run(sampleRun());
    const QString key = run.at(2).keys.first();
    QCOMPARE(run.nodes(), (QStringList{u"n1"_s, u"n2"_s, u"n10"_s}));
    QCOMPARE(run.slotOf(key)->value, 7);
    QVERIFY(!run.ringAfter(noEvent));
    QCOMPARE(run.ringAfter(0)->replicas, 2);
    QVERIFY(!run.stateOf(u"n2"_s, 0));
    QCOMPARE(run.stateOf(u"n2"_s, 3)->process, Process::Up);
    QCOMPARE(run.stateOf(u"n2"_s, 4)->process, Process::Paused);
    QVERIFY(!run.storedBy(u"n1"_s, key, 4));
    QCOMPARE(run.storedBy(u"n1"_s, key, 13)->text, u"w1"_s);
    QCOMPARE(run.activeFaults(2), Indexes{});
    QCOMPARE(run.activeFaults(9), Indexes{3});
    QCOMPARE(run.activeFaults(13), Indexes{});
    QCOMPARE(run.runningRequests(8), (Indexes{2, 8}));
    QCOMPARE(run.runningRequests(9), Indexes{8});
    QCOMPARE(run.marks(), (Indexes{3, 4, 10, 11, 13}));
}

void RecordingTest::aFilterKeepsWhatExplainsItsKey()
{
    const Run run(sampleRun());
    QCOMPARE(run.select({}), (Indexes{0, 1, 2, 3, 4, 5, 6, 8, 9, 10, 11, 12, 13}));
    QCOMPARE(run.select({run.at(2).keys.first()}), (Indexes{0, 1, 2, 3, 4, 5, 6, 9, 10, 11, 12, 13}));
    QCOMPARE(run.select({u"other"_s, true}), (Indexes{0, 1, 3, 4, 7, 8, 10, 11, 12, 13}));
}

void RecordingTest::aReplicaAnswersHalfwayThroughItsRoundTrip()
{
    const std::vector<Event> events =
        eventsOf(ringmaster::timelineOf({traceOfAPut()}), {.id = 1, .began = 100ms, .keyName = u"key-1"_s});
    QCOMPARE(events.size(), 5U);
    const auto is = [&events](size_t index, Time at, const Detail& detail) {
        return events[index].at == at && events[index].detail == detail;
    };
    QVERIFY(is(0, 100ms, Request{1}));
    QVERIFY(is(1, 102ms, Message{u"n2"_s, 101ms}));
    QVERIFY(is(2, 103ms, Message{u"n1"_s, 102ms}));
    QVERIFY(is(3, 108ms, Message{u"n3"_s, 101ms, Fate::Unanswered}));
    QVERIFY(is(4, 109ms, Answer{1, Outcome::Failed}));
}

void RecordingTest::aTraceDoesNotGiveItsKeyAway()
{
    const QByteArray file =
        fileOf({.events = eventsOf(ringmaster::timelineOf({traceOfAPut()}), {.keyName = u"key-1"_s})});
    QVERIFY2(!file.contains("secret"), file);
    QVERIFY2(file.contains("The copy of key-1 is damaged."), file);
}

void RecordingTest::readingsNarrowTheOffsetOfAClock()
{
    // The node's clock is 5 000 µs ahead.
    ringmaster::ClockOffset offset({0us, 1000us, 5100us});
    QCOMPARE(offset.uncertainty().count(), 500);
    QVERIFY(offset.narrow({2000us, 3000us, 7900us}));
    QCOMPARE(offset.uncertainty().count(), 100);
    QCOMPARE(offset.toRecorder(9000us).count(), 4000);
    QVERIFY(!offset.narrow({4000us, 4100us, 50us}));
    QCOMPARE(offset.toRecorder(9000us).count(), 4000);
}

QTEST_GUILESS_MAIN(RecordingTest)
#include "recording_test.moc"
