// SPDX-License-Identifier: GPL-3.0-or-later
// The identity stored in a data folder: which node of which cluster it belongs to, and which actor mints its
// dots.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/base/result.h"
#include "nodecore/engine/membership/records/store_standing.h"
#include "nodecore/engine/membership/table/member_table.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/cluster_secrets.h"

namespace ringmaster {

// A store belongs to one node of one cluster forever, because the partitioner determines where its keys are.
struct Identity {
    QString cluster;
    QString name;
    Partitioner partitioner = Partitioner::Md5;
    quint32 generation = 0;

    friend bool operator==(const Identity&, const Identity&) = default;
};

// Contents found in a store; all empty in a new one.
struct Remembered {
    std::optional<Identity> identity;
    std::optional<ActorId> actor;
    MemberTable members;    // without settings if an earlier version wrote the folder
    ClusterSecrets secrets; // empty if an earlier version wrote the folder
    StoreStanding standing;
};

[[nodiscard]] Result<Remembered> recall(Store& store);
// Returns Conflict, with what to do, if the store belongs to another node or cluster.
[[nodiscard]] Result<void> checkIdentity(const std::optional<Identity>& remembered, const Identity& wanted);

// Returns the generation with which a removed node joins again: the next generation of its name, or its
// current one if it has already joined again and only this folder is outdated. Returns Conflict if the store
// does not say that the node was removed: then it may still be a member.
[[nodiscard]] Result<quint32> generationToRejoin(const Remembered& remembered, const Identity& wanted);

// Returns the actor that may mint on this store. This is the stored actor only if the store is certainly the
// original one and holds every dot that this actor has handed out; otherwise a new one.
ActorId chooseActor(const Remembered& remembered, const Store& store, Random& random);

// Returns true if the members keep more than one copy of each key.
bool hasOtherReplicas(const MemberTable& members);

void rememberIdentity(WriteBatch& batch, const Identity& identity, ActorId actor);
void rememberMembers(WriteBatch& batch, const MemberTable& members); // includes the cluster's settings
void rememberSecrets(WriteBatch& batch, const ClusterSecrets& secrets);
void rememberStanding(WriteBatch& batch, const StoreStanding& standing);

} // namespace ringmaster
