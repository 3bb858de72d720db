// SPDX-License-Identifier: GPL-3.0-or-later
// The checker and the staleness forecast, without a cluster.
#include "nodecore/lab/check/delta_debugging.h"
#include "nodecore/lab/check/recorded_answer.h"
#include "nodecore/lab/check/trace_sampler.h"
#include "nodecore/lab/staleness/measurement.h"
#include "tests/unit/lab/check/model_store.h"

#include <QTest>

using namespace ringmaster;
using namespace ringmaster::check;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using history::OpKind;
using history::Outcome;
using Flaw = ModelStore::Flaw;
using Change = std::function<void(ClusterSnapshot&)>;

namespace {

ClusterSnapshot threeNodes()
{
    ClusterSnapshot cluster;
    cluster.replicas = 3;
    for (quint64 number = 1; number <= 3; ++number) {
        MemberSnapshot& member = cluster.members.emplaceBack();
        member.name = u"n%1"_s.arg(number);
        member.actor = ActorId{number};
        member.state = MemberState::Ready;
        member.tokens = 1;
    }
    return cluster;
}

// A workload whose clients send their requests together, 2 000 a second.
struct ModelRun {
    explicit ModelRun(quint64 seed)
        : workload("check-", threeNodes(), seed)
    {}

    void round()
    {
        std::vector<Request> requests;
        for (int client = 0; client < Workload::clients; ++client) {
            now = now + 500us;
            if (const auto request = workload.next(client, u"n1"_s, now))
                requests.push_back(*request);
        }
        for (const Request& request : requests)
            workload.answered(request, store.answer(request), now = now + 1us);
        mostKept = std::max(mostKept, workload.operationsKept());
    }
    // Ends early at a suspicion.
    void run(int rounds)
    {
        for (int i = 0; i < rounds && !workload.hasSuspects() && !workload.isDone(); ++i)
            round();
    }

    Workload workload;
    ModelStore store;
    MonoTime now;
    size_t mostKept = 0;
};

constexpr size_t mostOperationsKept = (Workload::maxRestingKeys + Workload::activeKeys + Workload::clients) *
                                      (Workload::operationsPerKey + Workload::maxClosingOperations);

// Three replicas. A message between n1 and n2 takes 10 ms, one from or to n3 takes 50 ms, a disk 1 ms.
staleness::Samples oneFarNode()
{
    staleness::Samples samples;
    for (int from = 0; from < 3; ++from) {
        for (int to = 0; to < 3; ++to) {
            const double roundTrip = from == to ? 0 : from == 2 || to == 2 ? 100 : 20;
            samples.reads.add(from, to, roundTrip);
            samples.writes.add(from, to, roundTrip + 1);
        }
    }
    return samples;
}

const staleness::Layout threeReplicas{{0, 1, 2}, {{0, 1, 2}}};

} // namespace

class CheckTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aCorrectStoreIsNotAccusedAndEndsEmpty();
    void whatIsKeptDoesNotGrow();
    void keysWithoutFinalReadsAreGivenUpWithinTheBound();
    void aFlawHasAShortWitness_data();
    void aFlawHasAShortWitness();
    void aLostDiskExcusesAMissingWrite();
    void changesOfTheClusterWeakenThePromises_data();
    void changesOfTheClusterWeakenThePromises();
    void onlyOverlappingPrimariesMustSeeAWrite_data();
    void onlyOverlappingPrimariesMustSeeAWrite();
    void theErrorPageOfAProxyLeavesAWriteOpen();
    void shrinkingKeepsExactlyWhatIsNeeded();

    void theForecastMatchesTheExactChance_data();
    void theForecastMatchesTheExactChance();
    void aLinkThatReadsAvoidStaysFar();
    void largerQuorumsCostLatency();
    void thereIsNoForecastWithoutSamplesOrReplicas();
    void aTraceGivesOneTimeForEachReplica();
    void theCleanUpOfAMeasurementIsNotSampled();
    void theIntervalIsWilsons();
};

void CheckTest::aCorrectStoreIsNotAccusedAndEndsEmpty()
{
    ModelRun model(1);
    model.run(2000);
    model.workload.windDown();
    model.run(2000);
    QVERIFY(!model.workload.hasSuspects());
    QVERIFY(model.workload.isDone());
    QCOMPARE(model.store.keysWithValues(), 0);
    QCOMPARE(model.workload.counts().unverifiedKeys, 0);
    for (const Promise promise : allPromises)
        QCOMPARE(model.workload.counts().of(promise) > 500, kindOf(promise) == check::KeyKind::Ordinary);
}

