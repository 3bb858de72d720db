// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/packing.h"

#include <zlib.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<void> checkUnpackedSize(quint64 packed, quint64 unpacked)
{
    constexpr quint64 freeMebibytes = 64;
    constexpr quint64 mostRatio = 200;
    if (unpacked <= freeMebibytes << 20 || unpacked / mostRatio <= packed)
        return {};
    return failure(
        ErrorCode::TooLarge,
        u"The file unpacks beyond the limit: to more than %1 MiB and %2 times its size. If that is right, unpack it first."_s
            .arg(freeMebibytes)
            .arg(mostRatio));
}

struct GzipStream::State {
    z_stream zlib{};
    bool packs = false;
    bool isAtEnd = false; // of one member; a file may have several
    quint64 taken = 0;
    quint64 given = 0;
};

GzipStream::GzipStream(Direction direction)
    : m(std::make_unique<State>())
{
    constexpr int gzipWindow = MAX_WBITS + 16;
    m->packs = direction == Direction::Pack;
    if (m->packs)
        deflateInit2(&m->zlib, Z_DEFAULT_COMPRESSION, Z_DEFLATED, gzipWindow, MAX_MEM_LEVEL,
                     Z_DEFAULT_STRATEGY);
    else
        inflateInit2(&m->zlib, gzipWindow);
}

GzipStream::~GzipStream()
{
    m->packs ? deflateEnd(&m->zlib) : inflateEnd(&m->zlib);
}

Result<QByteArray> GzipStream::next(PendingBytes& input)
{
    QByteArray piece(PendingBytes::sampleBytes, Qt::Uninitialized);
    z_stream& zlib = m->zlib;
    zlib.next_out = reinterpret_cast<Bytef*>(piece.data());
    zlib.avail_out = static_cast<uInt>(piece.size());
    while (zlib.avail_out == piece.size() && !(m->isAtEnd && input.view().isEmpty())) {
        if (m->isAtEnd)
            inflateReset(&zlib);
        const auto offered = static_cast<uInt>(std::min(input.view().size(), maxRecordBytes));
        zlib.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(input.view().data()));
        zlib.avail_in = offered;
        const bool isLast = input.hasEnded() && offered == input.view().size();
        const int code =
            m->packs ? deflate(&zlib, isLast ? Z_FINISH : Z_NO_FLUSH) : inflate(&zlib, Z_NO_FLUSH);
        input.drop(offered - zlib.avail_in);
        m->taken += offered - zlib.avail_in;
        m->isAtEnd = code == Z_STREAM_END;
        if (code == Z_BUF_ERROR && !input.hasEnded())
            break;
        if (code != Z_OK && code != Z_STREAM_END)
            return failure(ErrorCode::Damaged, code == Z_BUF_ERROR ? u"The gzip file is cut short."_s
                                                                   : u"The gzip file is damaged."_s);
    }
    piece.chop(zlib.avail_out);
    m->given += piece.size();
    return checkUnpackedSize(m->taken, m->given).transform([&] { return piece; });
}

} // namespace ringmaster
