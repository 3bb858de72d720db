// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/placement_model.h"

#include "ui/theme/style_sheet.h"

namespace ringmaster {
namespace {

QString spokenClocks(const PlacementRow& row)
{
    QStringList clocks;
    for (const ShownClock& clock : row.clocks)
        clocks.append(spokenClock(clock));
    return clocks.join(QStringLiteral(" · "));
}

} // namespace

void PlacementModel::setRows(const QList<PlacementRow>& rows)
{
    if (rows == m_rows)
        return;
    if (rows.size() != m_rows.size()) {
        beginResetModel();
        m_rows = rows;
        endResetModel();
        return;
    }
    m_rows = rows;
    Q_EMIT dataChanged(index(0, 0), index(static_cast<int>(rows.size()) - 1, ColumnCount - 1));
}

int PlacementModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int PlacementModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant PlacementModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= m_rows.size())
        return {};
    const PlacementRow& row = m_rows.at(index.row());
    if (role == RowRole)
        return QVariant::fromValue(row);
    if (role == Qt::ToolTipRole && index.column() == Versions && !row.clocks.isEmpty())
        return plainToolTip(spokenClocks(row) + QStringLiteral("\n\n") + clockLegend());
    if (role == Qt::ToolTipRole && index.column() == Versions && !row.versions.isEmpty())
        return actorLegend();
    if (role != Qt::DisplayRole)
        return {};
    switch (index.column()) {
    case Node:
        return row.node;
    case Role:
        return row.role;
    case Versions:
        return row.clocks.isEmpty() ? row.versions.join(QStringLiteral(" · ")) : spokenClocks(row);
    case Stands:
        return standingWords(row);
    default:
        return {};
    }
}

QVariant PlacementModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const QStringList names{tr("Node"), tr("Role"), tr("Versions"), tr("State")};
    return names.value(section);
}

} // namespace ringmaster
