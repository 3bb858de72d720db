// SPDX-License-Identifier: GPL-3.0-or-later
// The whole window on real ringnode processes, used by keyboard alone: each key goes to the widget that has
// the focus, and no test moves the focus or a selection by other means.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "ui/pages/page.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_deck.h"
#include "ui/widgets/timeline/timeline_view.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int mostTabs = 200;

QList<QWidget*> controlsOf(const Page& page)
{
    QList<QWidget*> controls = page.findChildren<QWidget*>();
    controls.removeIf([](const QWidget* each) {
        const bool takesTab = (each->focusPolicy() & Qt::TabFocus) != 0 && each->focusProxy() == nullptr;
        return !takesTab || !each->isVisible() || !each->isEnabled();
    });
    return controls;
}

} // namespace

class KeyboardTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void theFormWritesAKeyTwice();
    void theRingSelectsNodes();
    void keysFindsAndInspectsAKey();
    void thePaletteFindsAKeyByItsBeginning();
    void thePaletteSearchesTheManual();
    void requestsShowsTheTimelineOfAWrite();
    void conflictsWritesAMerge();
    void theDashboardShowsOneNode();
    void faultsCutsAndHealsALink();
    void thePaletteIsolatesANode();
    void logsShowsOnlyWhatWasFound();
    void eventsLeadsToANode();
    void tabReachesEveryControlOfAPage_data();
    void tabReachesEveryControlOfAPage();

private:
    template <class T = QWidget>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    QString label(const char* name) const { return part<QLabel>(name)->text(); }
    int rows(const char* view) const { return part<QAbstractItemView>(view)->model()->rowCount(); }
    void press(const QKeySequence& keys) { QTest::keySequence(m_window->windowHandle(), keys); }
    void press(const char* keys) { press(QKeySequence(QString::fromLatin1(keys))); }
    void type(const QString& text);
    int shown(const char* name) const;
    [[nodiscard]] bool tabTo(const QWidget* widget);

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void KeyboardTest::initTestCase()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.nodes = 3;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    QTRY_VERIFY_WITH_TIMEOUT(part("livePageButton")->isVisible(), patienceMs);
}

void KeyboardTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

void KeyboardTest::type(const QString& text)
{
    for (const QChar character : text)
        QTest::keyClick(m_window->windowHandle(), character.toLatin1());
}

int KeyboardTest::shown(const char* name) const
{
    const QList<QWidget*> parts = m_window->findChildren<QWidget*>(QString::fromLatin1(name));
    return static_cast<int>(std::ranges::count_if(parts, &QWidget::isVisible));
}

bool KeyboardTest::tabTo(const QWidget* widget)
{
    for (int tabs = 0; tabs < mostTabs && !widget->hasFocus(); ++tabs)
        press("Tab");
    return widget->hasFocus();
}

void KeyboardTest::theFormWritesAKeyTwice()
{
    press("Ctrl+S");
    type(u"cart"_s);
    int siblings = 0;
    for (const QString& value : {uR"({"milk":1})"_s, uR"({"tea":2})"_s}) {
        QVERIFY(tabTo(part("writeValue")));
        press(QKeySequence::SelectAll);
        type(value);
        QVERIFY(tabTo(part(siblings == 0 ? "writeData" : "writeWithoutClock")));
        press("Space");
        ++siblings;
        QTRY_COMPARE_WITH_TIMEOUT(shown("outcomeDetails"), 1, patienceMs);
        if (siblings == 1) {
            QVERIFY(tabTo(part("outcomeDetails")));
            press("Space");
        }
        QTRY_COMPARE_WITH_TIMEOUT(shown("siblingRow"), siblings, patienceMs);
    }
}

void KeyboardTest::theRingSelectsNodes()
{
    press("Ctrl+1");
    press("Right");
    const QString first = m_window->session().selectedNode();
    QVERIFY(!first.isEmpty());
    press("Right");
    QVERIFY(m_window->session().selectedNode() != first);
}

void KeyboardTest::keysFindsAndInspectsAKey()
{
    press("Ctrl+2");
    type(u"cab"_s);
    QTRY_COMPARE_WITH_TIMEOUT(label("keysEmpty"), u"No key begins with this."_s, patienceMs);
    press("Backspace");
    QTRY_COMPARE_WITH_TIMEOUT(rows("keyTable"), 1, patienceMs);
    QVERIFY(tabTo(part("keyTable")));
    QCOMPARE(m_window->session().selectedKey(), *Key::fromBytes("cart"));
    QCOMPARE(part<QAbstractItemView>("keyTable")->currentIndex().data().toString(), u"cart"_s);
}

void KeyboardTest::thePaletteFindsAKeyByItsBeginning()
{
    m_window->session().clearSelection();
    press("Ctrl+K");
    type(u"car"_s);
    const auto* list = part<QListWidget>("paletteList");
    QTRY_COMPARE_WITH_TIMEOUT(list->item(list->count() - 1)->text(), u"cart"_s, patienceMs);
    press("Up");
    press("Return");
    QCOMPARE(m_window->session().selection(), Selection(*Key::fromBytes("cart")));
}

void KeyboardTest::thePaletteSearchesTheManual()
{
    press("Ctrl+K");
    type(u"hinted handoff"_s);
    press("Down");
    press("Return");
    QLineEdit* find = nullptr;
    QTRY_VERIFY_WITH_TIMEOUT((find = m_window->findChild<QLineEdit*>(u"manualFind"_s)), patienceMs);
    QCOMPARE(find->text(), u"hinted handoff"_s);
    find->window()->close();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&*m_window));
}

