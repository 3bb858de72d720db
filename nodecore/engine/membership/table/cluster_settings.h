// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's N, R and W, and the values that they are being changed to. The first node creates them; every
// member stores them and exchanges them with the member records (MemberTable). ../rules/README.md explains
// why changing them loses no data.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/result.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/membership/table/database_switch.h"
#include "nodecore/engine/ring/replication.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <optional>

namespace ringmaster {

// Whether somebody has chosen the cluster's N. The numbers are stored and sent.
enum class ReplicaChoice : quint8 {
    Unknown = 0, // nobody can tell, as in a cluster of an earlier release; or N is large enough anyway
    Growing = 1, // nobody has, so N grows with the ring; see SettingsChange::grow()
    Chosen = 2,
};

// Chosen wins, and Growing loses. So a founder on an empty disk that meets its old cluster makes nothing
// grow, and neither does a cluster with an older program, which would not record a choice.
ReplicaChoice mergedChoice(ReplicaChoice one, ReplicaChoice other);
// Returns nothing for an invalid number.
std::optional<ReplicaChoice> replicaChoiceOf(quint8 number);

struct ClusterSettings {
    // Version of settings that a member assumes because an earlier version of the program wrote its folder.
    // They are stored only after another member has assumed the same ones.
    static constexpr quint64 assumedVersion = 1;
    static constexpr quint64 foundedVersion = 2;

    quint64 version = 0; // raised with each change, the larger one wins; 0: unknown
    Replication now;
    std::optional<Replication> next; // the new values while a change is running
    // The member that began the last change; only it can end or cancel that change.
    NodeId changer;
    StrictPrefixes strict = {};
    std::optional<StrictPrefixes> nextStrict = {}; // while they change; see strict/prefix_change.h
    // These two merge by themselves, whatever the version. They are stored and sent beside encoded(), which
    // older programs read.
    DatabaseSwitch redisDatabases = {};
    ReplicaChoice replicaChoice = ReplicaChoice::Unknown;

    bool usesStrictKeys() const { return !strict.isEmpty() || nextStrict; }
    // False if the key is strict, or is about to be.
    bool isOrdinary(QByteArrayView key) const
    {
        return !strict.covers(key) && !(nextStrict && nextStrict->covers(key));
    }
    // True if the key is about to become strict, or ordinary.
    bool changesKindOf(QByteArrayView key) const
    {
        return nextStrict && nextStrict->covers(key) != strict.covers(key);
    }

    bool isKnown() const { return version > 0; }
    bool isAssumed() const { return version == assumedVersion; }
    friend bool operator==(const ClusterSettings&, const ClusterSettings&) = default;

    QByteArray encoded() const;
    // Returns Damaged if the bytes are no valid settings.
    [[nodiscard]] static Result<ClusterSettings> decode(QByteArrayView bytes);
    quint64 digest() const; // 0 if the settings are unknown
};

// A total order, so that settings merge to the same result in any order: the larger version wins, then the
// larger encoding.
bool supersedes(const ClusterSettings& one, const ClusterSettings& other);

// Returns why a node that wants these values does not fit a cluster with these settings, in one sentence with
// the command that changes them. Nothing if they match the current values or the next ones.
std::optional<QString> whyNotFitting(const ClusterSettings& settings, const ReplicationWish& wish,
                                     const QString& node);

} // namespace ringmaster
