// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of the page Servers as a table. A view keeps its place when the rows are replaced.
#pragma once

#include "ui/pages/servers/server_rows.h"

#include <QAbstractTableModel>

namespace ringmaster {

class ServerModel : public QAbstractTableModel {
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;

    void setRows(const QList<ServerRow>& rows);
    const QList<ServerRow>& rows() const { return m_rows; }
    int rowOf(const QString& node) const; // -1 if there is no such node

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QList<ServerRow> m_rows;
};

} // namespace ringmaster
