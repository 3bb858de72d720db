// SPDX-License-Identifier: GPL-3.0-or-later
// The Dashboard's judgement of the replicas and of the links between the nodes.
#include "tests/ui/sample_cluster.h"
#include "ui/pages/dashboard/convergence.h"
#include "ui/pages/dashboard/link_summary.h"

#include <QTest>

using namespace ringmaster;

namespace {

constexpr qint64 start = 1'700'000'000'000;

const QString n1 = QStringLiteral("n1");
const QString n2 = QStringLiteral("n2");
const QString n3 = QStringLiteral("n3");

struct Replicas {
    ClusterSnapshot snapshot = sample::snapshot();
    std::map<QString, StatsAnswer> answers;
    SlotDifferences differences;
    qint64 nowMs = start;

    Replicas()
    {
        for (const MemberSnapshot& member : snapshot.members) {
            StatsAnswer& answer = answers[member.name];
            answer.atMs = start;
            for (const MemberSnapshot& other : snapshot.members) {
                if (other.name == member.name)
                    continue;
                ClientLink link;
                link.to = other.name;
                link.comparedMsAgo = 100;
                answer.stats.links.append(link);
            }
        }
    }
    ClientStats& of(const QString& node) { return answers.at(node).stats; }
    // Each comparison is newer than the one before.
    Convergence judge(size_t comparisons = SlotDifferences::comparisons)
    {
        for (size_t i = 0; i < comparisons; ++i) {
            nowMs += 5000;
            for (auto& [node, answer] : answers)
                answer.atMs = nowMs;
            differences.take(answers, nowMs);
        }
        return convergenceOf(sample::facts(snapshot), answers, differences);
    }
};

} // namespace

class ConvergenceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theSlowestLinkIsNamed();
    void itSaysWhyReplicasDiffer_data();
    void itSaysWhyReplicasDiffer();
    void aWriteOnItsWayIsNoDifference();
    void aComparisonCountsOnce();
    void itRemembersSinceWhen();
    void itClaimsNothingAboutATimeThatNobodyObserved();
};

void ConvergenceTest::theSlowestLinkIsNamed()
{
    Replicas replicas;
    for (const auto& [node, answer] : replicas.answers) {
        for (ClientLink& link : replicas.of(node).links) {
            link.reachable = true;
            link.measurements = 1;
            link.roundTripMs = node == n2 && link.to == n3 ? 4 : 0.5;
        }
    }
    const ClusterFacts facts = sample::facts(replicas.snapshot);
    QCOMPARE(linkSummary(facts, replicas.answers), QStringLiteral("Slowest: n2 to n3, 4.0 ms."));
    replicas.of(n1).links.first().reachable = false;
    QVERIFY(linkSummary(facts, replicas.answers).endsWith(QStringLiteral("Broken: 1 link.")));
    for (ClientLink& back : replicas.of(replicas.of(n1).links.first().to).links)
        back.reachable = back.to != n1;
    QVERIFY(linkSummary(facts, replicas.answers).endsWith(QStringLiteral("Broken: 1 link.")));
}

void ConvergenceTest::itSaysWhyReplicasDiffer_data()
{
    using Change = std::function<void(Replicas&)>;
    QTest::addColumn<Change>("change");
    QTest::addColumn<Convergence::State>("state");
    QTest::addColumn<QString>("headline");
    QTest::addColumn<QString>("reasons");
    using State = Convergence::State;
    const auto row = [](const char* name, State state, const char* headline, const char* reasons,
                        const Change& change) {
        QTest::newRow(name) << change << state << QString::fromUtf8(headline) << QString::fromUtf8(reasons);
    };
    row("equal", State::Equal, "All replicas are equal", "", [](Replicas&) {});
    row("a node is away", State::Differing, "214 writes missing on a replica",
        "n3 cannot be reached. Waiting for it: 214 writes.", [](Replicas& now) {
            now.snapshot.members[2].reachable = false;
            now.of(n1).hints.owed = {{n3, 200}};
            now.of(n2).hints.owed = {{n3, 14}};
        });
    row("it is back", State::Differing, "1 write missing on a replica",
        "n3 is back, and is receiving 1 write.", [](Replicas& now) {
            now.of(n1).hints.owed = {{n3, 1}};
        });
    row("it is full", State::Differing, "1 write missing on a replica",
        "n3 takes no writes. Waiting for it: 1 write.", [](Replicas& now) {
            now.snapshot.members[2].takesWrites = false;
            now.of(n1).hints.owed = {{n3, 1}};
        });
    row("nothing is written meanwhile", State::Unknown, "No difference among those that answer",
        "No write is known to wait for n3.",
        [](Replicas& now) { now.snapshot.members[2].reachable = false; });
    row("slots differ", State::Differing, "Replicas differ in 12 slots",
        "n1 and n3 differ in 12 slots; repair is copying.",
        [](Replicas& now) { now.of(n1).links.last().slotsLeft = 12; });
    row("not compared yet", State::Unknown, "The replicas are being compared", "", [](Replicas& now) {
        now.of(n1).links.last().comparedMsAgo.reset();
        now.of(n3).links.first().comparedMsAgo.reset();
    });
    row("tombstones stay", State::Equal, "All replicas are equal",
        "5 deleted keys cannot be removed from the disks yet: n9 cannot be reached.", [](Replicas& now) {
            now.of(n2).reaper = {true, 7, 5, 0, QStringLiteral("n9 cannot be reached")};
        });
    row("nobody has answered", State::Unknown, "No node has answered yet", "",
        [](Replicas& now) { now.answers.clear(); });
    row("the cluster is gone", State::Unknown, "No node answers", "",
        [](Replicas& now) { now.snapshot.connected = false; });
}

