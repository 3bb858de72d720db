// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/redis_connection.h"

#include <QNetworkProxy>
#include <QSslSocket>

#include <expected>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds longestSilence{15};
constexpr qint64 socketReadBytes = qint64{256} << 10;

QByteArray encodedCommand(const QList<QByteArrayView>& command)
{
    QByteArray bytes;
    bytes.reserve(64);
    bytes.append('*').append(QByteArray::number(command.size())).append("\r\n");
    for (const QByteArrayView word : command)
        bytes.append('$').append(QByteArray::number(word.size())).append("\r\n").append(word).append("\r\n");
    return bytes;
}

QByteArray errorOfRedis(const RedisReply& reply)
{
    return reply.kind == RedisReply::Kind::Error ? reply.first().left(300) : QByteArray();
}

using SentinelMaster = QMap<QByteArray, QByteArray>;

// words: the fields of all masters, as names and values. The fields of each begin with "name".
std::expected<SentinelMaster, QString> masterAmong(const QByteArrayList& words, const QByteArray& wanted)
{
    QMap<QByteArray, SentinelMaster> masters;
    QByteArray name;
    for (qsizetype at = 0; at + 1 < words.size(); at += 2) {
        if (words[at] == "name")
            name = words[at + 1];
        masters[name].insert(words[at], words[at + 1]);
    }
    if (masters.isEmpty())
        return std::unexpected(u"It is a Sentinel that watches no master."_s);
    if (wanted.isEmpty() ? masters.size() == 1 : masters.contains(wanted))
        return masters.value(wanted, masters.first());
    return std::unexpected(u"It is a Sentinel. Name one of its masters (--source-master): %1."_s.arg(
        QString::fromUtf8(masters.keys().join(", ").left(2000))));
}

} // namespace

RedisConnection::RedisConnection(RedisAddress address, Retries& retries)
    : m_address(std::move(address))
    , m_retries(retries)
{
    m_silence.setSingleShot(true);
    m_silence.setInterval(longestSilence);
    m_silence.callOnTimeout(this, [this] {
        if (!m_isOpen || (!m_calls.empty() && !m_isHeld))
            lose(u"It does not answer."_s, true);
    });
}

RedisConnection::~RedisConnection()
{
    dropSocket();
}

void RedisConnection::open()
{
    if (m_isClosed)
        return;
    const Result<SharedCredentials> credentials =
        m_address.usesTls ? Credentials::load(m_address.tls) : SharedCredentials();
    if (!credentials)
        return lose(credentials.error().message, false);
    QSslSocket* const tls = m_address.usesTls ? new QSslSocket(this) : nullptr;
    m_socket = tls != nullptr ? tls : new QTcpSocket(this);
    m_socket->setProxy(QNetworkProxy::NoProxy);
    m_socket->setReadBufferSize(socketReadBytes);
    m_reader.emplace(maxReplyBytes);
    m_unread.clear();
    m_silence.start();
    connect(m_socket, &QTcpSocket::readyRead, this, &RedisConnection::readReplies);
    connect(m_socket, &QTcpSocket::errorOccurred, this, [this] {
        m_greeting.refusal.isEmpty() ? lose(m_socket->errorString() + u'.', true) : loseForRefusal();
    });
    if (tls == nullptr) {
        connect(m_socket, &QTcpSocket::connected, this, &RedisConnection::greet);
        return m_socket->connectToHost(m_address.host, m_address.port);
    }
    connect(tls, &QSslSocket::encrypted, this, &RedisConnection::greet);
    tls->setSslConfiguration((*credentials)->tls());
    tls->connectToHostEncrypted(m_address.host, m_address.port);
}

// DBSIZE shows whether the server wants a password, is still loading its data, or may be a Sentinel. A
// refusal waits for the end of the greeting, because a Sentinel has no databases, and often no password.
void RedisConnection::greet()
{
    m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    const Done noteRefusal = [this](const RedisReply& reply) {
        if (m_greeting.refusal.isEmpty())
            m_greeting.refusal = errorOfRedis(reply);
    };
    if (!m_address.sentinelPassword.isEmpty())
        greetWith({"AUTH", m_address.sentinelPassword}, noteRefusal);
    else if (!m_address.user.isEmpty())
        greetWith({"AUTH", m_address.user, m_address.password}, noteRefusal);
    else if (!m_address.password.isEmpty())
        greetWith({"AUTH", m_address.password}, noteRefusal);
    if (m_address.database != 0)
        greetWith({"SELECT", QByteArray::number(m_address.database)}, noteRefusal);
    greetWith({"DBSIZE"}, [this, noteRefusal](const RedisReply& reply) {
        m_greeting.lacksDbsize = errorOfRedis(reply).startsWith("ERR unknown command");
        if (!m_greeting.lacksDbsize && !errorOfRedis(reply).startsWith("NOPERM"))
            noteRefusal(reply);
    });
    greetWith({"PUBSUB", "NUMSUB", "__sentinel__:hello"},
              [this](const RedisReply& reply) { m_greeting.sentinels = reply.words.value(1).toLongLong(); });
    greetWith({"INFO", "ALL"}, [this](const RedisReply& info) {
        if (!m_greeting.lacksDbsize || !m_sentinel.isEmpty())
            return takeInfo(info);
        greetWith({"SENTINEL", "MASTERS"}, [this, info](const RedisReply& masters) {
            errorOfRedis(masters).startsWith("ERR unknown command") ? takeInfo(info) : takeMasters(masters);
        });
    });
}

void RedisConnection::greetWith(const QList<QByteArrayView>& command, Done done)
{
    m_greetings.push_back(std::move(done));
    m_socket->write(encodedCommand(command));
}

