// SPDX-License-Identifier: GPL-3.0-or-later
// Answers a request once, now or later. The answer is ignored if the client has gone. Copies refer to the
// same request, so callbacks can store one.
#pragma once

#include "nodecore/server/http/connection.h"

#include <QPointer>

namespace ringmaster {

// An answer that is sent in parts, and ends with its connection. It takes a part only after the client has
// accepted the previous one, so a slow client holds the memory of one part. Destroying it ends the answer.
class HttpStream {
public:
    // connection: null if the stream has already ended.
    explicit HttpStream(HttpConnection* connection)
        : m_connection(connection)
    {}
    ~HttpStream()
    {
        if (m_connection)
            m_connection->endStream();
    }
    Q_DISABLE_COPY_MOVE(HttpStream)

    bool isOpen() const { return m_connection && m_connection->isStreaming(); }
    bool awaitsPart() const { return m_connection && m_connection->awaitsPart(); }
    // REQUIRES: awaitsPart().
    void send(QByteArray part) const { m_connection->sendPart(std::move(part)); }

private:
    QPointer<HttpConnection> m_connection;
};

class HttpReply {
public:
    explicit HttpReply(HttpConnection& connection)
        : m_connection(&connection)
        , m_serial(connection.requestSerial())
    {}

    void send(const HttpAnswer& answer) const
    {
        if (m_connection)
            m_connection->answer(m_serial, answer);
    }
    // Sends the head and the first part of the answer. Calls onSent whenever the stream awaits the next part;
    // onSent must not destroy the stream.
    std::unique_ptr<HttpStream> beginStream(const HttpAnswer& first, std::function<void()> onSent) const
    {
        const bool isOpen = m_connection && m_connection->beginStream(m_serial, first, std::move(onSent));
        return std::make_unique<HttpStream>(isOpen ? m_connection.data() : nullptr);
    }
    // Uses the error format of the route's family.
    void fail(const HttpRefusal& error) const
    {
        if (m_connection)
            m_connection->answer(m_serial, m_connection->style().errors(error));
    }
    void fail(const Error& error) const { fail(HttpRefusal{errorWordOf(error.code), error.message}); }
    // Called by the router before any answer.
    void setStyle(const ReplyStyle& style) const
    {
        if (m_connection)
            m_connection->setStyle(style);
    }

    // Returns false if the client has gone or already has its answer, so that no answer is needed.
    bool isAwaited() const { return m_connection && m_connection->requestSerial() == m_serial; }
    // For handlers that wait: true if the client has gone, or has at least finished sending.
    bool hasClientFinished() const { return !m_connection || m_connection->hasClientFinished(); }
    // REQUIRES: isAwaited().
    ClientWatch clientWatch() const { return m_connection->clientWatch(); }

private:
    QPointer<HttpConnection> m_connection;
    quint64 m_serial;
};

} // namespace ringmaster
