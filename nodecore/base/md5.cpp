// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/md5.h"

#include <QCryptographicHash>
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

} // namespace

QByteArray md5(QByteArrayView bytes)
{
    return digestOf(bytes).toByteArray();
}

// A request needs the position of its key several times in a row, so the last key is remembered. A table of
// more keys would wait longer for memory than it saves.
quint64 md5Start(QByteArrayView bytes)
{
    constexpr qsizetype mostBytes = 256;
    struct LastKey {
        std::array<char, mostBytes> bytes{};
        qsizetype size = 0;
        quint64 start = 0;
    };
    thread_local LastKey last;
    if (bytes.isEmpty() || bytes.size() > mostBytes)
        return startOfDigest(bytes);
    if (!std::ranges::equal(bytes, QByteArrayView(last.bytes.data(), last.size))) {
        std::ranges::copy(bytes, last.bytes.begin());
        last.size = bytes.size();
        last.start = startOfDigest(bytes);
    }
    return last.start;
}

} // namespace ringmaster
