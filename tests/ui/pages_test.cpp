// SPDX-License-Identifier: GPL-3.0-or-later
// The window makes its pages from their specs. "hello" is added as any page is: a folder, and a line in the
// list.
#include "tests/ui/fake_source.h"
#include "tests/ui/hello/hello_page.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/shell/command_palette.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_deck.h"
#include "ui/widgets/inspector/inspector_panel.h"

#include <QLineEdit>
#include <QMenuBar>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace ringmaster;

class PagesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void aPageHasATabAShortcutAndTools();
    void aPageFollowsFactsAndSelection();
    void aCommandIsChosenByKeyboard();
    void aPageIsAskedToShowASubject();
    void aPageMayTakeTheInspectorsPlace();
    void aSectionRemembersItsTab();
    void everyReleasedNameOpensItsPage_data();
    void everyReleasedNameOpensItsPage();
    void faultsOpenBesideLive();
    void thePaletteFindsEveryActionFromEveryPage();
    void thePaletteOpensThePageOfAButton();
    void theFormsAreReachedFromAWholePage();
    void anActionOfTheClusterMenuWorksOnEveryPage();
    void thePaletteListsCommandsBeforeOneTypes();
    void onlyAWholeCommandComesBeforeTheTypedKey();
    void noTwoActionsShareAShortcut();
    void aPageHearsEventsAndSpeaksInTheStatusLine();
    void pagesShareNoIdAndNoShortcut();

private:
    void open();
    QPushButton* button(const char* page) const
    {
        return m_window->findChild<QPushButton*>(QLatin1String(page) + QStringLiteral("PageButton"));
    }
    QLabel* label(const char* name) const { return m_window->findChild<QLabel*>(QLatin1String(name)); }

    std::unique_ptr<FakeSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void PagesTest::init()
{
    m_source = std::make_unique<FakeSource>();
    m_source->nowSnapshot = sample::snapshot();
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
}

void PagesTest::cleanup()
{
    m_window.reset();
}

void PagesTest::open()
{
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme, allPages() + QList<PageSpec>{helloPage()});
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    m_window->activateWindow();
}

void PagesTest::aPageHasATabAShortcutAndTools()
{
    open();
    QVERIFY(button("hello")->isVisible());
    QCOMPARE(button("hello")->text(), QStringLiteral("Hello"));
    const auto* tool = m_window->findChild<QWidget*>(QStringLiteral("helloTool"));
    QVERIFY(!tool->isVisible());
    QVERIFY(!label("helloWords")->isVisible());
    QTest::keyClick(m_window.get(), Qt::Key_J, Qt::ControlModifier);
    QTRY_VERIFY(label("helloWords")->isVisible());
    QVERIFY(button("hello")->isChecked());
    QVERIFY(tool->isVisible());
    keepScreenshot(*m_window, QStringLiteral("hello-light"));
    m_theme->toggle();
    keepScreenshot(*m_window, QStringLiteral("hello-dark"));
    QTest::mouseClick(button("live"), Qt::LeftButton);
    QVERIFY(!label("helloWords")->isVisible());
}

void PagesTest::aPageFollowsFactsAndSelection()
{
    open();
    QCOMPARE(label("helloWords")->text(), QStringLiteral("Hello, demo"));
    m_source->nowSnapshot.cluster = QStringLiteral("shop");
    m_source->tell();
    QCOMPARE(label("helloWords")->text(), QStringLiteral("Hello, shop"));
    m_window->session().select(SelectedNode{QStringLiteral("n2")});
    QCOMPARE(label("helloWords")->text(), QStringLiteral("Hello, shop n2"));
}

void PagesTest::aCommandIsChosenByKeyboard()
{
    open();
    auto* field = m_window->findChild<QLineEdit*>(QStringLiteral("findKey"));
    field->setFocus();
    QTest::keyClicks(field, QStringLiteral("Hello"));
    QVERIFY(m_window->findChild<CommandPalette*>()->isVisible());
    QTest::keyClick(field, Qt::Key_Down); // from the key "Hello" to the page
    QTest::keyClick(field, Qt::Key_Return);
    QTRY_VERIFY(label("helloWords")->isVisible());
    QCOMPARE(m_window->session().selection(), Selection()); // the text in the field is no key to look for
}

