// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/node_card.h"

#include "ui/session/words.h"
#include "ui/widgets/scene/card_lines.h"

namespace ringmaster {
namespace {

class CardSetter {
public:
    CardSetter(const ShownNode& node, const CardFormat& format, const Theme& theme)
        : m_node(node)
        , m_format(format)
        , m_palette(theme.palette())
        , m_lines(format.width, theme)
    {}

    // A card without room for a note has none for values either; see SceneLabels::Card.
    TextCard set(const QColor& hintsHue)
    {
        const QColor hue = m_palette.node(m_node.hue);
        const QColor fill = m_node.isRunning() ? m_palette.panel : m_palette.background;
        const Qt::PenStyle edge = m_node.state == NodeState::Up ? Qt::SolidLine : Qt::DashLine;
        m_card.setGround({.fill = m_node.isChanged ? mixed(hue, fill, 0.12) : fill,
                          .frame = QPen(hue, m_node.isChanged ? 2.5 : 1.5, edge),
                          .corner = 6});
        m_card.growTo({m_lines.width(), m_format.plainHeight()});
        const QList<ShownCopy> copies = m_format.hasNote() ? m_node.copies : QList<ShownCopy>();
        QList<TextCard> lines;
        if (m_node.caption.tone != Health::Unknown || (copies.isEmpty() && m_node.remarks.isEmpty()))
            lines.append(m_lines.remark(m_node.caption));
        const QList<RingLine> remarks = m_node.remarks.mid(0, m_format.lines - lines.size());
        lines.append(m_lines.versions(copies, m_format.lines - lines.size() - remarks.size()));
        for (const RingLine& remark : remarks)
            lines.append(m_lines.remark(remark));
        const RingLine hints{keptHintsWords(m_node), Health::Warning};
        const bool hasLineForHints =
            CardLines::linesIn(TextCard::column(lines, 0)) < m_format.lines && m_lines.fits(hints);
        if (hasLineForHints && !hints.text.isEmpty())
            lines.append(m_lines.remark(hints));
        setHead(hasLineForHints ? QString() : grouped(m_node.keptHints()), hintsHue);
        m_card.add(TextCard::column(lines, 0), {0, CardFormat::headHeight});
        m_card.setScale(m_format.scale);
        return m_card;
    }

private:
    static constexpr double spacing = CardLines::spacing;
    static constexpr double headMiddle = CardFormat::headMiddle;
    static constexpr double signWidth = 9;
    static constexpr double envelopeWidth = 13;

    void addToHead(const TextCard& part, double left)
    {
        m_card.add(part, {left, headMiddle - part.size().height() / 2});
    }

    // The state has a shape too, so that no colour alone tells it.
    void setSign()
    {
        const QRectF box = boxAround({signWidth / 2, headMiddle}, {signWidth - 2, signWidth - 2});
        QPainterPath sign;
        const auto stroke = [&sign](QPointF from, QPointF to) {
            sign.moveTo(from);
            sign.lineTo(to);
        };
        QPen pen(m_palette.node(m_node.hue), signWidth, Qt::SolidLine, Qt::RoundCap);
        if (m_node.isRunning()) {
            stroke(box.center(), box.center() + QPointF(0.1, 0));
        } else {
            const bool isPaused = m_node.state == NodeState::Paused;
            const QRectF ends = isPaused ? box.adjusted(1, 0, -1, 0) : box;
            stroke(ends.topLeft(), isPaused ? ends.bottomLeft() : ends.bottomRight());
            stroke(ends.topRight(), isPaused ? ends.bottomRight() : ends.bottomLeft());
            pen.setWidthF(2);
        }
        m_card.addStroke(sign, pen);
    }

    // hints: their number, unless a line has it.
    void setHead(const QString& hints, const QColor& hintsHue)
    {
        setSign();
        const bool hasHints = !m_node.hints.isEmpty();
        const double left = signWidth + spacing;
        const double right = m_lines.width() - (hasHints ? envelopeWidth + spacing : 0);
        const TextCard name = CardLines::shortened(
            m_node.name,
            m_lines.style(FontRole::Strong, m_node.isRunning() ? m_palette.text : m_palette.secondary, 13),
            right - left, Qt::ElideMiddle);
        addToHead(name, left);
        const TextCard aside =
            hasHints && !hints.isEmpty()
                ? TextCard::line(hints, m_lines.style(FontRole::Strong, m_palette.warningText, 11))
                : TextCard::line(m_format.hasNote() ? m_node.role : QString(),
                                 m_lines.style(FontRole::Secondary, m_palette.secondary, 11));
        if (left + name.size().width() + spacing + aside.size().width() <= right)
            addToHead(aside, right - aside.size().width());
        if (!hasHints)
            return;
        const QRectF box = boxAround({m_lines.width() - envelopeWidth / 2, headMiddle}, {envelopeWidth, 9});
        QPainterPath envelope;
        envelope.addRoundedRect(box, 1.5, 1.5);
        envelope.addPolygon(QPolygonF{box.topLeft(), box.center() + QPointF(0, 1), box.topRight()});
        m_card.addStroke(envelope, QPen(hintsHue, 1.3));
    }

    const ShownNode& m_node;
    const CardFormat& m_format;
    const Palette& m_palette;
    const CardLines m_lines;
    TextCard m_card{QSizeF(CardLines::margin, 0)};
};

} // namespace

qsizetype linesWanted(const ShownNode& node, double width, const Theme& theme)
{
    return CardLines::linesIn(CardLines(width, theme).versions(node.copies, CardLines::anyRoom)) +
           node.remarks.size();
}

TextCard nodeCard(const ShownNode& node, const ClusterScene& scene, const CardFormat& format,
                  const Theme& theme)
{
    const ShownNode* owner = node.hints.size() == 1 ? scene.node(node.hints.firstKey()) : nullptr;
    return CardSetter(node, format, theme)
        .set(owner ? theme.palette().node(owner->hue) : theme.palette().warning);
}

} // namespace ringmaster
