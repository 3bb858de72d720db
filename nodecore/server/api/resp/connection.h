// SPDX-License-Identifier: GPL-3.0-or-later
// One Redis client's connection. Commands run side by side, but replies are sent in the order of the
// commands. A command takes effect after the earlier ones that write its keys, or that use a key that it
// writes. While it waits for them, later commands with other keys go on.
#pragma once

#include "nodecore/io/stream/client_connection.h"
#include "nodecore/server/api/resp/command_reader.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/key_locks.h"
#include "nodecore/server/api/resp/login.h"

#include <deque>
#include <memory>
#include <unordered_map>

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
        std::vector<QByteArray> keys; // each once
        qsizetype bytes = 0;          // of memory that it holds
        PrincipalPtr client;
        quint64 number = 0; // of its reply
        KeyLocks::Mode mode = KeyLocks::Mode::Read;
        size_t awaitedKeys = 0;
        bool hasLocks = false;
        bool isFinished = false;
        MonoTime receivedAt = {};
    };
    using CommandPtr = std::shared_ptr<Command>;

    bool takeRequest(QByteArrayView& from) override;
    bool isInRequest() const override { return m_reader.isInCommand(); }
    bool isBusy() const override;
    qint64 heldBytes() const override;
    bool mayStayIdle() const override { return m_session.subscriptions.count() > 0; }
    void outputTaken() override;

    void followSentinel();
    void noteKindOfClient(const RespCommandSpec& spec, const RespWords& words);
    Permission permissionFor(const RespCommandSpec* spec, const RespWords& words) const;
    void refuseClient(const RespCommandSpec* spec, const RespError& error);

    bool answerLocalGets(QByteArrayView& from);
    void handle(RespCommand received);
    void queue(Command command);
    bool mayEnter(const Command& command) const;
    // Gives the command its place among the replies, and begins it when it has its keys.
    void enter(Command command);
    KeyLocks::Mode modeOf(const Command& command) const;
    void lock(Command& command);
    void begin(const CommandPtr& command);
    void finish(Command& command, QByteArray reply);
    void beginGranted();
    void decline(const RespCommandSpec* spec, const RespError& error);
    void answerAtOnce(const RespError& error);
    void answerLast(QByteArray reply);
    void answer(quint64 number, QByteArray reply);

    RespServer& m_server;
    RespSession m_session;
    RespCommandReader m_reader;
    RespLogin m_login;
    std::optional<RespCommand> m_unidentified; // waits until its credentials are checked
    std::optional<Command> m_waiting;          // may not enter yet; no later command is read
    KeyLocks m_locks;
    std::unordered_map<quint64, CommandPtr> m_blocked; // have entered, and wait for keys; by their numbers
    std::deque<CommandPtr> m_granted;                  // have got their keys, and are about to begin
    bool m_isBeginningGranted = false;
    // Replies of the commands that have entered, from number m_firstReply on; nothing: not complete.
    std::deque<std::optional<QByteArray>> m_replies;
    quint64 m_firstReply = 0;
    qsizetype m_replyBytes = 0;
    size_t m_declinedGets = 0;     // the next commands, which the short way has not taken
    bool m_isRunningAlone = false; // see RespCommandSpec::runsAlone
};

} // namespace ringmaster
