// SPDX-License-Identifier: GPL-3.0-or-later
// What a SideBySide shows.
#pragma once

#include <QStringList>
#include <QTableView>

namespace ringmaster {

// The cells of a row are joined by "|", and the rows by line ends.
inline QString comparedLines(const QTableView& view)
{
    const QAbstractItemModel& model = *view.model();
    QStringList rows;
    for (int row = 0; row < model.rowCount(); ++row) {
        QStringList cells;
        for (int column = 0; column < model.columnCount(); ++column)
            cells += model.index(row, column).data().toString();
        rows += cells.join(u'|');
    }
    return rows.join(u'\n');
}

} // namespace ringmaster