void KeyboardTest::requestsShowsTheTimelineOfAWrite()
{
    press("Ctrl+4");
    QTRY_VERIFY_WITH_TIMEOUT(rows("requestTable") >= 2, patienceMs);
    press("Down");
    const auto* view = m_window->findChild<TimelineView*>();
    QTRY_VERIFY_WITH_TIMEOUT(view->picture().isOk, patienceMs);
    const double answered = view->moment();
    QVERIFY(tabTo(view));
    press("Left");
    QVERIFY(view->moment() < answered);
}

void KeyboardTest::conflictsWritesAMerge()
{
    press("Ctrl+3");
    QTRY_COMPARE_WITH_TIMEOUT(rows("conflictList"), 1, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(part("writeMerge")->isEnabled(), patienceMs);
    QVERIFY(tabTo(part("mergeParts")));
    QVERIFY(tabTo(part("writeMerge")));
    press("Space");
    QTRY_COMPARE_WITH_TIMEOUT(rows("conflictList"), 0, patienceMs);
}

void KeyboardTest::theDashboardShowsOneNode()
{
    press("Ctrl+6");
    press("N");
    QCOMPARE(label("dashboardSubtitle"), u"Only n1"_s);
    press("A");
    QCOMPARE(label("dashboardSubtitle"), u"All nodes together"_s);
}

void KeyboardTest::faultsCutsAndHealsALink()
{
    press("Ctrl+7");
    QTRY_VERIFY_WITH_TIMEOUT(part("linkMatrix")->hasFocus(), patienceMs);
    press("Ctrl+Home");
    press("Right");
    QCOMPARE(label("linkEnds"), u"n1 → n2"_s);
    press("Return");
    press("Space");
    QTRY_COMPARE_WITH_TIMEOUT(rows("brokenList"), 1, patienceMs);
    press("Ctrl+H");
    QTRY_COMPARE_WITH_TIMEOUT(rows("brokenList"), 0, patienceMs);
}

void KeyboardTest::thePaletteIsolatesANode()
{
    QTRY_COMPARE_WITH_TIMEOUT(m_window->session().facts().sides.value(0).members.size(), 3, patienceMs);
    press("Ctrl+K");
    type(u"isolate n3"_s);
    press("Return");
    QTRY_VERIFY_WITH_TIMEOUT(m_window->session().faults().board().faults().size() >= 2, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(rows("brokenList"), 1, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->session().faults().isSending(), patienceMs);
    press("Ctrl+H");
    QTRY_COMPARE_WITH_TIMEOUT(rows("brokenList"), 0, patienceMs);
}

void KeyboardTest::logsShowsOnlyWhatWasFound()
{
    press("Ctrl+9");
    QTRY_VERIFY_WITH_TIMEOUT(rows("logList") > 3, patienceMs);
    press("Ctrl+F");
    type(u"listening"_s);
    QTRY_COMPARE_WITH_TIMEOUT(rows("logList"), 3, patienceMs);
}

void KeyboardTest::eventsLeadsToANode()
{
    press("Ctrl+K");
    type(u"Node n3"_s);
    press("Return");
    QTRY_COMPARE(m_window->session().selectedNode(), u"n3"_s);
    press("Ctrl+Shift+R");
    press("Ctrl+1");
    press("Esc");
    QTRY_VERIFY(m_window->session().selectedNode().isEmpty());

    press("Ctrl+5");
    part<QLineEdit>("logFind")->clear();
    part<QPushButton>("logLevel3")->click();
    const auto* list = part<QAbstractItemView>("logList");
    const auto reachesEventOfNode = [&] {
        press("Home");
        for (int row = 1; row < rows("logList") && !list->currentIndex().data().toString().contains(u"n3");
             ++row)
            press("Down");
        return list->currentIndex().data().toString().contains(u"n3");
    };
    QVERIFY(QTest::qWaitFor(reachesEventOfNode, patienceMs));
    const QString event = list->currentIndex().data().toString(); // may name a second node
    press("Return");
    QTRY_VERIFY(!m_window->session().selectedNode().isEmpty());
    QVERIFY2(event.contains(m_window->session().selectedNode()), qPrintable(event));
}

void KeyboardTest::tabReachesEveryControlOfAPage_data()
{
    QTest::addColumn<QKeySequence>("shortcut");
    for (const PageSpec& page : allPages())
        QTest::newRow(qPrintable(page.id)) << page.shortcut;
}

// Tab also leaves the page again: no widget keeps the focus for itself.
void KeyboardTest::tabReachesEveryControlOfAPage()
{
    QFETCH(QKeySequence, shortcut);
    press(shortcut);
    const Page* page = m_window->findChild<PageDeck*>()->current().page;
    QVERIFY(page->isAncestorOf(m_window->focusWidget()));

    QSet<const QWidget*> reached;
    // A page shows more controls when the nodes answer, so walk until they stay the same during a walk.
    const auto walksUnchangedPage = [&] {
        const QList<QWidget*> before = controlsOf(*page);
        reached.clear();
        for (int tabs = 0; tabs < mostTabs && !reached.contains(m_window->focusWidget()); ++tabs) {
            reached.insert(m_window->focusWidget());
            press("Tab");
        }
        return controlsOf(*page) == before;
    };
    QVERIFY(QTest::qWaitFor(walksUnchangedPage, patienceMs));
    QVERIFY(!std::ranges::all_of(reached, [&](const QWidget* each) { return page->isAncestorOf(each); }));
    for (const QWidget* control : controlsOf(*page))
        QVERIFY2(reached.contains(control), qPrintable(control->objectName()));
}

QTEST_MAIN(KeyboardTest)
#include "keyboard_test.moc"