void RedisConnection::takeMasters(const RedisReply& masters)
{
    const QByteArray error = errorOfRedis(masters);
    if (error.startsWith("NOAUTH"))
        return lose(u"It is a Sentinel, and wants its own password (REDIS_SENTINEL_AUTH)."_s, false);
    if (!error.isEmpty())
        return lose(u"It is a Sentinel, and says: "_s + QString::fromUtf8(error), false);
    const auto master = masterAmong(masters.words, m_address.master);
    if (!master)
        return lose(master.error(), false);
    m_sentinel = m_address.text();
    // A loopback address means the Sentinel's machine.
    if (const QString host = QString::fromUtf8(master->value("ip"));
        !QHostAddress(host).isLoopback() || m_socket->peerAddress().isLoopback())
        m_address.host = host;
    m_address.port = master->value("port").toUShort();
    m_address.sentinelPassword.clear();
    dropSocket();
    open();
}

void RedisConnection::loseForRefusal()
{
    const bool isBusy = m_greeting.refusal.startsWith("LOADING") || m_greeting.refusal.startsWith("BUSY");
    m_hasAnswered |= isBusy;
    lose(u"It says: "_s + QString::fromUtf8(m_greeting.refusal), isBusy);
}

void RedisConnection::takeInfo(const RedisReply& info)
{
    if (m_sentinel.isEmpty() && !(m_address.master.isEmpty() && m_address.sentinelPassword.isEmpty()))
        return lose(u"It is no Sentinel, so give neither a master's name nor a Sentinel's password."_s,
                    false);
    if (!m_greeting.refusal.isEmpty())
        return loseForRefusal();
    const auto facts = RedisServerFacts::from(
        info.kind == RedisReply::Kind::Error ? QByteArray() : info.first(), m_greeting.sentinels);
    if (m_runId && (facts.runId != *m_runId || facts.runId.isEmpty()))
        return lose(u"It may have been restarted meanwhile."_s, false);
    if (!m_sentinel.isEmpty() && facts.isReplica)
        return lose(u"It is a replica now. Try again after the failover."_s, false);
    m_isOpen = true;
    m_hasAnswered = true;
    for (const Call& call : m_calls)
        m_socket->write(call.bytes);
    if (!std::exchange(m_runId, facts.runId))
        Q_EMIT opened(facts);
}

void RedisConnection::ask(const QList<QByteArrayView>& command, Done done)
{
    if (m_calls.empty() && m_isOpen)
        m_silence.start();
    const Call& call = m_calls.emplace_back(Call{encodedCommand(command), std::move(done)});
    if (m_isOpen)
        m_socket->write(call.bytes);
}

void RedisConnection::hold(bool isHeld)
{
    if (std::exchange(m_isHeld, isHeld) && !isHeld)
        QMetaObject::invokeMethod(this, &RedisConnection::readReplies, Qt::QueuedConnection);
}

void RedisConnection::readReplies()
{
    const QTcpSocket* const socket = m_socket;
    if (socket == nullptr || !m_reader || (m_isHeld && m_isOpen))
        return;
    m_silence.start();
    const QByteArray bytes = std::exchange(m_unread, {}) + m_socket->readAll();
    QByteArrayView rest(bytes);
    while (const std::optional<RedisReply> reply = m_reader->next(rest)) {
        if (!m_greetings.empty()) {
            const Done done = std::move(m_greetings.front());
            m_greetings.pop_front();
            done(*reply);
        } else if (m_calls.empty()) {
            lose(u"It has answered a command that nobody sent."_s, false);
        } else {
            m_backoff = {};
            const Done done = std::move(m_calls.front().done);
            m_calls.pop_front();
            done(*reply);
        }
        if (m_socket != socket)
            return;
    }
    m_unread = rest.toByteArray();
    if (m_reader->isBroken())
        lose(u"It does not speak the protocol of Redis."_s, false);
}

void RedisConnection::lose(const QString& why, bool mayPass)
{
    const bool mayLackTls = !m_address.usesTls && m_socket != nullptr &&
                            m_socket->error() == QAbstractSocket::RemoteHostClosedError;
    const auto* const tls = qobject_cast<const QSslSocket*>(m_socket);
    const bool isUntrusted = tls != nullptr && !tls->sslHandshakeErrors().isEmpty();
    dropSocket();
    const QString role =
        m_sentinel.isEmpty() ? QString() : u", the master that the Sentinel %1 names"_s.arg(m_sentinel);
    ClientError error = refusalOf({mayPass && m_hasAnswered ? ErrorCode::Unavailable : ErrorCode::Internal,
                                   u"Cannot read from %1%2. %3"_s.arg(m_address.text(), role, why)});
    if (mayLackTls && !m_hasAnswered)
        error.message += u" If it uses TLS, its address begins with rediss://."_s;
    if (isUntrusted && m_address.tls.authority.isEmpty())
        error.message +=
            u" If a private authority has signed its certificate, name that authority's file (--source-ca)."_s;
    if (why.contains(u"WRONGPASS") && m_address.password.isEmpty())
        error.message += u" A password follows a colon, as in redis://:PASSWORD@HOST."_s;
    const auto giveUp = [this, error] {
        if (!m_isClosed)
            Q_EMIT broke(error);
    };
    m_retries.after(error, m_backoff, {.repeat = [this] { open(); }, .giveUp = giveUp});
}

void RedisConnection::close()
{
    m_isClosed = true;
    dropSocket();
    m_calls.clear();
}

// One of the socket's signals may be running.
void RedisConnection::dropSocket()
{
    m_silence.stop();
    m_isOpen = false;
    m_greetings.clear();
    m_greeting = {};
    if (QTcpSocket* const socket = std::exchange(m_socket, nullptr)) {
        socket->disconnect(this);
        socket->deleteLater();
    }
}

} // namespace ringmaster
