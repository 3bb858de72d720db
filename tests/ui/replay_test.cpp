// SPDX-License-Identifier: GPL-3.0-or-later
// The replay window, by keyboard alone: on a seed of the real simulator, and on what ringctl has recorded of
// real nodes.
#include "nodecore/lab/recording/recording_writer.h"
#include "tests/cluster/chaos_cluster.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/screenshots.h"
#include "ui/replay/lane_painter.h"
#include "ui/replay/replay_picture.h"
#include "ui/replay/replay_window.h"
#include "ui/replay/run_scrubber.h"
#include "ui/shell/clusters_window.h"
#include "ui/shell/main_window.h"

#include <QAbstractItemView>
#include <QLabel>
#include <QLineEdit>
#include <QScopeGuard>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString programs = programFolder();

// The first seed that catches AckBeforeCommit by rule 7; 0 if there is none. Seeds change with the scenarios.
quint64 failingSeed()
{
    const RingctlResult run = runProgram(programs + u"/ringsim_mutants"_s,
                                         u"--mutant AckBeforeCommit --jobs 1"_s.split(u' '), {}, {});
    return QRegularExpression(u"FAILED seed (\\d+): rule 7"_s)
        .match(QString::fromUtf8(run.output))
        .captured(1)
        .toULongLong();
}

bool activate(QWidget& window)
{
    window.show();
    window.activateWindow();
    return QTest::qWaitForWindowActive(&window, patienceMs);
}

} // namespace

class ReplayTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_window.reset(); }

    void theSeedOfAMutantIsSteppedToItsObjection();
    void playingStopsAtTheObjection();
    void aKeyIsTypedAndThePlaceIsKept();
    void aRecordingOfRealNodesWithAKillOpensWithoutThem();
    void whatCannotBePlayedIsExplained();
    void aFileThatIsCutShortSaysSo();
    void bothOtherWindowsOfferToOpenARecording();
    void theProgramChecksItsArgumentsAndMakesAPicture();

private:
    // Returns the reason of a failure; empty if the run is shown.
    QString open(const ReplaySubject& subject);
    QString write(const QByteArray& bytes);
    void recordAKill(const QString& path);
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(m_window->focusWidget(), key, modifiers);
    }
    QString text(const char* label) const
    {
        return m_window->findChild<QLabel*>(QString::fromLatin1(label))->text();
    }
    QString stateRow(const QString& beginning) const;
    Playback& playback() const { return *m_window->playback(); }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<ReplayWindow> m_window;
};

void ReplayTest::init()
{
    m_window = std::make_unique<ReplayWindow>(m_theme, programs);
    QVERIFY(activate(*m_window));
}

QString ReplayTest::open(const ReplaySubject& subject)
{
    const QSignalSpy failed(m_window.get(), &ReplayWindow::failed);
    m_window->open(subject);
    if (!QTest::qWaitFor([&] { return m_window->playback() || !failed.isEmpty(); }, patienceMs))
        return u"no answer in time"_s;
    return failed.isEmpty() ? QString() : text("replayNotice");
}

QString ReplayTest::write(const QByteArray& bytes)
{
    QFile file(m_folder.filePath(u"written.jsonl"_s));
    return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName() : QString();
}

QString ReplayTest::stateRow(const QString& beginning) const
{
    const QAbstractItemModel* rows = m_window->findChild<QAbstractItemView*>(u"replayState"_s)->model();
    return rows->match(rows->index(0, 0), Qt::DisplayRole, beginning).value(0).data().toString();
}

void ReplayTest::theSeedOfAMutantIsSteppedToItsObjection()
{
    QCOMPARE(open(SimulatedSeed{failingSeed(), u"AckBeforeCommit"_s}), QString());
    QCOMPARE(playback().step(), 0);
    QVERIFY(text("objectionRule").contains(u"it has W durable copies"_s));
    while (!playback().current()->as<recording::Objection>()) {
        const int before = playback().step();
        press(Qt::Key_Right);
        QCOMPARE(playback().step(), before + 1);
    }
    const recording::Event objection = *playback().current();
    QVERIFY(text("replaySentence").contains(u"Rule 7 is broken"_s));

    // The step before is the acknowledgement, and the window shows that its node has not stored the write.
    press(Qt::Key_Left);
    const recording::Event answer = *playback().current();
    QVERIFY(answer.as<recording::Answer>());
    QVERIFY(objection.as<recording::Objection>()->requests.contains(answer.as<recording::Answer>()->id));
    const QRegularExpression dot(uR"(\((n\d+)′*:\d+\))"_s);
    bool isMissingWhereMinted = false;
    for (const QRegularExpressionMatch& each : dot.globalMatch(answer.text))
        isMissingWhereMinted |= !stateRow(each.captured(1)).contains(each.captured());
    QVERIFY2(isMissingWhereMinted, qPrintable(answer.text));
    QVERIFY(!m_window->findChild<ReplayPicture*>()->primaries().isEmpty());

    press(Qt::Key_Home);
    press(Qt::Key_J);
    QVERIFY(*playback().current() == objection);
    QCOMPARE(m_window->findChild<QLineEdit*>()->text(), objection.keys.first());
    keepScreenshot(*m_window, u"replay-objection"_s);
    press(Qt::Key_R);
    QVERIFY(playback().current()->as<recording::Request>());
    QCOMPARE(requestOf(*playback().current()), requestOf(answer));
    m_window->resize(920, 600);
    QTRY_VERIFY(m_window->centralWidget()->minimumSizeHint().boundedTo({920, 600}) ==
                m_window->centralWidget()->minimumSizeHint());
}

