// SPDX-License-Identifier: GPL-3.0-or-later
// Lines of text, strokes and smaller cards with their places, on an optional ground. The card grows with its
// content, and cuts none of it. A value.
#pragma once

#include <QColor>
#include <QFont>
#include <QList>
#include <QPainterPath>
#include <QPen>
#include <QRectF>

#include <vector>

class QPainter;

namespace ringmaster {

struct TextStyle {
    QFont font;
    QColor colour;
    Qt::Alignment alignment = Qt::AlignLeft; // or Qt::AlignHCenter
};

class TextCard {
public:
    struct Ground {
        QBrush fill = {};
        QPen frame = Qt::NoPen;
        double corner = 0;
    };

    explicit TextCard(QSizeF padding = {0, 0})
        : m_padding(padding)
    {}

    // A card with one line of text, however long.
    static TextCard line(const QString& text, const TextStyle& style);
    // alignment: across the row or the column.
    static TextCard row(const QList<TextCard>& parts, double spacing,
                        Qt::AlignmentFlag alignment = Qt::AlignVCenter);
    static TextCard column(const QList<TextCard>& parts, double spacing,
                           Qt::AlignmentFlag alignment = Qt::AlignLeft);
    // Each cell stands at the left of its column, and in the middle of its row. Rows may be short.
    static TextCard grid(const QList<QList<TextCard>>& rows, QSizeF spacing);

    // Wraps the text to `mostWidth`. at: from the top left corner of the card's content.
    void add(const QString& text, const TextStyle& style, QPointF at, double mostWidth);
    void addBelow(const QString& text, const TextStyle& style, double mostWidth);
    void add(TextCard part, QPointF at);
    void addAround(const TextCard& part, QPointF centre);
    // The card does not grow with a stroke.
    void addStroke(const QPainterPath& path, const QPen& pen) { m_strokes.append({path, pen}); }
    void growTo(QSizeF content) { m_content = m_content.expandedTo(content); }
    void setGround(const Ground& ground) { m_ground = ground; }
    // Magnifies the whole card. Only size() and box() include the scale.
    void setScale(double scale) { m_scale = scale; }

    QSizeF size() const { return (m_content + 2 * m_padding) * m_scale; }
    QRectF box() const { return {m_topLeft, size()}; }
    void moveTo(QPointF topLeft) { m_topLeft = topLeft; }

    void paint(QPainter& painter) const;

private:
    struct Line {
        QString text;
        TextStyle style;
        QPointF baseline;
        double width = 0;
    };

    QSizeF m_padding;
    QSizeF m_content{0, 0};
    QPointF m_topLeft;
    double m_scale = 1;
    Ground m_ground;
    QList<Line> m_lines;
    QList<std::pair<QPainterPath, QPen>> m_strokes;
    std::vector<TextCard> m_parts;
};

} // namespace ringmaster
