// SPDX-License-Identifier: GPL-3.0-or-later
// The handshake: the first frame in each direction on every link, and the answer to it.
//
// Each side offers the range of protocol versions that it supports. A node whose cluster has a version in use
// offers that as its oldest one. Layout: magic "RNGM", newest version (u16), oldest version (u16), flags
// (u64), then the fields of Hello in order. Later versions may only append fields, and readers ignore unknown
// trailing bytes, so every later hello can be read.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/env/link_terms.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/base/result.h"
#include "nodecore/base/types.h"

#include <QString>

#include <optional>
#include <vector>

namespace ringmaster {

// The newest and the oldest version that this program supports. resources/manual/internals/formats.md
// describes when to raise them.
inline constexpr quint16 protocolVersion = 13;
inline constexpr quint16 oldestProtocolVersion = 12;
// From this version on, a member table says whether somebody has chosen N.
inline constexpr quint16 firstVersionWithReplicaChoice = 13;
// An older program would take a renewed value for damage, and drop the votes on an ordinary key.
inline constexpr quint16 firstVersionWithKindsOfWrite = 13;
inline bool hasKindsOfWrite(const Transport& transport)
{
    return transport.versionInUse().value_or(protocolVersion) >= firstVersionWithKindsOfWrite;
}

struct ProtocolOffer {
    quint16 newest = protocolVersion;
    quint16 oldest = oldestProtocolVersion;
    // A program of version 12 uses a feature only if its peer sets the feature's bit. Unknown bits are
    // ignored.
    static constexpr quint64 featuresOfVersion12 = 0x7bf;
    // Says that `oldest` is the version in use of the node's cluster.
    static constexpr quint64 oldestIsInUse = quint64{1} << 63;
    quint64 flags = featuresOfVersion12;

    bool namesVersionInUse() const { return (flags & oldestIsInUse) != 0; }
    // Returns the offer of this program in a cluster that uses `version`.
    ProtocolOffer withVersionInUse(quint16 version) const { return {newest, version, flags | oldestIsInUse}; }
    friend bool operator==(const ProtocolOffer&, const ProtocolOffer&) = default;
};

// Returns nothing if there is no common version. A link speaks the version in use if a node names one, and
// the later one if both do. Otherwise it speaks the newest common version.
std::optional<LinkTerms> commonTerms(const ProtocolOffer& a, const ProtocolOffer& b);

// What a node says about its own store, and about the members that it misses. From this each side decides
// whose data the other one holds, before any record or set passes (membership/README.md).
struct StoreClaim {
    static constexpr quint64 maxClusterIds = 8;
    static constexpr quint64 maxMissing = 128;

    // A member that the sender has no link with.
    struct MissingMember {
        NodeId id;
        bool holdsTokens = false;
        bool isCovered = false; // complete replicas of all its slots serve
        friend bool operator==(const MissingMember&, const MissingMember&) = default;
    };

    std::vector<quint64> clusterIds; // see ClusterSecrets::clusterIds(); empty: it has no cluster yet
    bool isClusterIdOpen = false;    // see StoreStanding::isClusterIdOpen
    quint64 votedRound = 0;          // see storage/reap_rounds.h
    quint64 reapedRound = 0;
    bool adoptsRounds = false; // the store is empty, or an operator trusts it: its rounds do not matter
    bool isOutdated = false;   // the node knows that its store may hold values that were reaped
    std::vector<MissingMember> missing;

    friend bool operator==(const StoreClaim&, const StoreClaim&) = default;

    const MissingMember* findMissing(NodeId id) const; // null if the sender does not miss this member
};

struct Hello {
    ProtocolOffer offer;
    QString cluster;
    NodeId node;
    QString name;
    quint32 generation = 0; // of the name; name and generation determine the id
    ActorId actor;          // identifies the store
    // Random number drawn at each start; distinguishes a restart from another node of the same name.
    quint64 process = 0;
    QString peerAddress;
    QString httpAddress;
    // Settings that all members must agree on, because otherwise their quorums do not overlap. N, R and W are
    // those that the node knows or, if settingsVersion is 0, those that it was started with; 0 accepts any
    // value of the cluster.
    quint8 partitioner = 0;
    quint64 settingsVersion = 0;
    quint8 replicas = 0;
    quint8 readQuorum = 0;
    quint8 writeQuorum = 0;
    std::optional<StoreClaim> store = {};

    friend bool operator==(const Hello&, const Hello&) = default;

    QByteArray encoded() const;
    // Returns Malformed if the bytes are no hello. If the node or its cluster uses a version before
    // oldestProtocolVersion, the offer has only that version, and other fields may be missing.
    [[nodiscard]] static Result<Hello> decode(QByteArrayView bytes);
};

// Returns the error for nodes without a common version: the versions that each supports, and which node to
// upgrade. The text makes sense on both nodes.
Error noCommonVersion(const Hello& self, const Hello& peer);

// Replaces the sender's offer on a link that is up, after its version in use has changed. Layout: magic
// "RNGO", then the offer as in a hello. No message begins with that magic.
struct OfferUpdate {
    ProtocolOffer offer;

    QByteArray encoded() const;
    // Returns nothing if the bytes are no update.
    static std::optional<OfferUpdate> decode(QByteArrayView bytes);
};

// Sent before a link is closed because the peer is not accepted.
struct Refusal {
    ErrorCode code = ErrorCode::Conflict;
    QString message;

    QByteArray encoded() const;
    // Returns nothing if the bytes are no refusal.
    static std::optional<Refusal> decode(QByteArrayView bytes);
};

} // namespace ringmaster
