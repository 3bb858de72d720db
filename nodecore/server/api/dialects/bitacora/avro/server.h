// SPDX-License-Identifier: GPL-3.0-or-later
// Serves Bitacora's Avro protocol on a TCP port of its own: getValue, setValue and delete.
#pragma once

#include "nodecore/io/stream/client_port.h"
#include "nodecore/server/access/client_keys.h"

namespace ringmaster {

class AccessControl;

struct AvroServerOptions : ClientPortOptions {
    qsizetype maxValueBytes = 1024 * 1024; // the node's; calls with larger ones are answered with an error
    int maxCalls = 64;                     // in progress on one connection
    AccessControl* access = nullptr;       // must outlive the server; null: every client may do everything
};

// Fails with Malformed if this program was built without Avro's library.
[[nodiscard]] Result<void> checkAvroLibrary();
// Returns an AvroServer, or fails like checkAvroLibrary(). The class itself exists only with the library.
[[nodiscard]] Result<std::unique_ptr<ClientPort>> makeAvroServer(KeyService& keys, MemoryBudget& memory,
                                                                 const AvroServerOptions& options);

class AvroServer final : public ClientPort {
public:
    // keys and memory must outlive the server.
    AvroServer(KeyService& keys, MemoryBudget& memory, AvroServerOptions options);
    ~AvroServer() override { closeAll(); }

    // For connections.
    const AvroServerOptions& options() const { return m_options; }
    const ClientKeys& keys() const { return m_keys; }

protected:
    ClientConnection* accepted(std::unique_ptr<ByteStream> stream) override;

private:
    ClientKeys m_keys;
    AvroServerOptions m_options;
};

} // namespace ringmaster
