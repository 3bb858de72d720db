// SPDX-License-Identifier: GPL-3.0-or-later
// The window on a cluster of real ringnode processes, used as a person would use it.
#include "nodecore/admin/launch/local/local_cluster.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/forms/sibling_list.h"
#include "ui/widgets/nodes/node_list_model.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QAction>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPlainTextEdit>
#include <QProcess>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

namespace {

LocalClusterSpec specIn(const QString& folder)
{
    LocalClusterSpec spec;
    spec.folder = folder;
    spec.cluster = QStringLiteral("demo");
    spec.nodes = 3;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    return spec;
}

} // namespace

class WindowTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void threeNodesComeUpAndEveryKeyCanBeReadAndWritten();
    void aWriteIsTypedAndClickedAndShowsItsRow();
    void aReadShowsTheSameRow();
    void aSecondWriteWithoutAClockMakesASibling();
    void aWriteWithAllClocksLeavesOneValue();
    void aKilledNodeIsSaidInTheListAndOnTheRing();
    void theLogOfANodeIsShown();
    void anAttachedSourceFollowsTheSameCluster();
    void anAttachedWindowFollowsTheLogs();
    void theKilledNodeStartsAgain();
    void aPausedNodeIsOwedHintsUntilItGoesOn();
    void anUnknownOptionEndsWithTwo();
    void aWrongBasePortEndsWithTwo();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    void press(const char* name) { QTest::mouseClick(part<QPushButton>(name), Qt::LeftButton); }
    void type(const char* field, const QString& text);
    void write(const QString& key, const QString& value);
    QStringList read(const QString& key);
    QStringList rowsShown(const char* list) const;
    QString nodeWords(const char* name) const;
    bool misses(const char* observer, const char* member);
    void shoot(const QString& name) { keepScreenshots(*m_window, *m_theme, name); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void WindowTest::initTestCase()
{
    if (!QFileInfo(programPath("ringnode")).isExecutable())
        QSKIP("ringnode is not built");
    m_folder = std::make_unique<QTemporaryDir>();
    QVERIFY(m_folder->isValid());
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_source = std::make_unique<LocalSource>(specIn(m_folder->filePath(QStringLiteral("cluster"))));
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
}

// Whatever failed before, no process is left behind.
void WindowTest::cleanupTestCase()
{
    if (!m_source)
        return;
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

void WindowTest::type(const char* field, const QString& text)
{
    auto* widget = part<QWidget>(field);
    widget->setFocus();
    if (auto* line = qobject_cast<QLineEdit*>(widget))
        line->clear();
    else
        qobject_cast<QPlainTextEdit*>(widget)->clear();
    QTest::keyClicks(widget, text);
}

void WindowTest::write(const QString& key, const QString& value)
{
    press("writeTab");
    type("writeKey", key);
    type("writeValue", value);
    press("writeData");
}

QStringList WindowTest::read(const QString& key)
{
    press("readTab");
    type("readKey", key);
    press("getData");
    if (!QTest::qWaitFor([&] { return !rowsShown("readSiblings").isEmpty(); }, patienceMs))
        return {};
    return rowsShown("readSiblings");
}

QStringList WindowTest::rowsShown(const char* list) const
{
    return part<SiblingList>(list)->texts();
}

QString WindowTest::nodeWords(const char* name) const
{
    const auto* nodes = m_window->findChild<NodeListModel*>();
    return nodes->indexOf(QString::fromLatin1(name)).data(Qt::AccessibleTextRole).toString();
}

bool WindowTest::misses(const char* observer, const char* member)
{
    QObject context;
    std::optional<ClusterSnapshot> view;
    askForMembers(
        m_source->clientOf(QString::fromLatin1(observer)), &context,
        [&](const ClientResult<ClusterSnapshot>& answer) { view = answer.value_or(ClusterSnapshot()); });
    if (!QTest::qWaitFor([&] { return view.has_value(); }, patienceMs))
        return false;
    const MemberSnapshot* found = findMember(view->members, QString::fromLatin1(member));
    return found != nullptr && !found->reachable;
}

void WindowTest::threeNodesComeUpAndEveryKeyCanBeReadAndWritten()
{
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(
        part<QLabel>("statusWords")
            ->toolTip()
            .contains(QStringLiteral("3 of 3 nodes up. Every key can be read and written.")),
        patienceMs);
    for (const char* name : {"n1", "n2", "n3"})
        QTRY_VERIFY_WITH_TIMEOUT(nodeWords(name).contains(QStringLiteral("Up")), patienceMs);
    QTRY_VERIFY(m_window->findChild<RingWidget*>(QStringLiteral("livePicture"))->isVisible());
    shoot(QStringLiteral("fresh"));
}

void WindowTest::aWriteIsTypedAndClickedAndShowsItsRow()
{
    write(QStringLiteral("cart:4711"), QStringLiteral("{\"milk\":1,\"tea\":2}"));
    QTRY_COMPARE_WITH_TIMEOUT(rowsShown("writeSiblings").size(), 1, patienceMs);
    QVERIFY(rowsShown("writeSiblings").first().contains(QStringLiteral(R"(:1 {"milk":1,"tea":2})")));
    QVERIFY(part<QLabel>("outcome")->text().contains(
        QRegularExpression(QStringLiteral("W 2( of 2|, 3 answers)"))));
    QTRY_COMPARE(part<QLabel>("inspectedKey")->text(), QStringLiteral("cart:4711"));
    QTRY_VERIFY(m_window->findChild<RingWidget*>(QStringLiteral("livePicture"))->marks().key);
}

void WindowTest::aReadShowsTheSameRow()
{
    const QStringList rows = read(QStringLiteral("cart:4711"));
    QCOMPARE(rows.size(), 1);
    QCOMPARE(rows, rowsShown("writeSiblings"));
}

void WindowTest::aSecondWriteWithoutAClockMakesASibling()
{
    QVERIFY(!part<QLineEdit>("vectorClock")->text().isEmpty());
    press("writeTab");
    type("writeValue", QStringLiteral("{\"milk\":1,\"jam\":1}"));
    part<QLineEdit>("vectorClock")->clear();
    press("writeData");
    QTRY_COMPARE_WITH_TIMEOUT(rowsShown("writeSiblings").size(), 2, patienceMs);
    QCOMPARE(read(QStringLiteral("cart:4711")).size(), 2);
    shoot(QStringLiteral("key"));
}

void WindowTest::aWriteWithAllClocksLeavesOneValue()
{
    part<SiblingList>("readSiblings")
        ->parentWidget()
        ->findChild<QPushButton*>(QStringLiteral("outcomeDetails"))
        ->click();
    auto* all = part<SiblingList>("readSiblings")->findChild<QPushButton*>(QStringLiteral("useAllClocks"));
    QVERIFY(all);
    QTest::mouseClick(all, Qt::LeftButton);
    QVERIFY(!part<QLineEdit>("vectorClock")->text().isEmpty());
    type("writeValue", QStringLiteral("{\"milk\":1,\"tea\":2,\"jam\":1}"));
    press("writeData");
    QTRY_COMPARE_WITH_TIMEOUT(rowsShown("writeSiblings").size(), 1, patienceMs);
    QTRY_COMPARE(part<QLabel>("writeEffect")->text(), QStringLiteral("Keeps the value."));
}

void WindowTest::aKilledNodeIsSaidInTheListAndOnTheRing()
{
    m_window->session().select(SelectedNode{QStringLiteral("n3")});
    press("killNodeButton");
    QTRY_VERIFY_WITH_TIMEOUT(nodeWords("n3").contains(QStringLiteral("Down")), patienceMs);
    const auto* ring = m_window->findChild<RingWidget*>(QStringLiteral("livePicture"));
    QTRY_VERIFY_WITH_TIMEOUT(ring->picture().members.value(2).down, patienceMs);
    QTRY_VERIFY(ring->accessibleDescription().contains(QStringLiteral("n3 is down")));
    QTRY_VERIFY(part<QLabel>("statusWords")->toolTip().contains(QStringLiteral("2 of 3 nodes up.")));
    QVERIFY(!read(QStringLiteral("cart:4711")).isEmpty());
    press("writeTab");
    type("writeValue", QStringLiteral("{\"milk\":1,\"jam\":1}"));
    press("writeWithoutClock");
    QTRY_COMPARE_WITH_TIMEOUT(rowsShown("writeSiblings").size(), 2, patienceMs);
    QCOMPARE(read(QStringLiteral("cart:4711")).size(), 2);
    QTRY_VERIFY_WITH_TIMEOUT(
        nodeWords("n3").contains(QRegularExpression(QStringLiteral("Down ([2-9]|\\d\\d) s"))), patienceMs);
    shoot(QStringLiteral("down"));
}

void WindowTest::theLogOfANodeIsShown()
{
    QTest::keyClick(m_window.get(), Qt::Key_9, Qt::ControlModifier);
    const QAbstractItemModel* log = part<QListView>("logList")->model();
    const auto rowsWith = [&](const QString& text) {
        return log->match(log->index(0, 0), Qt::DisplayRole, text, -1, Qt::MatchContains).size();
    };
    QTRY_VERIFY_WITH_TIMEOUT(rowsWith(QStringLiteral("serving")) >= 3, patienceMs);
    QTRY_VERIFY(part<QLabel>("logProblem")->text().startsWith(QStringLiteral("n3 was killed")));
    shoot(QStringLiteral("log"));
    press("logLevel2");
    QCOMPARE(rowsWith(QStringLiteral("serving")), 0);
    QTest::keyClicks(part<QLineEdit>("logFind"), QStringLiteral("fault injection"));
    part<QListView>("logList")->setCurrentIndex(log->index(0, 0));
    part<QLineEdit>("logFind")->clear();
    QVERIFY(part<QPlainTextEdit>("logLine")->toPlainText().contains(QStringLiteral("FAULT INJECTION")));
    press("logLevel0");
    QVERIFY(part<QPlainTextEdit>("logLine")->toPlainText().contains(QStringLiteral("FAULT INJECTION")));
    shoot(QStringLiteral("log-found"));
    QTest::keyClick(m_window.get(), Qt::Key_1, Qt::ControlModifier);
    QTRY_VERIFY(m_window->findChild<RingWidget*>(QStringLiteral("livePicture"))->isVisible());
}

void WindowTest::anAttachedSourceFollowsTheSameCluster()
{
    RemoteSource remote(QUrl(QStringLiteral("http://") + m_source->processes().first().httpAddress));
    remote.start();
    QTRY_COMPARE_WITH_TIMEOUT(remote.phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_COMPARE(remote.snapshot().members.size(), 3);
    QVERIFY(!remote.managesProcesses());
}

void WindowTest::anAttachedWindowFollowsTheLogs()
{
    RemoteSource remote(QUrl(QStringLiteral("http://") + m_source->processes().first().httpAddress));
    MainWindow window(remote, *m_theme);
    window.show();
    window.openPage(QStringLiteral("logs"));
    const QAbstractItemModel* log = window.findChild<QListView*>(QStringLiteral("logList"))->model();
    const auto starts = [&] {
        return log->match(log->index(0, 0), Qt::DisplayRole, QStringLiteral("listening"), -1).size();
    };
    QTRY_COMPARE_WITH_TIMEOUT(starts(), 2, patienceMs);
    const auto* problem = window.findChild<QLabel*>(QStringLiteral("logProblem"));
    QTRY_VERIFY_WITH_TIMEOUT(problem->text().startsWith(QStringLiteral("n3 is down.")), patienceMs);
    keepScreenshot(window, QStringLiteral("log-attached"));
    m_source->act(QStringLiteral("n2"), NodeAct::Restart);
    QTRY_COMPARE_WITH_TIMEOUT(starts(), 3, patienceMs);
}

void WindowTest::theKilledNodeStartsAgain()
{
    m_window->session().select(SelectedNode{QStringLiteral("n3")});
    QTRY_COMPARE(part<QPushButton>("restartNodeButton")->text(), QStringLiteral("Start"));
    press("restartNodeButton");
    for (const char* node : {"n2", "n3"}) // n2 has just been restarted, too
        QTRY_VERIFY_WITH_TIMEOUT(nodeWords(node).contains(QStringLiteral("Up")), patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(
        part<QLabel>("statusWords")->toolTip().contains(QStringLiteral("3 of 3 nodes up.")), patienceMs);
}

void WindowTest::aPausedNodeIsOwedHintsUntilItGoesOn()
{
    auto* pause = part<QAction>("pauseNode");
    pause->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(nodeWords("n3").contains(QStringLiteral("Paused")), patienceMs);
    // Until the other nodes notice the pause, they may forward the write to n3.
    QTRY_VERIFY_WITH_TIMEOUT(misses("n1", "n3") && misses("n2", "n3"), patienceMs);
    write(QStringLiteral("cart:4712"), QStringLiteral("tea"));
    // The hint from the time when n3 was down may still be there.
    QTRY_VERIFY(nodeWords("n3").contains(QRegularExpression(QStringLiteral("(1 hint|2 hints) for n3$"))));
    shoot(QStringLiteral("paused"));
    m_window->session().select(SelectedNode{QStringLiteral("n3")}); // the write has selected its key
    QTRY_COMPARE(pause->text(), QStringLiteral("Resume"));
    pause->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(nodeWords("n3").contains(QStringLiteral("Up")), patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!nodeWords("n3").contains(QStringLiteral("hint")), patienceMs);
}

void WindowTest::anUnknownOptionEndsWithTwo()
{
    QProcess program;
    program.start(programPath("ringmaster"), {QStringLiteral("--frobnicate")});
    QVERIFY(program.waitForFinished(patienceMs));
    QCOMPARE(program.exitCode(), 2);
    QVERIFY(program.readAllStandardError().contains("frobnicate"));
}

void WindowTest::aWrongBasePortEndsWithTwo()
{
    for (const char* port : {"-1", "65001", "many"}) {
        QProcess program;
        program.start(programPath("ringmaster"), {QStringLiteral("--base-port"), QLatin1String(port)});
        QVERIFY(program.waitForFinished(patienceMs));
        QCOMPARE(program.exitCode(), 2);
        QVERIFY(program.readAllStandardError().contains("0 to 65000"));
    }
}

QTEST_MAIN(WindowTest)
#include "window_test.moc"