void ReplayTest::playingStopsAtTheObjection()
{
    QCOMPARE(open(SimulatedSeed{failingSeed(), u"AckBeforeCommit"_s}), QString());
    press(Qt::Key_Minus);
    QCOMPARE(playback().stepsPerSecond(), 2);
    for (int i = 0; i < 12; ++i)
        press(Qt::Key_Plus);
    QCOMPARE(playback().stepsPerSecond(), 1024);
    press(Qt::Key_Space);
    QVERIFY(playback().isPlaying());
    QTRY_VERIFY_WITH_TIMEOUT(!playback().isPlaying(), patienceMs);
    QCOMPARE(playback().index(), playback().run().objections().front());
}

void ReplayTest::aKeyIsTypedAndThePlaceIsKept()
{
    const auto message = [](recording::Time sent, recording::Time at, const QString& key) {
        return recording::Event{at, recording::Message{u"n2"_s, sent}, u"n1"_s, {key}};
    };
    QCOMPARE(open(write(recording::fileOf({.events = {{1ms, recording::Request{1}, u"n1"_s, {u"k1"_s}},
                                                      message(1ms, 2ms, u"k1"_s),
                                                      {.at = 3ms, .isBackground = true},
                                                      message(4ms, 5ms, u"k12"_s),
                                                      {9ms, recording::Fault{1}}}}))),
             QString());
    QCOMPARE(departureOf(playback(), 1), 0.0);
    QCOMPARE(departureOf(playback(), 2), 1.5);
    press(Qt::Key_Down);
    press(Qt::Key_Down);
    QCOMPARE(playback().index(), 3);
    press(Qt::Key_B);
    QCOMPARE(playback().stepCount(), 5);
    press(Qt::Key_B);
    press(Qt::Key_F, Qt::ControlModifier);
    QTest::keyClicks(m_window->focusWidget(), u"k12"_s);
    QCOMPARE(playback().stepCount(), 2);
    QCOMPARE(playback().index(), 3);
    QTest::keyClicks(m_window->focusWidget(), u"3"_s);
    QCOMPARE(text("replayCount"), u"The run has no such key"_s);
    press(Qt::Key_Escape);
    press(Qt::Key_Left);
    press(Qt::Key_K);
    QCOMPARE(playback().filter().key, u"k1"_s);
    press(Qt::Key_Right, Qt::ShiftModifier);
    QCOMPARE(playback().index(), 4);

    auto* scrubber = m_window->findChild<RunScrubber*>();
    QTest::mouseClick(scrubber, Qt::LeftButton, {}, QPoint(qRound(scrubber->xOf(3ms)), 10));
    QCOMPARE(playback().index(), 1);
}

void ReplayTest::recordAKill(const QString& path)
{
    ChaosCluster cluster(3);
    QVERIFY(cluster.start());
    QProcess recorder;
    recorder.start(programs + u"/ringctl"_s,
                   {u"record"_s, path, u"--seconds"_s, u"600"_s, u"--url"_s, cluster.url(2).toString()});
    QByteArray said;
    QTRY_VERIFY_WITH_TIMEOUT((said += recorder.readAllStandardError()).contains("Recording 3 nodes"),
                             patienceMs);
    QCOMPARE(cluster.ctl({u"put"_s, u"secret-key"_s, u"secret-value"_s}).exitCode, 0);
    ::kill(static_cast<pid_t>(cluster.node(2)->pid()), SIGKILL); // the only node that the recorder was given
    QTRY_COMPARE_WITH_TIMEOUT(cluster.member(u"n3"_s).value("reachable"_L1), QJsonValue(false), patienceMs);
    QCOMPARE(cluster.ctl({u"put"_s, u"secret-key"_s, u"secret-value"_s}).exitCode, 0);
    const auto traces = [&cluster] {
        return QJsonDocument(cluster.json(0, u"/api/v1/traces?since_us=0&limit=1"_s)).toJson();
    };
    QTRY_VERIFY_WITH_TIMEOUT(traces().contains("hint_kept"), patienceMs);
    ::kill(static_cast<pid_t>(recorder.processId()), SIGINT);
    QTRY_COMPARE_WITH_TIMEOUT(recorder.state(), QProcess::NotRunning, patienceMs);
    QCOMPARE(recorder.exitCode(), 0);
    QVERIFY(recorder.readAllStandardOutput().startsWith("Recorded 2 requests"));
}

