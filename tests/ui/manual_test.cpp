// SPDX-License-Identifier: GPL-3.0-or-later
// The manual in its window.
#include "tests/support/paths/paths.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/manual/manual_text.h"
#include "ui/shell/main_window.h"

#include <QDirIterator>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QTest>
#include <QTextBlock>
#include <QTextBrowser>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class ManualTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aLinkIsResolvedFromItsChapter_data();
    void aLinkIsResolvedFromItsChapter();
    void everyLinkToAChapterFindsItsHeading();
    void aLinkIsFollowedAndBackReturns();
    void aSearchOpensTheBestSection();
    void itsBackgroundFollowsTheTheme();

private:
    Theme m_theme{ThemeMode::Light};
};

void ManualTest::aLinkIsResolvedFromItsChapter_data()
{
    QTest::addColumn<QString>("link");
    QTest::addColumn<QString>("target");
    QTest::newRow("beside") << u"deploy.md"_s << u"operating/deploy.md"_s;
    QTest::newRow("above") << u"../start.md#install"_s << u"start.md#install"_s;
    QTest::newRow("within") << u"#restore"_s << u"operating/backup.md#restore"_s;
    QTest::newRow("outside") << u"../../../README.md"_s << QString();
    QTest::newRow("folder") << u"../clients"_s << QString();
    QTest::newRow("absolute") << u"/start.md"_s << QString();
    QTest::newRow("web") << u"https://example.org/deploy.md"_s << QString();
}

void ManualTest::aLinkIsResolvedFromItsChapter()
{
    QFETCH(QString, link);
    QTEST(manualTarget(u"operating/backup.md"_s, link), "target");
}

void ManualTest::everyLinkToAChapterFindsItsHeading()
{
    const QDir folder(sourcePath("resources/manual"));
    for (QDirIterator file(folder.path(), {u"*.md"_s}, QDir::Files, QDirIterator::Subdirectories);
         file.hasNext();)
        QVERIFY2(manualChapters().contains(folder.relativeFilePath(file.next())),
                 qPrintable(file.filePath()));
    QSet<QString> places;
    QStringList targets;
    for (const QString& chapter : manualChapters()) {
        QVERIFY2(!manualTitle(chapter).isEmpty(), qPrintable(chapter));
        QTextDocument document;
        setManualChapter(document, chapter, m_theme);
        places.insert(chapter);
        for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
            for (const QTextLayout::FormatRange& range : block.textFormats()) {
                QVERIFY2(!range.format.isImageFormat(), qPrintable(chapter));
                places.insert(chapter + u'#' + range.format.anchorNames().value(0));
                if (!range.format.anchorHref().isEmpty())
                    targets.append(manualTarget(chapter, range.format.anchorHref()));
            }
        }
    }
    targets.removeAll(QString());
    QVERIFY(targets.size() > manualChapters().size());
    targets.removeIf([&](const QString& target) { return places.contains(target); });
    QCOMPARE(targets.join(u' '), QString());
}

void ManualTest::aLinkIsFollowedAndBackReturns()
{
    FakeSource source;
    source.nowSnapshot = sample::snapshot();
    MainWindow window(source, m_theme);
    window.resize(1366, 768);
    window.show();
    window.openPage(u"manual"_s);
    auto* text = window.findChild<QTextBrowser*>(u"manualText"_s);
    const QString contents = text->toPlainText();
    Q_EMIT text->anchorClicked(QUrl(u"https://example.org/"_s));
    QCOMPARE(text->toPlainText(), contents);
    QVERIFY(window.findChild<QLabel*>(u"manualNote"_s)->text().contains(u"out of the manual"));
    Q_EMIT text->anchorClicked(QUrl(u"clients/http-api.md#users-and-tokens"_s));
    QTRY_COMPARE(text->cursorForPosition({40, 12}).block().text(), u"Users and tokens"_s);
    keepScreenshot(*text->window(), u"manual-light"_s);
    window.findChild<QPushButton*>(u"manualBack"_s)->click();
    QCOMPARE(text->toPlainText(), contents);
}

void ManualTest::aSearchOpensTheBestSection()
{
    FakeSource source;
    source.nowPhase = ClusterSource::Phase::Starting; // the manual needs no cluster
    MainWindow window(source, m_theme);
    window.show();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    QTest::keyClick(&window, Qt::Key_F2);
    auto* find = window.findChild<QLineEdit*>(u"manualFind"_s);
    QVERIFY(find);
    find->setText(u"own STORY"_s);
    const auto* text = window.findChild<QTextBrowser*>(u"manualText"_s);
    QTRY_COMPARE(text->cursorForPosition({40, 12}).block().text(), u"Your own story"_s);
    QVERIFY(!text->extraSelections().isEmpty());
    find->setText(u"--reap-after"_s); // far below its heading
    const auto isInView = [text](const QTextEdit::ExtraSelection& mark) {
        return mark.cursor.selectedText() == u"--reap-after" &&
               text->viewport()->rect().contains(text->cursorRect(mark.cursor));
    };
    QTRY_VERIFY(std::ranges::any_of(text->extraSelections(), isInView));
    QVERIFY(!text->toPlainText().contains(u"<!--"));
    find->setText(u"story xyzzy"_s);
    QTRY_COMPARE(window.findChild<QListWidget*>(u"manualChapters"_s)->count(), 0);
    QVERIFY(window.findChild<QLabel*>(u"manualNote"_s)->text().startsWith(u"No section"));
}

void ManualTest::itsBackgroundFollowsTheTheme()
{
    FakeSource source;
    Theme theme(ThemeMode::Light);
    MainWindow window(source, theme);
    window.show();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    QTest::keyClick(&window, Qt::Key_F2);
    QWidget* const manual = window.findChild<QLineEdit*>(u"manualFind"_s)->window();
    theme.setMode(ThemeMode::Dark);
    QTRY_COMPARE(manual->grab().toImage().pixelColor(1, 1), theme.palette().background);
}

QTEST_MAIN(ManualTest)
#include "manual_test.moc"
