// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/server_model.h"

#include "ui/theme/style_sheet.h"

#include <algorithm>

namespace ringmaster {

void ServerModel::setRows(const QList<ServerRow>& rows)
{
    if (rows == m_rows)
        return;
    const int before = rowCount();
    const int after = static_cast<int>(rows.size());
    if (after > before)
        beginInsertRows({}, before, after - 1);
    else if (after < before)
        beginRemoveRows({}, after, before - 1);
    m_rows = rows;
    if (after > before)
        endInsertRows();
    else if (after < before)
        endRemoveRows();
    if (after > 0)
        Q_EMIT dataChanged(index(0, 0), index(after - 1, serverColumns - 1));
}

int ServerModel::rowOf(const QString& node) const
{
    const auto found =
        std::ranges::find_if(m_rows, [&](const ServerRow& row) { return row.node.name == node; });
    return found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
}

int ServerModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int ServerModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : serverColumns;
}

QVariant ServerModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= m_rows.size())
        return {};
    const ServerCell cell = m_rows.at(index.row()).cells.value(static_cast<ServerColumn>(index.column()));
    QStringList lines{cell.text, cell.detail};
    lines.removeAll(QString());
    if (role == Qt::DisplayRole)
        return cell.text;
    if (role == Qt::AccessibleTextRole)
        return lines.join(QStringLiteral(", "));
    if (role != Qt::ToolTipRole || lines.isEmpty())
        return {};
    return plainToolTip(cell.tip.isEmpty() ? lines.join(u'\n') : cell.tip);
}

QVariant ServerModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant::fromValue(Qt::Alignment(Qt::AlignLeft | Qt::AlignVCenter));
    if (role != Qt::DisplayRole)
        return {};
    return QStringList{tr("Server"), tr("Node"),           tr("State"),      tr("Version"),
                       tr("Disk"),   tr("After a reboot"), tr("Certificate")}
        .value(section);
}

} // namespace ringmaster
