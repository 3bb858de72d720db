// SPDX-License-Identifier: GPL-3.0-or-later
// The order of a table's rows by one column. Pure.
#pragma once

#include <QList>
#include <QString>

#include <variant>

namespace ringmaster {

// What a cell is sorted by. Numbers come before texts. Texts ignore case, and digits in them count by value:
// n2 comes before n10. Nothing, NaN and an empty text are last in both directions.
using SortValue = std::variant<std::monostate, double, QString>;

struct ColumnOrder {
    int column = -1; // -1: the table's own order
    Qt::SortOrder direction = Qt::AscendingOrder;
    friend bool operator==(const ColumnOrder&, const ColumnOrder&) = default;

    // Returns the indices of the values in this direction. Equal values keep their order.
    QList<int> arrange(QList<SortValue> values) const;

    // valueOf(row, column) returns a SortValue.
    template <class Row, class ValueOf>
    QList<Row> sorted(const QList<Row>& rows, ValueOf valueOf) const
    {
        if (column < 0)
            return rows;
        QList<SortValue> values;
        for (const Row& row : rows)
            values.append(valueOf(row, column));
        QList<Row> result;
        for (const int index : arrange(std::move(values)))
            result.append(rows.at(index));
        return result;
    }
};

} // namespace ringmaster
