// SPDX-License-Identifier: GPL-3.0-or-later
// A member's record. Its own node writes it, all members spread it, and versions decide between copies.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/types.h"

#include <QString>

#include <optional>
#include <vector>

namespace ringmaster {

// States that a member enters by explicit, durable changes. Being unreachable is not a state. The order is
// part of the peer protocol.
enum class MemberState : quint8 {
    Starting, // knows only itself
    Standby,  // knows the ring, has no tokens
    New,      // wants tokens
    Pending,  // data is being copied to it
    Ready,    // serves its tokens
    // Its data is being copied to others; once it has no tokens it is off the ring and hands over the rest.
    Leaving,
    Left,    // holds nothing, accepts nothing and is asked nothing
    Removed, // final for this id
};

QString nameOf(MemberState state); // for example "READY"

struct Member {
    static constexpr qsizetype maxNameBytes = 64;
    static constexpr qsizetype maxAddressBytes = 256;
    static constexpr quint64 maxTokens = 4096;
    static constexpr int mostChosenTokens = 1024;
    // Versions grow by one, so a record that is further ahead of the known one is refused.
    static constexpr quint64 mostVersionsAhead = quint64{1} << 20;
    static constexpr double leastCapacity = 0.01; // limits for the capacity that a node may ask for
    static constexpr double mostCapacity = 100;

    NodeId id;
    QString name; // 1 to 64 characters of A-Z, a-z, 0-9, dot, underscore and hyphen
    ActorId actor;
    MemberState state = MemberState::Starting;
    QString peerAddress; // host:port
    QString httpAddress; // host:port
    QString zone;
    double capacity = 1.0;    // share of the load relative to other nodes, used when it chooses tokens
    std::vector<Slot> tokens; // current tokens, ascending
    // The tokens after the running change; nothing if no change is running. A PENDING member has none before
    // it, a LEAVING one none after it.
    std::optional<std::vector<Slot>> target;
    // Member whose tokens this one takes over; it becomes REMOVED at the end of the change.
    NodeId replaces;
    bool isRemoval = false; // LEAVING because other members are removing it
    NodeId removedBy;       // for a removal and for REMOVED: the member that began it
    // For a removal and for REMOVED: without a majority of the ring's members. For a member that leaves by
    // itself: an operator accepted the consequence.
    bool isForced = false;
    quint32 supporters = 0; // for a removal: the number of ring members that then reported it as unreachable
    // REMOVED, but it may still give back its data. No tombstone is reaped until it has done so or is written
    // off.
    bool mayGiveBack = false;
    quint32 generation = 0; // of the name; raised when a removed node joins again
    quint64 version = 0;    // raised with every change of this record; the larger one wins
    QString software;       // version of the program
    // Identifies the start of the node that wrote the record (see Hello::process). Removals keep it. 0:
    // written by an earlier version of the program.
    quint64 process = 0;
    // The node lost its disk while it had tokens, and the other replicas have not refilled it yet. It may
    // lack writes that it had acknowledged, so the absence of a key on it proves nothing.
    bool isUnfilled = false;
    // How many of the latest versions other members wrote, to remove this one or to cancel that. version -
    // raisedByOthers is the last version that its own node wrote.
    quint32 raisedByOthers = 0;

    friend bool operator==(const Member&, const Member&) = default;

    // Raise the version of a record that this node writes for itself, or for another member.
    void raiseVersion();
    void raiseVersionForIt();

    void encode(ByteWriter& to) const;
    // Sets failed() on the reader if the bytes are no valid record. Records of earlier versions of the
    // program are shorter; the missing fields keep their defaults.
    static Member decode(ByteReader& from);
};

// Returns the id of a name: the first 8 bytes of MD5("ringmaster-node", generation, name). So a node that
// lost everything returns as the same member.
NodeId nodeIdFor(const QString& name, quint32 generation);

// Returns the final record of a removed member. It replaces every other record of the id, whatever their
// versions are. by: the member that removes it, used if the record does not name one yet.
Member removedRecord(Member record, NodeId by);
// Returns the record of a removed member that will give back no data: it has none left, or nobody waits for
// it any longer. Replaces every other REMOVED record of the id.
Member writtenOffRecord(Member record);

// Returns how many tokens a node of this capacity chooses, given the number for a capacity of 1. More
// capacity means more ranges, not longer ones, because the other members may have no longer ranges to give.
// At least 1. The capacity never raises the number above Member::mostChosenTokens, because choosing tokens
// takes time.
int tokensFor(int tokens, double capacity);

bool isValidNodeName(const QString& name);

} // namespace ringmaster
