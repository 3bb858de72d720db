// SPDX-License-Identifier: GPL-3.0-or-later
// A map from hashes that keeps the `Kept` entries that were added last.
#pragma once

#include <QtGlobal>

#include <deque>
#include <optional>
#include <unordered_map>

namespace ringmaster::strict {

template <class Value, size_t Kept>
class RecentMap {
public:
    const Value* find(quint64 hash) const
    {
        const auto found = m_entries.find(hash);
        return found == m_entries.end() ? nullptr : &found->second;
    }

    // Returns the value that had to go, if any.
    std::optional<Value> set(quint64 hash, const Value& value)
    {
        if (m_entries.insert_or_assign(hash, value).second)
            m_order.push_back(hash);
        if (m_order.size() <= Kept)
            return std::nullopt;
        const Value oldest = m_entries.extract(m_order.front()).mapped();
        m_order.pop_front();
        return oldest;
    }

private:
    std::unordered_map<quint64, Value> m_entries;
    std::deque<quint64> m_order;
};

} // namespace ringmaster::strict
