// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a cluster at one moment, as seen from outside. Plain values: copy them into models.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/protocol/answers/members.h"
#include "nodecore/protocol/answers/stats.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QUrl>

#include <optional>

namespace ringmaster {

struct MemberSnapshot : ClientMember {
    bool isEmptied = false; // it is being filled, and its data folder was new, not only moved or older
    bool usesTls = false;   // like the node that was asked

    // What the member says of itself. Only a survey of all members fills these in.
    bool hasAnswered = false;
    QStringList cannotReach = {};     // running members to which it has no working link; sorted
    QMap<QString, qint64> hints = {}; // the writes that it keeps for others, by their owner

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
