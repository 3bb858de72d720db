// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a row of the key table: a mark for each node that holds a copy, and signs for a conflict and for
// copies that differ.
#pragma once

#include "ui/theme/theme.h"

#include <QStyledItemDelegate>

namespace ringmaster {

class KeyTableModel;

class KeyDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // Both must outlive the delegate.
    KeyDelegate(const KeyTableModel& model, const Theme& theme, QObject* parent = nullptr);
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

    // Returns the part of the cell that offers a merge; empty if the cell offers none.
    QRect mergeOfferIn(const QRect& cell, const QModelIndex& index) const;
    // Return the widths of columns with this content.
    static int widthOfCopies(int replicas);
    int widthOfKey(const QString& key) const;

private:
    QFont dataFont() const;
    void paintCopies(QPainter& painter, const QRect& box, int row) const;

    const KeyTableModel& m_model;
    const Theme& m_theme;
};

} // namespace ringmaster