void ConvergenceTest::itSaysWhyReplicasDiffer()
{
    QFETCH(std::function<void(Replicas&)>, change);
    QFETCH(Convergence::State, state);
    QFETCH(QString, headline);
    QFETCH(QString, reasons);
    Replicas replicas;
    change(replicas);
    const Convergence now = replicas.judge();
    QCOMPARE(now.state, state);
    QCOMPARE(now.headline.simplified(), headline);
    QCOMPARE(now.reasons.join(QLatin1Char('\n')), reasons);
}

void ConvergenceTest::aWriteOnItsWayIsNoDifference()
{
    Replicas replicas;
    replicas.judge();
    replicas.of(n1).links.last().slotsLeft = 3;
    QCOMPARE(replicas.judge(1).state, Convergence::State::Equal);
    QCOMPARE(replicas.judge(SlotDifferences::comparisons - 1).state, Convergence::State::Differing);
    Replicas justSeen;
    justSeen.of(n1).links.last().slotsLeft = 3;
    QCOMPARE(justSeen.judge(1).state, Convergence::State::Unknown);
}

void ConvergenceTest::aComparisonCountsOnce()
{
    Replicas replicas;
    replicas.judge();
    replicas.of(n1).links.last().slotsLeft = 3;
    replicas.judge(1);
    for (int second = 1; second <= 4; ++second) { // the nodes are asked again, but have not compared again
        for (auto& [node, answer] : replicas.answers) {
            answer.atMs += 1000;
            for (ClientLink& link : answer.stats.links)
                link.comparedMsAgo = *link.comparedMsAgo + 1000;
        }
        replicas.differences.take(replicas.answers, replicas.nowMs + second * 1000);
    }
    QCOMPARE(replicas.judge(0).state, Convergence::State::Equal);
}

void ConvergenceTest::itClaimsNothingAboutATimeThatNobodyObserved()
{
    using State = Convergence::State;
    ConvergenceLog log;
    log.add(State::Equal, start, 15'000);
    log.add(State::Equal, start + 5000, 15'000);
    log.add(State::Equal, start + 3'000'000, 15'000);
    QCOMPARE(log.sinceMs(), start + 3'000'000);
    QCOMPARE(log.stretches().size(), size_t{3});
    QCOMPARE(log.stretches().at(1).state, State::Unknown);
    log.add(State::Equal, start, 15'000); // the clock was set back
    QCOMPARE(log.sinceMs(), start);
}

void ConvergenceTest::itRemembersSinceWhen()
{
    using State = Convergence::State;
    ConvergenceLog log;
    log.add(State::Equal, start, FigureHistory::keptMs);
    log.add(State::Differing, start + 1000, FigureHistory::keptMs);
    log.add(State::Differing, start + 2000, FigureHistory::keptMs);
    log.add(State::Equal, start + 35'000, FigureHistory::keptMs);
    log.add(State::Equal, start + 40'000, FigureHistory::keptMs);
    QCOMPARE(log.sinceMs(), start + 35'000);
    QCOMPARE(log.stretches().size(), size_t{3});
    QCOMPARE(log.stretches().at(1).span, (TimeSpan{start + 1000, start + 35'000}));
    QCOMPARE(log.summary(), QStringLiteral("differed for 34 s of the 40 s seen"));
    log.add(State::Equal, start + 2 * FigureHistory::keptMs, 3 * FigureHistory::keptMs);
    QCOMPARE(log.summary(), QStringLiteral("no difference in the 1 h seen"));
    QCOMPARE(log.stretches().size(), size_t{1});
}

QTEST_MAIN(ConvergenceTest)
#include "convergence_test.moc"
