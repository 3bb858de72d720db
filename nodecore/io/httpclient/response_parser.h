// SPDX-License-Identifier: GPL-3.0-or-later
// Parses an HTTP/1.1 answer while its bytes arrive. Pure. Head and body are limited, and memory is allocated
// for received bytes, not for the announced length.
//
// Supports Content-Length, chunked bodies, and bodies that end with the connection. Skips 1xx answers.
#pragma once

#include <QByteArray>
#include <QString>

namespace ringmaster {

class HttpResponseParser {
public:
    static constexpr qsizetype maxHeadBytes = 64 * 1024;

    explicit HttpResponseParser(qsizetype maxBodyBytes)
        : m_maxBodyBytes(maxBodyBytes)
    {}

    // Fails if bytes follow the end of the answer, because no other request is running.
    void feed(const QByteArray& bytes);
    // The connection has ended.
    void end();
    // Prepares for the next answer on the same connection.
    void reset();

    bool finished() const { return m_state == State::Done; }
    bool failed() const { return m_state == State::Failed; }
    // True if any byte of the answer has arrived.
    bool begun() const { return m_begun; }
    QString problem() const { return m_problem; }

    // Valid once finished().
    int status() const { return m_status; }
    bool keepAlive() const { return m_keepAlive; }
    const QByteArray& contentType() const { return m_contentType; }
    QByteArray takeBody() { return std::move(m_body); }

private:
    enum class State { Head, Body, ChunkSize, ChunkData, ChunkEnd, Trailers, BodyToEnd, Done, Failed };

    void fail(const char* problem);
    bool step(); // returns false if more bytes are needed, or at the end
    bool readHead();
    bool parseStatusLine(const QByteArray& line);
    bool parseHeader(const QByteArray& line);
    void chooseBody();
    bool readBody();
    bool readChunkSize();
    bool readChunkEnd();
    bool readTrailers();
    bool takeLine(QByteArray* line);

    qsizetype m_maxBodyBytes;
    State m_state = State::Head;
    bool m_begun = false;
    QString m_problem;
    QByteArray m_buffer;
    QByteArray m_body;
    QByteArray m_contentType;
    int m_status = 0;
    bool m_keepAlive = true;
    bool m_chunked = false;
    qsizetype m_contentLength = -1;
    qsizetype m_remaining = 0; // bytes left of the body or the chunk
};

} // namespace ringmaster
