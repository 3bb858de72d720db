// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of the Redis port, as a table. resources/manual/clients/redis.md describes them for users.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/api/resp/cells/resp_cell.h"
#include "nodecore/server/api/resp/database.h"
#include "nodecore/server/api/resp/reply_writer.h"
#include "nodecore/server/api/resp/sentinel/subscriptions.h"

#include <QHostAddress>

#include <functional>
#include <span>
#include <vector>

namespace ringmaster {

struct RespShared;

// Clients compare it to learn which commands exist; ours are those of this version.
inline constexpr QByteArrayView redisVersion("7.0.0");

inline constexpr qsizetype maxReplyOfCommand = 64 * 1024 * 1024;

struct RespPorts {
    ClientKeys keys;
    const NodeHealth& node;
};

// What GET answers for a key with several versions.
enum class RespSiblings {
    Refuse, // an error that names RING.GET
    Newest, // the version written last
};

struct RespCommandSpec;

// A command whose name and number of words are valid.
struct RespStep {
    const RespCommandSpec* spec = nullptr;
    RespWords words;
};

struct RespTransaction {
    struct Watch {
        QByteArray key;
        std::optional<std::vector<Dot>> dots; // of its values then; nothing: the WATCH has failed
        Stamp renewal = 0;                    // its lastRenewal() then
    };
    std::shared_ptr<Watch> watch;
    bool isOpen = false;    // after MULTI
    bool isSpoiled = false; // a command was refused since
    std::vector<RespStep> steps;
    qsizetype bytes = 0;
};

// The state of one client's connection.
struct RespSession {
    quint64 id = 0;
    QHostAddress host;
    QByteArray name;
    RespVersion version = RespVersion::Two;
    RespSiblings siblings = RespSiblings::Refuse;
    int database = 0;
    // The last SELECT asked for another database and was refused. Libraries go on regardless, so the
    // connection takes no command on keys.
    bool isInWrongDatabase = false;
    // Whether the cluster had databases when the client asked for one of 1 to 15.
    std::optional<bool> hadDatabases;
    bool hasQuit = false;
    // Whether the first command after the login was SENTINEL; nothing before that command.
    // StackExchange.Redis needs INFO to call the node a sentinel on such a connection, and a plain server on
    // its others.
    std::optional<bool> isToSentinel;
    bool isOfLibrary = false; // it has sent a command with which libraries begin, so its client reconnects
    bool hasUsers = false;    // the node is closed; the connection checks credentials before the handler runs
    RespTransaction transaction;
    RespSubscriptions subscriptions;

    // In version 2 a client could not tell most replies from messages.
    bool isOnlySubscriber() const { return version == RespVersion::Two && subscriptions.count() > 0; }
};

using RespDone = std::function<void(QByteArray reply)>;

// A command in progress. The words and the ports are valid until `done` is called, the session only while the
// handler runs.
struct RespCall {
    RespPorts ports;
    RespSession& session;
    std::vector<QByteArray> words;
    RespDone done; // call it exactly once, also after the client has gone
    // Only for commands with any number of keys, or that run alone, which call it for each key: counts more
    // memory for the command. Returns false if the command has to stop, because the client has gone or all
    // clients hold too much.
    std::function<bool(qsizetype bytes)> mayHold = {};
    RespShared* shared = nullptr;
    bool isInLine = false; // see CellUpdate

    RespWriter writer() const { return RespWriter(session.version); }
    RespKeyspace keyspace() const { return {ports.node, session.database}; }
};

struct RespCommandSpec {
    QByteArrayView name; // lower case
    int arity;           // number of words including the name; negative: at least that many
    bool isWrite = false;
    // Positions of the keys among the words: the first, the last (negative: from the end), and the distance
    // between two. 0: no keys.
    int firstKey = 0;
    int lastKey = 0;
    int keyStep = 1;
    void (*handle)(RespCall call) = nullptr;
    Permission permission = Permission::Read; // of a command without keys
    CellFunction apply = nullptr; // what it does in a transaction or a script; null: it is refused there
    bool ignoresSiblings = false;
    bool isCondition = false;    // see CellUpdate
    bool isBrief = false;        // see CellUpdate
    bool isScript = false;       // its third word counts the keys that follow
    bool runsAlone = false;      // between the commands of its connection
    bool coversDatabase = false; // it names no key, and reads or changes all of them
    // In lower case. With this second word the command affects all clients, so a grant is not enough.
    QByteArrayView nodeWideVerb = {};

