// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/glyphs.h"
#include "ui/theme/palette.h"
#include "ui/theme/theme_memory.h"

#include <QImage>
#include <QPainter>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

class PaletteTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void contrastOfBlackAndWhiteIsTwentyOne();
    void wordsReachAaOnEveryGround_data();
    void wordsReachAaOnEveryGround();
    void wordsOnButtonsReachAa_data();
    void wordsOnButtonsReachAa();
    void marksReachThree_data();
    void marksReachThree();
    void twelveColoursStayApartAndVisible_data();
    void twelveColoursStayApartAndVisible();
    void noNodeIsRed();
    void everyHueHasASignOfItsOwn();
    void choicesAreRememberedAndAGivenModeIsNot();
};

namespace {

void bothPalettes()
{
    QTest::addColumn<bool>("dark");
    QTest::newRow("light") << false;
    QTest::newRow("dark") << true;
}

} // namespace

void PaletteTest::contrastOfBlackAndWhiteIsTwentyOne()
{
    QCOMPARE(qRound(contrast(Qt::black, Qt::white) * 100), 2100);
    QCOMPARE(qRound(contrast(Qt::white, Qt::white) * 100), 100);
}

void PaletteTest::wordsReachAaOnEveryGround_data()
{
    bothPalettes();
}

void PaletteTest::wordsReachAaOnEveryGround()
{
    QFETCH(bool, dark);
    const Palette& p = dark ? darkPalette() : lightPalette();
    const QList<QPair<const char*, QColor>> words{
        {"text", p.text},         {"secondary", p.secondary},     {"accentText", p.accentText},
        {"goodText", p.goodText}, {"warningText", p.warningText}, {"badText", p.badText}};
    const QList<QPair<const char*, QColor>> grounds{
        {"background", p.background}, {"panel", p.panel}, {"selection", p.selection}};
    for (const auto& [wordName, word] : words) {
        for (const auto& [groundName, ground] : grounds)
            QVERIFY2(contrast(word, ground) >= 4.5,
                     qPrintable(QStringLiteral("%1 on %2: %3")
                                    .arg(QLatin1String(wordName), QLatin1String(groundName))
                                    .arg(contrast(word, ground))));
    }
}

void PaletteTest::wordsOnButtonsReachAa_data()
{
    bothPalettes();
}

void PaletteTest::wordsOnButtonsReachAa()
{
    QFETCH(bool, dark);
    const Palette& p = dark ? darkPalette() : lightPalette();
    QVERIFY2(contrast(p.onAccent, p.accent) >= 4.5,
             qPrintable(QString::number(contrast(p.onAccent, p.accent))));
    QVERIFY2(contrast(p.onGood, p.goodFill) >= 4.5,
             qPrintable(QString::number(contrast(p.onGood, p.goodFill))));
}

void PaletteTest::marksReachThree_data()
{
    bothPalettes();
}

void PaletteTest::marksReachThree()
{
    QFETCH(bool, dark);
    const Palette& p = dark ? darkPalette() : lightPalette();
    for (const QColor& mark : {p.good, p.warning, p.bad, p.accent})
        QVERIFY2(contrast(mark, p.panel) >= 3,
                 qPrintable(mark.name() + QLatin1Char(' ') + QString::number(contrast(mark, p.panel))));
}

void PaletteTest::twelveColoursStayApartAndVisible_data()
{
    bothPalettes();
}

void PaletteTest::twelveColoursStayApartAndVisible()
{
    QFETCH(bool, dark);
    const Palette& p = dark ? darkPalette() : lightPalette();
    constexpr int ofTheDesign = 6;
    for (int i = ofTheDesign; i < Palette::nodeColours; ++i) {
        for (const QColor& ground : {p.panel, p.background})
            QVERIFY2(contrast(p.node(i), ground) >= 3, qPrintable(QString::number(i)));
    }
    for (int i = 0; i < Palette::nodeColours; ++i) {
        for (int other = 0; other < i; ++other) {
            const QColor a = p.node(i);
            const QColor b = p.node(other);
            const int apart =
                std::abs(a.red() - b.red()) + std::abs(a.green() - b.green()) + std::abs(a.blue() - b.blue());
            QVERIFY2(apart >= 60, qPrintable(QStringLiteral("%1 and %2: %3").arg(i).arg(other).arg(apart)));
        }
    }
    QCOMPARE(p.node(Palette::nodeColours), p.node(0));
}

void PaletteTest::noNodeIsRed()
{
    for (const Palette& palette : {lightPalette(), darkPalette()}) {
        for (const QColor& colour : palette.nodes)
            QVERIFY2(colour.hue() > 25 && colour.hue() < 325, qPrintable(colour.name()));
    }
}

void PaletteTest::everyHueHasASignOfItsOwn()
{
    const Palette& palette = lightPalette();
    QList<QImage> signs;
    for (int hue = 0; hue < Palette::nodeHues; ++hue) {
        QImage sign(12, 12, QImage::Format_RGB32);
        sign.fill(palette.panel);
        QPainter painter(&sign);
        drawNodeSign(painter, sign.rect(), palette, hue, NodeSign::Solid, palette.panel);
        painter.end();
        QVERIFY2(!signs.contains(sign), qPrintable(QString::number(hue)));
        signs.append(sign);
    }
}

void PaletteTest::choicesAreRememberedAndAGivenModeIsNot()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("window.ini"));
    Theme first;
    rememberTheme(first, file, std::nullopt);
    QCOMPARE(first.mode(), ThemeMode::System);
    first.setMode(ThemeMode::Light); // the system's colours may be the same

    Theme second;
    rememberTheme(second, file, ThemeMode::Dark);
    QCOMPARE(second.mode(), ThemeMode::Dark);
    second.setMotionReduced(true);

    Theme third;
    rememberTheme(third, file, std::nullopt);
    QCOMPARE(third.mode(), ThemeMode::Light);
    QVERIFY(third.isMotionReduced());
}

QTEST_MAIN(PaletteTest)
#include "palette_test.moc"
