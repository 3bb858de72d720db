// SPDX-License-Identifier: GPL-3.0-or-later
// The version of the peer protocol that a cluster speaks, as one node records it, and the rules that change
// it (resources/manual/internals/formats.md). Plain values.
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/wire/hello.h"

namespace ringmaster {

struct VersionInUse {
    quint16 version = 0;
    // False from the creation of a data folder until the node has met its cluster; `version` is then the
    // newest one of the program. Such a node adapts to the members that it meets, so a new program on an
    // empty disk cannot finalize a cluster by accident.
    bool isSettled = false;

    friend bool operator==(const VersionInUse&, const VersionInUse&) = default;
};

// Returns what the store records. Settles a store that names an older version, or none, on
// oldestProtocolVersion; call this before the node is created. Errors: Damaged, and Newer if `program` does
// not speak the recorded version.
[[nodiscard]] Result<VersionInUse> recallVersionInUse(Store& store, const ProtocolOffer& program);
void rememberVersionInUse(WriteBatch& batch, VersionInUse inUse);

enum class OwnRole { Member, Newcomer }; // a member holds tokens

// Returns the version in use after this node has linked with a peer. A settled version only rises, and only
// to the settled version of a peer.
VersionInUse afterMeeting(VersionInUse own, OwnRole role, const ProtocolOffer& peer);

// A member that belongs to the cluster.
struct MemberProtocol {
    QString name;
    QString software;                   // the version of its program
    std::optional<ProtocolOffer> offer; // nothing while it is unreachable
    quint16 link = 0;                   // the version of the link to it; 0: no link
};

// Returns the newest version that a member speaks. Returns Conflict, with the members to upgrade or start, if
// a member is unreachable or does not speak that version.
[[nodiscard]] Result<quint16> versionToFinalize(const std::vector<MemberProtocol>& members);

} // namespace ringmaster