    RespCommandSpec answeredBy(void (*handler)(RespCall)) const;
    RespCommandSpec withManyKeys(void (*handler)(RespCall), int step = 1) const;
    RespCommandSpec despiteSiblings() const;
    RespCommandSpec asCondition() const;
    RespCommandSpec brief() const;
    RespCommandSpec alone() const;
    RespCommandSpec onDatabase() const; // also alone

    bool needsDatabase() const { return firstKey != 0 || isScript || coversDatabase; }
    Permission neededPermission(const RespWords& words) const;
    bool takes(size_t words) const
    {
        return arity < 0 ? words >= static_cast<size_t>(-arity) : words == static_cast<size_t>(arity);
    }
};

// Commands that are a function of the cell of their first argument, or of no key.
RespCommandSpec cellReader(QByteArrayView name, int arity, CellFunction apply);
RespCommandSpec cellWriter(QByteArrayView name, int arity, CellFunction apply);
RespCommandSpec keylessFunction(QByteArrayView name, int arity, CellFunction apply);
RespCommandSpec plainCommand(QByteArrayView name, int arity, void (*handle)(RespCall),
                             Permission permission = Permission::Identified);

std::span<const RespCommandSpec> respCommands();
const RespCommandSpec* respCommand(QByteArrayView name); // in any case; null: unknown
// Returns the words that are keys. The number of words must fit the command.
std::vector<QByteArray> keysOf(const RespCommandSpec& command, const std::vector<QByteArray>& words);
// Turns these words into stored keys.
void prefixKeys(const RespCommandSpec& command, std::vector<QByteArray>& words, const QByteArray& prefix);

// The parts of the table, by subject.
std::vector<RespCommandSpec> respStringCommands();
std::vector<RespCommandSpec> respCounterCommands();
std::vector<RespCommandSpec> respExpiryCommands();
std::vector<RespCommandSpec> respItemCommands();
std::vector<RespCommandSpec> respRandomCommands();
std::vector<RespCommandSpec> respKeyspaceCommands();
std::vector<RespCommandSpec> respTransactionCommands();
std::vector<RespCommandSpec> respScriptCommands();
std::vector<RespCommandSpec> respRingCommands();
std::vector<RespCommandSpec> respServerCommands();
std::vector<RespCommandSpec> respInfoCommands();
std::vector<RespCommandSpec> respMemoryCommands();
std::vector<RespCommandSpec> respSentinelCommands();
std::vector<RespCommandSpec> respSubscribeCommands();
// Returns what runs for this command while RespSession::isOnlySubscriber() is true; null: it is refused.
const RespCommandSpec* commandOfSubscriber(const RespCommandSpec& command);

// An error as clients see it: the word that they test, and a sentence.
struct RespError {
    QByteArray word = QByteArrayLiteral("ERR");
    QString message;
};
RespError respErrorOf(const Error& error);
// Libraries take NOREPLICAS, TRYAGAIN and READONLY for "not executed", and repeat the command unasked. So a
// write that may exist has a word of its own.
inline constexpr QByteArrayView inDoubtWord = "INDOUBT";
RespError respErrorOf(const RequestFailure& failure);
void writeError(RespWriter& to, const RespError& error);
QByteArray errorReply(const RespCall& call, const QString& message);

QByteArray errorReply(const Error& error);
QByteArray errorReply(const RequestFailure& failure);
QByteArray okReply();
// Says so if the command is about a type that the node does not have.
QString whyUnknown(const QByteArray& name);

} // namespace ringmaster
