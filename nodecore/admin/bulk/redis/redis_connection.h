// SPDX-License-Identifier: GPL-3.0-or-later
// A pipelined connection to a Redis server, for commands that only read. Asynchronous, on one thread.
//
// Once the server has answered, a lost connection is made again, and the unanswered commands are repeated.
// That needs the same run of the server: a new one may have lost its data, and takes no old cursor of SCAN.
// The password is sent over TLS only after the server's certificate was verified.
// A Sentinel is asked once for its master, which then is the server.
#pragma once

#include "nodecore/admin/bulk/redis/redis_address.h"
#include "nodecore/admin/bulk/redis/reply_reader.h"
#include "nodecore/admin/bulk/redis/server_facts.h"
#include "nodecore/admin/bulk/retries.h"

#include <QTcpSocket>
#include <QTimer>

#include <deque>
#include <memory>

namespace ringmaster {

class RedisConnection : public QObject {
    Q_OBJECT
public:
    using Done = std::function<void(const RedisReply&)>;
    static constexpr qsizetype maxReplyBytes = qsizetype{32} << 20;

    // retries: must outlive the connection.
    RedisConnection(RedisAddress address, Retries& retries);
    ~RedisConnection() override;

    void open();
    // No callback runs afterwards.
    void close();
    // Calls done in the order of the commands, and never before it returns.
    void ask(const QList<QByteArrayView>& command, Done done);
    // While the connection is held, replies wait in the socket.
    void hold(bool isHeld);

Q_SIGNALS:
    void opened(const ringmaster::RedisServerFacts& facts); // once
    void broke(const ringmaster::ClientError& error);       // for good

private:
    struct Call {
        QByteArray bytes;
        Done done;
    };

    // What the server has said on this connection before its INFO.
    struct Greeting {
        QByteArray refusal = {}; // the first
        bool lacksDbsize = false;
        qint64 sentinels = 0;
    };

    void greet();
    void greetWith(const QList<QByteArrayView>& command, Done done);
    void takeMasters(const RedisReply& masters);
    void takeInfo(const RedisReply& info);
    void loseForRefusal();
    void readReplies();
    void lose(const QString& why, bool mayPass);
    void dropSocket();

    RedisAddress m_address;
    QString m_sentinel; // the address of the Sentinel that has named m_address; may be empty
    Retries& m_retries;
    Backoff m_backoff;
    QTcpSocket* m_socket = nullptr; // a child
    std::optional<RedisReplyReader> m_reader;
    QByteArray m_unread;
    std::deque<Call> m_calls; // unanswered
    QTimer m_silence;
    std::optional<QByteArray> m_runId; // of the first connection
    std::deque<Done> m_greetings;      // unanswered
    Greeting m_greeting;
    bool m_isOpen = false;
    bool m_hasAnswered = false; // so its address is right, and it is worth waiting for
    bool m_isHeld = false;
    bool m_isClosed = false;
};

} // namespace ringmaster
