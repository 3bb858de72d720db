// SPDX-License-Identifier: GPL-3.0-or-later
// "Write this again, with that change": what a write keeps of the siblings that it replaces.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

// Returns what a write in place of these siblings keeps: the bytes of the latest value, the content type of
// the latest value that has one, if possible not curl's default, and ttlOfMerge(). For a single value, that
// is the value. Tombstones do not count.
WholeValue keptValueOf(const QList<ClientSibling>& siblings);

// Returns true if the siblings have two different content types, so that keptValueOf() drops one.
bool haveDifferentTypes(const QList<ClientSibling>& siblings);

// Replaces exactly the siblings of `read` by keptValueOf() them, with the change applied.
//
// If the key has changed since the read, an ordinary key gets a sibling, unless the options have a condition.
// A strict key then fails with PreconditionFailed.
void rewrite(NodeClient& client, const Key& key, const ClientValue& read, const ValueChange& change,
             ClientOptions options, QObject* context, ClientCallback<ClientValue> done);

} // namespace ringmaster
