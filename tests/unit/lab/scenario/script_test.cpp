// SPDX-License-Identifier: GPL-3.0-or-later
// The .ring format, the ledger of faults, and which clusters can play a script.
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/lab/scenario/clusters.h"
#include "nodecore/lab/scenario/fault_ledger.h"
#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/run_keys.h"
#include "nodecore/lab/scenario/stories.h"
#include "nodecore/lab/scenario/story_tokens.h"
#include "nodecore/lab/scenario/write_load.h"
#include "tests/support/paths/paths.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;
using namespace ringmaster::scenario;
using namespace Qt::StringLiterals;

namespace {

const QStringList three{u"n1"_s, u"n2"_s, u"n3"_s};

Script parsed(const QByteArray& text)
{
    return parseScript(text, u"t"_s).value_or(Script());
}

QStringList cutsIn(const FaultLedger& ledger)
{
    QStringList cuts;
    for (const QString& from : three) {
        for (const QString& to : three) {
            if (ledger.of(from).links.value(to).isCut)
                cuts.append(from + u'>' + to);
        }
    }
    return cuts;
}

ClusterSnapshot clusterOf(int nodes, int replicas)
{
    ClusterSnapshot cluster;
    cluster.replicas = replicas;
    for (int i = 1; i <= nodes; ++i)
        cluster.members.emplaceBack().name = u"n%1"_s.arg(i);
    return cluster;
}

} // namespace

class ScriptTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aScriptHasStepsWithSentences();
    void numbersHaveUnits();
    void anEmptyLineEndsASentence();
    void aStatementTakesTheFirstKeyThatSuitsIt();
    void aValueMayBeAnyBytes();
    void theKeysOfAStoryShareTheirPrimaries();
    void anErrorNamesLineAndColumn_data();
    void anErrorNamesLineAndColumn();
    void aFolderIsNoScript();
    void damagedStoriesAreParsedOrRefused();
    void everyStepOfAStoryHasASentenceAndEveryStoryEndsWithACheck();
    void aNodeThatIsLetBackStaysCutFromIsolatedOnes();
    void onlyWhatWasBrokenIsHealed();
    void aKilledNodeGetsItsFaultsWhenItIsBack();
    void aClusterSaysWhatItLacks();
    void aWriteIsLostIfOnlyAnOlderOneIsRead();
};

void ScriptTest::aScriptHasStepsWithSentences()
{
    const Script script = parsed("title Demo\r\n# a comment\n> {A} writes,\n> and waits.\n"
                                 "  put \"a # b\" strict w=3 as bob via A # why\n"
                                 "  expect answer is refused\n"
                                 "> Then.\n  wait \"A\" holds \"x\" \"y\" within 2s\n");
    QCOMPARE(script.title, u"Demo"_s);
    QCOMPARE(script.steps.size(), 2);
    QCOMPARE(script.steps[0].sentence, u"{A} writes, and waits."_s);
    const Statement put = script.steps[0].statements.first();
    QCOMPARE(put.values, QByteArrayList{"a # b"});
    QCOMPARE(put.line, 5);
    QCOMPARE(put.request.quorum, 3);
    QCOMPARE(put.request.client, u"bob"_s);
    QVERIFY(put.request.isStrict && put.request.mayFail);
    const Statement wait = script.steps[1].statements.first();
    QCOMPARE(wait.mode, Statement::Mode::Wait);
    QCOMPARE(wait.within.count(), 2000);
    QCOMPARE(script.nodes(), (QStringList{u"A"_s, u"{A}"_s})); // a node named A, and the role
    Cast cast;
    QCOMPARE(cast.filled(script.steps[0].sentence), u"A writes, and waits."_s);
    cast.assign(u"{A}"_s, u"n2"_s);
    QCOMPARE(cast.filled(put.text), u"put \"a # b\" strict w=3 as bob via n2"_s);
}

