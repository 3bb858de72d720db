// SPDX-License-Identifier: GPL-3.0-or-later
// The routes through which a backup reads a node, and a restore writes keys
// (resources/manual/clients/http-api.md).
#pragma once

#include "nodecore/server/api/native/routes.h"

namespace ringmaster {

// Both groups need Administer and include the reserved keys. So `keys` must be the node's own service, not
// one that hides these. maxBodyBytes: the server's limit for the body of a request.
Routes backupRoutes(const Inspector& inspector, const KeyService& keys, const NodeHealth& node,
                    const StrictService& strict, qsizetype maxBodyBytes);
Routes restoreRoutes(KeyService& keys, const NodeHealth& node);

} // namespace ringmaster
