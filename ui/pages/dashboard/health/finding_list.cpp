// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/finding_list.h"

#include "ui/pages/dashboard/health/finding_row.h"
#include "ui/theme/layouts.h"

#include <QEvent>
#include <QScopedValueRollback>
#include <QTimer>

#include <algorithm>

namespace ringmaster {

FindingList::FindingList(const Theme& theme, QWidget* parent)
    : QScrollArea(parent)
    , m_theme(theme)
{
    auto* rows = new QWidget(this);
    m_layout = bareColumn(rows, 0);
    m_layout->addStretch(1);
    setWidget(rows);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(tr("Findings"));
    fitHeight();
}

void FindingList::setLines(const QList<FindingLine>& lines)
{
    m_wanted = lines;
    showLines();
}

void FindingList::clear()
{
    m_wanted.clear();
    setHeld(false);
}

QList<FindingLine> FindingList::shownLines() const
{
    QList<FindingLine> lines;
    for (const FindingRow* row : m_rows)
        lines.append(row->line());
    return lines;
}

void FindingList::setMostHeight(int height)
{
    m_mostHeight = height;
    fitHeight();
}

// A row that appears or hides under the pointer makes Qt send enter and leave events at once.
void FindingList::showLines()
{
    if (m_isShowing)
        return QTimer::singleShot(0, this, &FindingList::showLines);
    const QScopedValueRollback showing(m_isShowing, true);
    const QList<FindingLine> shown = shownLines();
    const QList<FindingLine> lines = m_isHeld ? inShownOrder(m_wanted, shown) : m_wanted;
    if (lines == shown)
        return;
    QList<FindingRow*> rows;
    int buttonWidth = 0;
    for (const FindingLine& line : lines) {
        FindingRow* row = takeRow(line.id);
        const int place = static_cast<int>(rows.size());
        if (m_layout->indexOf(row) != place) {
            m_layout->removeWidget(row);
            m_layout->insertWidget(place, row);
        }
        row->setLine(line);
        row->setFirst(place == 0);
        row->show();
        buttonWidth = std::max(buttonWidth, row->buttonWidth());
        rows.append(row);
    }
    for (FindingRow* gone : std::as_const(m_rows)) { // its button may be the caller
        m_layout->removeWidget(gone);
        gone->hide();
        gone->deleteLater();
    }
    m_rows = rows;
    for (FindingRow* row : std::as_const(m_rows))
        row->setButtonWidth(buttonWidth);
    fitHeight();
    if (!std::ranges::equal(lines, shown, {}, &FindingLine::id, &FindingLine::id))
        Q_EMIT rowsChanged();
}

// Returns the row of this line and removes it from m_rows, or returns a new row.
FindingRow* FindingList::takeRow(const QString& id)
{
    const auto known = std::ranges::find(m_rows, id, [](const FindingRow* row) { return row->line().id; });
    if (known != m_rows.end())
        return m_rows.takeAt(known - m_rows.begin());
    auto* row = new FindingRow(m_theme, widget());
    connect(row, &FindingRow::pressed, this, [this, id] { Q_EMIT pressed(id); });
    connect(row, &FindingRow::dismissed, this, [this, id] { Q_EMIT dismissed(id); });
    return row;
}

// A row also keeps its height, because a longer text would move the rows below.
void FindingList::setHeld(bool isHeld)
{
    m_isHeld = isHeld;
    for (FindingRow* row : std::as_const(m_rows)) {
        row->setMinimumHeight(isHeld ? row->height() : 0);
        row->setMaximumHeight(isHeld ? row->height() : QWIDGETSIZE_MAX);
    }
    showLines();
}

// Measures without a scroll bar, so that the bar's coming and going does not change the result.
void FindingList::fitHeight()
{
    const int needed = m_rows.isEmpty() ? 0 : m_layout->totalHeightForWidth(width());
    const bool scrolls = needed > m_mostHeight;
    setFixedHeight(scrolls ? m_mostHeight : needed);
    setVerticalScrollBarPolicy(scrolls ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
    setFocusPolicy(scrolls ? Qt::TabFocus : Qt::NoFocus);
}

bool FindingList::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == widget() && event->type() == QEvent::LayoutRequest)
        fitHeight();
    return QScrollArea::eventFilter(watched, event);
}

void FindingList::resizeEvent(QResizeEvent* event)
{
    QScrollArea::resizeEvent(event);
    fitHeight();
}

void FindingList::enterEvent(QEnterEvent* event)
{
    QScrollArea::enterEvent(event);
    setHeld(true);
}

void FindingList::leaveEvent(QEvent* event)
{
    QScrollArea::leaveEvent(event);
    setHeld(false);
}

void FindingList::hideEvent(QHideEvent* event)
{
    QScrollArea::hideEvent(event);
    setHeld(false);
}

} // namespace ringmaster