void ReplayTest::aRecordingOfRealNodesWithAKillOpensWithoutThem()
{
    QFile file(m_folder.filePath(u"kill.jsonl"_s));
    recordAKill(file.fileName());
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(!file.readAll().contains("secret"));
    QCOMPARE(open(file.fileName()), QString());
    QCOMPARE(playback().run().nodes(), (QStringList{u"n1"_s, u"n2"_s, u"n3"_s}));
    QVERIFY(text("replayRemarks").contains(u"Each node has its own clock"_s));
    QStringList sentences;
    while (playback().step() < playback().stepCount() - 1) {
        press(Qt::Key_Right);
        sentences.append(text("replaySentence").section(u", "_s, 1));
    }
    const auto placeOf = [&sentences](const QString& pattern, qsizetype from = 0) {
        return sentences.indexOf(QRegularExpression(pattern), from);
    };
    const qsizetype death = sentences.lastIndexOf(u"n3: Does not answer"_s);
    const qsizetype write = placeOf(u"n1 → n[23]: write key-1"_s);
    QVERIFY2(write >= 0 && write < death, qPrintable(sentences.join(u'\n')));
    QVERIFY2(placeOf(u"n[12]: key-1: keeps a hint for n3"_s, write) > 0, qPrintable(sentences.join(u'\n')));
    QVERIFY(placeOf(u"n1 → client: op 2, put key-1: answered .*"_s) > 0);
    QCOMPARE(stateRow(u"n3"_s), u"n3 Does not answer"_s);
    QCOMPARE(m_window->findChild<ReplayPicture*>()->picture().headline, u"2/3 up"_s);
    keepScreenshot(*m_window, u"replay-kill"_s);
}

void ReplayTest::whatCannotBePlayedIsExplained()
{
    QVERIFY(open(m_folder.path()).contains(u"not a regular file"_s));
    QVERIFY(open(m_folder.filePath(u"none"_s)).contains(u"cannot be opened"_s));
    QVERIFY(open(write(recording::fileOf({}) + "more\n")).contains(u"Line 3"_s));
    QVERIFY(open(SimulatedSeed{1, u"Nobody"_s}).contains(u"There is no mutant \"Nobody\""_s));
    const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
    qputenv("PATH", m_folder.path().toLocal8Bit());
    m_window = std::make_unique<ReplayWindow>(m_theme, m_folder.path());
    QVERIFY(open(SimulatedSeed{1}).contains(u"the program ringsim is neither in"_s));
}

void ReplayTest::aFileThatIsCutShortSaysSo()
{
    QCOMPARE(open(write(recording::fileOf({}).chopped(5))), QString());
    QVERIFY(m_window->findChild<QLabel*>(u"replayCutShort"_s)->isVisible());
    for (const Qt::Key key : {Qt::Key_Right, Qt::Key_End, Qt::Key_J, Qt::Key_K, Qt::Key_Space, Qt::Key_B})
        press(key);
    QVERIFY(!m_window->grab().isNull());
    QCOMPARE(text("replaySentence"), u"The recording has no events."_s);
}

void ReplayTest::bothOtherWindowsOfferToOpenARecording()
{
    const auto asksOnce = [](auto& window) {
        const QSignalSpy asked(&window, &std::decay_t<decltype(window)>::recordingAsked);
        if (activate(window))
            QTest::keyClick(&window, Qt::Key_O, Qt::ControlModifier | Qt::ShiftModifier);
        return asked.size() == 1;
    };
    ClustersWindow start(m_theme);
    QVERIFY(asksOnce(start));
    FakeSource source;
    MainWindow cluster(source, m_theme);
    QVERIFY(asksOnce(cluster));
}

void ReplayTest::theProgramChecksItsArgumentsAndMakesAPicture()
{
    const auto run = [](const QStringList& arguments) {
        return runProgram(programs + u"/ringmaster"_s, arguments, {}, {});
    };
    for (const char* wrong : {"--mutant ReuseActor", "--replay no-such-file", "--replay 1 --nodes 3",
                              "--screenshot replay a.png"})
        QCOMPARE(run(QString::fromLatin1(wrong).split(u' ')).exitCode, 2);
    const QString picture = m_folder.filePath(u"seed.png"_s);
    QCOMPARE(run({u"--replay"_s, u"1"_s, u"--screenshot"_s, u"replay"_s, picture}).exitCode, 0);
    QCOMPARE(QImage(picture).size(), QSize(1440, 900));
}

QTEST_MAIN(ReplayTest)
#include "replay_test.moc"
