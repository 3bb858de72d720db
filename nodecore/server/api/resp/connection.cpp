// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/connection.h"

#include "nodecore/server/access/audit_log.h"
#include "nodecore/server/api/resp/leading_gets.h"
#include "nodecore/server/api/resp/server.h"
#include "nodecore/server/api/resp/steps.h"

#include <QPointer>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr qsizetype maxReplyBytes = 16 * 1024 * 1024; // that wait for an earlier command
constexpr size_t maxRepliesBeforeScript = 16;         // each script holds a value and a reply of unknown size
constexpr qsizetype maxTransactionBytes = 32 * 1024 * 1024;
constexpr qsizetype bytesPerWord = 200;           // for the lists that hold a word, and its result
constexpr qsizetype maxStrangerBytes = 16 * 1024; // of a command before AUTH

bool controlsTransaction(QByteArrayView name)
{
    static constexpr QByteArrayView names[] = {"multi", "exec", "discard", "watch", "quit"};
    return std::ranges::count(names, name) > 0;
}

bool isLogin(QByteArrayView name)
{
    return name == QByteArrayView("auth") || name == QByteArrayView("hello");
}

bool isFailureOfNode(const QByteArray& reply)
{
    return reply.startsWith('-') && (reply.startsWith("-NOREPLICAS ") || reply.startsWith("-TRYAGAIN ") ||
                                     reply.startsWith("-INDOUBT "));
}

std::vector<QByteArray> distinct(std::vector<QByteArray> keys)
{
    std::ranges::sort(keys);
    keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
    return keys;
}

qsizetype memoryOfWords(const std::vector<QByteArray>& words)
{
    qsizetype bytes = 0;
    for (const QByteArray& word : words)
        bytes += bytesPerWord + word.size();
    return bytes;
}

} // namespace

RespConnection::RespConnection(RespServer& server, std::unique_ptr<ByteStream> stream, quint64 id)
    : ClientConnection(server, std::move(stream))
    , m_server(server)
    , m_reader(server.options().maxCommandBytes)
    , m_login(
          server.options().access, clientStream(), [this] { resume(); }, [this] { close(); })
{
    m_session.hasUsers = m_login.isClosed();
    m_session.id = id;
    m_session.siblings = server.options().siblings;
    m_session.host = clientStream().remoteAddress();
    followSentinel();
}

void RespConnection::followSentinel()
{
    const RespSentinel* sentinel = &m_server.shared().sentinel;
    connect(sentinel, &RespSentinel::published, this,
            [this](const QByteArray& channel, const QByteArray& message) {
                RespWriter messages(m_session.version);
                m_session.subscriptions.writeMessage(messages, channel, message);
                if (messages.size() > 0)
                    answerLast(messages.take());
                else if (channel == switchMasterChannel)
                    m_session.subscriptions.missedSwitch = message;
            });
    // Nothing shows which connections of a host came through the sentinel. A client that follows the switches
    // has just got one, and would ask this node again after a close.
    connect(sentinel, &RespSentinel::resigned, this, [this, sentinel] {
        if (isOpen() && sentinel->hasClientOn(m_session.host) &&
            !m_session.subscriptions.channels.contains(switchMasterChannel))
            closeWhenSent();
    });
}

void RespConnection::noteKindOfClient(const RespCommandSpec& spec, const RespWords& words)
{
    const auto is = [&spec](QByteArrayView name) { return spec.name == name; };
    if (!m_session.isToSentinel && !isLogin(spec.name))
        m_session.isToSentinel = is("sentinel");
    if (is("role") || is("info") || (is("client") && words.size() > 1 && words[1].toLower() == "setinfo"))
        m_session.isOfLibrary = true;
}

// Any user may ask the sentinel, and so also what it is.
Permission RespConnection::permissionFor(const RespCommandSpec* spec, const RespWords& words) const
{
    if (spec == nullptr)
        return Permission::Identified;
    const bool asksWhatSentinelIs = m_session.isToSentinel == true && spec->name == QByteArrayView("info") &&
                                    words.size() == 2 && words[1].toLower() == "server";
    return asksWhatSentinelIs ? Permission::Identified : spec->neededPermission(words);
}

// A node that is cut off may be unable to check the user. Libraries ask the next sentinel after a lost
// connection, but not after an error.
void RespConnection::refuseClient(const RespCommandSpec* spec, const RespError& error)
{
    const bool maySeekMaster =
        spec != nullptr && (isLogin(spec->name) || spec->name == QByteArrayView("sentinel"));
    if (maySeekMaster && error.word == "TRYAGAIN" && m_server.shared().sentinel.whyNoMaster())
        closeWhenSent();
    else
        decline(spec, error);
}