void CheckTest::whatIsKeptDoesNotGrow()
{
    ModelRun model(2);
    model.run(3000);
    const size_t early = model.mostKept;
    model.run(3000);
    QCOMPARE(model.workload.counts().operations, 24000);
    qInfo("at most %zu operations kept in the first half, %zu in all", early, model.mostKept);
    QVERIFY(model.mostKept <= early + early / 20);
}

void CheckTest::keysWithoutFinalReadsAreGivenUpWithinTheBound()
{
    ModelRun model(3);
    model.store.flaw = Flaw::RefusesFinalReads;
    model.run(4000);
    const Counts& counts = model.workload.counts();
    QVERIFY(!model.workload.hasSuspects());
    QVERIFY(model.mostKept <= mostOperationsKept);
    QVERIFY(counts.unverifiedKeys > 200);
    QCOMPARE(model.workload.takeAbandoned().size(), counts.unverifiedKeys);
    QCOMPARE(counts.of(Promise::NoWriteLost), 0);
    model.workload.windDown();
    model.run(2);
    QVERIFY(model.workload.isDone());
}

void CheckTest::aFlawHasAShortWitness_data()
{
    QTest::addColumn<Flaw>("flaw");
    QTest::addColumn<int>("mostSteps");
    QTest::addColumn<QString>("objection");
    const QString isBack = uR"(In step \d, v\d+ is back; it was superseded by step \d\.)"_s;
    QTest::newRow("forgets writes") << Flaw::ForgetsWrites << 2
                                    << uR"(In step 2, an acknowledged write is missing: step 1\.)"_s;
    QTest::newRow("ignores contexts") << Flaw::IgnoresContexts << 4 << isBack;
    QTest::newRow("ignores deletes") << Flaw::IgnoresDeletes << 4 << isBack;
    QTest::newRow("denies writes")
        << Flaw::DeniesWrites << 2
        << uR"(In step \d, the write was reported as certainly failed: step \d\.)"_s;
}

void CheckTest::aFlawHasAShortWitness()
{
    QFETCH(Flaw, flaw);
    QFETCH(int, mostSteps);
    QFETCH(QString, objection);
    const QRegularExpression expected(QRegularExpression::anchoredPattern(objection));
    for (quint64 seed = 1; seed <= 50; ++seed) {
        ModelRun model(seed);
        model.store.flaw = flaw;
        model.run(2000);
        const std::optional<Witness> witness = model.workload.decide({threeNodes()});
        QVERIFY2(witness, qPrintable(u"seed %1"_s.arg(seed)));
        const QString told = u"seed %1: %2"_s.arg(seed).arg(witness->objection);
        QVERIFY2(std::ssize(witness->steps) <= mostSteps, qPrintable(told));
        QVERIFY2(expected.match(witness->objection).hasMatch(), qPrintable(told));
        QVERIFY(model.workload.isDone());
    }
}

void CheckTest::aLostDiskExcusesAMissingWrite()
{
    ModelRun model(4);
    model.store.flaw = Flaw::ForgetsWrites;
    model.run(2000);
    QVERIFY(model.workload.hasSuspects());
    ClusterSnapshot ownView = threeNodes();
    ownView.members[1].actor = ActorId{99};
    QVERIFY(!model.workload.decide({threeNodes(), ownView}));
    QVERIFY(model.workload.next(0, u"n1"_s, model.now));
}

void CheckTest::changesOfTheClusterWeakenThePromises_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<Continuity>("expected");
    const auto row = [](const char* name, Continuity expected, const Change& change) {
        QTest::newRow(name) << change << expected;
    };
    using enum Continuity;
    row("down", Steady, [](auto& cluster) { cluster.members[0].reachable = false; });
    row("full disk", Steady, [](auto& cluster) { cluster.members[0].takesWrites = false; });
    row("other ring", RingChanged, [](auto& cluster) { cluster.ringDigest = u"other"_s; });
    row("leaving", RingChanged, [](auto& cluster) { cluster.members[0].state = MemberState::Leaving; });
    row("new store", StoreLost, [](auto& cluster) { cluster.members[0].actor = ActorId{99}; });
    row("refilled", StoreLost, [](auto& cluster) { cluster.members[0].isBeingFilled = true; });
    row("removed", StoreLost, [](auto& cluster) { cluster.members[0].state = MemberState::Removed; });
    row("other N", StoreLost, [](auto& cluster) { cluster.replicas = 2; });
}

