// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/redis_connection.h"

#include <QNetworkProxy>
#include <QSslSocket>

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
    connect(m_socket, &QTcpSocket::errorOccurred, this,
            [this] { lose(m_socket->errorString() + u'.', true); });
    if (tls == nullptr) {
        connect(m_socket, &QTcpSocket::connected, this, &RedisConnection::greet);
        return m_socket->connectToHost(m_address.host, m_address.port);
    }
    connect(tls, &QSslSocket::encrypted, this, &RedisConnection::greet);
    tls->setSslConfiguration((*credentials)->tls());
    tls->connectToHostEncrypted(m_address.host, m_address.port);
}

// DBSIZE shows whether the server wants a password, or is still loading its data.
void RedisConnection::greet()
{
    m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    if (!m_address.user.isEmpty())
        greetWith({"AUTH", m_address.user, m_address.password});
    else if (!m_address.password.isEmpty())
        greetWith({"AUTH", m_address.password});
    if (m_address.database != 0)
        greetWith({"SELECT", QByteArray::number(m_address.database)});
    greetWith({"DBSIZE"});
    greetWith({"INFO", "ALL"});
}

void RedisConnection::greetWith(const QList<QByteArrayView>& command)
{
    ++m_greetings;
    m_socket->write(encodedCommand(command));
}

void RedisConnection::takeGreeting(const RedisReply& reply)
{
    const bool isInfo = --m_greetings == 0;
    const bool isError = reply.kind == RedisReply::Kind::Error;
    const QByteArray text = reply.first().left(300);
    const bool mayBeRefused =
        isInfo || (m_greetings == 1 && (text.startsWith("NOPERM") || text.startsWith("ERR unknown command")));
    if (isError && !mayBeRefused) {
        const bool isBusy = text.startsWith("LOADING") || text.startsWith("BUSY");
        m_hasAnswered |= isBusy;
        return lose(u"It says: "_s + QString::fromUtf8(text), isBusy);
    }
    if (!isInfo)
        return;
    const RedisServerFacts facts = RedisServerFacts::from(isError ? QByteArray() : reply.first());
    if (m_runId && (facts.runId != *m_runId || facts.runId.isEmpty()))
        return lose(u"It may have been restarted meanwhile."_s, false);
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
        if (m_greetings > 0) {
            takeGreeting(*reply);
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
    ClientError error = refusalOf({mayPass && m_hasAnswered ? ErrorCode::Unavailable : ErrorCode::Internal,
                                   u"Cannot read from %1. %2"_s.arg(m_address.text(), why)});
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
    m_greetings = 0;
    if (QTcpSocket* const socket = std::exchange(m_socket, nullptr)) {
        socket->disconnect(this);
        socket->deleteLater();
    }
}

} // namespace ringmaster