bool RespConnection::isBusy() const
{
    return m_login.isWaiting() || m_replies.size() >= static_cast<size_t>(m_server.options().maxCalls) ||
           m_replyBytes >= maxReplyBytes || (m_waiting && !mayEnter(*m_waiting));
}

qint64 RespConnection::heldBytes() const
{
    return m_reader.heldBytes() + m_replyBytes + m_session.transaction.bytes +
           (m_waiting ? m_waiting->bytes : 0) + (m_unidentified ? memoryOfWords(m_unidentified->words) : 0);
}

bool RespConnection::takeRequest(QByteArrayView& from)
{
    if (m_waiting) {
        enter(*std::exchange(m_waiting, std::nullopt));
        return true;
    }
    if (from.isEmpty() && !m_unidentified)
        return false;
    // After the operator's switch, the client must select again, or it would use other keys than new clients
    // do.
    if (m_session.hadDatabases && *m_session.hadDatabases != hasRespDatabases(m_server.ports().node)) {
        closeWhenSent();
        return false;
    }
    if (!m_login.presentCertificate())
        return false;
    if (m_unidentified) {
        handle(*std::exchange(m_unidentified, std::nullopt));
        return true;
    }
    if (answerLocalGets(from))
        return true;
    std::optional<RespCommand> command = m_reader.next(from);
    if (!m_reader.problem().isEmpty()) {
        answerAtOnce({.message = m_reader.problem()});
        closeWhenSent();
        return false;
    }
    if (!command) {
        if (m_reader.heldBytes() > maxStrangerBytes) {
            if (const auto client = m_login.admit(Permission::Identified); !client) {
                answerAtOnce(client.error());
                closeWhenSent();
            }
        }
        return false;
    }
    if (!m_login.presentCredentialsOf(command->words)) {
        m_unidentified = std::move(command);
        return false;
    }
    handle(std::move(*command));
    return true;
}

// The short way. With no command in progress, no key is held and no reply has to wait.
bool RespConnection::answerLocalGets(QByteArrayView& from)
{
    if (m_declinedGets > 0) {
        --m_declinedGets;
        return false;
    }
    if (!m_replies.empty() || m_reader.isInCommand() || m_session.transaction.isOpen ||
        m_session.isOnlySubscriber() || m_session.isInWrongDatabase)
        return false;
    const LeadingGets gets =
        leadingGetsIn(from.first(std::min(from.size(), m_server.options().maxCommandBytes)),
                      prefixOfDatabase(m_session.database));
    if (gets.keys.empty())
        return false;
    const auto client = m_login.admit(Permission::ReadKeys);
    const auto values =
        client ? m_server.ports().keys.forClient(*client).getLocally(gets.keys) : std::vector<LocalValue>();
    if (values.empty()) {
        m_declinedGets = gets.keys.size() - 1;
        return false;
    }
    m_declinedGets = gets.keys.size() - values.size();
    from = from.sliced(gets.ends[values.size() - 1]);
    m_server.shared().commandsSoFar += values.size();
    RespWriter replies(m_session.version);
    for (const LocalValue& each : values) {
        m_server.shared().lookups->count(!each.set.isEmpty());
        each.set.isEmpty() ? replies.null() : replies.string(each.value);
    }
    m_session.isToSentinel = m_session.isToSentinel.value_or(false);
    send(replies.take());
    return true;
}

