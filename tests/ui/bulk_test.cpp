// SPDX-License-Identifier: GPL-3.0-or-later
// Acts on many keys, in the window and in ringctl, on one cluster of real ringnode processes.
#include "nodecore/admin/bulk/jobs/key_source.h"
#include "nodecore/admin/bulk/key_reviver.h"
#include "tests/support/fake_redis.h"
#include "tests/support/live_values.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/flows/bulk/import_prompt.h"
#include "ui/pages/conflicts/rule_dialog.h"
#include "ui/session/local_source.h"
#include "ui/session/words.h"
#include "ui/shell/main_window.h"
#include "ui/shell/status_line.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDropEvent>
#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>
#include <QWindow>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class BulkTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void theQuestionPromisesAnUndoOnlyWithAHistory();
    void anExpiredOrLostValueIsNotBroughtBack();
    void aDroppedFileIsPreviewedAndImported();
    void aStrictKeyBecomesOrdinaryOnlyOnRequest();
    void anUndoBringsBackExactlyWhatWasDeleted();
    void closingStopsADeleteAfterAQuestion();
    void aRuleWritesOnlyWhatItsPreviewShowed();
    void ringctlUndoesADeleteAndResolvesByARule();
    void aRunningRedisIsComparedAndImported();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    QString label(const char* name) const
    {
        return part<QLabel>(name) ? part<QLabel>(name)->text() : QString();
    }
    ClientValue read(const QByteArray& key);
    QByteArrayList valuesOf(const QByteArray& key);
    int ringctl(const QStringList& arguments); // returns the exit code
    void drop(const QStringList& paths);

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void BulkTest::initTestCase()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.nodes = 3;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    spec.extraArguments = {u"--history"_s, u"16"_s};
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->resize(1366, 768);
    m_window->show();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(reachableNodes(m_window->session()).size(), 3, patienceMs);
}

void BulkTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

ClientValue BulkTest::read(const QByteArray& key)
{
    std::optional<ClientValue> value;
    QObject call;
    m_source->client().get(*Key::fromBytes(key), {}, &call, [&](const ClientResult<ClientValue>& answer) {
        if (answer)
            value = *answer;
    });
    if (!QTest::qWaitFor([&] { return value.has_value(); }, patienceMs))
        QTest::qFail("The key cannot be read.", __FILE__, __LINE__);
    return value.value_or(ClientValue());
}

QByteArrayList BulkTest::valuesOf(const QByteArray& key)
{
    QByteArrayList values = liveValuesIn(read(key));
    std::ranges::sort(values);
    return values;
}

int BulkTest::ringctl(const QStringList& arguments)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.setWorkingDirectory(m_folder.path());
    process.start(programPath("ringctl"),
                  arguments + QStringList{u"--url"_s, m_source->client().nodes().first().toString()});
    return process.waitForFinished(patienceMs) ? process.exitCode() : -1;
}

void BulkTest::drop(const QStringList& paths)
{
    QMimeData data;
    data.setUrls(QUrl::fromStringList(paths, QUrl::TolerantMode));
    QDropEvent event({600, 20}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, Qt::ShiftModifier);
    QCoreApplication::sendEvent(m_window->windowHandle(), &event);
    QCOMPARE(event.dropAction(), Qt::CopyAction);
    QCoreApplication::sendPostedEvents();
}

void BulkTest::theQuestionPromisesAnUndoOnlyWithAHistory()
{
    const KeyChoice one = KeyChoice::named(QList<QByteArray>{"cart"});
    const HistoryAnswers without{{u"n1"_s, ClientKeyHistory{u"n1"_s, 0, {}}}};
    const HistoryAnswers with{{u"n2"_s, ClientKeyHistory{u"n2"_s, 16, {}}}};
    const ChosenKeys keys = one.keys.value_or(ChosenKeys());
    QCOMPARE(deleteQuestion(one, keys, without).question, u"Delete cart?"_s);
    QVERIFY(deleteQuestion(one, keys, without).consequence.startsWith(u"This cannot be undone"));
    QVERIFY(deleteQuestion(one, keys, with).consequence.startsWith(u"You can undo"));
    QVERIFY(deleteQuestion(one, keys, with + without).consequence.contains(u"No history is kept on n1"));
    const HistoryAnswers silent{{u"n3"_s, std::unexpected(ClientError())}};
    QVERIFY(deleteQuestion(one, keys, with + silent).consequence.contains(u"not known for n3"));
}

