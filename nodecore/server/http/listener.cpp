// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/listener.h"

#include "nodecore/io/stream/descriptors.h"
#include "nodecore/server/http/connection.h"

#include <algorithm>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace ringmaster {

namespace {

std::chrono::milliseconds sweepInterval(const HttpListenerOptions& options)
{
    const Duration shortest = std::min({options.idleTimeout, options.headTimeout, options.bodyTimeout});
    const auto quarter = std::chrono::duration_cast<std::chrono::milliseconds>(shortest / 4);
    return std::clamp(quarter, std::chrono::milliseconds(5), std::chrono::milliseconds(1000));
}

} // namespace

HttpListener::HttpListener(HttpListenerOptions options, HostPolicy hosts)
    : m_options(std::move(options))
    , m_hosts(std::move(hosts))
    , m_budget(m_options.memory,
               [this] {
                   warn(QStringLiteral("slow clients use all of the %1 MiB available to them: closing the "
                                       "slowest connections. Raise the limit with --client-memory")
                            .arg(m_options.memory / (1024 * 1024)));
               })
    , m_turnEnd([this] {
        m_budget.enforce(); // first, because closed connections may have to get an error
        flushAll();
    })
{
    setListenBacklogSize(listenBacklog);
    m_sweeper.setInterval(sweepInterval(m_options));
    connect(&m_sweeper, &QTimer::timeout, this, &HttpListener::sweep);
    // After this signal QTcpServer no longer accepts connections. The next sweep starts it again.
    connect(this, &QTcpServer::acceptError, this, [this] { m_sweeper.start(); });
}

HttpListener::~HttpListener()
{
    while (!m_connections.empty())
        delete m_connections.back();
}

MonoTime HttpListener::now()
{
    return {std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now().time_since_epoch())};
}

void HttpListener::incomingConnection(qintptr wideDescriptor)
{
    const int descriptor = static_cast<int>(wideDescriptor);
    fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_NONBLOCK);
    std::unique_ptr<ByteStream> stream = m_options.makeStream(descriptor, StreamSide::Accepted);
    if (!hasRoomFor(descriptor)) {
        turnAway(*stream);
        return;
    }
    const int on = 1;
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    m_connections.push_back(new HttpConnection(*this, std::move(stream)));
    if (!m_sweeper.isActive())
        m_sweeper.start();
}

bool HttpListener::hasRoomFor(int descriptor)
{
    const bool isSpare = isDescriptorSpare(descriptor, DescriptorUse::Client);
    if (isSpare && !std::exchange(m_isOutOfDescriptors, true))
        warn(outOfDescriptors(DescriptorUse::Client));
    return !isSpare && connectionCount() - m_options.uncountedConnections() < m_options.maxConnections;
}

void HttpListener::warn(const QString& line) const
{
    if (m_options.warn)
        m_options.warn(line);
}

void HttpListener::turnAway(ByteStream& stream)
{
    const HttpAnswer answer = jsonError(
        {ErrorWord::Unavailable,
         QStringLiteral("This node has reached its limit of connections. Try again, or ask another node.")});
    HttpHeadBuffer text;
    writeHead(text, answer, {.keepAlive = false});
    text.append(answer.body.constData(), answer.body.size());
    // Sent without any check, because this connection is not kept until the client has received it.
    const QByteArrayView whole(text.constData(), text.size());
    (void)stream.write({&whole, 1});
    stream.finishWriting();
}

void HttpListener::flushAll()
{
    // Use indices, because flushing may add or remove connections.
    for (size_t i = 0; i < m_toFlush.size(); ++i) {
        if (HttpConnection* connection = m_toFlush[i])
            connection->flush();
    }
    m_toFlush.clear();
}

void HttpListener::forget(HttpConnection* connection)
{
    std::replace(m_toFlush.begin(), m_toFlush.end(), connection, static_cast<HttpConnection*>(nullptr));
    const auto found = std::find(m_connections.begin(), m_connections.end(), connection);
    if (found == m_connections.end())
        return;
    *found = m_connections.back();
    m_connections.pop_back();
}

void HttpListener::drain()
{
    m_isDraining = true;
    close();
}

bool HttpListener::hasRequestsInProgress() const
{
    return std::ranges::any_of(m_connections, &HttpConnection::hasRequestInProgress);
}

void HttpListener::sweep()
{
    if (isListening())
        resumeAccepting();
    if (m_connections.empty()) {
        m_isOutOfDescriptors = false;
        m_sweeper.stop();
    }
    const MonoTime time = now();
    // Closed connections are deleted later, so the list does not change here.
    for (HttpConnection* connection : m_connections)
        connection->checkDeadline(time);
}

} // namespace ringmaster
