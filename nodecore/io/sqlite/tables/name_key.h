// SPDX-License-Identifier: GPL-3.0-or-later
// A name as the key of a large tree in memory. It sorts by bytes, and refers to a name that somebody else
// owns. Names lie all over the heap, so a search would wait for memory at each comparison. The key therefore
// has a copy of the first 16 bytes, which decide most comparisons (PostgreSQL's "abbreviated keys").
#pragma once

#include <QByteArrayView>
#include <QtEndian>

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
        m_head = {qFromBigEndian<quint64>(padded.data()), qFromBigEndian<quint64>(&padded[sizeof(quint64)])};
    }

    friend std::strong_ordering operator<=>(const NameKey& a, const NameKey& b) = default;

private:
    std::array<quint64, 2> m_head{}; // padded with zeros; compared first
    std::string_view m_name;
};

} // namespace ringmaster
