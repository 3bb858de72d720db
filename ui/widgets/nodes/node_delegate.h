// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a node as a card: sign, name and state; address; load, hints or problem.
#pragma once

#include "ui/theme/theme.h"

#include <QStyledItemDelegate>

class QListView;

namespace ringmaster {

struct NodeRow;

class NodeDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // A card fills a cell of the view's grid, or a row. theme: must outlive the delegate.
    NodeDelegate(const Theme& theme, QListView* view);

    static constexpr int cellHeight = 88;
    static constexpr int leastCellWidth = 204;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

private:
    void paintText(QPainter& painter, const QRect& box, const NodeRow& row) const;
    void paintDetails(QPainter& painter, const QRect& box, const NodeRow& row) const;

    const Theme& m_theme;
    const QListView* m_view;
};

} // namespace ringmaster
