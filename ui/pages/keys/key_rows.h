// SPDX-License-Identifier: GPL-3.0-or-later
// Keys in the order of a table's rows. A plain value.
#pragma once

#include "nodecore/admin/bulk/chosen_keys.h"

namespace ringmaster {

class KeyRows {
public:
    KeyRows() = default;
    // By their bytes. Needs no memory for each key.
    KeyRows(SortedKeys keys, Qt::SortOrder direction);
    // positions: for each row, the position of its key. REQUIRES: each position occurs once.
    KeyRows(SortedKeys keys, QList<int> positions);

    int size() const { return m_keys.size(); }
    // Empty if there is no such row.
    QByteArray at(int row) const;
    std::optional<int> rowOf(QByteArrayView key) const;
    // The key's row, or one beside the place where it would be. Nothing unless the rows go by bytes.
    std::optional<int> rowNear(QByteArrayView key) const;
    // rows: not overlapping. The keys are taken in the order of their bytes.
    ChosenKeys chosen(const QList<ChosenKeys::Rows>& rows) const;

private:
    int mirrored(int place) const { return m_isReversed ? size() - 1 - place : place; }

    SortedKeys m_keys;
    bool m_isReversed = false;
    QList<int> m_positions; // by row; empty if the rows go by bytes
    QList<int> m_rows;      // by position
};

} // namespace ringmaster
