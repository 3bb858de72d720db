// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/client_port.h"

#include "nodecore/io/stream/address.h"
#include "nodecore/io/stream/client_connection.h"
#include "nodecore/io/stream/descriptors.h"
#include "nodecore/io/stream/socket.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t readAtOnce = size_t{64} * 1024;
constexpr std::chrono::milliseconds longestSweepInterval{1000};

std::chrono::milliseconds sweepIntervalOf(const ClientPortOptions& options)
{
    const Duration quarter = std::min(options.idleTimeout, options.frameTimeout) / 4;
    return std::min(std::chrono::ceil<std::chrono::milliseconds>(quarter), longestSweepInterval);
}

} // namespace

ClientPort::ClientPort(QString protocol, MemoryBudget& memory, ClientPortOptions options)
    : m_protocol(std::move(protocol))
    , m_memory(memory)
    , m_options(std::move(options))
    , m_readBuffer(readAtOnce)
    , m_turnEnd([this] { flushAll(); })
{
    setListenBacklogSize(listenBacklog);
    m_sweeper.setInterval(sweepIntervalOf(m_options));
    connect(&m_sweeper, &QTimer::timeout, this, &ClientPort::sweep);
    // After this signal QTcpServer no longer accepts connections. The next sweep starts it again.
    connect(this, &QTcpServer::acceptError, this, [this] { m_sweeper.start(); });
}

ClientPort::~ClientPort()
{
    closeAll();
}

void ClientPort::closeAll()
{
    while (!m_connections.empty())
        delete m_connections.back();
}

Result<void> ClientPort::serve(const QString& address)
{
    const Result<HostPort> wanted = HostPort::parse(address);
    if (!wanted)
        return std::unexpected(wanted.error());
    const Result<QHostAddress> resolved = wanted->resolved();
    if (!resolved)
        return std::unexpected(resolved.error());
    if (!listen(*resolved, wanted->port))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("Cannot serve %1 on %2: %3. Stop the program that uses this address, "
                                      "or choose another one.")
                           .arg(m_protocol, address, errorString()));
    m_host = wanted->host;
    return {};
}

QString ClientPort::listeningAddress() const
{
    return HostPort{m_host, serverPort()}.toString();
}

MonoTime ClientPort::now()
{
    return {std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now().time_since_epoch())};
}

void ClientPort::incomingConnection(qintptr wideDescriptor)
{
    const int descriptor = static_cast<int>(wideDescriptor);
    prepareSocket(descriptor);
    probeWhenIdle(descriptor); // see ClientConnection::mayStayIdle()
    std::unique_ptr<ByteStream> stream = m_options.makeStream(descriptor, StreamSide::Accepted);
    if (!hasRoomFor(descriptor))
        return; // closes the stream
    m_inUseUntil.setRemainingTime(std::chrono::days(1));
    m_connections.push_back(accepted(std::move(stream)));
    if (!m_sweeper.isActive())
        m_sweeper.start();
}

bool ClientPort::hasRoomFor(int descriptor)
{
    const bool isSpare = isDescriptorSpare(descriptor, DescriptorUse::Client);
    const bool isFull = m_connections.size() >= static_cast<size_t>(m_options.maxConnections);
    if ((isSpare || isFull) && !std::exchange(m_turnsAway, true))
        warn(isSpare ? outOfDescriptors(DescriptorUse::Client)
                     : QStringLiteral("%1 %2 clients are connected, which is the limit: refusing others")
                           .arg(m_options.maxConnections)
                           .arg(m_protocol));
    m_refused += isSpare || isFull ? 1 : 0;
    return !isSpare && !isFull;
}

void ClientPort::warn(const QString& line) const
{
    if (m_options.warn)
        m_options.warn(line);
}

void ClientPort::forget(ClientConnection* connection)
{
    std::replace(m_toFlush.begin(), m_toFlush.end(), connection, static_cast<ClientConnection*>(nullptr));
    m_connections.erase(std::remove(m_connections.begin(), m_connections.end(), connection),
                        m_connections.end());
}

void ClientPort::flushAll()
{
    for (ClientConnection* connection : m_toFlush) { // a closed one is deleted later
        if (connection)
            connection->flush();
    }
    m_toFlush.clear();
}

void ClientPort::drain()
{
    close();
    for (ClientConnection* connection : m_connections)
        connection->closeWhenSent();
}

void ClientPort::sweep()
{
    if (isListening())
        resumeAccepting();
    if (m_connections.empty()) {
        m_turnsAway = false;
        m_sweeper.stop();
    }
    const MonoTime time = now();
    for (ClientConnection* connection : m_connections)
        connection->checkDeadline(time);
}

} // namespace ringmaster
