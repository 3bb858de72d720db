// SPDX-License-Identifier: GPL-3.0-or-later
// Decodes request bodies with the chunked transfer coding (RFC 9112, section 7.1). Strict and bounded.
#pragma once

#include "nodecore/server/http/request.h"

namespace ringmaster {

class ChunkDecoder {
public:
    // trailerBytes: limit for the trailer fields, which are read and ignored.
    ChunkDecoder(qsizetype maxBodyBytes, qsizetype maxTrailerBytes);

    enum class Verdict { NeedMore, Done, Refuse };

    // Decodes from the front of `bytes`, appends to `body`, and sets `consumed` to the number of used bytes.
    // Call again with the rest and newly received bytes.
    Verdict feed(QByteArrayView bytes, qsizetype& consumed, QByteArray& body);
    const HttpRefusal& refusal() const { return m_refusal; }

private:
    enum class State { Size, Data, DataEnd, Trailer };

    Verdict refuse(ErrorWord word, const QString& message);
    // Returns nothing if more bytes are needed.
    std::optional<QByteArrayView> takeLine(QByteArrayView& rest);
    std::optional<Verdict> takeSize(QByteArrayView& rest, const QByteArray& body);
    std::optional<Verdict> takeData(QByteArrayView& rest, QByteArray& body);
    std::optional<Verdict> takeDataEnd(QByteArrayView& rest);
    std::optional<Verdict> takeTrailer(QByteArrayView& rest);

    qsizetype m_maxBodyBytes;
    qsizetype m_trailerBytesLeft;
    State m_state = State::Size;
    qsizetype m_chunkLeft = 0;
    HttpRefusal m_refusal;
};

} // namespace ringmaster