void BulkTest::anExpiredOrLostValueIsNotBroughtBack()
{
    const ClientKeyHistory history{u"n1"_s, 16, {{u"a:1"_s, "v", false, 0, {}, 5}}};
    QCOMPARE(planRevival({"k", {{u"a:1"_s, 9000}}}, history, 2000).values.value(0).ttl.count(), 7);
    QVERIFY(planRevival({"k", {{u"a:1"_s, 9000}}}, history, 9000).outcome == Revival::Expired);
    QVERIFY(planRevival({"k", {{u"a:2"_s, 0}}}, history, 0).outcome == Revival::NotKept);
}

void BulkTest::aDroppedFileIsPreviewedAndImported()
{
    QFile file(m_folder.filePath(u"users.csv"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("city,id,plan\nbroken\n");
    for (int i = 0; i < 1100; ++i)
        file.write("Oslo,user:" + QByteArray::number(i) + ",team\n");
    file.close();
    const QString url = QUrl::fromLocalFile(file.fileName()).toString();
    drop({url, url});
    drop({QUrl::fromLocalFile(m_folder.path()).toString()});
    QVERIFY(!m_window->findChild<ImportPrompt*>());
    drop({url});
    QTRY_COMPARE(label("importCount"), u"0 records"_s);
    QVERIFY(!part<QPushButton>("importNow")->isEnabled()); // three columns are ambiguous
    part<QComboBox>("importKeyColumn")->setCurrentText(u"id"_s);
    part<QComboBox>("importValueColumn")->setCurrentText(u"plan"_s);
    QTRY_COMPARE(label("importCount"), grouped(1100) + u" records · 1 line cannot be read"_s);
    QVERIFY(label("importNotes").endsWith(u"These columns are left out: city."));
    QTRY_VERIFY(part<QPushButton>("importNow")->isEnabled());
    QCOMPARE(part<QTreeWidget>("importRecords")->topLevelItem(0)->text(1), u"team"_s);
    keepScreenshot(*m_window->findChild<ImportPrompt*>(), u"bulk-import"_s);
    QVERIFY(part<QCheckBox>("importCounters")->isVisible()); // the ambiguous file has unfolded the options
    part<QPushButton>("importMore")->click();
    QVERIFY(!part<QCheckBox>("importCounters")->isVisible());
    part<QCheckBox>("importCounters")->setChecked(true); // "team" is no number
    QTRY_VERIFY(label("importCount").startsWith(u"0 records"));
    part<QCheckBox>("importCounters")->setChecked(false);
    QTRY_VERIFY(part<QPushButton>("importNow")->isEnabled());
    part<QPushButton>("importNow")->click();
    QTRY_COMPARE_WITH_TIMEOUT(label("jobWords"), u"Imported %1 keys, 1 failed"_s.arg(grouped(1100)),
                              patienceMs);
    QCOMPARE(valuesOf("user:1099"), QByteArrayList{"team"});
}

void BulkTest::aStrictKeyBecomesOrdinaryOnlyOnRequest()
{
    QFile file(m_folder.filePath(u"locks.jsonl"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(R"({"key": "lock/a", "value": "ann", "strict": true})");
    file.close();
    QTRY_VERIFY(!m_window->findChild<ImportPrompt*>());
    drop({QUrl::fromLocalFile(file.fileName()).toString()});
    QTRY_COMPARE(label("importCount"), u"1 record · 1 will be refused without a strict prefix"_s);
    part<QCheckBox>("importOrdinary")->setChecked(true);
    QCOMPARE(label("importCount"), u"1 record"_s);
    QTRY_VERIFY(part<QPushButton>("importNow")->isEnabled());
    part<QPushButton>("importNow")->click();
    QTRY_COMPARE(label("jobWords"), u"Imported 1 key"_s);
    QCOMPARE(valuesOf("lock/a"), QByteArrayList{"ann"});
}

void BulkTest::anUndoBringsBackExactlyWhatWasDeleted()
{
    QCOMPARE(ringctl({u"put"_s, u"user:1"_s, u"sibling"_s}), 0);
    QCOMPARE(ringctl({u"put"_s, u"user:2"_s, u"brief"_s, u"--replace"_s, u"--ttl=1h"_s}), 0);
    m_window->findChild<BulkActs*>()->askDelete(KeyChoice::withPrefix("user:"));
    QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<DangerPrompt*>(), patienceMs);
    auto* prompt = m_window->findChild<DangerPrompt*>();
    QCOMPARE(prompt->windowTitle(), u"Delete the %1 keys with the prefix “user:”?"_s.arg(grouped(1100)));
    keepScreenshot(*prompt, u"bulk-delete"_s);
    QVERIFY(part<QPlainTextEdit>("keysToDelete")->toPlainText().startsWith(u"user:0\nuser:1\nuser:10\n"));
    prompt->accept();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("undoDelete")->isVisible(), patienceMs);
    keepScreenshot(*m_window, u"bulk-deleted"_s);
    QVERIFY(valuesOf("user:0").isEmpty());
    // A delete that finds nothing keeps the undo of the one before.
    QTRY_VERIFY(!m_window->findChild<DangerPrompt*>());
    m_window->findChild<BulkActs*>()->askDelete(KeyChoice::named(QList<QByteArray>{"user:0"}));
    QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<DangerPrompt*>(), patienceMs);
    m_window->findChild<DangerPrompt*>()->accept();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("undoDelete")->isVisible(), patienceMs);
    QCOMPARE(ringctl({u"put"_s, u"user:3"_s, u"later"_s, u"--replace"_s}), 0);
    QCOMPARE(ringctl({u"put"_s, u"user:4"_s, u"later"_s, u"--quorum=3"_s}), 0);
    QCOMPARE(ringctl({u"delete"_s, u"user:4"_s, u"--quorum=3"_s}), 0);
    m_window->findChild<StatusLine*>()->sayWithUndo(u"Deleted."_s); // the real message may have timed out
    part<QPushButton>("undoDelete")->click();
    QTRY_COMPARE_WITH_TIMEOUT(label("jobWords"),
                              u"Brought back %1 keys, 2 not brought back"_s.arg(grouped(1098)), patienceMs);
    QCOMPARE(valuesOf("user:1"), (QByteArrayList{"sibling", "team"}));
    const auto ttl = read("user:2").siblings.value(0).ttl.count();
    QVERIFY(ttl > 3400 && ttl <= 3602);
    QCOMPARE(valuesOf("user:3"), QByteArrayList{"later"});
    QVERIFY(valuesOf("user:4").isEmpty());
    QVERIFY(!part<QPushButton>("undoDelete")->isVisible());
    QVERIFY(!part<QPushButton>("statusUndo")->isVisible()); // it would take back an earlier write
}

