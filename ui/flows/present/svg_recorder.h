// SPDX-License-Identifier: GPL-3.0-or-later
// Turns what a QPainter paints into SVG elements that need no font: text becomes the outlines of its glyphs.
//
// QSvgGenerator names the font instead, and shares nothing between pictures. Here all pictures of a recorder
// share each glyph, word and line of text. Only text that this machine has no outlines for, such as emoji, is
// left to the fonts of the viewer. GUI thread.
#pragma once

#include <QByteArrayList>
#include <QHash>
#include <QSize>
#include <QString>

#include <functional>

class QGlyphRun;
class QPainter;
class QRawFont;
class QTextItem;

namespace ringmaster {

// Escapes text for the content or a quoted attribute of XML and HTML.
QByteArray markupText(QString text);

// The content of a <defs> element.
class SvgDefinitions {
public:
    // Returns the id of the element <tag id="…" rest, and adds the element if it is new.
    QByteArray idOf(const QByteArray& tag, const QByteArray& rest);
    // Returns the id of the text's outlines, whose baseline begins at the origin; empty if a glyph has none.
    QByteArray idOfText(const QTextItem& item);

    const QByteArray& markup() const { return m_markup; }

private:
    QByteArray idOfGlyph(const QRawFont& font, quint32 glyph);
    QByteArray wordsOf(const QGlyphRun& run, double ascent);

    QByteArray m_markup;
    QHash<QByteArray, QByteArray> m_ids;                     // by the element without its id
    QHash<std::pair<QString, quint32>, QByteArray> m_glyphs; // by the font's name and the glyph's index
    QHash<std::pair<QString, QString>, QByteArray> m_texts;  // by the font and the text
};

class SvgRecorder {
public:
    // Searchable lays an invisible <text> over the outlines.
    enum class Text { Searchable, OutlinesOnly };

    explicit SvgRecorder(Text text)
        : m_text(text)
    {}

    // Returns one element for each thing that was painted. They use the prefix xlink, and definitions().
    QByteArrayList record(QSize size, const std::function<void(QPainter&)>& paint);
    const QByteArray& definitions() const { return m_definitions.markup(); }

private:
    const Text m_text;
    SvgDefinitions m_definitions;
};

} // namespace ringmaster
