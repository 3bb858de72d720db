// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/server.h"

#include "nodecore/server/api/dialects/bitacora/avro/connection.h"

namespace ringmaster {

Result<void> checkAvroLibrary()
{
    return {};
}

Result<std::unique_ptr<ClientPort>> makeAvroServer(KeyService& keys, MemoryBudget& memory,
                                                   const AvroServerOptions& options)
{
    return std::make_unique<AvroServer>(keys, memory, options);
}

AvroServer::AvroServer(KeyService& keys, MemoryBudget& memory, AvroServerOptions options)
    : ClientPort(QStringLiteral("Avro"), memory, options)
    , m_keys(keys)
    , m_options(std::move(options))
{}

ClientConnection* AvroServer::accepted(std::unique_ptr<ByteStream> stream)
{
    return new AvroConnection(*this, std::move(stream));
}

} // namespace ringmaster
