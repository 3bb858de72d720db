// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a cell of the matrix of links: the round trip with a bar, or why there is none.
#pragma once

#include "ui/pages/faults/link_matrix.h"
#include "ui/theme/theme.h"

#include <QStyledItemDelegate>

namespace ringmaster {

// The places of a cell's parts. The note has a line of its own below the headline.
struct LinkCellLayout {
    QRectF frame;
    QRectF headline;
    QRectF bar; // empty if there is no room
    QRectF note;

    // headlineWidth: of the text. bar: 0 to 1, see barLength(); 0 for a cell without a round trip.
    static LinkCellLayout fitting(const QRectF& cell, double headlineWidth, double bar, bool hasNote);
};

class LinkDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    static constexpr QSize leastCell{64, 38};

    // theme: must outlive the delegate.
    explicit LinkDelegate(const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return leastCell; }

private:
    void paintNode(QPainter& painter, const QRectF& cell, const QModelIndex& index) const;
    void paintFrame(QPainter& painter, const QRectF& frame, const LinkCell& cell, bool isSelected) const;

    const Theme& m_theme;
};

} // namespace ringmaster
