// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/clocks/clock_table.h"

#include "ui/theme/style_sheet.h"
#include "ui/widgets/clocks/clock_card.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr QSize mostClockRoom{460, 176};
constexpr qsizetype mostClocksInLine = 3;

} // namespace

class ClockTable::Sheet : public QWidget {
public:
    void setCard(const TextCard& card)
    {
        m_card = card;
        m_card.moveTo({1, 1});
        resize(card.size().toSize() + QSize(3, 3));
        update();
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        m_card.paint(painter);
    }

private:
    TextCard m_card;
};

ClockTable::ClockTable(const Theme& theme, QWidget* parent)
    : QScrollArea(parent)
    , m_theme(theme)
    , m_sheet(new Sheet)
{
    setWidget(m_sheet);
    setFrameShape(QFrame::NoFrame);
    setAccessibleName(tr("Vector clocks"));
    setToolTip(plainToolTip(clockLegend()));
    connect(&theme, &Theme::changed, this, &ClockTable::fill);
}

void ClockTable::setRows(QList<ClockRow> rows)
{
    rows.removeIf([](const ClockRow& row) { return row.clock.isEmpty(); });
    m_rows = rows;
    QStringList sentences;
    for (const ClockRow& row : std::as_const(m_rows))
        sentences.append(QStringLiteral("%1: %2; %3.").arg(row.name, spokenClock(row.clock), row.remark));
    setAccessibleDescription(sentences.join(u' '));
    fill();
}

void ClockTable::setForm(Form form)
{
    if (std::exchange(m_form, form) != form)
        fill();
}

void ClockTable::fill()
{
    m_sheet->setCard(m_rows.isEmpty() ? TextCard() : m_form == Form::OneLine ? oneLine() : table());
    QSize size = m_sheet->size();
    const bool scrolls = size.boundedTo(mostClockRoom) != size;
    const int bar = verticalScrollBar()->sizeHint().width();
    setFixedSize(scrolls ? size.boundedTo(mostClockRoom) + QSize(bar, bar) : size);
    setFocusPolicy(scrolls ? Qt::StrongFocus : Qt::NoFocus);
}

TextCard ClockTable::nameOf(const ClockRow& row) const
{
    return TextCard::line(row.name, {m_theme.font(FontRole::Strong), m_theme.palette().text});
}

TextCard ClockTable::table() const
{
    const Palette& palette = m_theme.palette();
    const ClockPen pen{.theme = m_theme, .side = 22, .mostCells = m_rows.first().clock.size()};
    const TextStyle aside{m_theme.font(FontRole::Secondary), palette.secondary};
    QList<QList<TextCard>> cells{{TextCard::line(accessibleName(), aside), pen.heads(m_rows.first().clock)}};
    for (const ClockRow& row : m_rows) {
        cells.append({nameOf(row), pen.cells(row.clock)});
        if (m_form == Form::Whole)
            cells.last().append(TextCard::line(row.remark, aside));
    }
    TextCard card({12, 8});
    card.setGround({palette.panel, QPen(palette.hairline, 1), 6});
    card.add(TextCard::grid(cells, {12, 4}), {0, 0});
    return card;
}

TextCard ClockTable::oneLine() const
{
    const ClockPen pen{.theme = m_theme};
    QList<TextCard> parts;
    for (const ClockRow& row : m_rows.mid(0, mostClocksInLine))
        parts.append(TextCard::row({nameOf(row), pen.stack({row.clock})}, 4, Qt::AlignBottom));
    if (m_rows.size() > mostClocksInLine)
        parts.append(nameOf({QStringLiteral("+%1").arg(m_rows.size() - mostClocksInLine), {}}));
    return TextCard::row(parts, 12, Qt::AlignBottom);
}

} // namespace ringmaster
