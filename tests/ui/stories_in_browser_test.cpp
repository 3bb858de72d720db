// SPDX-License-Identifier: GPL-3.0-or-later
// Saved stories and pictures in a real browser: what a student presses, touches and sees.
#include "tests/cluster/browser.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/sample_decks.h"
#include "ui/flows/present/picture_files.h"

#include <QFile>
#include <QImage>
#include <QJsonArray>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <cstdlib>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class StoriesInBrowserTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(!Browser::program().isEmpty(), "Chromium is missing. On Debian: apt install chromium");
        qputenv("PATH", QFile::encodeName(programFolder()) + ':' + qgetenv("PATH"));
        sample::fillDeck(m_deck, 2);
        QVERIFY(saveStoryFile(m_deck, m_theme, m_folder.filePath(u"orders.html"_s)));
        QVERIFY(m_browser.open(u"about:blank"_s));
    }

    void keysTurnTheSlides()
    {
        QVERIFY(load(u"orders.html"_s, desk));
        const int last = static_cast<int>(m_deck.slides().size());
        const QList<std::pair<QString, int>> presses{
            {u"ArrowLeft"_s, 1},        {u" "_s, 2},         {u"ArrowRight"_s, 3},
            {u"PageDown"_s, 4},         {u"ArrowDown"_s, 5}, {u"PageUp"_s, 4},
            {u"ArrowUp"_s, 3},          {u"End"_s, last},    {u" "_s, last},
            {u"ArrowLeft"_s, last - 1}, {u"Home"_s, 1}};
        for (const auto& [key, slide] : presses) {
            press(key);
            QCOMPARE(shown(), slide);
            QCOMPARE(text("words"), slideWords(m_deck.slides().at(slide - 1)));
        }
        press(u"ArrowRight"_s, withShift);
        QCOMPARE(text("caption"), m_deck.stepEnds().first().caption.text);
    }

    void tapsAndSwipesTurnTheSlides()
    {
        QVERIFY(load(u"orders.html"_s, phone));
        touch(300, 300);
        QTRY_COMPARE(shown(), 2);
        touch(300, 100);
        QTRY_COMPARE(shown(), 3);
        touch(150, 350);
        QTRY_COMPARE(shown(), 2);
        touch(30, 30);
        QTRY_COMPARE(shown(), 1);
    }

    void anSvgLooksAsQtPaintsIt()
    {
        const PicturePages picture = pagesOf({m_deck.slides().last()}, m_theme);
        QVERIFY(savePictures(picture, m_folder.filePath(u"a.svg"_s)));
        QVERIFY(savePictures(picture, m_folder.filePath(u"a.png"_s)));
        QVERIFY(load(u"a.svg"_s, picture.size));
        QCOMPARE(patchesThatDiffer(shoot(u"svg"_s), QImage(m_folder.filePath(u"a.png"_s))), 0);
    }

    void thePageLooksAsQtPaintsIt()
    {
        const PicturePages picture = pagesOf({m_deck.slides().last()}, m_theme);
        QVERIFY(savePictures(picture, m_folder.filePath(u"a.png"_s)));
        constexpr QSize buttons(0, 60);
        QVERIFY(load(u"orders.html"_s, picture.size + buttons));
        press(u"End"_s);
        const QImage page = shoot(u"page"_s).copy({QPoint(), picture.size});
        QCOMPARE(patchesThatDiffer(page, QImage(m_folder.filePath(u"a.png"_s))), 0);
    }

    void theCommandSavesMarkupAsText()
    {
        const QString markup = u"</svg></script><script>hit=1</script>"_s;
        QFile script(m_folder.filePath(u"markup.ring"_s));
        QVERIFY(script.open(QIODevice::WriteOnly));
        script.write(
            u"title </title>%1 {{script}}\n> \"'><img src=x> &amp; %1\nput \"%1\" w=3\n"_s.arg(markup)
                .toUtf8());
        script.close();
        QCOMPARE(QProcess::execute(programPath("ringmaster"),
                                   {u"--present"_s, script.fileName(), u"--screenshot"_s, u"present"_s,
                                    m_folder.filePath(u"markup.html"_s)}),
                 0);
        for (const QSize screen : {desk, phone}) {
            QVERIFY(load(u"markup.html"_s, screen));
            press(u"End"_s);
            shoot(u"markup-%1"_s.arg(screen.width()));
            QCOMPARE(m_browser.evaluate(u"document.title"_s).toString(),
                     u"</title>%1 {{script}}"_s.arg(markup));
            QCOMPARE(text("caption"), u"\"'><img src=x> &amp; "_s + markup);
            QVERIFY(text("words").count(markup) > 1); // also as the value
            QVERIFY(holds("document.scripts.length === 1 && document.images.length === 0 && !window.hit"));
            QVERIFY(holds("performance.getEntriesByType('resource').length === 0"));
            QVERIFY(holds("document.documentElement.scrollWidth <= innerWidth"));
            QVERIFY(holds("document.getElementById('next').getBoundingClientRect().bottom <= innerHeight"));
        }
    }