void ScriptTest::numbersHaveUnits()
{
    const Script script = parsed("sleep 1.5s\nclock n1 -2min\nlose n1 -> n2 25%\ndisk n1 slow 80ms");
    QList<double> numbers;
    for (const Statement& statement : script.steps.value(0).statements)
        numbers.append(statement.number);
    QCOMPARE(numbers, (QList<double>{1500, -120'000, 0.25, 80}));
}

void ScriptTest::anEmptyLineEndsASentence()
{
    const Script script =
        parsed("> One\n# still\n> step.\nheal\n> Why {\"a\": 1}?\n\n> So.\nheal\n> The end.");
    QStringList steps;
    for (const scenario::Step& step : script.steps)
        steps.append(step.sentence + QString::number(step.statements.size()));
    QCOMPARE(steps, (QStringList{u"One step.1"_s, u"Why {\"a\": 1}?0"_s, u"So.1"_s, u"The end.0"_s}));
    QVERIFY(script.steps.at(1).isQuestion() && !script.steps.at(2).isQuestion());
}

void ScriptTest::aStatementTakesTheFirstKeyThatSuitsIt()
{
    const auto keysOf = [](const Script& script) {
        QByteArrayList keys;
        for (const Statement& statement : script.statements())
            keys.append(statement.key);
        return keys.join(',');
    };
    const Script own = parsed("key balance counter\nkey 'a note'\nkey tags set\nkey ada map\n"
                              "get\nput \"x\"\nadd -30\nadd \"a\"\nadd 1 to \"n\"\nremove \"n\" on ada\n"
                              "expect A holds \"x\" on \"a note\"\nheal");
    QCOMPARE(keysOf(own), QByteArray("balance,a note,balance,tags,ada,ada,a note,"));
    QCOMPARE(own.statements().at(2).number, -30);
    const Script released = parsed("lock\nadd 1\nget");
    QCOMPARE(keysOf(released), QByteArray("lock,likes,cart"));
    QCOMPARE(released.keys.first().name, QByteArray("cart"));
}

void ScriptTest::aValueMayBeAnyBytes()
{
    const Script script = parsed(R"(expect A holds '{"it''s": "#1"}' "C:\" 0x00ff0a '')");
    QCOMPARE(script.statements().value(0).values,
             (QByteArrayList{R"({"it's": "#1"})", "C:\\", QByteArray("\0\xff\n", 3), ""}));
}

void ScriptTest::theKeysOfAStoryShareTheirPrimaries()
{
    QRandomGenerator random(84);
    for (int round = 0; round < 300; ++round) {
        QList<ScriptKey> keys(random.bounded(1, 7));
        for (ScriptKey& key : keys)
            key.name = QByteArray::number(random.generate());
        ClusterSnapshot cluster = clusterOf(random.bounded(4, 13), 3);
        const QList<QList<Slot>> tokens = storyTokens(keys, int(cluster.members.size()));
        QSet<Slot> taken;
        for (int member = 0; member < tokens.size(); ++member) {
            for (const Slot token : tokens.at(member)) {
                cluster.tokens.append({token, member});
                taken.insert(token);
            }
        }
        std::ranges::sort(cluster.tokens, {}, &TokenSnapshot::slot);
        QCOMPARE(taken.size(), cluster.tokens.size());
        for (const Slot token : joinerTokens(tokens))
            QVERIFY(!taken.contains(token));
        for (const ScriptKey& key : std::as_const(keys)) {
            const Position position = positionOf(Partitioner::Md5, *Key::fromBytes(key.name));
            QCOMPARE(walkFrom(position, cluster).mid(0, 4), three + QStringList{u"n4"_s});
        }
    }
}

void ScriptTest::anErrorNamesLineAndColumn_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("error");
    const auto row = [](const QByteArray& text, const char* error) {
        QTest::newRow(error) << text << QString::fromUtf8(error);
    };
    row("", "t:1:1: expected a statement, but the script ends.");
    row("> And\n\n> then", "t:3:1: expected a statement, but the script ends.");
    row("key a list",
        "t:1:7: expected 'plain', 'strict', 'lock', 'counter', 'set', 'map', 'anywhere' or the");
    row("key a\nkey a set", "t:2:1: 'a' is declared twice.");
    row("key a lock\nkey ab", "t:2:1: the name of a strict key must not be the beginning of an ordinary one");
    row("heal\nkey a", "t:2:1: 'key' must stand before the first step.");
    row("key a\nadd 1", "t:2:1: this needs a line 'key NAME counter' before the first step.");
    row("key a\nget on b", "t:2:1: 'b' is not declared by a line 'key' before the first step.");
    row("key a set\nput \"x\" on a", "t:2:1: this needs a plain key, and 'a' is a set key.");
    row("> Then {A and", "t:1:8: expected {A} to {E}, or {new}.");
    row("\n  explode n1", "t:2:3: expected 'wait', 'expect', 'put', 'get',");
    row("kill", "t:1:5: expected a node, but the line ends.");
    row("kill n1 n2", "t:1:9: expected the end of the line, but found 'n2'.");
    row("cut A A", "t:1:7: expected another node or '->', but found 'A'.");
    row("put red", "t:1:5: expected a value in quotes or 'newest', but found 'red'.");
    row("put \"red", "t:1:5: this quote is not closed.");
    row("get w=2", "t:1:5: expected 'via', 'as', 'on', 'strict', 'unchecked', a quorum such as r=2 or the "
                   "end of the line,");
    row("get r=1 r=2",
        "t:1:9: expected 'via', 'as', 'on', 'strict', 'unchecked' or the end of the line, but found 'r=2'.");
    row("delay A -> B 61s", "t:1:14: expected a time of at most 60s, such as 80ms, but found '61s'.");
    row("lose A -> B 101%", "t:1:13: expected a share from 0% to 100%");
    row("expect all nodes are up within 1s", "t:1:25: expected the end of the line");
    row("expect answer is absent", "t:1:1: this needs a request before it.");
    row("get\nheal\nexpect answer is refused", "t:3:1: this must follow its request directly.");
    row("kill new", "t:1:1: this needs 'join' before it.");
    row("expect no write is lost", "t:1:1: this needs 'load start' before it.");
    row("> Then {Z}", "t:1:8: expected {A} to {E}, or {new}.");
    row("heal\ntitle Late", "t:2:1: 'title' may stand once, before the first step.");
    row("> a\x1b[2J", "t:1:4: this is a control character, or not UTF-8.");
    row("> \xff", "t:1:3: this is a control character, or not UTF-8.");
    row(QByteArray(1001, '#'), "t:1:1001: a line may have at most 1000 characters.");
    row(QByteArray("heal\n").repeated(1001), "t:1001:1: a script may have at most 1000 statements.");
    row(QByteArray(maxScriptBytes + 1, '\n'), "t: a script may have at most 256 KiB.");
}

void ScriptTest::anErrorNamesLineAndColumn()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, error);
    const Result<Script> script = parseScript(text, u"t"_s);
    QVERIFY(!script);
    QCOMPARE(script.error().message.left(error.size()), error);
}

void ScriptTest::aFolderIsNoScript()
{
    const Result<Script> script = readScript(sourceFolder());
    QVERIFY(!script);
    QVERIFY(script.error().message.endsWith(u"is not a regular file."_s));
}

void ScriptTest::damagedStoriesAreParsedOrRefused()
{
    QRandomGenerator random(15);
    for (int i = 0; i < 500; ++i) {
        QByteArray text = stories().at(i % stories().size()).source;
        const qsizetype at = random.bounded(text.size());
        text.replace(at, random.bounded(8), QByteArray(1, char(random.bounded(256))));
        const Result<Script> script = parseScript(text, u"t"_s);
        QVERIFY2(script ? !script->steps.isEmpty() : script.error().message.startsWith(u"t:"_s),
                 text.constData());
    }
}

void ScriptTest::everyStepOfAStoryHasASentenceAndEveryStoryEndsWithACheck()
{
    const QDir folder(sourcePath("resources/stories"));
    QCOMPARE(stories().size(), folder.entryList({u"*.ring"_s}).size());
    for (const Story& story : stories()) {
        QVERIFY2(!story.script.about.isEmpty(), qPrintable(story.name));
        for (const scenario::Step& step : story.script.steps)
            QVERIFY2(step.sentence.endsWith(u'.') || step.isQuestion(), qPrintable(story.name));
        QVERIFY2(story.script.steps.last().statements.last().mode != Statement::Mode::Act,
                 qPrintable(story.name));
    }
}

void ScriptTest::aNodeThatIsLetBackStaysCutFromIsolatedOnes()
{
    FaultLedger ledger;
    ledger.apply(Verb::Isolate, {u"n1"_s}, 0, three);
    ledger.apply(Verb::Isolate, {u"n2"_s}, 0, three);
    ledger.apply(Verb::HealNode, {u"n1"_s}, 0, three);
    QCOMPARE(cutsIn(ledger), (QStringList{u"n1>n2"_s, u"n2>n1"_s, u"n2>n3"_s, u"n3>n2"_s}));
    ledger.apply(Verb::HealNode, {u"n2"_s}, 0, three);
    QCOMPARE(cutsIn(ledger), QStringList());
}

void ScriptTest::onlyWhatWasBrokenIsHealed()
{
    FaultLedger ledger;
    ledger.apply(Verb::DiskFull, {u"n1"_s}, 0, three);
    ledger.apply(Verb::Delay, {u"n1"_s, u"n2"_s}, 80, three);
    ledger.confirm(u"n1"_s);
    QCOMPARE(ledger.unconfirmed(), QStringList());
    ledger.apply(Verb::HealAll, {}, 0, three);
    QCOMPARE(ledger.unconfirmed(), QStringList{u"n1"_s});
    QCOMPARE(
        QJsonDocument(ledger.requestFor(u"n1"_s)).toJson(QJsonDocument::Compact),
        QByteArray(R"({"disk":{"full":false},"links":[{"cut":"none","delay_ms":0,"loss":0,"peer":"n2"}]})"));
}

void ScriptTest::aKilledNodeGetsItsFaultsWhenItIsBack()
{
    FaultLedger ledger;
    ledger.apply(Verb::Clock, {u"n1"_s}, 1000, three);
    ledger.confirm(u"n1"_s);
    ledger.setProcess(u"n1"_s, NodeDamage::Process::Killed);
    QCOMPARE(ledger.unconfirmed(), QStringList());
    ledger.setProcess(u"n1"_s, NodeDamage::Process::Running);
    QCOMPARE(ledger.unconfirmed(), QStringList{u"n1"_s});
}

void ScriptTest::aClusterSaysWhatItLacks()
{
    const auto why = [](const char* text, int nodes, int replicas = 3,
                        Injection injection = Injection::Enabled) {
        return whyNotPlayable(parsed(text), clusterOf(nodes, replicas), Control::Requests, injection);
    };
    QCOMPARE(why("cut A D", 4), QString());
    QCOMPARE(why("cut n1 n2", 2, 1), QString());
    QCOMPARE(why("cut A D", 3), u"It needs 4 nodes, and this cluster has 3."_s);
    QCOMPARE(why("cut A B", 5, 5), u"It needs N = 3, and this cluster has N = 5."_s);
    QCOMPARE(why("get via n7", 3), u"It names n7, which is not on this cluster's ring."_s);
    QVERIFY(why("cut A B", 3, 3, Injection::Disabled).contains(u"--enable-fault-injection"_s));
    QVERIFY(why("kill A", 3).startsWith(u"It kills"_s));
    QVERIFY(why("join", 3).startsWith(u"It adds a node"_s));
    QCOMPARE(TemporaryCluster::nodesFor(parsed("cut A E")), 5);
    QCOMPARE(TemporaryCluster::nodesFor(parsed("cut n1 n6")), 6);
}

void ScriptTest::aWriteIsLostIfOnlyAnOlderOneIsRead()
{
    const WriteLoad::Written written{Key::placeholder(), {}, 205};
    ClientValue read;
    QVERIFY(!WriteLoad::isKept(written, read));
    read.siblings.emplaceBack().value = "5";
    QVERIFY(!WriteLoad::isKept(written, read));
    read.siblings.emplaceBack().value = "405"; // a later write that failed may exist
    QVERIFY(WriteLoad::isKept(written, read));
}

QTEST_GUILESS_MAIN(ScriptTest)
#include "script_test.moc"
