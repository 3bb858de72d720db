// SPDX-License-Identifier: GPL-3.0-or-later
// Counts records whose key has come before. Remembers the hashes of the first 1.5 million keys, in at most 16
// MiB; of later keys it finds the repeats that follow each other, as they do in a sorted import.
#pragma once

#include <QByteArrayList>
#include <QString>

#include <vector>

namespace ringmaster {

class RepeatedKeys {
public:
    void add(const QByteArray& key);

    qint64 count() const { return m_count; }
    const QByteArrayList& first() const { return m_first; }
    QString sentence() const; // empty if there is no repeat

private:
    quint64& placeOf(quint64 hash);
    bool isFull() const { return m_used >= m_hashes.size() / 4 * 3; }

    std::vector<quint64> m_hashes = std::vector<quint64>(1024); // open addressing; 0 is free
    size_t m_used = 0;
    quint64 m_last = 0;
    qint64 m_count = 0;
    QByteArrayList m_first;
};

} // namespace ringmaster
