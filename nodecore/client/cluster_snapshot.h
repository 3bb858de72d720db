// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a cluster at one moment, as seen from outside. Plain values: copy them into models.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/protocol/answers/stats.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/member_words.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QUrl>

#include <optional>

namespace ringmaster {

struct MemberSnapshot {
    QString name;
    NodeId id;
    ActorId actor;
    ApiWord<MemberState> state;
    QString httpAddress; // host:port
    QString peerAddress;
    QString zone; // may be empty
    double capacity = 1;
    bool reachable = false; // by the node that was asked, or by this program if it asked the member directly
    // The node that was asked has just started and has not heard from this member yet, so the member may be
    // up.
    bool isAwaited = false;
    bool takesWrites = true;    // false: its store is read-only or has failed
    bool takesHints = true;     // false: it has reached its limit for hints
    bool isBeingFilled = false; // the other members are refilling it after its disk was lost
    bool isEmptied = false;     // it is being filled, and its data folder was new, not only moved or older
    bool mayGiveBack = false;   // it was removed, and its data is awaited: it should run once more
    qint64 unreachableMs = 0;
    int tokens = 0;
    int primarySlots = 0;
    int replicaSlots = 0;
    qint64 keys = 0;
    double requestsPerSecond = 0;
    QString version;
    bool usesTls = false; // like the node that was asked

    // What the member says of itself. Only a survey of all members fills these in.
    bool hasAnswered = false;
    QStringList cannotReach = {};     // running members to which it has no working link; sorted
    QMap<QString, qint64> hints = {}; // the writes that it keeps for others, by their owner
    QList<ActorId> formerActors = {}; // the oldest first

    bool isVoter = true; // on strict keys; false while it may have lost votes

    // Returns where clients reach the member; invalid if its address is not host:port.
    QUrl url() const;
    friend bool operator==(const MemberSnapshot&, const MemberSnapshot&) = default;
};

// Returns true if the member has left the ring or was removed. Its process may still run.
inline bool hasLeftRing(const MemberSnapshot& member)
{
    return member.state == MemberState::Left || member.state == MemberState::Removed;
}

struct TokenSnapshot {
    Slot slot;
    int member = -1; // index in ClusterSnapshot::members
    friend bool operator==(const TokenSnapshot&, const TokenSnapshot&) = default;
};

struct ClusterSnapshot {
    QString cluster;
    QString partitioner;
    int replicas = 0;
    int readQuorum = 0;
    int writeQuorum = 0;
    QString ringDigest;
    QString refusedByMembers;      // why no member accepts the node that answered; empty if one does
    QList<MemberSnapshot> members; // sorted by name
    QList<TokenSnapshot> tokens;   // sorted by slot
    // Data of the node that answered.
    QString answeredBy;
    double requestsPerSecond = 0;
    LatencySnapshot getLatency;
    LatencySnapshot putLatency;

    // False before the first answer, and while no node of the cluster answers.
    bool connected = false;
    QString problem; // for people, if not connected

    StrictPrefixes strict = {};
    QByteArrayList indexed = {}; // the prefixes that have an index, complete or not
    bool hasRedisDatabases = false;

    friend bool operator==(const ClusterSnapshot&, const ClusterSnapshot&) = default;
};

} // namespace ringmaster