private:
    static constexpr QSize desk{1366, 768};
    static constexpr QSize phone{390, 664};
    static constexpr int withShift = 8;

    bool holds(const char* condition) { return m_browser.evaluate(QLatin1String(condition)).toBool(); }
    QString text(const char* id)
    {
        return m_browser.evaluate(u"document.getElementById('%1').textContent"_s.arg(QLatin1String(id)))
            .toString();
    }
    int shown() { return text("count").section(u' ', 0, 0).toInt(); }

    bool load(const QString& name, QSize screen)
    {
        m_browser.call(u"Emulation.setDeviceMetricsOverride"_s, {{u"width"_s, screen.width()},
                                                                 {u"height"_s, screen.height()},
                                                                 {u"deviceScaleFactor"_s, 1},
                                                                 {u"mobile"_s, screen == phone}});
        m_browser.call(u"Emulation.setTouchEmulationEnabled"_s, {{u"enabled"_s, screen == phone}});
        m_browser.evaluate(u"window.isOld = true"_s);
        m_browser.call(u"Page.navigate"_s,
                       {{u"url"_s, QUrl::fromLocalFile(m_folder.filePath(name)).toString()}});
        return QTest::qWaitFor(
            [this] { return holds("!window.isOld && document.readyState === 'complete'"); }, patienceMs);
    }

    void press(const QString& key, int modifiers = 0)
    {
        for (const QString& type : {u"keyDown"_s, u"keyUp"_s})
            m_browser.call(u"Input.dispatchKeyEvent"_s,
                           {{u"type"_s, type}, {u"key"_s, key}, {u"modifiers"_s, modifiers}});
    }

    void touch(int fromX, int toX)
    {
        const auto send = [this](const QString& type, const QJsonArray& points) {
            m_browser.call(u"Input.dispatchTouchEvent"_s, {{u"type"_s, type}, {u"touchPoints"_s, points}});
        };
        send(u"touchStart"_s, {QJsonObject{{u"x"_s, fromX}, {u"y"_s, 250}}});
        if (toX != fromX)
            send(u"touchMove"_s, {QJsonObject{{u"x"_s, toX}, {u"y"_s, 250}}});
        send(u"touchEnd"_s, {});
    }

    QImage shoot(const QString& name)
    {
        const QImage picture = QImage::fromData(m_browser.screenshot());
        if (const QString folder = qEnvironmentVariable("RINGMASTER_SCREENSHOTS"); !folder.isEmpty())
            picture.save(u"%1/browser-%2.png"_s.arg(folder, name));
        return picture;
    }

    // Compares the mean brightness of patches of about 12 pixels, because the two smooth their edges
    // differently.
    static int patchesThatDiffer(const QImage& one, const QImage& other)
    {
        constexpr QSize patches(114, 64);
        const QImage a = one.scaled(patches, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
        const QImage b = other.scaled(patches, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
        int count = 0;
        for (int y = 0; y < patches.height(); ++y) {
            for (int x = 0; x < patches.width(); ++x)
                count += std::abs(qGray(a.pixel(x, y)) - qGray(b.pixel(x, y))) > 32 ? 1 : 0;
        }
        return count;
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    SlideDeck m_deck;
    Browser m_browser;
};

QTEST_MAIN(StoriesInBrowserTest)
#include "stories_in_browser_test.moc"
