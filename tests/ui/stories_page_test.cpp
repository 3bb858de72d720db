// SPDX-License-Identifier: GPL-3.0-or-later
// The Stories page by keyboard alone, and the scenarios of the Faults page, on real ringnode processes.
#include "nodecore/lab/scenario/stories.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/stories/own_stories.h"
#include "ui/pages/stories/script_editor.h"
#include "ui/pages/stories/script_text.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/slides/slide_view.h"

#include <QApplication>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QListWidget>
#include <QPushButton>
#include <QRadioButton>
#include <QTemporaryDir>
#include <QTextBlock>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class StoriesPageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void everyStoryHasItsPictures();
    void aStoryIsSteppedAndPlayed();
    void aStoryIsRepeatedUntilItIsStopped();
    void aFileIsOpenedAndItsFalseCheckIsShown();
    void aCopyIsEditedAndSaved();
    void anUnsavedScriptIsNotDroppedUnasked();
    void ownStoriesAreListedWithTheDraftOfAWindowThatHasEnded();
    void aProductionClusterIsNotTouched();
    void faultsAreRecordedAndPlayedAgain();
    void theWindowHealsBeforeItCloses();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {}, int times = 1);
    // Presses Tab until the widget has the focus.
    bool tabTo(const char* name);
    bool press(const char* name);
    bool showGallery();
    bool chooseStory(const QString& title);
    bool chooseFile(const QString& path);
    // Presses a button of the question about unsaved changes.
    bool answer(const char* button);
    ScriptText* script() const { return part<ScriptText>("scriptText"); }
    bool statusBecomes(const QString& beginning, const char* label = "storyStatus");
    QString status() const { return part<QLabel>("storyStatus")->text(); }
    // What the nodes in the picture hold, as "old,old,old,".
    QByteArray held() const;
    SlideDeck& deck() const { return part<SlideView>("storyPicture")->deck(); }
    QByteArray ask(const QStringList& command) const;
    void shoot(const QString& name);

    QTemporaryDir m_folder;
    std::unique_ptr<LocalSource> m_source;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<MainWindow> m_window;
};

