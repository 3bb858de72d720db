// SPDX-License-Identifier: GPL-3.0-or-later
// The keys that a person has selected: rows of a SortedKeys, taken one after another.
#pragma once

#include "nodecore/client/listing/sorted_keys.h"

namespace ringmaster {

class ChosenKeys {
public:
    struct Rows {
        int first = 0;
        int last = 0;
    };

    ChosenKeys() = default;
    // Chooses all of the keys.
    explicit ChosenKeys(SortedKeys keys)
        : m_keys(std::move(keys))
        , m_count(m_keys.size())
    {
        if (m_count > 0)
            m_rows.append({0, m_count - 1});
    }
    // rows: ascending, not overlapping, within keys.
    ChosenKeys(SortedKeys keys, QList<Rows> rows)
        : m_keys(std::move(keys))
        , m_rows(std::move(rows))
    {
        for (const Rows& each : std::as_const(m_rows))
            m_count += each.last - each.first + 1;
    }

    int count() const { return m_count; }
    bool atEnd() const { return m_rows.isEmpty(); }
    // REQUIRES: !atEnd().
    QByteArray next()
    {
        Rows& rows = m_rows.first();
        const QByteArray key = m_keys.at(rows.first);
        if (rows.first++ == rows.last)
            m_rows.removeFirst();
        return key;
    }

private:
    SortedKeys m_keys;
    QList<Rows> m_rows;
    int m_count = 0;
};

} // namespace ringmaster
