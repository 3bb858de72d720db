// SPDX-License-Identifier: GPL-3.0-or-later
// Causal undo: an earlier value of a key is written again, as a new version that has seen the present ones.
// Nothing is taken back, so the undo needs no agreement between replicas, and can be undone in turn.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

// Returns the versions in `all` that the writer of `version` had seen, and that no other of these had seen.
QList<ClientVersion> parentsOf(const ClientVersion& version, const QList<ClientVersion>& all);

// What is known of a key before an undo.
struct KeyPast {
    ClientValue present;           // from a read; an undo replaces exactly its siblings
    QList<ClientVersion> versions; // as mergedHistory() returns them
    int keeps = 0;                 // the largest number of superseded versions that one of the nodes keeps
};

KeyPast keyPastOf(const ClientValue& present, const QList<ClientKeyHistory>& histories);

// Returns the values that can be written again, the latest first.
QList<ClientVersion> earlierValues(const KeyPast& past);

enum class NoUndo : quint8 {
    NoHistory,       // the nodes keep no superseded versions
    NeverWritten,    // no node holds or remembers a version
    NothingReplaced, // the last write replaced no value
    NotKept,         // the history does not have the value that the last write replaced
    Ambiguous,       // the key has siblings, or the last write replaced several; the user has to choose
    TooLarge,        // the read did not return all siblings, so the user cannot see what would be replaced
};

// Returns the value that the last write or delete has replaced.
std::expected<ClientVersion, NoUndo> lastReplacedValue(const KeyPast& past);

// Writes the value with the context of past.present. Fails with PreconditionFailed, and writes nothing, if
// the coordinator finds that the key has changed since that read. A change that it does not find stays a
// sibling. The value keeps its content type, and gets its whole TTL again.
void writeUndo(NodeClient& client, const Key& key, const KeyPast& past, const ClientVersion& earlier,
               ClientOptions options, QObject* context, ClientCallback<ClientValue> done);

} // namespace ringmaster
