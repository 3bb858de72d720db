// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/packing.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/io/sqlite/tables/change.h"

#include <QtEndian>

#include <memory>
#include <utility>
#include <zstd.h>

namespace ringmaster::segments {

namespace {

constexpr qsizetype packedCheckBytes = 8;
// A shorter value seldom repeats itself enough to pay for the frame.
constexpr qsizetype leastPackedBytes = 320;

using Compressor = std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)>;
using Decompressor = std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)>;

Compressor newCompressor()
{
    Compressor made(ZSTD_createCCtx(), ZSTD_freeCCtx);
    ZSTD_CCtx_setParameter(made.get(), ZSTD_c_compressionLevel, 1);
    ZSTD_CCtx_setParameter(made.get(), ZSTD_c_contentSizeFlag, 0);
    return made;
}

} // namespace

QByteArray packed(QByteArrayView value)
{
    if (value.size() < leastPackedBytes)
        return {};
    thread_local const Compressor compressor = newCompressor();
    QByteArray bytes(value.size() - value.size() / 8, Qt::Uninitialized);
    char* const frame = bytes.data() + packedCheckBytes;
    const size_t size = ZSTD_compress2(compressor.get(), frame, size_t(bytes.size() - packedCheckBytes),
                                       value.data(), size_t(value.size()));
    if (ZSTD_isError(size) != 0)
        return {};
    bytes.truncate(packedCheckBytes + qsizetype(size));
    qToBigEndian(checksumOf(QByteArrayView(bytes).sliced(packedCheckBytes)), bytes.data());
    return bytes;
}

QByteArray unpacked(QByteArrayView bytes, qsizetype size)
{
    QByteArray value(size, Qt::Uninitialized);
    if (bytes.size() > packedCheckBytes) {
        thread_local const Decompressor decompressor(ZSTD_createDCtx(), ZSTD_freeDCtx);
        const QByteArrayView frame = bytes.sliced(packedCheckBytes);
        if (qFromBigEndian<quint64>(bytes.data()) == checksumOf(frame) &&
            std::cmp_equal(size, ZSTD_decompressDCtx(decompressor.get(), value.data(), size_t(size),
                                                     frame.data(), size_t(frame.size()))))
            return value;
    }
    return damagedBytes(size);
}

} // namespace ringmaster::segments
