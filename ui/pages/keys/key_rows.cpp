// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_rows.h"

#include <algorithm>

namespace ringmaster {

KeyRows::KeyRows(SortedKeys keys, Qt::SortOrder direction)
    : m_keys(std::move(keys))
    , m_isReversed(direction == Qt::DescendingOrder)
{}

KeyRows::KeyRows(SortedKeys keys, QList<int> positions)
    : m_keys(std::move(keys))
    , m_positions(std::move(positions))
    , m_rows(m_positions.size())
{
    for (int row = 0; row < size(); ++row)
        m_rows[m_positions.at(row)] = row;
}

QByteArray KeyRows::at(int row) const
{
    if (row < 0 || row >= size())
        return {};
    return m_keys.at(m_positions.isEmpty() ? mirrored(row) : m_positions.at(row));
}

std::optional<int> KeyRows::rowOf(QByteArrayView key) const
{
    const std::optional<int> position = m_keys.positionOf(key);
    if (!position)
        return std::nullopt;
    return m_rows.isEmpty() ? mirrored(*position) : m_rows.at(*position);
}

std::optional<int> KeyRows::rowNear(QByteArrayView key) const
{
    return m_rows.isEmpty() ? std::optional(std::max(0, mirrored(m_keys.lowerBound(key)))) : std::nullopt;
}

ChosenKeys KeyRows::chosen(const QList<ChosenKeys::Rows>& rows) const
{
    QList<ChosenKeys::Rows> positions;
    for (const ChosenKeys::Rows& range : rows) {
        if (m_positions.isEmpty()) {
            positions.append(m_isReversed ? ChosenKeys::Rows{mirrored(range.last), mirrored(range.first)}
                                          : range);
            continue;
        }
        for (int row = range.first; row <= range.last; ++row)
            positions.append({m_positions.at(row), m_positions.at(row)});
    }
    std::ranges::sort(positions, {}, &ChosenKeys::Rows::first);
    return {m_keys, positions};
}

} // namespace ringmaster
