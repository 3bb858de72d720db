// SPDX-License-Identifier: GPL-3.0-or-later
// A server on a free port that answers commands of Redis from a table. Any other command gets "+none".
#pragma once

#include "nodecore/server/api/resp/command_reader.h"

#include <QMap>
#include <QTcpServer>
#include <QTcpSocket>

#include <utility>

namespace ringmaster {

class FakeRedis {
public:
    // replies: by the command's words, with spaces between them.
    explicit FakeRedis(QMap<QByteArray, QByteArray> replies)
        : m_replies(std::move(replies))
    {
        QObject::connect(&m_server, &QTcpServer::newConnection, &m_server,
                         [this] { serve(m_server.nextPendingConnection()); });
        m_server.listen(QHostAddress::LocalHost);
    }
    quint16 port() const { return m_server.serverPort(); }

private:
    void serve(QTcpSocket* socket) const
    {
        const auto answer = [this, socket, reader = RespCommandReader(4096),
                             unread = QByteArray()]() mutable {
            unread += socket->readAll();
            QByteArrayView rest(unread);
            while (const std::optional<RespCommand> command = reader.next(rest))
                socket->write(m_replies.value(
                    QByteArrayList(command->words.begin(), command->words.end()).join(' '), "+none\r\n"));
            unread = rest.toByteArray();
        };
        QObject::connect(socket, &QTcpSocket::readyRead, socket, answer);
    }

    QMap<QByteArray, QByteArray> m_replies;
    QTcpServer m_server;
};

} // namespace ringmaster
