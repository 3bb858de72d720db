// SPDX-License-Identifier: GPL-3.0-or-later
// Serves keys to clients of Redis, on a TCP port of its own. resources/manual/clients/redis.md lists the
// commands.
#pragma once

#include "nodecore/io/stream/client_port.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/shared.h"

namespace ringmaster {

class AccessControl;

struct RespServerOptions : ClientPortOptions {
    qsizetype maxCommandBytes = 8 * 1024 * 1024; // larger commands are answered with an error
    int maxCalls = 1024;                         // in progress on one connection
    RespSiblings siblings = RespSiblings::Refuse;
    AccessControl* access = nullptr; // must outlive the server; null: every client may do everything
    bool splitsTransactions = false; // see RespShared
};

class RespServer final : public ClientPort {
public:
    // The ports and memory must outlive the server.
    RespServer(const RespPorts& ports, MemoryBudget& memory, RespServerOptions options);
    ~RespServer() override { closeAll(); }

    // For connections.
    const RespServerOptions& options() const { return m_options; }
    const RespPorts& ports() const { return m_ports; }
    RespShared& shared() { return m_shared; }

protected:
    ClientConnection* accepted(std::unique_ptr<ByteStream> stream) override;

private:
    RespPorts m_ports;
    RespServerOptions m_options;
    RespShared m_shared;
};

} // namespace ringmaster
