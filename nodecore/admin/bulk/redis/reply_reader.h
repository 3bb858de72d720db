// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the replies of a Redis server (RESP2) as they arrive. Pure.
//
// An import needs only the strings of a reply in their order, so nested arrays are flattened. Memory grows as
// bytes arrive, and only up to a limit.
#pragma once

#include <QByteArrayList>

#include <optional>

namespace ringmaster {

struct RedisReply {
    enum class Kind : quint8 {
        Words,    // a string, a number, or an array of these; none for a null
        Error,    // one word
        TooLarge, // the words were dropped
    };
    Kind kind = Kind::Words;
    QByteArrayList words = {};

    QByteArray first() const { return words.value(0); }
    qint64 number() const { return first().toLongLong(); }
};

class RedisReplyReader {
public:
    // maxBytes: of the words of one reply.
    explicit RedisReplyReader(qsizetype maxBytes)
        : m_maxBytes(maxBytes)
    {}

    // Removes what it uses from the front of `bytes`. Pass the rest again with the bytes that follow it.
    std::optional<RedisReply> next(QByteArrayView& bytes);
    // True if the bytes are no replies. next() then returns nothing.
    bool isBroken() const { return m_isBroken; }

private:
    bool readHead(QByteArrayView& bytes);
    bool readBody(QByteArrayView& bytes);
    void addWord(QByteArrayView beginning, qint64 size);

    const qsizetype m_maxBytes;
    RedisReply m_reply;
    qint64 m_replyBytes = 0;
    qint64 m_elementsLeft = 1; // whose heads have not been read
    qint64 m_bodyLeft = 0;     // of a bulk string, with its line end
    bool m_isBroken = false;
};

} // namespace ringmaster
