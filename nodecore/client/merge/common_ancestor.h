// SPDX-License-Identifier: GPL-3.0-or-later
// The version against which the siblings of a key are merged.
#pragma once

#include "nodecore/client/key_history.h"
#include "nodecore/client/merge/merge_part.h"

namespace ringmaster {

// Returns the latest version that the writers of all siblings had read; null if none is known. Siblings that
// the undo of a merge has brought back count as those that were merged.
const ClientVersion* commonAncestor(const QList<ClientVersion>& versions);

struct ClientSibling;

// Returns the latest version of each group of writers that had read more than the common ancestor. The
// readers are indexes into the siblings without their deletes.
QList<MergeFork> forksOf(const QList<ClientSibling>& siblings, const QList<ClientVersion>& history);

} // namespace ringmaster
