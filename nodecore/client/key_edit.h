// SPDX-License-Identifier: GPL-3.0-or-later
// Saves an edit of a key without replacing anything that its author has not seen. The key is read again, and
// each write is conditional, so a change in between makes no sibling and is not lost.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

struct KeyEdit {
    Key key;
    ClientValue opened; // what the author has seen of the key; no siblings: a new key
    QByteArray value;
    std::optional<QByteArray> contentType = {};   // nothing: the type stays; empty: none
    std::optional<std::chrono::seconds> ttl = {}; // nothing: the expiry stays; 0: never
    // A rename: writes the value under this name, which must have no value, and then deletes the key. Fails
    // with Conflict if the key is strict and this name is not.
    std::optional<Key> newName = {};
    // An attempt with the same writes got no answer. The value of that attempt is then no obstacle.
    bool isRetry = false;

    ValueChange change() const { return {.bytes = value, .contentType = contentType, .ttl = ttl}; }
    bool hasSameWritesAs(const KeyEdit& other) const
    {
        return key == other.key && change() == other.change() && newName == other.newName;
    }
};

struct KeyEditOutcome {
    enum class Kind {
        Saved,
        Changed,    // the key is not as it was opened; nothing was written
        NameTaken,  // the new name has a value; nothing was written
        OldKeyLeft, // the new name was written, but the key has changed or could not be deleted
    };
    Kind kind = Kind::Saved;
    ClientValue value; // Changed: the key's present value. Saved, OldKeyLeft: the value after the write
};

// Returns true if both have the same versions.
bool haveSameVersions(const ClientValue& a, const ClientValue& b);

// client: must outlive the context.
void saveKeyEdit(NodeClient& client, KeyEdit edit, QObject* context, ClientCallback<KeyEditOutcome> done);

} // namespace ringmaster
