// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/gzip_writer.h"

#include <libdeflate.h>
#include <memory>
#include <thread>

namespace ringmaster {

namespace {

constexpr qsizetype gzipPieceBytes = qsizetype{4} * 1024 * 1024;

// Returns no bytes if there is no memory.
QByteArray gzipMember(const QByteArray& bytes, int level)
{
    const std::unique_ptr<libdeflate_compressor, decltype(&libdeflate_free_compressor)> compressor(
        libdeflate_alloc_compressor(level), &libdeflate_free_compressor);
    if (!compressor)
        return {};
    const auto size = static_cast<size_t>(bytes.size());
    const size_t room = libdeflate_gzip_compress_bound(compressor.get(), size);
    QByteArray packed(static_cast<qsizetype>(room), Qt::Uninitialized);
    packed.truncate(static_cast<qsizetype>(
        libdeflate_gzip_compress(compressor.get(), bytes.constData(), size, packed.data(), room)));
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
    m_pieces.push_back(std::async(std::launch::async, gzipMember, m_unpacked.left(gzipPieceBytes), m_level));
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