void BulkTest::closingStopsADeleteAfterAQuestion()
{
    auto* acts = m_window->findChild<BulkActs*>();
    QList<QByteArray> keys{"user:0"}; // comes last, after more keys than are deleted at once
    for (int i = 0; i < 2 * KeyRemover::maxInFlight; ++i)
        keys.append("absent:" + QByteArray::number(i));
    acts->askDelete(KeyChoice::named(keys));
    QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<DangerPrompt*>(), patienceMs);
    m_window->findChild<DangerPrompt*>()->accept();
    bool mayClose = false;
    QVERIFY(!qobject_cast<Page*>(acts->parent())->mayClose([&mayClose] { mayClose = true; }));
    m_window->findChildren<DangerPrompt*>().constLast()->accept();
    QTRY_VERIFY_WITH_TIMEOUT(mayClose, patienceMs);
    QVERIFY(label("jobWords").endsWith(u"then cancelled"));
    QCOMPARE(valuesOf("user:0"), QByteArrayList{"team"});
}

void BulkTest::aRuleWritesOnlyWhatItsPreviewShowed()
{
    QCOMPARE(ringctl({u"put"_s, u"cart:a"_s, uR"(["old"])"_s}), 0);
    const QString context = u"--context="_s + QString::fromLatin1(read("cart:a").context);
    for (const QString& value : {uR"(["tea"])"_s, uR"(["old","jam"])"_s}) {
        QCOMPARE(ringctl({u"put"_s, u"cart:a"_s, value, context, u"--quorum=3"_s}), 0);
        QCOMPARE(ringctl({u"put"_s, u"cart:b"_s, value}), 0);
    }
    m_window->openPage(u"conflicts"_s);
    QTRY_VERIFY_WITH_TIMEOUT(label("conflictsSubtitle").startsWith(u"3 keys"), patienceMs);
    part<QListView>("conflictList")->selectAll();
    QCOMPARE(part<QPushButton>("resolveByRule")->text(), u"Resolve 3 keys…"_s);
    keepScreenshot(*m_window, u"bulk-conflicts"_s);
    part<QPushButton>("resolveByRule")->click();
    QTRY_COMPARE_WITH_TIMEOUT(label("ruleSummary"),
                              u"2 keys to resolve · 1 key that the rule cannot decide"_s, patienceMs);
    QCOMPARE(ringctl({u"put"_s, u"cart:b"_s, u"later"_s}), 0);
    part<QPushButton>("applyRule")->click();
    QTRY_VERIFY_WITH_TIMEOUT(label("ruleSummary").startsWith(u"1 key resolved · 1 key changed"), patienceMs);
    keepScreenshot(*m_window->findChild<RuleDialog*>(), u"bulk-rule"_s);
    QCOMPARE(valuesOf("cart:a"), QByteArrayList{R"(["tea","jam"])"});
    QCOMPARE(valuesOf("cart:b").size(), 3);
    m_window->findChild<RuleDialog*>()->reject();
}

