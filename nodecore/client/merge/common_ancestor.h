// SPDX-License-Identifier: GPL-3.0-or-later
// The version against which the siblings of a key are merged.
#pragma once

#include "nodecore/client/key_history.h"

namespace ringmaster {

// Returns the latest version that the writers of all siblings had read; null if none is known.
const ClientVersion* commonAncestor(const QList<ClientVersion>& versions);

} // namespace ringmaster
