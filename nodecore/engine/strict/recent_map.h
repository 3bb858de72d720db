// SPDX-License-Identifier: GPL-3.0-or-later
// A map from hashes that keeps the `Kept` entries that were added last.
#pragma once

#include <QHash>

#include <deque>
#include <optional>

namespace ringmaster::strict {

template <class Value, size_t Kept>
class RecentMap {
public:
    const Value* find(quint64 hash) const
    {
        const auto found = m_entries.find(hash);
        return found == m_entries.end() ? nullptr : &*found;
    }

    // Returns the value that had to go, if any.
    std::optional<Value> set(quint64 hash, const Value& value)
    {
        const qsizetype before = m_entries.size();
        m_entries.insert(hash, value);
        if (m_entries.size() > before)
            m_order.push_back(hash);
        if (m_order.size() <= Kept)
            return std::nullopt;
        const Value oldest = m_entries.take(m_order.front());
        m_order.pop_front();
        return oldest;
    }

private:
    QHash<quint64, Value> m_entries;
    std::deque<quint64> m_order;
};

} // namespace ringmaster::strict
