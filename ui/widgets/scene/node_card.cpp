// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/node_card.h"

#include "ui/session/words.h"
#include "ui/widgets/ring/ring_words.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>

namespace ringmaster {
namespace {

class CardSetter {
    Q_DECLARE_TR_FUNCTIONS(NodeCard)
public:
    CardSetter(const ShownNode& node, const CardFormat& format, const Theme& theme)
        : m_node(node)
        , m_format(format)
        , m_theme(theme)
        , m_palette(theme.palette())
        , m_width(format.width - 2 * margin)
    {}

    TextCard set(const QColor& hintsHue)
    {
        const Qt::PenStyle edge = m_node.state == NodeState::Up ? Qt::SolidLine : Qt::DashLine;
        m_card.setGround({.fill = m_node.isRunning() ? m_palette.panel : m_palette.background,
                          .frame = QPen(m_palette.node(m_node.hue), 1.5, edge),
                          .corner = 6});
        m_card.growTo(m_format.size() - QSizeF(2 * margin, 0));
        QList<TextCard> lines = linesOfCopies();
        if (lines.isEmpty() || m_node.caption.tone != Health::Unknown)
            lines.prepend(line(m_node.caption));
        const QString hints = keptHintsWords(m_node);
        const bool hasLineForHints = lines.size() < m_format.lines && fits(hints);
        if (hasLineForHints && !hints.isEmpty())
            lines.append(line({hints, Health::Warning}));
        setHead(hasLineForHints ? QString() : grouped(m_node.keptHints()), hintsHue);
        for (int row = 0; row < lines.size(); ++row)
            addAt(lines.at(row), 0, CardFormat::headHeight + (row + 0.5) * CardFormat::lineHeight);
        return m_card;
    }

private:
    static constexpr double margin = 8;
    static constexpr double spacing = 4;
    static constexpr double headMiddle = 13;
    static constexpr double signWidth = 9;
    static constexpr double envelopeWidth = 13;
    static constexpr double leastForValue = 28;

    TextStyle style(FontRole role, const QColor& ink, int pixels = 12) const
    {
        QFont font = m_theme.font(role);
        font.setPixelSize(pixels);
        return {.font = font, .colour = ink};
    }

    bool fits(const QString& words) const
    {
        return QFontMetricsF(style(FontRole::Strong, {}, 11).font).horizontalAdvance(words) <= m_width;
    }

    static TextCard shortened(const QString& text, const TextStyle& type, double width,
                              Qt::TextElideMode mode = Qt::ElideRight)
    {
        return TextCard::line(QFontMetricsF(type.font).elidedText(text, mode, width), type);
    }

    TextCard line(const RingLine& words) const
    {
        const FontRole role = words.tone == Health::Unknown ? FontRole::Secondary : FontRole::Strong;
        return shortened(words.text, style(role, toneColour(words.tone, m_palette), 11), m_width);
    }

    void addAt(const TextCard& part, double left, double middle)
    {
        m_card.add(part, {left, middle - part.size().height() / 2});
    }

    // Zeros are left out. A clock that is too long keeps the entries that are ahead, as far as they fit.
    TextCard entriesOf(ShownClock clock, double width) const
    {
        clock.removeIf([](const ClockCell& cell) { return cell.count == 0; });
        QList<TextCard> entries;
        for (const ClockCell& cell : std::as_const(clock)) {
            const QColor hue = cell.hue ? m_palette.node(cell.hue.value_or(0)) : m_palette.faint;
            TextCard& entry = entries.emplaceBack(QSizeF(3, 0));
            entry.setGround({.fill = mixed(hue, m_palette.panel, 0.36),
                             .frame = cell.isAhead ? QPen(m_palette.text, 1) : QPen(Qt::NoPen),
                             .corner = 3});
            entry.add(
                TextCard::line(cell.head + u':' + cell.text, style(FontRole::Strong, m_palette.text, 10)),
                {0, 0});
        }
        TextCard row = TextCard::row(entries, 2);
        while (row.size().width() > width && !clock.isEmpty()) {
            const qsizetype spare = std::ranges::min_element(clock, {}, &ClockCell::isAhead) - clock.begin();
            clock.removeAt(spare);
            entries.removeAt(spare);
            row = TextCard::row(entries + QList<TextCard>{line({QChar(0x2026)})}, 2);
        }
        return row;
    }