void StoriesPageTest::initTestCase()
{
    qputenv("PATH", QFile::encodeName(programFolder()) + ':' + qgetenv("PATH")); // for the page's own cluster
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_folder.filePath(u"data"_s)));
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(m_window->session().facts().availability.membersUp, spec.nodes, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(std::ssize(m_window->session().facts().ring.hashRing().nodes()), spec.nodes,
                              patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(m_window->session().facts().availability.isWhole(), patienceMs);
}

void StoriesPageTest::cleanupTestCase()
{
    m_window.reset();
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
}

void StoriesPageTest::key(Qt::Key key, Qt::KeyboardModifiers modifiers, int times)
{
    for (int i = 0; i < times; ++i)
        QTest::keyClick(m_window->focusWidget() ? m_window->focusWidget() : m_window.get(), key, modifiers);
}

bool StoriesPageTest::tabTo(const char* name)
{
    for (int i = 0; i < 100 && !part<QWidget>(name)->hasFocus(); ++i)
        key(Qt::Key_Tab);
    return part<QWidget>(name)->hasFocus();
}

bool StoriesPageTest::press(const char* name)
{
    const bool isReached = tabTo(name);
    if (isReached)
        key(Qt::Key_Space);
    return isReached;
}

bool StoriesPageTest::chooseStory(const QString& title)
{
    if (!showGallery() || !tabTo("storyList"))
        return false;
    const auto isChosen = [&] {
        return part<QListView>("storyList")->currentIndex().data().toString().startsWith(title);
    };
    key(Qt::Key_Home);
    for (int i = 0; i < 20 && !isChosen(); ++i)
        key(Qt::Key_Right);
    key(Qt::Key_Return);
    return isChosen() && part<QWidget>("storyPicture")->isVisible();
}

bool StoriesPageTest::showGallery()
{
    return part<QWidget>("storyList")->isVisible() || press("allStories");
}

bool StoriesPageTest::chooseFile(const QString& path)
{
    const QPointer<QFileDialog> dialog = m_window->findChild<QFileDialog*>();
    if (!dialog || !QTest::qWaitForWindowActive(dialog))
        return false;
    auto* name = dialog->findChild<QLineEdit*>(u"fileNameEdit"_s);
    name->setText(path); // typing would open the popup of Qt's completer, which takes the keys
    QTest::keyClick(name, Qt::Key_Return);
    const bool isClosed = QTest::qWaitFor([&] { return !dialog; }, patienceMs);
    if (part<QDialog>("unsavedPrompt"))
        return isClosed;
    m_window->activateWindow();
    return isClosed && QTest::qWaitForWindowActive(m_window.get());
}

bool StoriesPageTest::answer(const char* button)
{
    const QPointer<QDialog> prompt = part<QDialog>("unsavedPrompt");
    if (!prompt)
        return false;
    QTest::mouseClick(prompt->findChild<QPushButton*>(QLatin1String(button)), Qt::LeftButton);
    const bool isClosed = QTest::qWaitFor([&] { return !prompt; }, patienceMs);
    m_window->activateWindow();
    return isClosed && QTest::qWaitForWindowActive(m_window.get());
}

bool StoriesPageTest::statusBecomes(const QString& beginning, const char* label)
{
    const QLabel* shown = part<QLabel>(label);
    const bool isReached = QTest::qWaitFor([&] { return shown->text().startsWith(beginning); }, patienceMs);
    if (!isReached)
        qWarning() << "the status is" << shown->text();
    return isReached;
}

QByteArray StoriesPageTest::held() const
{
    QByteArrayList values;
    const Slide& slide = deck().current();
    for (const ShownNode& node : slide.scene.nodes)
        values.append(
            node.isRunning()
                ? slide.holdings.value(node.name).value(0).values.value(0).section(u" ("_s, 0, 0).toUtf8()
                : QByteArray());
    return values.join(',');
}

QByteArray StoriesPageTest::ask(const QStringList& command) const
{
    return ringctl(command, {}, m_source->client().nodes().first().toString()).output;
}

void StoriesPageTest::shoot(const QString& name)
{
    if (qEnvironmentVariableIsEmpty("RINGMASTER_SCREENSHOTS"))
        return;
    m_window->resize(920, 600);
    keepScreenshot(*m_window, name + u"-920"_s);
    m_window->resize(1440, 900);
    keepScreenshot(*m_window, name + u"-1440"_s);
}

// If this fails for a new story, run packaging/story-pictures.
void StoriesPageTest::everyStoryHasItsPictures()
{
    for (const scenario::Story& story : scenario::stories()) {
        for (const QString& theme : {u"light"_s, u"dark"_s})
            QVERIFY2(!QImage(u":/ringmaster/story_pictures/%1-%2.png"_s.arg(story.name, theme)).isNull(),
                     qPrintable(story.name));
    }
}

void StoriesPageTest::aStoryIsSteppedAndPlayed()
{
    key(Qt::Key_F1);
    QTRY_VERIFY(part<QListView>("storyList")->hasFocus());
    shoot(u"stories-gallery"_s);
    QVERIFY(chooseStory(u"A stale read"_s));
    QVERIFY(part<QRadioButton>("onOpenCluster")->isChecked());
    shoot(u"stories-idle"_s);
    key(Qt::Key_F10, {}, 3);
    QVERIFY(statusBecomes(u"Next: step 4 of 5 · 3 checks held"_s));
    QVERIFY(tabTo("storyPicture"));
    key(Qt::Key_End);
    QCOMPARE(held(), QByteArray("new,new,old"));
    QVERIFY(ask({u"fault"_s, u"show"_s}).contains("are lost"));
    shoot(u"stories-stale"_s);
    QVERIFY(!part<QListView>("storySteps")->isVisible());
    QVERIFY(press("showScript"));
    QCOMPARE(part<QListView>("storySteps")->currentIndex().row(), 2); // the step that the picture shows
    QVERIFY(tabTo("storySteps"));
    key(Qt::Key_Home);
    QCOMPARE(held(), QByteArray("old,old,old")); // at the end of the first step
    QVERIFY(tabTo("storySpeed0"));
    key(Qt::Key_Right, {}, 2);
    key(Qt::Key_Space);
    QVERIFY(part<QPushButton>("storySpeed2")->isChecked());
    key(Qt::Key_F5);
    QVERIFY(statusBecomes(u"Passed: 6 checks held. Everything is cleaned up."_s));
    QTRY_COMPARE_WITH_TIMEOUT(held(), QByteArray("new,new,new"), patienceMs);
    QVERIFY(!ask({u"fault"_s, u"show"_s}).contains("are lost"));
}

void StoriesPageTest::aStoryIsRepeatedUntilItIsStopped()
{
    QVERIFY(chooseStory(u"Failover"_s));
    QTRY_VERIFY_WITH_TIMEOUT(part<QRadioButton>("onOpenCluster")->isChecked(), patienceMs);
    QVERIFY(press("repeatStory"));
    QVERIFY(press("playStory"));
    QTRY_VERIFY2_WITH_TIMEOUT(status().startsWith(u"Run "_s), qPrintable(status()), 3 * patienceMs);
    QTRY_VERIFY2_WITH_TIMEOUT(held().startsWith(",milk"), held().constData(),
                              3 * patienceMs); // a node is dead
    key(Qt::Key_F5, Qt::ShiftModifier);
    QTRY_VERIFY_WITH_TIMEOUT(status().endsWith(u"Stopped. Everything is cleaned up."_s), patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(m_window->session().facts().availability.isWhole(), patienceMs);
}

void StoriesPageTest::aFileIsOpenedAndItsFalseCheckIsShown()
{
    QFile file(m_folder.filePath(u"mine.ring"_s));
    QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
    file.write("> One write.\nput \"x\" via n1 w=3\nexpect n2 holds");
    QVERIFY(showGallery() && press("openStory") && chooseFile(file.fileName()));
    QVERIFY(statusBecomes(u"Line 3: expected a value in"_s, "scriptVerdict"));
    QCOMPARE(script()->markedLine(), 3);
    shoot(u"stories-error"_s);
    key(Qt::Key_F5);
    QVERIFY(!part<QPushButton>("stopStory")->isEnabled());
    QVERIFY(script()->hasFocus()); // at the error
    QTest::keyClicks(script(), u" \"y\""_s);
    QTRY_COMPARE(script()->markedLine(), 0);
    key(Qt::Key_Return);
    QTest::keyClicks(script(), u"get as heal"_s);
    key(Qt::Key_F5);
    QVERIFY(statusBecomes(uR"(Failed. Line 3: expected that n2 holds "y", but n2 holds "x".)"_s));
    QCOMPARE(script()->markedLine(), 3);
    shoot(u"stories-failed"_s);
    QStringList keywords;
    const QTextBlock line = script()->document()->lastBlock();
    for (const QTextLayout::FormatRange& range : line.layout()->formats())
        keywords.append(line.text().mid(range.start, range.length));
    QCOMPARE(keywords, (QStringList{u"get"_s, u"as"_s}));
    key(Qt::Key_S, Qt::ControlModifier);
    QFile saved(file.fileName());
    QVERIFY(saved.open(QIODevice::ReadOnly));
    QVERIFY(saved.readAll().endsWith("holds \"y\"\nget as heal"));
}

void StoriesPageTest::aCopyIsEditedAndSaved()
{
    QVERIFY(chooseStory(u"Failover"_s) && press("editStory"));
    QVERIFY(script()->hasFocus());
    QTest::keyClicks(script(), u"# mine"_s);
    key(Qt::Key_Return);
    key(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(chooseFile(m_folder.filePath(u"copy"_s)));
    QFile file(m_folder.filePath(u"copy.ring"_s));
    QVERIFY(file.open(QIODevice::ReadWrite));
    QCOMPARE(file.readAll(), "# mine\n" + scenario::storyNamed(u"failover"_s)->source);
    file.write("# from another program\n");
    file.close();
    key(Qt::Key_S, Qt::ControlModifier);
    const QPointer<QFileDialog> whereElse = m_window->findChild<QFileDialog*>();
    QVERIFY(whereElse);
    whereElse->reject();
    QTRY_VERIFY(!whereElse);
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().endsWith("program\n"));
}

void StoriesPageTest::anUnsavedScriptIsNotDroppedUnasked()
{
    QVERIFY(tabTo("scriptText"));
    QTest::keyClicks(script(), u"# typed"_s);
    QVERIFY(showGallery() && press("newStory") && answer("cancel"));
    QVERIFY(press("openStory") && chooseFile(m_folder.filePath(u"mine.ring"_s)) && answer("cancel"));
    QVERIFY(chooseStory(u"Swizzle"_s) && press("editStory") && answer("cancel"));
    QVERIFY(!DraftGuard::askToSave(*m_window, [] { QFAIL("the window closes"); }) && answer("cancel"));
    QVERIFY(script()->toPlainText().contains(u"# typed"));
    QVERIFY(showGallery() && press("newStory") && answer("discard"));
    QVERIFY(script()->toPlainText().startsWith(u"title My story"));
    key(Qt::Key_F5);
    QVERIFY(statusBecomes(u"Passed: 2 checks held."_s));
}

void StoriesPageTest::ownStoriesAreListedWithTheDraftOfAWindowThatHasEnded()
{
    const auto drafts = [] { return ownStories().filter(u"Draft of"_s).size(); };
    const qsizetype before = drafts();
    {
        ScriptEditor ended(m_theme, nullptr);
        ended.startNew();
        ended.findChild<ScriptText*>()->setPlainText(u"title Half written\nget"_s);
        QTRY_COMPARE(drafts(), before + 1);
    }
    m_window->openPage(u"live"_s);
    key(Qt::Key_F1);
    QVERIFY(showGallery());
    QStringList titles;
    const auto* gallery = part<QListWidget>("storyList");
    for (int row = int(scenario::stories().size()); row < gallery->count(); ++row)
        titles.append(gallery->item(row)->text());
    QVERIFY2(titles.contains(u"Half written"_s) && titles.contains(u"mine.ring"_s),
             qPrintable(titles.join(u", "_s)));
    shoot(u"stories-own"_s);
}

void StoriesPageTest::aProductionClusterIsNotTouched()
{
    QVERIFY(chooseStory(u"Read repair"_s));
    QVERIFY(part<QLabel>("storyPlace")->text().startsWith(u"It needs 4 nodes, and this cluster has 3."_s));
    const ClusterMark before = m_window->session().mark();
    m_window->session().setMark({u"shop"_s, 0, true});
    QVERIFY(chooseStory(u"Why last-write-wins"_s));
    QVERIFY(!part<QRadioButton>("onOpenCluster")->isEnabled());
    QVERIFY(part<QLabel>("storyPlace")->text().startsWith(u"shop is marked as production."_s));
    key(Qt::Key_F10, {}, 3);
    QVERIFY(statusBecomes(u"Next: step 4"_s));
    QTRY_COMPARE_WITH_TIMEOUT(held(), QByteArray("first,first,first,no replica"), patienceMs);
    QCOMPARE(ask({u"keys"_s}), QByteArray());
    QVERIFY(!ask({u"fault"_s, u"show"_s}).contains("clock"));
    shoot(u"stories-clocks"_s);
    key(Qt::Key_F5);
    QVERIFY(statusBecomes(u"Passed"_s));
    m_window->session().setMark(before);
}

void StoriesPageTest::faultsAreRecordedAndPlayedAgain()
{
    key(Qt::Key_7, Qt::ControlModifier);
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("recordScenario")->isVisible(), patienceMs);
    QVERIFY(press("recordScenario"));
    ask({u"fault"_s, u"cut"_s, u"n1"_s, u"n2"_s, u"--direction"_s, u"out"_s});
    QVERIFY(statusBecomes(u"Recording: 1 step"_s, "scenarioStatus"));
    shoot(u"faults-recording"_s);
    key(Qt::Key_H, Qt::ControlModifier);
    QVERIFY(statusBecomes(u"Recording: 2 steps"_s, "scenarioStatus"));
    QVERIFY(press("recordScenario") && chooseFile(m_folder.filePath(u"cut"_s)));
    QFile file(m_folder.filePath(u"cut.ring"_s));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray script = file.readAll();
    QVERIFY2(script.contains("\n  cut n1 -> n2\n") && script.contains("\n  heal n1 -> n2\n"),
             script.constData());
    QVERIFY(press("playScenario") && chooseFile(file.fileName()));
    QVERIFY(statusBecomes(u"cut.ring: Passed: 1 check held."_s, "scenarioStatus"));
    QTRY_COMPARE_WITH_TIMEOUT(part<QListView>("brokenList")->model()->rowCount(), 0, patienceMs);
}

// The last test, because it closes the window.
void StoriesPageTest::theWindowHealsBeforeItCloses()
{
    key(Qt::Key_F1);
    QTRY_VERIFY(part<QPushButton>("playStory")->hasFocus());
    QVERIFY(chooseStory(u"Why last-write-wins"_s));
    QTRY_VERIFY_WITH_TIMEOUT(part<QRadioButton>("onOpenCluster")->isChecked(), patienceMs);
    key(Qt::Key_F10);
    QVERIFY(statusBecomes(u"Next: step 2"_s));
    QVERIFY(ask({u"fault"_s, u"show"_s}).contains("clock"));
    m_window->close();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("leaveRunning"), patienceMs);
    QTest::mouseClick(part<QPushButton>("leaveRunning"), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->isVisible(), patienceMs);
    QVERIFY(!ask({u"fault"_s, u"show"_s}).contains("clock"));
    QCOMPARE(ask({u"keys"_s}), QByteArray());
}

QTEST_MAIN(StoriesPageTest)
#include "stories_page_test.moc"