void CheckTest::changesOfTheClusterWeakenThePromises()
{
    QFETCH(Change, change);
    QFETCH(Continuity, expected);
    ClusterSnapshot after = threeNodes();
    change(after);
    QCOMPARE(continuityBetween(threeNodes(), after), expected);
}

void CheckTest::onlyOverlappingPrimariesMustSeeAWrite_data()
{
    QTest::addColumn<Outcome>("outcome");
    QTest::addColumn<int>("writePrimaries");
    QTest::addColumn<int>("readPrimaries");
    QTest::addColumn<Continuity>("continuity");
    QTest::addColumn<bool>("isViolation");
    using enum Continuity;
    QTest::newRow("strict") << Outcome::Acknowledged << 2 << 2 << Steady << true;
    QTest::newRow("unanswered") << Outcome::MayExist << 2 << 3 << Steady << false;
    QTest::newRow("sloppy write") << Outcome::Acknowledged << 1 << 2 << Steady << false;
    QTest::newRow("sloppy write, all primaries") << Outcome::Acknowledged << 1 << 3 << Steady << true;
    QTest::newRow("the same in a new ring") << Outcome::Acknowledged << 1 << 3 << RingChanged << false;
    QTest::newRow("strict in a new ring") << Outcome::Acknowledged << 2 << 2 << RingChanged << true;
    QTest::newRow("strict after a loss") << Outcome::Acknowledged << 2 << 3 << StoreLost << false;
}

void CheckTest::onlyOverlappingPrimariesMustSeeAWrite()
{
    QFETCH(Outcome, outcome);
    QFETCH(int, writePrimaries);
    QFETCH(int, readPrimaries);
    QFETCH(Continuity, continuity);
    QFETCH(bool, isViolation);
    history::Operation write;
    write.kind = OpKind::Write;
    write.value = "v1";
    write.quorum = 2;
    write.primaries = writePrimaries;
    Request request;
    request.kind = write.kind;
    request.value = write.value;
    history::Operation written = recordedAnswer(write, ModelStore().answer(request));
    written.outcome = outcome;
    history::Operation read;
    read.client = 1;
    read.quorum = read.primaries = readPrimaries;
    read.isFinal = readPrimaries == 3;

    KeyRecord record("k", 3);
    record.end(record.begin(write, u"n1"_s), written);
    record.end(record.begin(read, u"n2"_s), recordedAnswer(read, ClientValue()));
    record.weaken(continuity);
    QCOMPARE(record.witness().has_value(), isViolation);
}

void CheckTest::theErrorPageOfAProxyLeavesAWriteOpen()
{
    history::Operation write;
    write.kind = OpKind::Write;
    ClientError error;
    error.status = 502;
    QCOMPARE(recordedAnswer(write, std::unexpected(error)).outcome, Outcome::MayExist);
    error.body.insert(u"error"_s, u"quorum_not_met"_s);
    QCOMPARE(recordedAnswer(write, std::unexpected(error)).outcome, Outcome::NotDone);
}

void CheckTest::shrinkingKeepsExactlyWhatIsNeeded()
{
    std::vector<int> items(40);
    std::iota(items.begin(), items.end(), 0);
    const std::vector<int> needed{0, 17, 18, 39};
    QCOMPARE(minimized(items, [&](const auto& kept) { return std::ranges::includes(kept, needed); }), needed);
}

// Of the nine pairs of writer and reader, three are one node, two are near, and four are far.
void CheckTest::theForecastMatchesTheExactChance_data()
{
    QTest::addColumn<int>("read");
    QTest::addColumn<int>("write");
    QTest::addColumn<double>("waitMs");
    QTest::addColumn<double>("chance");
    QTest::newRow("only the writer has it") << 1 << 1 << 0.0 << 3.0 / 9;
    QTest::newRow("the near node has it") << 1 << 1 << 12.0 << 5.0 / 9;
    QTest::newRow("all have it") << 1 << 1 << 52.0 << 1.0;
    QTest::newRow("W=2 leaves out the far node") << 1 << 2 << 0.0 << 7.0 / 9;
    QTest::newRow("R+W>N") << 2 << 2 << 0.0 << 1.0;
    QTest::newRow("R=N") << 3 << 1 << 0.0 << 1.0;
}

