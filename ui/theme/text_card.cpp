// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/text_card.h"

#include <QPainter>
#include <QTextLayout>

namespace ringmaster {

void TextCard::add(const QString& text, const TextStyle& style, QPointF at, double mostWidth)
{
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    QTextLayout layout(text, style.font);
    layout.setTextOption(option);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(mostWidth);
        m_lines.append({.text = text.mid(line.textStart(), line.textLength()).trimmed(),
                        .style = style,
                        .baseline = at + QPointF(0, line.ascent()),
                        .width = line.naturalTextWidth()});
        at.ry() += line.height();
        m_content = m_content.expandedTo({at.x() + line.naturalTextWidth(), at.y()});
    }
    layout.endLayout();
}

void TextCard::addBelow(const QString& text, const TextStyle& style, double mostWidth)
{
    const double gap = m_lines.isEmpty() ? 0 : style.font.pixelSize() / 4.0;
    add(text, style, {0, m_content.height() + gap}, mostWidth);
}

void TextCard::widenTo(double contentWidth)
{
    m_content = m_content.expandedTo({contentWidth, 0});
}

void TextCard::paint(QPainter& painter) const
{
    painter.setPen(m_ground.frame);
    painter.setBrush(m_ground.fill);
    painter.drawRoundedRect(box(), m_ground.corner, m_ground.corner);
    for (const Line& line : m_lines) {
        const double indent =
            line.style.alignment == Qt::AlignHCenter ? (m_content.width() - line.width) / 2 : 0;
        painter.setFont(line.style.font);
        painter.setPen(line.style.colour);
        painter.drawText(m_topLeft + line.baseline + QPointF(m_padding.width() + indent, m_padding.height()),
                         line.text);
    }
}

} // namespace ringmaster
