// SPDX-License-Identifier: GPL-3.0-or-later
// The stories, the runner and "ringctl scenario" on real processes. All tests share one cluster.
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/lab/scenario/clusters.h"
#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/runner.h"
#include "nodecore/lab/scenario/stories.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <csignal>

using namespace ringmaster;
using namespace ringmaster::scenario;
using namespace Qt::StringLiterals;

namespace {

const QByteArray breaksEverything = R"(put "x" via A w=3
load start
wait 5 more writes succeed
load stop
cut A B
delay B -> C 20ms
disk B full
clock A +1h
kill D
pause C
)";

// A cluster that stays from run to run, as that of a user does.
class KeptCluster final : public ClusterPort {
public:
    explicit KeptCluster(TemporaryCluster& cluster)
        : m_cluster(cluster)
    {}

    Control control() const override { return Control::Members; }
    Naming naming() const override { return names; }
    void prepare(const Script& /*script*/, Ready ready) override { ready(nodes); }
    void act(const QString& node, NodeAct act) override { m_cluster.act(node, act); }
    Result<MemberSnapshot> addNode() override { return m_cluster.addNode(); }

    QList<QUrl> nodes;
    Naming names = Naming::Random;

private:
    TemporaryCluster& m_cluster;
};

} // namespace

class StoriesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();

    void aFalseAssertionFailsAndEverythingIsCleanedUp();
    void withoutItsReadTheStaleReplicaIsNotRepaired();
    void aRunIsSteppedAndStopped();
    void keysOfEveryKindGetShortNamesThatAreFree();
    void aRequestWaitsUntilTheNodesKnowOfTheSplit();
    void ringctlListsAndShowsTheStories();
    void ringctlRefusesWhatItCannotRun();
    void ringctlAsksBeforeItBreaksAGivenCluster();
    void ringctlReportsAFailedCheck();
    void ringctlHealsAfterCtrlC();
    void ringctlStartsAndEndsAClusterOfItsOwn();
    void everyStoryShowsWhatItClaims_data();
    void everyStoryShowsWhatItClaims();

private:
    const Run& played(const QByteArray& text);
    QString fileWith(const QByteArray& text) const;
    // What is broken, and all keys. Empty for a whole cluster without keys.
    QByteArray leftInCluster() const;

    TemporaryCluster m_nodes{programPath("ringnode")};
    KeptCluster m_cluster{m_nodes};
    Runner m_runner;
    QString m_url;
    QTemporaryDir m_files;
};

void StoriesTest::initTestCase()
{
    m_nodes.prepare(parseScript("key lock/ lock\nlock", u"test"_s).value(),
                    [this](const Result<QList<QUrl>>& nodes) {
                        m_cluster.nodes = nodes.value_or(QList<QUrl>());
                        m_url = nodes ? nodes->first().toString() : nodes.error().message;
                    });
    QTRY_VERIFY_WITH_TIMEOUT(!m_url.isEmpty(), patienceMs);
    QVERIFY2(m_url.startsWith(u"http"_s), qPrintable(m_url));
}

const Run& StoriesTest::played(const QByteArray& text)
{
    QSignalSpy finished(&m_runner, &Runner::finished);
    m_runner.start(parseScript(text, u"test"_s).value(), m_cluster);
    m_runner.play();
    finished.wait(2 * patienceMs);
    return m_runner.run();
}

QString StoriesTest::fileWith(const QByteArray& text) const
{
    QFile file(m_files.filePath(u"test.ring"_s));
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size() ? file.fileName() : QString();
}

QByteArray StoriesTest::leftInCluster() const
{
    const RingctlResult faults = ringctl({u"fault"_s, u"show"_s}, {}, m_url);
    QByteArrayList broken = faults.output.trimmed().split('\n').mid(1);
    broken.removeIf([](const QByteArray& line) { return line.endsWith(" none"); });
    return faults.errors + broken.join('\n') + ringctl({u"keys"_s}, {}, m_url).output;
}

void StoriesTest::aFalseAssertionFailsAndEverythingIsCleanedUp()
{
    const Run& run = played(breaksEverything + "expect A holds \"y\"\n> Never.\nput \"z\"");
    QCOMPARE(run.outcome, Run::Outcome::Failed);
    QCOMPARE(run.problem, run.cast.filled(uR"(Line 11: expected that {A} holds "y", but {A} holds "x".)"_s));
    QCOMPARE(run.steps.size(), 1);
    QCOMPARE(run.leftovers, QString());
    QTRY_COMPARE(leftInCluster(), QByteArray());
}

