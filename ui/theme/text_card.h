// SPDX-License-Identifier: GPL-3.0-or-later
// Lines of text with their places, on an optional ground. The card grows with its text, and cuts none of it.
#pragma once

#include <QColor>
#include <QFont>
#include <QList>
#include <QPen>
#include <QRectF>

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

    // Wraps the text to `mostWidth`. at: from the top left corner of the card's content.
    void add(const QString& text, const TextStyle& style, QPointF at, double mostWidth);
    void addBelow(const QString& text, const TextStyle& style, double mostWidth);
    void widenTo(double contentWidth);
    void setGround(const Ground& ground) { m_ground = ground; }

    QSizeF contentSize() const { return m_content; }
    QSizeF size() const { return m_content + 2 * m_padding; }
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
    Ground m_ground;
    QList<Line> m_lines;
};

} // namespace ringmaster
