// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/key_filter.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/io/sqlite/tables/prefetch.h"

#include <QtEndian>

namespace ringmaster::segments {

namespace {

constexpr qsizetype bitsPerKey = 24;
constexpr int lanes = 8; // of a bucket; a key sets one bit in each
constexpr qsizetype laneBytes = 4;
constexpr qsizetype bucketBytes = lanes * laneBytes;

// The upper 24 bits of the hash choose the bucket, and each five of the others a bit.
qsizetype bucketOf(QByteArrayView filter, quint64 hash)
{
    return (static_cast<qsizetype>(hash >> 40) * (filter.size() / bucketBytes) >> 24) * bucketBytes;
}

quint32 bitOf(quint64 hash, int lane)
{
    return quint32{1} << (hash >> (5 * lane) & 31);
}

} // namespace

quint64 filterHashOf(Place place)
{
    return checksumOf(place.name, place.area);
}

QByteArray emptyFilter(qsizetype bits)
{
    return QByteArray((bits / (8 * bucketBytes) + 1) * bucketBytes, '\0');
}

void addToFilter(QByteArray& filter, quint64 hash)
{
    char* at = filter.data() + bucketOf(filter, hash);
    for (int lane = 0; lane < lanes; ++lane, at += laneBytes)
        qToLittleEndian(qFromLittleEndian<quint32>(at) | bitOf(hash, lane), at);
}

QByteArray filterOf(std::span<const quint64> hashes)
{
    QByteArray filter = emptyFilter(std::ssize(hashes) * bitsPerKey);
    for (const quint64 hash : hashes)
        addToFilter(filter, hash);
    return filter;
}

bool isFilter(QByteArrayView bytes)
{
    return !bytes.isEmpty() && bytes.size() % bucketBytes == 0;
}

bool mayContain(QByteArrayView filter, quint64 hash)
{
    const char* at = filter.data() + bucketOf(filter, hash);
    quint32 missing = 0;
    for (int lane = 0; lane < lanes; ++lane, at += laneBytes)
        missing |= bitOf(hash, lane) & ~qFromLittleEndian<quint32>(at);
    return missing == 0;
}

void prefetchBucket(QByteArrayView filter, quint64 hash)
{
    prefetchBytes(filter.data() + bucketOf(filter, hash), bucketBytes);
}

} // namespace ringmaster::segments