void PagesTest::aPageIsAskedToShowASubject()
{
    open();
    m_window->openPage(QStringLiteral("hello"), QStringLiteral("world"));
    QVERIFY(label("helloWords")->isVisible());
    QCOMPARE(label("helloWords")->text(), QStringLiteral("Hello, world"));
    QCOMPARE(m_window->findChild<QWidget*>(QStringLiteral("clusterSectionButton"))->accessibleName(),
             QStringLiteral("Cluster, 5"));
    QCOMPARE(button("hello")->accessibleName(), QStringLiteral("Hello, 5"));
    m_window->openPage(QStringLiteral("no such page"));
    QVERIFY(label("helloWords")->isVisible());
}

void PagesTest::aPageMayTakeTheInspectorsPlace()
{
    open();
    const auto* inspector = m_window->findChild<InspectorPanel*>();
    QVERIFY(inspector->isVisible());
    m_window->openPage(QStringLiteral("hello"));
    QVERIFY(!inspector->isVisible());
    m_window->openPage(QStringLiteral("live"));
    QVERIFY(inspector->isVisible());
}

void PagesTest::aSectionRemembersItsTab()
{
    open();
    const auto openSection = [this](const char* name) {
        QTest::mouseClick(m_window->findChild<QPushButton*>(QLatin1String(name)), Qt::LeftButton);
    };
    QTest::mouseClick(button("faults"), Qt::LeftButton);
    openSection("activitySectionButton");
    QVERIFY(button("requests")->isChecked() && button("events")->isVisible());
    QVERIFY(!button("faults")->isVisible());
    openSection("clusterSectionButton");
    QVERIFY(button("faults")->isChecked() && button("faults")->isVisible());
}

void PagesTest::everyReleasedNameOpensItsPage_data()
{
    QTest::addColumn<QString>("widget");
    for (const auto& [name, widget] : {std::pair{"ring", "livePicture"},
                                       {"nodes", "addNodeButton"},
                                       {"faults", "linkMatrix"},
                                       {"events", "logList"},
                                       {"logs", "logList"},
                                       {"users", "tryClosedCluster"},
                                       {"settings", "settingN"},
                                       {"manual", "manualText"}})
        QTest::newRow(name) << QString::fromLatin1(widget);
}

void PagesTest::everyReleasedNameOpensItsPage()
{
    QFETCH(QString, widget);
    const QString name = QString::fromLatin1(QTest::currentDataTag());
    open();
    m_window->openPage(QStringLiteral("keys"));
    QVERIFY(m_window->hasPage(name));
    m_window->openPage(name);
    QVERIFY(m_window->findChild<QWidget*>(widget)->isVisible());
}

void PagesTest::faultsOpenBesideLive()
{
    open();
    const auto shows = [this](const char* name) {
        return m_window->findChild<QWidget*>(QLatin1String(name))->isVisible();
    };
    QTest::mouseClick(button("faults"), Qt::LeftButton);
    QVERIFY(shows("livePicture") && shows("linkMatrix") && !shows("writeKey"));
    QTest::mouseClick(button("faults"), Qt::LeftButton);
    QVERIFY(shows("livePicture") && !shows("linkMatrix") && shows("writeKey"));
}

void PagesTest::thePaletteFindsEveryActionFromEveryPage()
{
    open();
    const QList<PageDeck::Entry>& pages = m_window->findChild<PageDeck*>()->entries();
    QStringList texts;
    for (const PageDeck::Entry& entry : pages) {
        m_window->openPage(entry.spec.id);
        for (const QAction* action : entry.page->actions())
            texts.append(action->text());
        for (const auto* each :
             entry.page->findChildren<QPushButton*>() + entry.tools->findChildren<QPushButton*>()) {
            if (each->isVisible() && !each->isCheckable())
                texts.append(each->accessibleName().isEmpty() ? each->text() : each->accessibleName());
        }
    }
    texts.removeAll(QString());
    texts.removeDuplicates();
    QVERIFY(texts.size() > 50);
    auto* field = m_window->findChild<QLineEdit*>(QStringLiteral("findKey"));
    auto* palette = m_window->findChild<CommandPalette*>();
    for (const PageDeck::Entry& from : pages) {
        m_window->openPage(from.spec.id);
        for (const QString& text : std::as_const(texts)) {
            field->setText(text + u' '); // so that the entry for the typed key has another text
            palette->open();
            QVERIFY2(!palette->findItems(text, Qt::MatchExactly).isEmpty(),
                     qPrintable(from.spec.id + u' ' + text));
        }
    }
}

