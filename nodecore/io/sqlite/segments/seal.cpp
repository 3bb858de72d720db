// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/seal.h"

#include "nodecore/engine/version/checksum.h"

#include <QtEndian>

#include <algorithm>
#include <array>
#include <cstring>

namespace ringmaster::segments {

namespace {

constexpr qsizetype wordBytes = 8;
using Word = std::array<char, wordBytes>;

Word parityOf(QByteArrayView bytes)
{
    quint64 sum = 0;
    for (; bytes.size() >= wordBytes; bytes = bytes.sliced(wordBytes))
        sum ^= qFromUnaligned<quint64>(bytes.data());
    Word parity{};
    std::memcpy(parity.data(), &sum, wordBytes);
    for (qsizetype i = 0; i < bytes.size(); ++i)
        parity[i] ^= bytes[i];
    return parity;
}

void flip(QByteArray& bytes, qsizetype at, const Word& bits)
{
    for (qsizetype i = 0; i < std::min(wordBytes, bytes.size() - at); ++i)
        bytes[at + i] ^= bits[i];
}

bool matchesChecksum(QByteArrayView bytes, quint64 seed)
{
    return qFromBigEndian<quint64>(bytes.data() + wordBytes) == checksumOf(bytes.sliced(sealBytes), seed);
}

} // namespace

QByteArray sealed(QByteArrayView content, quint64 seed)
{
    QByteArray bytes(sealBytes, '\0');
    qToBigEndian(checksumOf(content, seed), bytes.data() + wordBytes);
    bytes.append(content);
    flip(bytes, 0, parityOf(bytes));
    return bytes;
}

std::optional<QByteArray> unsealed(QByteArrayView bytes, quint64 seed)
{
    if (bytes.size() < sealBytes)
        return std::nullopt;
    if (matchesChecksum(bytes, seed))
        return bytes.sliced(sealBytes).toByteArray();
    const Word changed = parityOf(bytes);
    QByteArray tried = bytes.toByteArray();
    for (qsizetype at = wordBytes; at < tried.size(); at += wordBytes) {
        flip(tried, at, changed);
        if (matchesChecksum(tried, seed))
            return tried.sliced(sealBytes);
        flip(tried, at, changed);
    }
    return std::nullopt;
}

} // namespace ringmaster::segments
