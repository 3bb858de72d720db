// SPDX-License-Identifier: GPL-3.0-or-later
// For a deleted key: what has to happen before its tombstone is removed, and what could bring its value back.
// Pure: made from the members' answers. The steps are those of nodecore/engine/repair/reaping/README.md.
#pragma once

#include "nodecore/client/inspection/replica_views.h"
#include "ui/session/cluster_facts.h"
#include "ui/theme/glyphs.h"

#include <map>

namespace ringmaster {

struct Radar {
    struct Step {
        QString name;
        QString state;
        Health health = Health::Unknown; // Good: done; Warning: under way; Unknown: still to come
    };
    // Why a member would not vote for the removal now.
    enum class Obstacle : quint8 {
        None,
        Silent,
        Unreadable,
        OldValue,
        NoTombstone, // it is a replica without this tombstone, or holds another one
        Hint,
        OtherView,
        Busy,
        CannotVote, // because of the ring or of another member
    };
    struct Voter {
        QString name;
        QString holds;
        Obstacle obstacle = Obstacle::None;
        QString task = {}; // what the member still has to do
    };

    QString headline;
    QString explanation;
    // All three are empty unless the key is deleted and has a tombstone.
    QList<Step> steps = {};
    QList<Voter> voters = {};
    QStringList threats = {};
};

// answers: by member; a member without one is silent.
Radar radarOf(const ClusterFacts& facts, const Key& key, const std::map<QString, ClientReapState>& answers);

} // namespace ringmaster
