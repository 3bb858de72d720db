// SPDX-License-Identifier: GPL-3.0-or-later
// Many keys in little memory: their bytes one after another. A million keys of 20 bytes take 24 MB.
#pragma once

#include <QByteArray>
#include <QList>

#include <vector>

namespace ringmaster {

class PackedKeys {
public:
    static constexpr qsizetype mostBytes = 128 * 1024 * 1024; // of the keys

    // False and unchanged where the keys have no room.
    [[nodiscard]] bool append(const QList<QByteArray>& keys);
    void clear();
    int size() const { return static_cast<int>(m_ends.size()); }
    // REQUIRES: 0 <= at < size().
    QByteArray at(int at) const;

private:
    QByteArray m_bytes;
    std::vector<quint32> m_ends; // where each key ends in m_bytes
};

} // namespace ringmaster
