// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/output.h"

#include <algorithm>

namespace ringmaster {

void HttpOutput::put(const HttpAnswer& answer, bool withBody, const HttpHeadOptions& head)
{
    m_head.clear();
    writeHead(m_head, answer, head);
    m_body = withBody ? answer.body : QByteArray();
    m_sent = 0;
}

void HttpOutput::putPart(QByteArray bytes)
{
    m_head.clear();
    m_body = std::move(bytes);
    m_sent = 0;
}

HttpOutput::Outcome HttpOutput::sendTo(ByteStream& stream)
{
    const qsizetype ofHead = std::min<qsizetype>(m_sent, m_head.size());
    const qsizetype ofBody = m_sent - ofHead;
    const QByteArrayView parts[] = {{m_head.constData() + ofHead, m_head.size() - ofHead},
                                    {m_body.constData() + ofBody, m_body.size() - ofBody}};
    const ByteStream::Moved written = stream.write(parts);
    if (written.state == ByteStream::State::Broken)
        return Outcome::Broken;
    m_sent += written.bytes;
    if (m_sent < m_head.size() + m_body.size())
        return Outcome::Blocked;
    m_body = {};
    return Outcome::Done;
}

} // namespace ringmaster
