// SPDX-License-Identifier: GPL-3.0-or-later
// One Redis client's connection. Commands run side by side, but replies are sent in the order of the
// commands, and a command waits for earlier ones that write its keys, or that use a key that it writes.
#pragma once

#include "nodecore/io/stream/client_connection.h"
#include "nodecore/server/api/resp/command_reader.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/login.h"

#include <QHash>

#include <deque>

namespace ringmaster {

class RespServer;

class RespConnection final : public ClientConnection {
public:
    // id: of the client, unique on this node since its start.
    RespConnection(RespServer& server, std::unique_ptr<ByteStream> stream, quint64 id);

private:
    // A command whose name and number of words are valid.
    struct Command {
        const RespCommandSpec* spec = nullptr;
        std::vector<QByteArray> words;
        std::vector<QByteArray> keys;
        qsizetype bytes = 0; // of memory that it holds
        PrincipalPtr client;
        bool isFinished = false;
        bool holdsKeys = false;
    };
    struct KeyUse {
        int readers = 0;
        bool isWritten = false;
    };

    bool takeRequest(QByteArrayView& from) override;
    bool isInRequest() const override { return m_reader.isInCommand(); }
    bool isBusy() const override;
    qint64 heldBytes() const override;

    bool answerLocalGets(QByteArrayView& from);
    void handle(RespCommand received);
    void queue(Command command);
    bool mayBegin(const Command& command) const;
    void begin(Command command);
    void finish(Command& command, quint64 number, QByteArray reply);
    void hold(Command& command);
    void release(const Command& command);
    void decline(const RespCommandSpec* spec, const RespError& error);
    void answerAtOnce(const RespError& error);
    void answer(quint64 number, QByteArray reply);

    RespServer& m_server;
    RespSession m_session;
    RespCommandReader m_reader;
    RespLogin m_login;
    std::optional<RespCommand> m_unidentified; // waits until its credentials are checked
    std::optional<Command> m_waiting;          // for earlier commands with its keys
    QHash<QByteArray, KeyUse> m_keysInUse;
    // Replies of the commands that have begun, from number m_firstReply on; nothing: not complete.
    std::deque<std::optional<QByteArray>> m_replies;
    quint64 m_firstReply = 0;
    qsizetype m_replyBytes = 0;
    size_t m_declinedGets = 0;     // the next commands, which the short way has not taken
    bool m_isRunningAlone = false; // see RespCommandSpec::runsAlone
};

} // namespace ringmaster