    // The clock stands beside the value, unless both gain by a line of its own, and there is one.
    QList<TextCard> linesOf(const ShownCopy& copy, bool hasSecondLine) const
    {
        const TextStyle type = style(FontRole::Strong, m_palette.text);
        TextCard value = shortened(copy.value, type, m_width);
        TextCard clock = entriesOf(copy.clock, m_width);
        if (!copy.clock.isEmpty() && value.size().width() + spacing + clock.size().width() > m_width) {
            if (hasSecondLine)
                return {value, clock};
            clock = entriesOf(copy.clock, m_width - spacing - std::min(value.size().width(), leastForValue));
            value = shortened(copy.value, type, m_width - spacing - clock.size().width() + 1);
        }
        value.growTo({m_width - clock.size().width(), 0});
        return {TextCard::row({value, clock}, 0)};
    }

    // A card without room for a note has none for values either; see SceneLabels::Card.
    QList<TextCard> linesOfCopies() const
    {
        const QList<ShownCopy> copies = m_format.hasNote() ? m_node.copies : QList<ShownCopy>();
        const qsizetype room = m_format.lines - (m_node.caption.tone == Health::Unknown ? 0 : 1);
        const qsizetype shown = copies.size() <= room ? copies.size() : room - 1;
        QList<TextCard> lines;
        for (const ShownCopy& copy : copies.first(shown))
            lines += linesOf(copy, 2 * copies.size() <= room);
        if (shown < copies.size())
            lines.append(
                line({(shown == 0 ? tr("%1 siblings") : tr("%1 more siblings")).arg(copies.size() - shown),
                      Health::Warning}));
        return lines;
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
        const double right = m_width - (hasHints ? envelopeWidth + spacing : 0);
        const TextCard name =
            shortened(m_node.name,
                      style(FontRole::Strong, m_node.isRunning() ? m_palette.text : m_palette.secondary, 13),
                      right - left, Qt::ElideMiddle);
        addAt(name, left, headMiddle);
        const TextCard aside = hasHints && !hints.isEmpty()
                                   ? TextCard::line(hints, style(FontRole::Strong, m_palette.warningText, 11))
                                   : TextCard::line(m_format.hasNote() ? m_node.role : QString(),
                                                    style(FontRole::Secondary, m_palette.secondary, 11));
        if (left + name.size().width() + spacing + aside.size().width() <= right)
            addAt(aside, right - aside.size().width(), headMiddle);
        if (!hasHints)
            return;
        const QRectF box = boxAround({m_width - envelopeWidth / 2, headMiddle}, {envelopeWidth, 9});
        QPainterPath envelope;
        envelope.addRoundedRect(box, 1.5, 1.5);
        envelope.addPolygon(QPolygonF{box.topLeft(), box.center() + QPointF(0, 1), box.topRight()});
        m_card.addStroke(envelope, QPen(hintsHue, 1.3));
    }

    const ShownNode& m_node;
    const CardFormat& m_format;
    const Theme& m_theme;
    const Palette& m_palette;
    const double m_width; // of a line
    TextCard m_card{QSizeF(margin, 0)};
};

} // namespace

TextCard nodeCard(const ShownNode& node, const ClusterScene& scene, const CardFormat& format,
                  const Theme& theme)
{
    const ShownNode* owner = node.hints.size() == 1 ? scene.node(node.hints.firstKey()) : nullptr;
    return CardSetter(node, format, theme)
        .set(owner ? theme.palette().node(owner->hue) : theme.palette().warning);
}

} // namespace ringmaster
