// SPDX-License-Identifier: GPL-3.0-or-later
// The head of a table whose columns sort. A click on a title, or F6 in a cell, goes from ascending to
// descending to the table's own order. The table's owner sorts the rows on sortIndicatorChanged().
#pragma once

#include "ui/theme/column_order.h"

#include <QHeaderView>

class QTableView;

namespace ringmaster {

class Theme;

class SortHeader : public QHeaderView {
    Q_OBJECT
public:
    // Replaces the table's header. theme must outlive the table. setSectionsClickable(false) turns sorting
    // off.
    SortHeader(const Theme& theme, QTableView* table);

    ColumnOrder order() const { return {sortIndicatorSection(), sortIndicatorOrder()}; }
    void clearOrder() { setSortIndicator(-1, Qt::AscendingOrder); }

protected:
    void paintSection(QPainter* painter, const QRect& rect, int column) const override;

private:
    void takeNextOrder(int column);

    const Theme& m_theme;
};

} // namespace ringmaster
