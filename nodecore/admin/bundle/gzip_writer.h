// SPDX-License-Identifier: GPL-3.0-or-later
// Compresses a stream on all cores. Each piece of 4 MiB becomes a gzip member of its own, and every reader of
// gzip joins the members (RFC 1952, section 2.2). The bytes do not depend on the number of cores.
#pragma once

#include "nodecore/io/files/durable_file.h"

#include <deque>
#include <future>

namespace ringmaster {

class GzipPieceWriter {
public:
    // The file must be open, and outlive the writer. level: of libdeflate, from 1 to 12.
    GzipPieceWriter(FileReplacement& file, int level)
        : m_file(file)
        , m_level(level)
    {}

    [[nodiscard]] bool write(QByteArrayView bytes);
    [[nodiscard]] bool finish();

private:
    void startPiece();
    bool writeUntil(size_t piecesLeft);

    FileReplacement& m_file;
    int m_level;
    QByteArray m_unpacked;
    std::deque<std::future<QByteArray>> m_pieces;
};

} // namespace ringmaster
