// SPDX-License-Identifier: GPL-3.0-or-later
// A TCP port for clients of a protocol other than HTTP: limits connections, idle time and memory. A subclass
// makes the connections; see client_connection.h.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/base/types.h"
#include "nodecore/io/stream/memory_budget.h"
#include "nodecore/io/stream/socket_stream.h"
#include "nodecore/io/stream/turn_end.h"

#include <QDeadlineTimer>
#include <QTcpServer>
#include <QTimer>

#include <functional>
#include <span>
#include <vector>

namespace ringmaster {

class ClientConnection;

struct ClientPortOptions {
    int maxConnections = 1024;
    // Clients keep a connection open for as long as they live.
    Duration idleTimeout = std::chrono::minutes(10);
    // For a client in the middle of a request, or with answers to take, to finish or to move 64 KiB.
    Duration frameTimeout = std::chrono::seconds(60);
    StreamMaker makeStream = SocketStream::over;
    std::function<void(const QString& line)> warn = {}; // for the log; may be empty
};

class ClientPort : public QTcpServer {
public:
    ~ClientPort() override;

    // Listens on host:port; port 0 selects a free one. Returns Unavailable if the address is not available.
    [[nodiscard]] Result<void> serve(const QString& address);
    // The host as it was given, and the actual port.
    QString listeningAddress() const;

    // Stops listening, and closes each connection when its requests in progress are answered.
    void drain();
    bool hasConnections() const { return !m_connections.empty(); }
    // True if a client is connected, or has connected during the last day.
    bool isInUse() const { return hasConnections() || !m_inUseUntil.hasExpired(); }
    size_t connectionCount() const { return m_connections.size(); }
    quint64 refusedCount() const { return m_refused; } // for lack of room, since the start

    // For connections.
    const QString& protocol() const { return m_protocol; }
    const ClientPortOptions& limits() const { return m_options; }
    MemoryBudget& memory() { return m_memory; }
    static MonoTime now();
    // For one read; its content is valid until the next one.
    std::span<char> readBuffer() { return m_readBuffer; }
    // Calls the connection's flush() at the end of this turn of the event loop.
    void flushLater(ClientConnection* connection) { m_toFlush.push_back(connection); }
    void forget(ClientConnection* connection);
    void warn(const QString& line) const;

protected:
    // protocol: its name for messages, such as "Avro". memory must outlive the port.
    ClientPort(QString protocol, MemoryBudget& memory, ClientPortOptions options);

    // The port owns the connection. A connection that is closed deletes itself.
    virtual ClientConnection* accepted(std::unique_ptr<ByteStream> stream) = 0;
    // For destructors of subclasses, whose members the connections use.
    void closeAll();

    void incomingConnection(qintptr descriptor) final;

private:
    bool hasRoomFor(int descriptor);
    void flushAll();
    void sweep();

    QString m_protocol;
    MemoryBudget& m_memory;
    ClientPortOptions m_options;
    std::vector<char> m_readBuffer;
    QString m_host;
    bool m_turnsAway = false;
    QDeadlineTimer m_inUseUntil;
    quint64 m_refused = 0;
    std::vector<ClientConnection*> m_connections;
    std::vector<ClientConnection*> m_toFlush; // null for connections that have ended
    QTimer m_sweeper;                         // runs while there are connections
    TurnEnd m_turnEnd;
};

} // namespace ringmaster
