// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/packing.h"

#include <zlib.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString foreignFileProblem(QByteArrayView beginning)
{
    using namespace std::string_view_literals;
    struct Kind {
        size_t offset;
        std::string_view magic;
        const char* what;
    };
    static constexpr Kind kinds[] = {
        {0, "\x1f\x8b\x08", "packed twice. Unpack it first"},
        {0, "PK\x03\x04", "packed twice. Unpack it first"},
        {0, "\3757zXZ", "compressed with xz. Unpack it first"},
        {4, "1AY&SY", "compressed with bzip2. Unpack it first"},
        {0, "\x28\xb5\x2f\xfd", "compressed with zstd. Unpack it first"},
        {0, "\x04\x22\x4d\x18", "compressed with lz4. Unpack it first"},
        {0, "7z\xbc\xaf", "a 7z archive. Unpack it first"},
        {0, "Rar!\x1a", "a rar archive. Unpack it first"},
        {256, "\0ustar"sv, "a tar archive. Unpack it first"},
        {0, "\xd0\xcf\x11\xe0",
         "an xls workbook, or one with a password. Save it as xlsx without one, or as CSV"},
        {0, "PAR1\x15", "a Parquet table. Convert it to CSV or JSON"},
        {0, "SQLite format 3\0"sv, "an SQLite database. Export a table as CSV"},
        {0, "%PDF-", "a PDF document"},
        {0, "<?xml ", "XML. Convert it to CSV or JSON"},
        {0, "<!DOCTYPE ", "a web page. Its download may have failed"},
        {0, "```", "inside a code fence of Markdown. Remove the lines with ```"}};
    const std::string_view bytes(beginning.begin(), beginning.end());
    for (const Kind& kind : kinds) {
        if (bytes.size() > kind.offset && bytes.substr(kind.offset).starts_with(kind.magic))
            return u"The file is %1."_s.arg(QLatin1StringView(kind.what));
    }
    return {};
}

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
    return checkUnpackedSize(m->taken, m->given).map([&] { return piece; });
}

} // namespace ringmaster
