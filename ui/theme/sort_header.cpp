// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/sort_header.h"

#include "ui/theme/theme.h"

#include <QPainter>
#include <QShortcut>
#include <QTableView>

namespace ringmaster {

SortHeader::SortHeader(const Theme& theme, QTableView* table)
    : QHeaderView(Qt::Horizontal, table)
    , m_theme(theme)
{
    table->setHorizontalHeader(this);
    setSectionsClickable(true);
    setSortIndicatorClearable(true);
    clearOrder();
    connect(this, &QHeaderView::sortIndicatorChanged, viewport(), qOverload<>(&QWidget::update));
    new QShortcut(
        Qt::Key_F6, table, this, [this, table] { takeNextOrder(qMax(0, table->currentIndex().column())); },
        Qt::WidgetShortcut);
}

void SortHeader::takeNextOrder(int column)
{
    if (!sectionsClickable())
        return;
    if (column != sortIndicatorSection())
        setSortIndicator(column, Qt::AscendingOrder);
    else if (sortIndicatorOrder() == Qt::AscendingOrder)
        setSortIndicator(column, Qt::DescendingOrder);
    else
        clearOrder();
}

// The arrow stands above the title. Qt's own arrow would cut the titles of narrow columns.
void SortHeader::paintSection(QPainter* painter, const QRect& rect, int column) const
{
    painter->save();
    QHeaderView::paintSection(painter, rect, column);
    painter->restore();
    if (column != sortIndicatorSection() || model()->headerData(column, Qt::Horizontal).toString().isEmpty())
        return;
    const auto side =
        model()->headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).value<Qt::Alignment>();
    const double x = side.testFlag(Qt::AlignRight) ? rect.right() - 18 : rect.left() + 18;
    const double y = rect.top() + 3;
    const double tip = sortIndicatorOrder() == Qt::AscendingOrder ? -2.5 : 2.5;
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(Qt::NoPen);
    painter->setBrush(m_theme.palette().accent);
    painter->drawPolygon(QPolygonF({{x - 5, y - tip}, {x, y + tip}, {x + 5, y - tip}}));
    painter->restore();
}

} // namespace ringmaster
