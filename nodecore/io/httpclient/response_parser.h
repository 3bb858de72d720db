// SPDX-License-Identifier: GPL-3.0-or-later
// Parses an HTTP/1.1 answer with Boost.Beast while its bytes arrive. Pure. Head and body are limited, and
// memory is allocated for received bytes, not for the announced length.
//
// Supports Content-Length, chunked bodies, and bodies that end with the connection. Skips 1xx answers.
#pragma once

#include <QByteArray>
#include <QString>

#include <memory>

namespace ringmaster {

class HttpResponseParser {
public:
    static constexpr qsizetype maxHeadBytes = 64 * 1024;

    explicit HttpResponseParser(qsizetype maxBodyBytes);
    ~HttpResponseParser();
    Q_DISABLE_COPY_MOVE(HttpResponseParser)

    // Fails if bytes follow the end of the answer, because no other request is running.
    void feed(const QByteArray& bytes);
    // The connection has ended.
    void end();
    // Prepares for the next answer on the same connection.
    void reset();

    bool finished() const;
    bool failed() const { return !m_problem.isEmpty(); }
    QString problem() const { return m_problem; }

    // Valid once finished().
    int status() const;
    bool keepAlive() const;
    const QByteArray& contentType() const;
    QByteArray takeBody();

private:
    class Message; // keeps Boost's headers out of this one

    qsizetype parsePiece(QByteArrayView bytes);

    qsizetype m_maxBodyBytes;
    std::unique_ptr<Message> m_message;
    QString m_problem;
    QByteArray m_unparsed;
    qsizetype m_searched = 0; // bytes of m_unparsed in which the next piece does not end
};

} // namespace ringmaster
