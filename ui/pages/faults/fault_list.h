// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that is broken now, as a list. A click on "Heal", Return or Delete heals a fault.
#pragma once

#include "ui/session/faults/fault_board.h"
#include "ui/theme/theme.h"

#include <QAbstractListModel>
#include <QStyledItemDelegate>

namespace ringmaster {

class FaultList : public QAbstractListModel {
    Q_OBJECT
public:
    using QAbstractListModel::QAbstractListModel;

    // A fault that changes, such as a longer delay, keeps its row and the time since when it has been there.
    // Other faults come and go row by row, so that a view keeps its current row.
    void setFaults(const QList<Fault>& faults, qint64 nowMs);
    const Fault& fault(int row) const { return m_rows.at(row).fault; }

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    struct Row {
        Fault fault;
        qint64 sinceMs = 0; // since the epoch
    };
    void remove(int row);
    // Moves the fault's row up to `to`, or adds it there.
    void bringTo(int to, const Fault& fault, qint64 nowMs);

    QList<Row> m_rows;
};

class FaultDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // theme: must outlive the delegate.
    explicit FaultDelegate(const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {160, 44}; }

Q_SIGNALS:
    void healAsked(int row);

protected:
    bool editorEvent(QEvent* event, QAbstractItemModel* model, const QStyleOptionViewItem& option,
                     const QModelIndex& index) override;

private:
    QRect healBox(const QRect& row) const;

    const Theme& m_theme;
};

} // namespace ringmaster
