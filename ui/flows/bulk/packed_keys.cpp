// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/packed_keys.h"

namespace ringmaster {

bool PackedKeys::append(const QList<QByteArray>& keys)
{
    qsizetype added = 0;
    for (const QByteArray& key : keys)
        added += key.size();
    if (m_bytes.size() + added > mostBytes)
        return false;
    for (const QByteArray& key : keys) {
        m_bytes += key;
        m_ends.push_back(static_cast<quint32>(m_bytes.size()));
    }
    return true;
}

void PackedKeys::clear()
{
    m_bytes.clear();
    m_ends = {};
}

QByteArray PackedKeys::at(int at) const
{
    const auto index = static_cast<size_t>(at);
    const quint32 begin = at == 0 ? 0 : m_ends[index - 1];
    return m_bytes.mid(begin, m_ends[index] - begin);
}

} // namespace ringmaster
