// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/repeated_keys.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/engine/version/checksum.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

quint64& RepeatedKeys::placeOf(quint64 hash)
{
    for (size_t at = hash >> 1;; ++at) {
        if (quint64& place = m_hashes[at & (m_hashes.size() - 1)]; place == 0 || place == hash)
            return place;
    }
}

void RepeatedKeys::add(const QByteArray& key)
{
    constexpr qsizetype mostNamed = 5;
    constexpr size_t mostPlaces = size_t{1} << 21;
    const quint64 hash = checksumOf(key) | 1;
    quint64& place = placeOf(hash);
    if (std::exchange(m_last, hash) == hash || place == hash) {
        ++m_count;
        if (m_first.size() < mostNamed && !m_first.contains(key))
            m_first.append(key);
    } else if (!isFull()) {
        place = hash;
        ++m_used;
    }
    if (isFull() && m_hashes.size() < mostPlaces) {
        for (const quint64 known : std::exchange(m_hashes, std::vector<quint64>(2 * m_hashes.size())))
            placeOf(known) = known;
    }
}

QString RepeatedKeys::sentence() const
{
    if (m_count == 0)
        return {};
    return u"%1%2 %3 the key of an earlier one: %4."_s.arg(
        isFull() ? u"At least "_s : QString(), QString::number(m_count),
        m_count == 1 ? u"record repeats"_s : u"records repeat"_s, nameList(m_first));
}

} // namespace ringmaster
