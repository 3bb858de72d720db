// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes, one per row. setRows() takes a complete list but reports only the differences to views, so the
// selection survives updates. Rows are matched by name.
#pragma once

#include "ui/session/node_row.h"

#include <QAbstractListModel>

namespace ringmaster {

// Returns whether a present member is not up, or has a problem.
bool isInTrouble(const NodeRow& row);

class NodeListModel : public QAbstractListModel {
    Q_OBJECT
public:
    enum Role { RowRole = Qt::UserRole + 1 };

    using QAbstractListModel::QAbstractListModel;

    void setRows(const QList<NodeRow>& rows); // in the order of nodeRows()
    const QList<NodeRow>& rows() const { return m_rows; }
    const NodeRow* rowNamed(const QString& name) const; // valid until the next setRows()
    QModelIndex indexOf(const QString& name) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    QList<NodeRow> m_rows;
};

} // namespace ringmaster

Q_DECLARE_METATYPE(ringmaster::NodeRow)