void RespConnection::handle(RespCommand received)
{
    const QByteArray& name = received.words.front();
    // A web page can make a browser send requests to this port; their bodies could hold commands.
    if (name.compare("POST", Qt::CaseInsensitive) == 0 || name.compare("Host:", Qt::CaseInsensitive) == 0)
        return refuse(QStringLiteral("it sent an HTTP request"));
    ++m_server.shared().commandsSoFar;
    const RespCommandSpec* spec = respCommand(name);
    if (spec != nullptr &&
        spec->name == QByteArrayView("select")) // answerSelect() undoes this if it succeeds
        m_session.isInWrongDatabase = received.words.back() != QByteArray::number(m_session.database);
    const auto client = m_login.admit(permissionFor(spec, received.words));
    if (!client)
        return refuseClient(spec, client.error());
    if (!spec)
        return decline(spec, {.message = whyUnknown(name)});
    noteKindOfClient(*spec, received.words);
    if (m_session.isOnlySubscriber()) {
        spec = commandOfSubscriber(*spec);
        if (spec == nullptr)
            return answerAtOnce(
                {.message = QStringLiteral("only (P)SUBSCRIBE, (P)UNSUBSCRIBE, PING and QUIT are "
                                           "allowed while the connection has subscriptions")});
    }
    if (!received.isWhole)
        return decline(
            spec, {.message =
                       QStringLiteral("the command is larger than the %1 bytes that this node takes at once. "
                                      "Nothing was done.")
                           .arg(m_server.options().maxCommandBytes)});
    if (!spec->takes(received.words.size()))
        return decline(spec, {.message = QStringLiteral("wrong number of arguments for '%1' command")
                                             .arg(QString::fromLatin1(spec->name))});
    if (m_session.isInWrongDatabase && spec->needsDatabase())
        return decline(spec, {.message = QStringLiteral("the last SELECT was refused, so this connection has "
                                                        "no database. Nothing was done.")});
    Command command{spec, std::move(received.words), {}, 0, *client};
    command.receivedAt = receivedAt();
    if (m_session.database != 0)
        prefixKeys(*spec, command.words, prefixOfDatabase(m_session.database));
    command.keys = distinct(keysOf(*spec, command.words));
    // All keys or none, as in Redis.
    const ClientKeys keys = m_server.ports().keys.forClient(*client);
    for (const QByteArray& key : command.keys) {
        if (const auto refusal = keys.refusalOf(key, spec->isWrite ? UserRole::Writer : UserRole::Reader))
            return decline(spec, respErrorOf(*refusal));
    }
    command.bytes = memoryOfWords(command.words);
    if (m_session.transaction.isOpen && !controlsTransaction(spec->name))
        return queue(std::move(command));
    command.bytes += m_session.transaction.bytes; // EXEC takes them over
    if (spec->permission == Permission::Administer && command.client->audit)
        command.client->audit->recordChange(
            *command.client, {"request", {}, {{QStringLiteral("command"), QString::fromLatin1(spec->name)}}});
    if (mayEnter(command))
        enter(std::move(command));
    else
        m_waiting = std::move(command);
}

void RespConnection::queue(Command command)
{
    RespTransaction& transaction = m_session.transaction;
    if (command.spec->apply == nullptr)
        return decline(command.spec, {.message = QStringLiteral("Command not allowed inside a transaction")});
    if (transaction.bytes + command.bytes > maxTransactionBytes)
        return decline(command.spec,
                       {.message = QStringLiteral("the transaction is too large: use several smaller ones")});
    transaction.bytes += command.bytes;
    transaction.steps.push_back({command.spec, std::move(command.words)});
    answerLast(QByteArrayLiteral("+QUEUED\r\n"));
}

// A command without keys may change the session, and a script may load itself for later ones. So no later
// command overtakes these two, and the first waits until all earlier ones have begun.
bool RespConnection::mayEnter(const Command& command) const
{
    if (command.spec->runsAlone || m_isRunningAlone)
        return calls() == 0;
    if (command.spec->isScript)
        return m_replies.size() < maxRepliesBeforeScript && m_locks.areFree(command.keys);
    return !command.keys.empty() || (m_blocked.empty() && m_granted.empty());
}

void RespConnection::enter(Command command)
{
    if (!beginCall(command.bytes))
        return decline(command.spec,
                       {QByteArrayLiteral("BUSY"),
                        QStringLiteral("This node holds as much for its clients as it may. Nothing was "
                                       "done. Try again, or ask another node.")});
    command.number = m_firstReply + m_replies.size();
    command.mode = modeOf(command);
    m_replies.emplace_back();
    m_isRunningAlone = command.spec->runsAlone;
    const auto entered = std::make_shared<Command>(std::move(command));
    if (!m_locks.areFree(entered->keys))
        lock(*entered);
    if (entered->awaitedKeys > 0)
        m_blocked.emplace(entered->number, entered);
    else
        begin(entered);
}

KeyLocks::Mode RespConnection::modeOf(const Command& command) const
{
    const RespCommandSpec& spec = *command.spec;
    const bool isOnCell = spec.handle == answerOnCell && !spec.isScript && command.keys.size() == 1 &&
                          !m_server.ports().keys.forClient(command.client).isAudited();
    if (isOnCell && (spec.isWrite || m_locks.endsInLine(command.keys.front())))
        return KeyLocks::Mode::InLine;
    return spec.isWrite ? KeyLocks::Mode::Write : KeyLocks::Mode::Read;
}

