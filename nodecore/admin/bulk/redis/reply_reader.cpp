// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/reply_reader.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr qsizetype lineEndBytes = 2;

} // namespace

std::optional<RedisReply> RedisReplyReader::next(QByteArrayView& bytes)
{
    while (m_elementsLeft > 0 || m_bodyLeft > 0) {
        if (m_isBroken || !(m_bodyLeft > 0 ? readBody(bytes) : readHead(bytes)))
            return std::nullopt;
    }
    m_elementsLeft = 1;
    m_replyBytes = 0;
    return std::exchange(m_reply, {});
}

void RedisReplyReader::addWord(QByteArrayView beginning, qint64 size)
{
    constexpr qint64 overheadBytes = 32;
    m_replyBytes += std::min<qint64>(size, m_maxBytes) + overheadBytes;
    if (m_replyBytes > m_maxBytes)
        m_reply = {.kind = RedisReply::Kind::TooLarge};
    else
        m_reply.words.append(beginning.toByteArray());
}

// Both return false if they need more bytes.
bool RedisReplyReader::readHead(QByteArrayView& bytes)
{
    constexpr qsizetype longestLine = 65'536;
    constexpr qint64 largestCount = qint64{1} << 32;
    const qsizetype end = bytes.indexOf('\n');
    m_isBroken = (end < 0 ? bytes.size() : end) > longestLine ||
                 (!bytes.isEmpty() && !QByteArrayView("+-:$*").contains(bytes.front()));
    if (end < 0 || m_isBroken)
        return false;
    const char type = bytes.front();
    const QByteArrayView line = bytes.sliced(1, std::max<qsizetype>(end - lineEndBytes, 0));
    bytes = bytes.sliced(end + 1);
    --m_elementsLeft;
    if (type != '$' && type != '*') {
        if (type == '-' && m_reply.words.isEmpty())
            m_reply.kind = RedisReply::Kind::Error;
        addWord(line, line.size());
        return true;
    }
    bool isNumber = false;
    const qint64 count = line.toLongLong(&isNumber);
    m_isBroken = !isNumber || count < -1 || count > largestCount || m_elementsLeft > largestCount;
    if (type == '*') {
        m_elementsLeft += std::max<qint64>(count, 0);
    } else if (count >= 0 && !m_isBroken) {
        addWord({}, count);
        m_bodyLeft = count + lineEndBytes;
    }
    return !m_isBroken;
}

bool RedisReplyReader::readBody(QByteArrayView& bytes)
{
    const qsizetype taken = std::min<qint64>(bytes.size(), m_bodyLeft);
    if (m_reply.kind != RedisReply::Kind::TooLarge)
        m_reply.words.last().append(bytes.first(std::clamp<qint64>(m_bodyLeft - lineEndBytes, 0, taken)));
    bytes = bytes.sliced(taken);
    m_bodyLeft -= taken;
    return m_bodyLeft == 0;
}

} // namespace ringmaster
