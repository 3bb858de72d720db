// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/text_card.h"

#include <QPainter>
#include <QTextLayout>

#include <algorithm>

namespace ringmaster {

TextCard TextCard::line(const QString& text, const TextStyle& style)
{
    constexpr double unwrapped = 100'000;
    TextCard card;
    card.add(text, style, {0, 0}, unwrapped);
    return card;
}

TextCard TextCard::row(const QList<TextCard>& parts, double spacing, Qt::AlignmentFlag alignment)
{
    TextCard card;
    for (const TextCard& part : parts)
        card.growTo({0, part.size().height()});
    const double share = alignment == Qt::AlignTop ? 0 : alignment == Qt::AlignBottom ? 1 : 0.5;
    double x = 0;
    for (const TextCard& part : parts) {
        card.add(part, {x, (card.size().height() - part.size().height()) * share});
        x += part.size().width() + spacing;
    }
    return card;
}

TextCard TextCard::column(const QList<TextCard>& parts, double spacing, Qt::AlignmentFlag alignment)
{
    TextCard card;
    for (const TextCard& part : parts)
        card.growTo({part.size().width(), 0});
    const double share = alignment == Qt::AlignHCenter ? 0.5 : 0;
    double y = 0;
    for (const TextCard& part : parts) {
        card.add(part, {(card.size().width() - part.size().width()) * share, y});
        y += part.size().height() + spacing;
    }
    return card;
}

TextCard TextCard::grid(const QList<QList<TextCard>>& rows, QSizeF spacing)
{
    QList<double> widths;
    for (const QList<TextCard>& cells : rows) {
        widths.resize(std::max(widths.size(), cells.size()));
        for (qsizetype at = 0; at < cells.size(); ++at)
            widths[at] = std::max(widths.at(at), cells.at(at).size().width());
    }
    QList<TextCard> lines;
    for (const QList<TextCard>& cells : rows) {
        QList<TextCard> widened;
        for (qsizetype at = 0; at < cells.size(); ++at) {
            widened.emplaceBack().add(cells.at(at), {0, 0});
            widened.last().growTo({widths.at(at), 0});
        }
        lines.append(row(widened, spacing.width()));
    }
    return column(lines, spacing.height());
}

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
    const double spacing = m_lines.isEmpty() ? 0 : style.font.pixelSize() / 4.0;
    add(text, style, {0, m_content.height() + spacing}, mostWidth);
}

void TextCard::add(TextCard part, QPointF at)
{
    part.moveTo(at);
    growTo({part.box().right(), part.box().bottom()});
    m_parts.push_back(std::move(part));
}

void TextCard::addAround(const TextCard& part, QPointF centre)
{
    add(part, centre - QPointF(part.size().width(), part.size().height()) / 2);
}

void TextCard::paint(QPainter& painter) const
{
    const QTransform outside = painter.transform();
    painter.translate(m_topLeft);
    painter.scale(m_scale, m_scale);
    if (m_ground.frame.style() != Qt::NoPen || m_ground.fill.style() != Qt::NoBrush) {
        painter.setPen(m_ground.frame);
        painter.setBrush(m_ground.fill);
        painter.drawRoundedRect(QRectF({}, size() / m_scale), m_ground.corner, m_ground.corner);
    }
    painter.translate(m_padding.width(), m_padding.height());
    for (const auto& [path, pen] : m_strokes)
        painter.strokePath(path, pen);
    for (const Line& line : m_lines) {
        const double indent =
            line.style.alignment == Qt::AlignHCenter ? (m_content.width() - line.width) / 2 : 0;
        painter.setFont(line.style.font);
        painter.setPen(line.style.colour);
        painter.drawText(line.baseline + QPointF(indent, 0), line.text);
    }
    for (const TextCard& part : m_parts)
        part.paint(painter);
    painter.setTransform(outside);
}

} // namespace ringmaster