// Even where every node is told to compare its hash trees at once.
void StoriesTest::withoutItsReadTheStaleReplicaIsNotRepaired()
{
    const QByteArray story = storyNamed(u"read-repair"_s)->source;
    const QByteArray text =
        story.left(story.lastIndexOf("\n> ")) + "\n> No read.\nwait C holds \"new\" within 1s";
    const Run& run = m_runner.run();
    m_runner.start(parseScript(text, u"test"_s).value(), m_cluster);
    for (int step = 0; step < 3; ++step)
        m_runner.step();
    QTRY_VERIFY_WITH_TIMEOUT(run.steps.size() == 3 && run.phase == Run::Phase::BeforeStep, patienceMs);
    QVERIFY(ringctl({u"repair"_s}, {}, m_url).output.contains("n1"));
    m_runner.step();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase, Run::Phase::Finished, patienceMs);
    QVERIFY2(run.problem.endsWith(u"holds \"old\"."_s), qPrintable(run.problem));
}

void StoriesTest::aRunIsSteppedAndStopped()
{
    const Run& run = m_runner.run();
    m_runner.start(parseScript("> 1\nput \"x\" w=3\n> 2\ncut A B\nsleep 1h\n> 3\nheal", u"test"_s).value(),
                   m_cluster);
    m_runner.step();
    QTRY_VERIFY_WITH_TIMEOUT(run.steps.size() == 1 && run.phase == Run::Phase::BeforeStep, patienceMs);
    QCOMPARE(leftInCluster(), run.key + '\n');
    QCOMPARE(run.steps.size(), 1);
    QCOMPARE(run.sight.nodes.first().copies.value("cart").value(0).value, QByteArray("x"));
    QVERIFY(run.sight.nodes.last().copies.value("cart").isEmpty());
    m_runner.play();
    QTRY_VERIFY_WITH_TIMEOUT(run.steps.value(1).verdicts.size() == 1, patienceMs);
    m_runner.stop();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase, Run::Phase::Finished, patienceMs);
    QCOMPARE(run.outcome, Run::Outcome::Stopped);
    QCOMPARE(run.steps.size(), 2);
    QTRY_COMPARE(leftInCluster(), QByteArray());
}

void StoriesTest::keysOfEveryKindGetShortNamesThatAreFree()
{
    QCOMPARE(ringctl({u"put"_s, u"demo:note"_s, u"mine"_s}, {}, m_url).exitCode, 0);
    m_cluster.names = Naming::Short;
    const Run& run = played(R"(key note
key balance counter
key guests set
key ada map
key seat strict
put '{"a": 1}' w=3
expect C holds '{"a": 1}'
add 100 w=3
add -130 via B w=3
expect C counts -30
add "Bo" "Cy" "Bo" w=3
remove "Bo" w=3
expect A holds "Cy" on guests
set "city" to "Rome" w=3
add 2 to "visits" w=3
get on ada
expect answer is "city=Rome" "visits=2"
delete on ada w=3
expect B holds no value on ada
put "Ann" on seat as ann
get on seat as bob
put "Ann again" on seat as ann
put "Bob" on seat as bob
expect answer is outdated
)");
    m_cluster.names = Naming::Random;
    QVERIFY2(run.outcome == Run::Outcome::Passed, qPrintable(run.problem));
    QCOMPARE(run.key, QByteArray("demo:note-2"));
    QTRY_COMPARE(leftInCluster(), QByteArray("demo:note\n"));
    QCOMPARE(ringctl({u"get"_s, u"demo:note"_s}, {}, m_url).output.trimmed(), QByteArray("mine"));
    QCOMPARE(ringctl({u"delete"_s, u"demo:note"_s}, {}, m_url).exitCode, 0);
}

void StoriesTest::aRequestWaitsUntilTheNodesKnowOfTheSplit()
{
    const Run& run = played("add 1 via A w=3\nsplit A B\nexpect C sees A down\nadd 1 via C w=1\nheal\n"
                            "isolate B\nadd 1 via B w=1\nheal\nwait A counts 3");
    QVERIFY2(run.outcome == Run::Outcome::Passed, qPrintable(run.problem));
}

void StoriesTest::ringctlListsAndShowsTheStories()
{
    QVERIFY(ringctl({u"scenario"_s, u"list"_s}).output.contains("\nhinted-handoff "));
    QCOMPARE(ringctl({u"scenario"_s, u"show"_s, u"swizzle"_s}).output, storyNamed(u"swizzle"_s)->source);
}

