// SPDX-License-Identifier: GPL-3.0-or-later
// An HTTP client that sends exactly the given bytes and parses the answers.
#pragma once

#include "tests/support/patience.h"

#include <QByteArray>
#include <QHostAddress>
#include <QList>
#include <QTcpSocket>
#include <QTest>

#include <memory>

namespace ringmaster {

struct RawAnswer {
    int status = 0;
    QByteArray head; // in lower case
    QByteArray body;
    bool has(const QByteArray& line) const { return head.contains("\r\n" + line.toLower() + "\r\n"); }
};

class HttpRawClient {
public:
    explicit HttpRawClient(quint16 port)
    {
        m_socket.connectToHost(QHostAddress(QHostAddress::LocalHost), port);
    }
    // socket: has begun to connect.
    explicit HttpRawClient(std::unique_ptr<QTcpSocket> socket)
        : m_owned(std::move(socket))
    {}

    void send(const QByteArray& bytes)
    {
        (void)QTest::qWaitFor([this] { return m_socket.state() != QAbstractSocket::ConnectingState; },
                              patienceMs);
        m_socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
        m_socket.write(bytes);
        m_socket.flush();
    }

    // Returns the next answer, or status 0 if none arrives before the connection ends or before the deadline.
    // afterHead: the answer to a HEAD request has no body, despite its Content-Length.
    RawAnswer next(bool afterHead = false)
    {
        RawAnswer answer;
        (void)QTest::qWaitFor([&] { return take(answer, afterHead) || hasEnded(); }, patienceMs);
        if (answer.status == 0)
            take(answer, afterHead);
        return answer;
    }
    RawAnswer ask(const QByteArray& bytes)
    {
        send(bytes);
        return next();
    }

    bool waitForEnd()
    {
        return QTest::qWaitFor([this] { return hasEnded(); }, patienceMs);
    }
    bool hasEnded() const { return m_socket.state() == QAbstractSocket::UnconnectedState; }
    QByteArray rest() { return m_in + m_socket.readAll(); }
    QTcpSocket& socket() { return m_socket; }

private:
    bool take(RawAnswer& answer, bool afterHead)
    {
        m_in += m_socket.readAll();
        const qsizetype headEnd = m_in.indexOf("\r\n\r\n");
        if (headEnd < 0)
            return false;
        const QByteArray head = m_in.first(headEnd + 2).toLower();
        qsizetype length = 0;
        if (const qsizetype at = head.indexOf("\r\ncontent-length:"); at >= 0 && !afterHead)
            length = head.mid(at + 17, head.indexOf('\r', at + 2) - at - 17).trimmed().toLongLong();
        if (m_in.size() < headEnd + 4 + length)
            return false;
        answer.status = head.mid(9, 3).toInt();
        answer.head = head;
        answer.body = m_in.mid(headEnd + 4, length);
        m_in.remove(0, headEnd + 4 + length);
        return true;
    }

    std::unique_ptr<QTcpSocket> m_owned = std::make_unique<QTcpSocket>();
    QTcpSocket& m_socket = *m_owned;
    QByteArray m_in;
};

} // namespace ringmaster