void CheckTest::theForecastMatchesTheExactChance()
{
    QFETCH(int, read);
    QFETCH(int, write);
    QFETCH(double, waitMs);
    QFETCH(double, chance);
    const auto forecast = staleness::Forecast::make(oneFarNode(), threeReplicas, {read, write});
    QVERIFY(forecast);
    const double tolerance = chance == 1 ? 0 : 0.02; // four standard errors
    QVERIFY2(std::abs(forecast->freshChance(waitMs) - chance) <= tolerance,
             qPrintable(QString::number(forecast->freshChance(waitMs))));
}

void CheckTest::aLinkThatReadsAvoidStaysFar()
{
    staleness::Samples samples;
    std::mt19937_64 random;
    samples.reads.add(0, 1, 1);
    samples.writes.add(0, 0, 2);
    samples.writes.add(0, 2, 62);
    QCOMPARE(samples.drawRead(0, 2, random), 60);
    samples.reads.add(2, 0, 58);
    QCOMPARE(samples.drawRead(0, 2, random), 58);
}

void CheckTest::largerQuorumsCostLatency()
{
    const auto at = [](int quorum) {
        return staleness::Forecast::make(oneFarNode(), threeReplicas, {quorum, quorum}).value();
    };
    QCOMPARE(at(1).writeLatency().p99, 1);
    QCOMPARE(at(2).writeLatency().p50, 22);
    QCOMPARE(at(2).writeLatency().p99, 102);
    QCOMPARE(at(1).readLatency().p99, 0);
    QCOMPARE(at(2).readLatency().p50, 20); // the near nodes ask each other
    QCOMPARE(at(3).readLatency().p50, 100);
    QCOMPARE(at(1).waitFor(0.999), 51);
}

void CheckTest::thereIsNoForecastWithoutSamplesOrReplicas()
{
    QVERIFY(!staleness::Forecast::make({}, threeReplicas, {1, 1}));
    QVERIFY(!staleness::Forecast::make(oneFarNode(), {}, {1, 1}));
    QVERIFY(!staleness::Forecast::make(oneFarNode(), threeReplicas, {4, 1}));
    QVERIFY(!staleness::Forecast::make(oneFarNode(), threeReplicas, {1, 0}));
}

void CheckTest::aTraceGivesOneTimeForEachReplica()
{
    ClientTrace trace;
    trace.node = u"n1"_s;
    trace.op = RequestTrace::Kind::Put;
    trace.outcome = RequestTrace::Outcome::Ok;
    const auto addStep = [&trace](double ms, TraceEvent event, const QString& node) {
        trace.steps.append({ms, event, node, {}, {}, {}, {}});
    };
    addStep(2, TraceEvent::Minted, u"n1"_s);
    addStep(2, TraceEvent::Asked, u"n2"_s);
    addStep(3, TraceEvent::Asked, u"n3"_s);
    addStep(7, TraceEvent::Answered, u"n2"_s);
    staleness::Samples samples;
    addSamples(trace, threeNodes(), samples);
    QCOMPARE(samples.traces, 0); // it would count only the fast replica
    addStep(43, TraceEvent::Answered, u"n3"_s);
    addSamples(trace, threeNodes(), samples);
    std::mt19937_64 random;
    QCOMPARE(samples.writes.draw(0, 0, random), 2);
    QCOMPARE(samples.writes.draw(0, 1, random), 5);
    QCOMPARE(samples.writes.draw(0, 2, random), 40);
}

void CheckTest::theCleanUpOfAMeasurementIsNotSampled()
{
    using Kind = RequestTrace::Kind;
    QList<ClientTrace> listed;
    for (const Kind kind : {Kind::Delete, Kind::Delete, Kind::Get, Kind::Put, Kind::Get}) {
        listed.emplaceBack().op = kind;
        listed.last().outcome = RequestTrace::Outcome::Ok;
    }
    const QList<ClientTrace> sampled = tracesToSample(listed, 2);
    QCOMPARE(sampled.size(), 2);
    QVERIFY(sampled.first().op == Kind::Get);
    QVERIFY(sampled.last().op == Kind::Put);
}

void CheckTest::theIntervalIsWilsons()
{
    // The first example of Newcombe, "Two-sided confidence intervals for the single proportion", 1998.
    const auto interval = staleness::Measurement{.reads = 263, .fresh = 81}.interval();
    QCOMPARE(qRound(interval.low * 10000), 2553);
    QCOMPARE(qRound(interval.high * 10000), 3662);
}

QTEST_GUILESS_MAIN(CheckTest)
#include "check_test.moc"
