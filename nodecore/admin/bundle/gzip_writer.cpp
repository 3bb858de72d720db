// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/gzip_writer.h"

#include <thread>
#include <zlib.h>

namespace ringmaster {

namespace {

constexpr qsizetype gzipPieceBytes = qsizetype{4} * 1024 * 1024;
constexpr int bundlePackingLevel = 6;
constexpr int gzipWindowBits = MAX_WBITS + 16;

// Returns no bytes if zlib has no memory.
QByteArray gzipMember(QByteArray bytes)
{
    z_stream stream{};
    if (deflateInit2(&stream, bundlePackingLevel, Z_DEFLATED, gzipWindowBits, MAX_MEM_LEVEL,
                     Z_DEFAULT_STRATEGY) != Z_OK)
        return {};
    QByteArray packed(static_cast<qsizetype>(deflateBound(&stream, static_cast<uLong>(bytes.size()))), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_out = static_cast<uInt>(packed.size());
    const bool isComplete = deflate(&stream, Z_FINISH) == Z_STREAM_END;
    packed.truncate(isComplete ? static_cast<qsizetype>(stream.total_out) : 0);
    deflateEnd(&stream);
    return packed;
}

} // namespace

bool GzipPieceWriter::write(QByteArrayView bytes)
{
    m_unpacked.append(bytes);
    while (m_unpacked.size() >= gzipPieceBytes) {
        if (!writeUntil(std::max(1U, std::thread::hardware_concurrency()) - 1))
            return false;
        startPiece();
    }
    return true;
}

bool GzipPieceWriter::finish()
{
    startPiece();
    return writeUntil(0);
}

void GzipPieceWriter::startPiece()
{
    m_pieces.push_back(std::async(std::launch::async, gzipMember, m_unpacked.left(gzipPieceBytes)));
    m_unpacked.remove(0, gzipPieceBytes);
}

bool GzipPieceWriter::writeUntil(size_t piecesLeft)
{
    while (m_pieces.size() > piecesLeft) {
        const QByteArray packed = m_pieces.front().get();
        m_pieces.pop_front();
        if (packed.isEmpty() || !m_file.write(packed))
            return false;
    }
    return true;
}

} // namespace ringmaster
