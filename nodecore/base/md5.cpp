// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/md5.h"

#include <QCryptographicHash>
#include <QHashFunctions>
#include <QVarLengthArray>
#include <QtEndian>

#include <algorithm>
#include <array>

namespace ringmaster {

namespace {

// Valid until the next call on this thread.
QByteArrayView digestOf(QByteArrayView bytes)
{
    // Creating a hash object takes as long as hashing a short key.
    thread_local QCryptographicHash hash(QCryptographicHash::Md5);
    hash.reset();
    hash.addData(bytes);
    return hash.resultView();
}

quint64 startOfDigest(QByteArrayView bytes)
{
    return qFromBigEndian<quint64>(digestOf(bytes).data());
}

// A request needs the position of its key several times in a row, and again for its answer, after the other
// requests of its batch.
class RecentKeys {
public:
    static constexpr qsizetype mostBytes = 256;

    // key: 1 to mostBytes bytes.
    quint64 startOf(QByteArrayView key)
    {
        if (m_last->is(key))
            return m_last->start;
        m_last = &m_entries[qHash(key, 0) % m_entries.size()];
        if (!m_last->is(key)) {
            m_last->key.clear();
            m_last->key.append(key.data(), key.size());
            m_last->start = startOfDigest(key);
        }
        return m_last->start;
    }

private:
    struct alignas(64) Entry {
        bool is(QByteArrayView other) const { return std::ranges::equal(key, other); }

        QVarLengthArray<char, 32> key;
        quint64 start = 0;
    };

    std::array<Entry, 256> m_entries;
    Entry* m_last = m_entries.data();
};

} // namespace

QByteArray md5(QByteArrayView bytes)
{
    return digestOf(bytes).toByteArray();
}

quint64 md5Start(QByteArrayView bytes)
{
    thread_local RecentKeys recent;
    return bytes.isEmpty() || bytes.size() > RecentKeys::mostBytes ? startOfDigest(bytes)
                                                                   : recent.startOf(bytes);
}

} // namespace ringmaster
