// SPDX-License-Identifier: GPL-3.0-or-later
// Replaces the folder avro/ if CMake has not found the library.
#include "nodecore/server/api/dialects/bitacora/avro/server.h"

namespace ringmaster {

Result<void> checkAvroLibrary()
{
    return failure(ErrorCode::Malformed,
                   QStringLiteral("This program was built without libavro, which --avro needs. "
                                  "Install it (Debian: libavro-dev) and build again."));
}

Result<std::unique_ptr<ClientPort>> makeAvroServer(KeyService&, MemoryBudget&, const AvroServerOptions&)
{
    return std::unexpected(checkAvroLibrary().error());
}

} // namespace ringmaster