void StoriesTest::ringctlRefusesWhatItCannotRun()
{
    const RingctlResult unknown = ringctl({u"scenario"_s, u"run"_s, u"failovr"_s}, {}, m_url);
    QCOMPARE(unknown.exitCode, 2);
    QVERIFY(unknown.errors.contains("did you mean failover?"));
    const RingctlResult invalid =
        ringctl({u"scenario"_s, u"run"_s, fileWith("cut n1 n2\ncut n1")}, {}, m_url);
    QCOMPARE(invalid.exitCode, 2);
    QVERIFY(invalid.errors.contains("test.ring:2:7: expected a node"));
    const RingctlResult elsewhere = ringctl({u"scenario"_s, u"run"_s, u"failover"_s}, {}, m_url);
    QCOMPARE(elsewhere.exitCode, 6);
    QVERIFY(elsewhere.errors.contains("--temporary"));
    QTRY_COMPARE(leftInCluster(), QByteArray());
}

void StoriesTest::ringctlAsksBeforeItBreaksAGivenCluster()
{
    const RingctlResult breaking = ringctl({u"scenario"_s, u"run"_s, u"conflict"_s, u"split"_s}, {}, m_url);
    QCOMPARE(breaking.exitCode, 2);
    QVERIFY(breaking.output.startsWith("\"A split and its healing\" breaks the cluster at http"));
    QVERIFY(breaking.errors.contains("--yes"));
    QCOMPARE(ringctl({u"scenario"_s, u"run"_s, fileWith("get")}, {}, m_url).exitCode, 0);
}

// It pauses a node, so it needs the cluster's folder.
void StoriesTest::ringctlReportsAFailedCheck()
{
    QString folder;
    for (const RunningNode& node : runningNodes()) {
        if (m_url.endsWith(node.httpAddress))
            folder = node.clusterFolder().value_or(QString());
    }
    const QString file = fileWith("pause n2\nresume n2\nget\nexpect answer is \"x\"");
    const RingctlResult result =
        ringctl({u"scenario"_s, u"run"_s, file, u"--json"_s, u"--yes"_s, u"--dir"_s, folder});
    QCOMPARE(result.exitCode, 1);
    const QJsonValue run = QJsonDocument::fromJson(result.output)[u"runs"][0];
    QCOMPARE(run[u"outcome"].toString(), u"failed"_s);
    QCOMPARE(run[u"steps"][0][u"statements"][3][u"remark"].toString(), u"the answer is absent"_s);
}

void StoriesTest::ringctlHealsAfterCtrlC()
{
    QProcess process;
    process.start(programPath("ringctl"),
                  {u"scenario"_s, u"run"_s, fileWith("put \"x\"\ndisk n2 full\nsleep 1h"), u"--yes"_s,
                   u"--url"_s, m_url});
    QTRY_VERIFY_WITH_TIMEOUT(leftInCluster().contains("disk full"), patienceMs);
    ::kill(pid_t(process.processId()), SIGINT);
    QTRY_COMPARE_WITH_TIMEOUT(process.state(), QProcess::NotRunning, patienceMs);
    QCOMPARE(process.exitCode(), 1);
    QVERIFY(process.readAllStandardError().contains("test.ring: stopped."));
    QTRY_COMPARE(leftInCluster(), QByteArray());
}

void StoriesTest::ringctlStartsAndEndsAClusterOfItsOwn()
{
    const QTemporaryDir temp;
    const RingctlResult result =
        ringctlInShell(uR"(TMPDIR='%1' "$RINGCTL" scenario run conflict --repeat 2)"_s.arg(temp.path()), {});
    QVERIFY2(result.exitCode == 0, result.errors.constData());
    QCOMPARE(result.output.count("A conflict and its merge: passed, 5 checks held."), 2);
    const auto anyRuns = [&temp] {
        const QList<RunningNode> nodes = runningNodes();
        return std::any_of(nodes.begin(), nodes.end(),
                           [&](const RunningNode& node) { return node.dataFolder.startsWith(temp.path()); });
    };
    QTRY_VERIFY_WITH_TIMEOUT(!anyRuns(), patienceMs);
    QVERIFY(QDir(temp.path()).isEmpty());
}

void StoriesTest::everyStoryShowsWhatItClaims_data()
{
    QTest::addColumn<QByteArray>("source");
    for (const bool joins : {false, true}) { // a join comes last, because its node stays
        for (const Story& story : stories()) {
            if (story.script.has(Verb::Join) == joins)
                QTest::newRow(qPrintable(story.name)) << story.source;
        }
    }
}

void StoriesTest::everyStoryShowsWhatItClaims()
{
    QFETCH(QByteArray, source);
    const Run& run = played(source);
    QVERIFY2(run.outcome == Run::Outcome::Passed, qPrintable(run.problem));
    QCOMPARE(run.checksHeld(), source.count("\n  expect ") + source.count("\n  wait "));
    QCOMPARE(run.leftovers, QString());
    QTRY_COMPARE(leftInCluster(), QByteArray());
}

QTEST_GUILESS_MAIN(StoriesTest)
#include "stories_test.moc"