void PagesTest::thePaletteOpensThePageOfAButton()
{
    open();
    const QSignalSpy asked(m_window.get(), &MainWindow::clustersAsked);
    QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
    QTest::keyClicks(m_window->focusWidget(), QStringLiteral("make a cluster on servers"));
    QTest::keyClick(m_window->focusWidget(), Qt::Key_Return);
    QVERIFY(button("settings")->isChecked());
    QCOMPARE(asked.size(), 1);
}

void PagesTest::theFormsAreReachedFromAWholePage()
{
    open();
    for (const auto& [key, field] : {std::pair{Qt::Key_R, "readKey"}, std::pair{Qt::Key_S, "writeKey"}}) {
        m_window->openPage(QStringLiteral("hello"));
        QTest::keyClick(m_window.get(), key, Qt::ControlModifier);
        QVERIFY(button("live")->isChecked());
        QCOMPARE(m_window->focusWidget()->objectName(), QLatin1String(field));
        QVERIFY(m_window->focusWidget()->isVisible());
    }
}

void PagesTest::anActionOfTheClusterMenuWorksOnEveryPage()
{
    open();
    const QList<QAction*> entries = m_window->findChild<QMenu*>(QStringLiteral("clusterMenu"))->actions();
    QVERIFY(
        std::ranges::any_of(entries, [](const QAction* entry) { return entry->text() == u"Wave to all"; }));
    QTest::keyClick(m_window.get(), Qt::Key_J, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(label("statusWords")->text(), QStringLiteral("waved"));
}

void PagesTest::thePaletteListsCommandsBeforeOneTypes()
{
    open();
    QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
    const auto* list = m_window->findChild<CommandPalette*>();
    QVERIFY(list->isVisible());
    QCOMPARE(list->currentItem()->text(), QStringLiteral("Write a key"));
    QCOMPARE(list->findItems(QStringLiteral("Wave to all"), Qt::MatchExactly).size(), 1);
    m_theme->toggle();
    keepScreenshot(*m_window, QStringLiteral("palette-dark"));
    QTest::keyClick(m_window->focusWidget(), Qt::Key_Escape);
    QVERIFY(!list->isVisible());
}

void PagesTest::onlyAWholeCommandComesBeforeTheTypedKey()
{
    m_source->nowProcesses = {{.node = QStringLiteral("n2"), .state = ProcessState::Serving}};
    open();
    m_source->asked.clear();
    for (const char* typed : {"kill", "kill n2"}) {
        QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
        QTest::keyClicks(m_window->focusWidget(), QLatin1String(typed));
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Return);
    }
    QCOMPARE(m_source->fakePort.readKeys.value(0), QByteArray("kill"));
    QCOMPARE(m_source->asked, QStringList{QStringLiteral("kill n2")});
}

// Qt would trigger neither of them.
void PagesTest::noTwoActionsShareAShortcut()
{
    open();
    QList<QAction*> everywhere;
    for (const QMenu* menu : m_window->findChild<QMenuBar*>()->findChildren<QMenu*>())
        everywhere += menu->actions();
    for (const Page* page : m_window->findChildren<Page*>()) {
        QHash<QKeySequence, const QAction*> taken;
        for (const QAction* action : everywhere + page->actions()) {
            if (action->shortcutContext() == Qt::WidgetShortcut) // only while its own view has the focus
                continue;
            for (const QKeySequence& keys : action->shortcuts()) {
                QVERIFY2(taken.value(keys, action) == action, qPrintable(keys.toString()));
                taken.insert(keys, action);
            }
        }
    }
}

void PagesTest::aPageHearsEventsAndSpeaksInTheStatusLine()
{
    open();
    Q_EMIT m_source->eventReceived({{QStringLiteral("type"), QStringLiteral("removal")}});
    QCOMPARE(label("statusWords")->text(), QStringLiteral("removal"));
}

void PagesTest::pagesShareNoIdAndNoShortcut()
{
    open();
    const QList<PagePart> pages = m_window->findChild<PageDeck*>()->destinations();
    for (qsizetype i = 0; i < pages.size(); ++i) {
        for (qsizetype other = 0; other < i; ++other) {
            QVERIFY2(pages.at(i).id != pages.at(other).id, qPrintable(pages.at(i).id));
            QVERIFY2(pages.at(i).shortcut != pages.at(other).shortcut, qPrintable(pages.at(i).id));
        }
    }
}

QTEST_MAIN(PagesTest)
#include "pages_test.moc"
