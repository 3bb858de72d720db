// SPDX-License-Identifier: GPL-3.0-or-later
// The SVG and HTML files of slides, without a browser.
#include "tests/ui/sample_decks.h"
#include "ui/flows/present/picture_files.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <QXmlStreamReader>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class StoriesFilesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anSvgHasOutlinesAndSearchableText()
    {
        Slide slide = sample::stepSlides(1).last();
        slide.title = u"</svg> & \"<script>\"\x01"_s;
        QVERIFY(savePictures(pagesOf({slide}, m_theme), path("a.svg")));
        QVERIFY(!content("a.svg").contains("Inter"));
        QStringList labels;
        int uses = 0;
        for (QXmlStreamReader svg(content("a.svg")); !svg.atEnd();) {
            svg.readNext();
            QVERIFY2(!svg.hasError(), qPrintable(svg.errorString()));
            uses += svg.isStartElement() && svg.name() == u"use" ? 1 : 0;
            if (svg.isStartElement() && svg.name() == u"text") {
                const bool isInvisible = svg.attributes().value(u"fill-opacity"_s) == u"0";
                if (const QString label = svg.readElementText(); isInvisible)
                    labels.append(label);
            }
        }
        QVERIFY(labels.contains(u"n2"_s) && labels.contains(u"Bob"_s));
        QVERIFY(uses > labels.size());
    }

    void threeHundredSlidesFit()
    {
        SlideDeck deck;
        sample::fillDeck(deck, 38);
        QVERIFY(deck.slides().size() > 300);
        QCOMPARE(saveStoryFile(deck, m_theme, path("long.html")).value_or(u"failed"_s), QString());
        QCOMPARE(content("long.html").count("<li "), deck.slides().size());
        qInfo() << deck.slides().size() << "slides take" << content("long.html").size() << "bytes";
    }

    void pastTheLimitTheEndsOfTheStepsStay()
    {
        SlideDeck deck;
        sample::fillDeck(deck, 2);
        QVERIFY(saveStoryFile(deck, m_theme, path("all.html")));
        const Result<QString> note =
            saveStoryFile(deck, m_theme, path("ends.html"), content("all.html").size() - 1);
        QVERIFY(note && note->contains(u"only the end of each step"));
        QVERIFY(content("ends.html").contains(note->toUtf8()));
        QCOMPARE(content("ends.html").count("<li "), 3);
    }

    void aStoryThatCannotFitIsRefused()
    {
        SlideDeck deck;
        sample::fillDeck(deck, 1);
        const Result<QString> refused = saveStoryFile(deck, m_theme, path("none.html"), 1000);
        QVERIFY(!refused && refused.error().code == ErrorCode::TooLarge);
        QVERIFY(!QFile::exists(path("none.html")));
    }

private:
    QString path(const char* name) const { return m_folder.filePath(QLatin1String(name)); }
    QByteArray content(const char* name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
};

QTEST_MAIN(StoriesFilesTest)
#include "stories_files_test.moc"