void RespConnection::lock(Command& command)
{
    command.hasLocks = true;
    command.awaitedKeys = m_locks.request(command.number, command.keys, command.mode);
}

void RespConnection::begin(const CommandPtr& command)
{
    const RespPorts ports{m_server.ports().keys.forClient(Caller{command->client, command->receivedAt}),
                          m_server.ports().node};
    RespCall call{ports, m_session, std::move(command->words),
                  [self = QPointer(this), command](QByteArray reply) {
                      if (self)
                          self->finish(*command, std::move(reply));
                  }};
    call.shared = &m_server.shared();
    call.isInLine = command->mode == KeyLocks::Mode::InLine;
    if (command->spec->lastKey < 0 || command->spec->runsAlone) {
        call.mayHold = [self = QPointer(this), command](qsizetype bytes) {
            const bool isHeld = self && self->growCall(bytes);
            command->bytes += isHeld ? bytes : 0;
            return isHeld;
        };
    }
    command->spec->handle(std::move(call));
    // A local read has finished by now, and never needs its keys.
    if (!command->isFinished && !command->hasLocks)
        lock(*command);
    if (m_session.hasQuit)
        closeWhenSent();
}

void RespConnection::finish(Command& command, QByteArray reply)
{
    command.isFinished = true;
    if (command.hasLocks) {
        for (const quint64 number : m_locks.release(command.keys)) {
            if (--m_blocked.at(number)->awaitedKeys == 0)
                m_granted.push_back(std::move(m_blocked.extract(number).mapped()));
        }
    }
    endCall(command.bytes);
    // Another node's sentinel may have sent this client here, so hasClientOn() does not know it.
    const bool sendsAway =
        m_session.isOfLibrary && isFailureOfNode(reply) && m_server.shared().sentinel.whyNoMaster();
    answer(command.number, std::move(reply));
    if (sendsAway && isOpen())
        closeWhenSent();
    beginGranted();
}

void RespConnection::outputTaken()
{
    if (!m_granted.empty())
        QMetaObject::invokeMethod(
            this, [this] { beginGranted(); }, Qt::QueuedConnection);
}

// A command may finish at once, and grant its keys to the next. The loop keeps that from recursing.
void RespConnection::beginGranted()
{
    if (std::exchange(m_isBeginningGranted, true))
        return;
    for (; isOpen() && !m_granted.empty() && !isOutputFull(); m_granted.pop_front())
        begin(m_granted.front());
    m_isBeginningGranted = false;
}

// The client may have sent its whole transaction already, and takes it for ended after EXEC or DISCARD.
void RespConnection::decline(const RespCommandSpec* spec, const RespError& error)
{
    const auto is = [spec](QByteArrayView name) { return spec != nullptr && spec->name == name; };
    RespTransaction& transaction = m_session.transaction;
    if (is("exec") || (is("discard") && error.word == "BUSY"))
        transaction = {};
    else if (transaction.isOpen || (is("multi") && error.word == "BUSY"))
        transaction.isOpen = transaction.isSpoiled = true;
    else if (is("watch"))
        transaction.watch = std::make_shared<RespTransaction::Watch>();
    answerAtOnce(error);
    // A library repeats its SELECT only on a new connection.
    if (is("select") && m_session.isInWrongDatabase && (error.word == "BUSY" || error.word == "TRYAGAIN"))
        closeWhenSent();
}

void RespConnection::answerAtOnce(const RespError& error)
{
    RespWriter reply(m_session.version);
    writeError(reply, error);
    answerLast(reply.take());
}

// Sends the bytes after the replies of all commands that have entered.
void RespConnection::answerLast(QByteArray reply)
{
    const quint64 number = m_firstReply + m_replies.size();
    m_replies.emplace_back();
    answer(number, std::move(reply));
}

// Sends all replies up to the first command that is still in progress.
void RespConnection::answer(quint64 number, QByteArray reply)
{
    if (!isOpen())
        return;
    m_replyBytes += reply.size();
    m_replies[number - m_firstReply] = std::move(reply);
    while (!m_replies.empty() && m_replies.front()) {
        m_replyBytes -= m_replies.front()->size();
        send(*m_replies.front());
        m_replies.pop_front();
        ++m_firstReply;
    }
}

} // namespace ringmaster
