// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/md5.h"

#include <QCryptographicHash>
#include <QVarLengthArray>
#include <QtEndian>

#include <algorithm>

namespace ringmaster {

namespace {

// Valid until the next call on this thread.
QByteArrayView digestOf(QByteArrayView bytes)
{
    // Creating a hash object takes as long as hashing a short key.
    thread_local QCryptographicHash hash(QCryptographicHash::Md5);
    // One request asks for the position of its key several times in a row.
    constexpr qsizetype longestRemembered = 256;
    thread_local QVarLengthArray<char, longestRemembered> hashed;
    if (bytes.isEmpty() || !std::equal(bytes.begin(), bytes.end(), hashed.cbegin(), hashed.cend())) {
        hash.reset();
        hash.addData(bytes);
        hashed.clear();
        if (bytes.size() <= longestRemembered)
            hashed.append(bytes.data(), bytes.size());
    }
    return hash.resultView();
}

} // namespace

QByteArray md5(QByteArrayView bytes)
{
    return digestOf(bytes).toByteArray();
}

quint64 md5Start(QByteArrayView bytes)
{
    return qFromBigEndian<quint64>(digestOf(bytes).data());
}

} // namespace ringmaster