void BulkTest::ringctlUndoesADeleteAndResolvesByARule()
{
    QCOMPARE(ringctl({u"delete"_s, u"--prefix=cart:"_s, u"--receipt=r.jsonl"_s, u"-y"_s}), 0);
    QVERIFY(valuesOf("cart:b").isEmpty());
    QCOMPARE(ringctl({u"undo"_s, u"--receipt=users.csv"_s, u"-y"_s}), 2);
    QCOMPARE(ringctl({u"undo"_s, u"--receipt=r.jsonl"_s, u"-y"_s}), 0);
    QCOMPARE(valuesOf("cart:b").size(), 3);
    QCOMPARE(ringctl({u"resolve"_s, u"--rule=union"_s, u"--all"_s, u"-y"_s}), 6);
    QCOMPARE(ringctl({u"put"_s, u"cart:b"_s, u"last"_s}), 0);
    QCOMPARE(ringctl({u"resolve"_s, u"--rule=newest"_s, u"--prefix=cart:"_s, u"-y"_s}), 0);
    QCOMPARE(valuesOf("cart:b"), QByteArrayList{"last"});
    QString writer; // the undo has written one sibling under a condition, so no node is named for that
    for (const ClientSibling& sibling : read("user:1").siblings)
        writer += m_window->session().facts().actors.nameOf(sibling.dot.section(u':', 0, 0)).node;
    QCOMPARE(ringctl({u"resolve"_s, u"--rule=node:"_s + writer, u"user:1"_s, u"-y"_s}), 0);
    QCOMPARE(valuesOf("user:1").size(), 1);
}

void BulkTest::aRunningRedisIsComparedAndImported()
{
    const FakeRedis redis({{"INFO ALL", "+cmdstat_lpush:calls=7\r\n"},
                           {"SCAN 0 MATCH * COUNT 1000", "*2\r\n+0\r\n*3\r\n+login\r\n+jobs\r\n+skin\r\n"},
                           {"TYPE login", "+string\r\n"},
                           {"TYPE jobs", "+list\r\n"},
                           {"STRLEN login", ":3\r\n"},
                           {"PTTL login", ":3600000\r\n"},
                           {"GET login", "$3\r\nada\r\n"},
                           {"TYPE skin", "+string\r\n"},
                           {"STRLEN skin", ":4\r\n"},
                           {"PTTL skin", ":-1\r\n"},
                           {"GET skin", "$4\r\ndark\r\n"}});
    QCOMPARE(ringctl({u"put"_s, u"skin"_s, u"dark"_s}), 0);
    m_window->openPage(u"keys"_s);
    part<QPushButton>("importKeys")->menu()->actions().constLast()->trigger();
    part<QLineEdit>("redisAddress")->setText(u"127.0.0.1:%1/16"_s.arg(redis.port()));
    part<QPushButton>("compareRedis")->click();
    QVERIFY(label("redisProblem").contains(u"0 to 15") && !part<QPushButton>("importRedis")->isEnabled());
    part<QLineEdit>("redisAddress")->setText(u"127.0.0.1:%1"_s.arg(redis.port()));
    part<QPushButton>("compareRedis")->click();
    QTRY_VERIFY_WITH_TIMEOUT(
        part<QPlainTextEdit>("redisDetails")->toPlainText().endsWith(u"jobs: Ringmaster has no lists."),
        patienceMs);
    QVERIFY(part<QPlainTextEdit>("redisDetails")->toPlainText().contains(u"LPUSH (7)"));
    QVERIFY(label("redisCount").startsWith(u"1 key to import · 1 equal · 1 left out"));
    QVERIFY(valuesOf("login").isEmpty());
    keepScreenshot(*part<QPushButton>("importRedis")->window(), u"bulk-redis"_s);
    part<QPushButton>("importRedis")->click();
    QTRY_VERIFY_WITH_TIMEOUT(label("jobWords").startsWith(u"Imported 1 key, 1 equal, 1 left out"),
                             patienceMs);
    QCOMPARE(valuesOf("login"), QByteArrayList{"ada"});
    QVERIFY(read("login").siblings.first().ttl.count() > 3000);
}

QTEST_MAIN(BulkTest)
#include "bulk_test.moc"
