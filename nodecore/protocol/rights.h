// SPDX-License-Identifier: GPL-3.0-or-later
// What a client may do: a role for the whole cluster, and grants for keys with a prefix. Plain values.
#pragma once

#include "nodecore/protocol/words/access_words.h"

#include <QByteArray>

#include <vector>

namespace ringmaster {

// What a route or a command needs. Grants count only for ReadKeys and WriteKeys; code with one of these two
// must reach keys through ClientKeys alone, which checks each key.
enum class Permission : quint8 {
    None,       // open to strangers, for example /health
    Identified, // any user, whatever the role
    ReadKeys,   // the role reader, or any grant
    WriteKeys,  // the role writer, or a grant to write
    Read,       // the state of the cluster, and views that show keys of any prefix
    Write,      // writes keys of any prefix
    Operate,    // repair, scrub, the log
    Administer, // members, the ring, N, R and W, users, faults
};

// Returns the least role that has the permission without a grant.
UserRole leastRoleFor(Permission permission);

struct PrefixGrant {
    QByteArray prefix;                // not empty
    UserRole role = UserRole::Reader; // Reader or Writer

    friend bool operator==(const PrefixGrant&, const PrefixGrant&) = default;
};

// Grants add to the role; they never take anything away.
struct AccessRights {
    UserRole role = UserRole::None;
    std::vector<PrefixGrant> grants = {};

    bool permits(Permission permission) const;
    // Returns the role for this key, which also holds for every key that begins with it.
    UserRole roleFor(QByteArrayView key) const;

    friend bool operator==(const AccessRights&, const AccessRights&) = default;
};

// Returns rights that allow exactly what both allow.
AccessRights lesserOf(const AccessRights& a, const AccessRights& b);

} // namespace ringmaster
