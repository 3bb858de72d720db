// SPDX-License-Identifier: GPL-3.0-or-later
// Small screens, and the smallest window that a person can make: what matters is still there, and nothing
// covers anything.
#include "tests/support/patience.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_deck.h"
#include "ui/widgets/inspector/inspector_panel.h"
#include "ui/widgets/inspector/placement_table.h"
#include "ui/widgets/nodes/node_marks.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QAbstractButton>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QTest>

using namespace ringmaster;

namespace {

bool scrolls(const QWidget* widget)
{
    const QWidget* parent = widget->parentWidget();
    return parent != nullptr && (qobject_cast<const QAbstractScrollArea*>(parent) || scrolls(parent));
}

// Returns the visible widgets that have less room than they need, or that reach over the edge of their
// parent.
QString clippedIn(const QWidget& window)
{
    QStringList clipped;
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisible() || widget->isWindow())
            continue;
        const auto* area = qobject_cast<const QScrollArea*>(widget);
        const auto* button = qobject_cast<const QAbstractButton*>(widget);
        const auto* label = qobject_cast<const QLabel*>(widget);
        bool isClipped = area && area->widget() && area->widget()->width() > area->viewport()->width();
        if (button || label || qobject_cast<const QLineEdit*>(widget)) {
            const QSize least = widget->minimumSizeHint().boundedTo(widget->maximumSize());
            const bool wraps = label && label->wordWrap();
            isClipped = wraps ? widget->height() < widget->heightForWidth(widget->width())
                              : widget->height() < least.height() || widget->width() < least.width() - 1;
        }
        if (isClipped || (!scrolls(widget) && !widget->parentWidget()->rect().contains(widget->geometry())))
            clipped.append(QStringLiteral("%1 %2 \"%3\"")
                               .arg(QLatin1String(widget->metaObject()->className()), widget->objectName(),
                                    widget->property("text").toString()));
    }
    return clipped.join(QLatin1Char('\n'));
}

} // namespace

class SmallWindowTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void theHeadlineHasRoom_data();
    void theHeadlineHasRoom();
    void thePlacementOfAKeyCoversNoWords();
    void nothingIsClipped_data();
    void nothingIsClipped();
    void theLivePageAndTheInspectorHaveTheirRoom();
    void aLowWindowShowsTheSelectionInATab();
    void everyNodeHasAMark_data();
    void everyNodeHasAMark();

private:
    std::unique_ptr<FakeSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void SmallWindowTest::init()
{
    m_source = std::make_unique<FakeSource>();
    m_source->nowSnapshot = sample::snapshot();
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->resize(m_window->minimumSize());
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
}

void SmallWindowTest::cleanup()
{
    m_window.reset();
}

void SmallWindowTest::theHeadlineHasRoom_data()
{
    QTest::addColumn<QString>("headline");
    for (const char* headline : {"The network is split", "n1, n2, n3 and n4 are down"})
        QTest::newRow(headline) << QString::fromLatin1(headline);
}

void SmallWindowTest::theHeadlineHasRoom()
{
    QFETCH(QString, headline);
    const QRectF room = m_window->findChild<RingWidget*>(QStringLiteral("livePicture"))->layoutNow().words;
    const QRectF needed =
        QFontMetricsF(m_theme->font(FontRole::Headline)).boundingRect(room, Qt::TextWordWrap, headline);
    QVERIFY(needed.height() <= room.height());
    QVERIFY(needed.width() <= room.width());
}

void SmallWindowTest::thePlacementOfAKeyCoversNoWords()
{
    m_window->session().select(*Key::fromBytes("cart:4711"));
    keepScreenshot(*m_window, QStringLiteral("fake-smallest-light"));
    for (const auto* table : m_window->findChildren<PlacementTable*>()) {
        for (const QLabel* label :
             table->parentWidget()->findChildren<QLabel*>(QString(), Qt::FindDirectChildrenOnly))
            QVERIFY2(!label->isVisible() || !label->geometry().intersects(table->geometry()),
                     qPrintable(label->text()));
    }
}

void SmallWindowTest::nothingIsClipped_data()
{
    QTest::addColumn<QSize>("size");
    QTest::addColumn<QString>("page");
    // The second is 1920 x 1080 at scale 2.
    for (const QSize size : {QSize(1366, 768), QSize(960, 540)}) {
        for (const PageSpec& page : allPages())
            QTest::addRow("%s-%d", qPrintable(page.id), size.width()) << size << page.id;
    }
}

void SmallWindowTest::nothingIsClipped()
{
    QFETCH(QSize, size);
    QFETCH(QString, page);
    m_window->resize(size);
    m_window->openPage(page);
    for (const Selection& selection : {Selection(), Selection(*Key::fromBytes("cart:4711")),
                                       Selection(SelectedNode{QStringLiteral("n2")})}) {
        m_window->session().select(selection);
        QCoreApplication::processEvents();
        const bool fits = QTest::qWaitFor([this] { return clippedIn(*m_window).isEmpty(); }, patienceMs);
        keepScreenshot(*m_window, QStringLiteral("small-") + QLatin1String(QTest::currentDataTag()));
        QVERIFY2(fits, qPrintable(clippedIn(*m_window)));
    }
    QCOMPARE(m_window->size(), size);
}

void SmallWindowTest::theLivePageAndTheInspectorHaveTheirRoom()
{
    m_window->resize(1366, 768);
    const Page* live = m_window->findChild<PageDeck*>()->current().page;
    QTRY_VERIFY(live->width() >= 880 && live->height() >= 650);
    QVERIFY(m_window->findChild<InspectorPanel*>()->height() >= 360);
}

void SmallWindowTest::aLowWindowShowsTheSelectionInATab()
{
    const auto* inspector = m_window->findChild<InspectorPanel*>();
    const auto* button = m_window->findChild<QWidget*>(QStringLiteral("writeData"));
    QVERIFY(button->isVisible() && !inspector->isVisible());
    m_window->session().select(SelectedNode{QStringLiteral("n2")});
    QVERIFY(!button->isVisible() && inspector->isVisible());
    m_window->resize(1366, 768);
    QTRY_VERIFY(button->isVisible() && inspector->isVisible());
}

void SmallWindowTest::everyNodeHasAMark_data()
{
    QTest::addColumn<int>("width");
    QTest::addColumn<int>("nodes");
    for (const int width : {960, 1366}) {
        for (const int nodes : {1, 12, 60})
            QTest::addRow("%d-%d", nodes, width) << width << nodes;
    }
}

void SmallWindowTest::everyNodeHasAMark()
{
    QFETCH(int, width);
    QFETCH(int, nodes);
    m_window->resize(width, 768);
    m_source->nowSnapshot = sample::snapshot(nodes, 8);
    m_source->nowSnapshot.members.last().reachable = nodes == 1;
    m_source->tell();
    m_window->openPage(QStringLiteral("nodes"));
    const auto* marks = m_window->findChild<NodeMarks*>();
    QTRY_COMPARE(marks->model()->rowCount(), nodes);
    QTRY_VERIFY(marks->viewport()->rect().contains(marks->visualRect(marks->model()->index(nodes - 1, 0))));
    keepScreenshot(*m_window, QStringLiteral("marks-") + QLatin1String(QTest::currentDataTag()));
}

QTEST_MAIN(SmallWindowTest)
#include "small_window_test.moc"
