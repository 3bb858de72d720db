// SPDX-License-Identifier: GPL-3.0-or-later
// A name as the key of a large tree in memory. It sorts by bytes, and refers to a name that somebody else
// owns. Names lie all over the heap, so a search would wait for memory at each comparison. The key therefore
// has a copy of the first 24 bytes, which decide most comparisons (PostgreSQL's "abbreviated keys").
#pragma once

#include <QByteArrayView>
#include <QtEndian>

#include <algorithm>
#include <array>
#include <compare>
#include <string_view>

namespace ringmaster {

class NameKey {
public:
    explicit NameKey(QByteArrayView name)
        : m_name(name.begin(), name.end())
    {
        std::array<char, sizeof(m_head)> padded{};
        m_name.copy(padded.data(), padded.size());
        for (size_t i = 0; i < m_head.size(); ++i)
            m_head[i] = qFromBigEndian<quint64>(&padded[i * sizeof(quint64)]);
    }

    friend std::strong_ordering operator<=>(const NameKey& a, const NameKey& b)
    {
        for (size_t i = 0; i < a.m_head.size(); ++i) {
            if (a.m_head[i] != b.m_head[i])
                return a.m_head[i] <=> b.m_head[i];
        }
        const bool fitsIntoHead = std::min(a.m_name.size(), b.m_name.size()) <= sizeof(m_head);
        return fitsIntoHead ? a.m_name.size() <=> b.m_name.size() : a.m_name <=> b.m_name;
    }
    friend bool operator==(const NameKey& a, const NameKey& b) { return std::is_eq(a <=> b); }

private:
    std::array<quint64, 3> m_head{}; // padded with zeros; compared first
    std::string_view m_name;
};

} // namespace ringmaster
