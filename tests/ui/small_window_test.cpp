// SPDX-License-Identifier: GPL-3.0-or-later
// The smallest window that a person can make: what matters is still there, and nothing covers anything.
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/inspector/placement_table.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QLabel>
#include <QTest>

using namespace ringmaster;

class SmallWindowTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void theHeadlineHasRoom_data();
    void theHeadlineHasRoom();
    void thePlacementOfAKeyCoversNoWords();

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
    for (const char* headline :
         {"Every key can be read and written", "No key can be written, and some cannot be read"})
        QTest::newRow(headline) << QString::fromLatin1(headline);
}

void SmallWindowTest::theHeadlineHasRoom()
{
    QFETCH(QString, headline);
    const QRectF room = m_window->findChild<RingWidget*>()->layoutNow().words;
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

QTEST_MAIN(SmallWindowTest)
#include "small_window_test.moc"
