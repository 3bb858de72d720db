// SPDX-License-Identifier: GPL-3.0-or-later
// The answer that a connection is sending. Remembers how much the stream has accepted, and never copies the
// body.
#pragma once

#include "nodecore/io/stream/byte_stream.h"
#include "nodecore/server/http/answer.h"

namespace ringmaster {

class HttpOutput {
public:
    enum class Outcome {
        Done,    // everything was sent
        Blocked, // the stream accepts nothing more now
        Broken,  // the connection is broken
    };

    // REQUIRES: the previous answer is Done.
    void put(const HttpAnswer& answer, bool withBody, const HttpHeadOptions& head);
    void putPart(QByteArray bytes); // continues an open-ended answer; requires the same
    Outcome sendTo(ByteStream& stream);
    qsizetype sent() const { return m_sent; }
    // Size of the answer in memory.
    qsizetype left() const { return m_body.size(); }

private:
    HttpHeadBuffer m_head;
    QByteArray m_body;
    qsizetype m_sent = 0; // of head and body together
};

} // namespace ringmaster
