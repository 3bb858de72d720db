// SPDX-License-Identifier: GPL-3.0-or-later
// A node's Redis port, with the addresses that it names as a sentinel. On the node's thread.
#pragma once

#include "nodecore/server/api/resp/server.h"
#include "nodecore/server/host/redis_directory.h"

namespace ringmaster {

class Log;
class Node;
struct NodeHostOptions;

class RedisService {
public:
    // All must outlive the service.
    struct Ports {
        Node& node;
        AccessControl& access;
        MemoryBudget& memory;
        Log& log;
        const NodeHostOptions& options;
    };
    RedisService(const Ports& ports, StreamMaker makeStream);

    // Returns Unavailable if the address is not available.
    [[nodiscard]] Result<void> serve();

    RespServer& server() { return m_server; }
    RespSentinel& sentinel() { return m_server.shared().sentinel; }

private:
    Ports m_ports;
    RedisDirectory m_directory;
    RespServer m_server;
};

} // namespace ringmaster
