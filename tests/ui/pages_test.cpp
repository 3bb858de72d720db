// SPDX-License-Identifier: GPL-3.0-or-later
// The window makes its pages from their specs. "hello" is added as any page is: a folder, and a line in the
// list.
#include "tests/ui/fake_source.h"
#include "tests/ui/hello/hello_page.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/forms/data_dock.h"
#include "ui/widgets/inspector/inspector_panel.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

using namespace ringmaster;

class PagesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void aPageIsListedWithIconAndShortcut();
    void aPageFollowsFactsAndSelection();
    void aCommandIsChosenByKeyboard();
    void aPageIsAskedToShowASubject();
    void aPageMayTakeTheInspectorsPlace();
    void eachPageKeepsItsFormsOpenOrClosed();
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

void PagesTest::aPageIsListedWithIconAndShortcut()
{
    open();
    QVERIFY(button("hello")->isVisible());
    QCOMPARE(button("hello")->text(), QStringLiteral("Hello"));
    QVERIFY(!button("hello")->icon().isNull());
    QVERIFY(!label("helloWords")->isVisible());
    QTest::keyClick(m_window.get(), Qt::Key_J, Qt::ControlModifier);
    QTRY_VERIFY(label("helloWords")->isVisible());
    QVERIFY(button("hello")->isChecked());
    keepScreenshot(*m_window, QStringLiteral("hello-light"));
    m_theme->toggle();
    keepScreenshot(*m_window, QStringLiteral("hello-dark"));
    QTest::mouseClick(button("ring"), Qt::LeftButton);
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
    QAbstractItemView* list = field->completer()->popup();
    QTRY_VERIFY(list->isVisible());
    QTest::keyClick(list, Qt::Key_Down); // the key "Hello"
    QTest::keyClick(list, Qt::Key_Down); // the page
    QTest::keyClick(list, Qt::Key_Return);
    QTRY_VERIFY(label("helloWords")->isVisible());
    QCOMPARE(m_window->session().selection(), Selection()); // the text in the field is no key to look for
}

void PagesTest::aPageIsAskedToShowASubject()
{
    open();
    m_window->openPage(QStringLiteral("hello"), QStringLiteral("world"));
    QVERIFY(label("helloWords")->isVisible());
    QCOMPARE(label("helloWords")->text(), QStringLiteral("Hello, world"));
    QCOMPARE(button("hello")->findChild<QLabel*>()->text(), QStringLiteral("▲ 5"));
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

void PagesTest::eachPageKeepsItsFormsOpenOrClosed()
{
    open();
    const auto* dock = m_window->findChild<DataDock*>();
    auto* toggle = m_window->findChild<QPushButton*>(QStringLiteral("dockToggle"));
    QVERIFY(dock->writeForm()->isVisible());
    m_window->openPage(QStringLiteral("hello"));
    QVERIFY(!dock->writeForm()->isVisible());
    QTRY_COMPARE(dock->height(), DataDock::closedHeight);
    QTest::mouseClick(toggle, Qt::LeftButton);
    QVERIFY(dock->writeForm()->isVisible());
    m_window->openPage(QStringLiteral("live"));
    QTest::mouseClick(toggle, Qt::LeftButton);
    m_window->openPage(QStringLiteral("hello"));
    QVERIFY(dock->writeForm()->isVisible());
    m_window->openPage(QStringLiteral("live"));
    QVERIFY(!dock->writeForm()->isVisible());
}

void PagesTest::aPageHearsEventsAndSpeaksInTheStatusLine()
{
    open();
    Q_EMIT m_source->eventReceived({{QStringLiteral("type"), QStringLiteral("removal")}});
    QCOMPARE(label("statusWords")->text(), QStringLiteral("removal"));
}

void PagesTest::pagesShareNoIdAndNoShortcut()
{
    const QList<PageSpec> pages = allPages();
    for (qsizetype i = 0; i < pages.size(); ++i) {
        for (qsizetype other = 0; other < i; ++other) {
            QVERIFY2(pages.at(i).id != pages.at(other).id, qPrintable(pages.at(i).id));
            QVERIFY2(pages.at(i).shortcut != pages.at(other).shortcut, qPrintable(pages.at(i).id));
        }
    }
}

QTEST_MAIN(PagesTest)
#include "pages_test.moc"
