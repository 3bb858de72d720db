// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/stores/strict_merge.h"

#include "nodecore/server/api/backup/strict_restore.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Replicas hold only decided versions of a strict key, so one replica is proof.
bool clusterHasSeen(const SiblingSet& saved, const PlacementView& placement, StoreOrigin origin)
{
    VersionVector seen;
    for (const PlacementReplica& replica : placement.preferenceList)
        seen.merge(replica.set.context());
    return std::ranges::all_of(saved.siblings(), [&](const Sibling& version) {
        const bool isComparable = origin == StoreOrigin::ThisCluster || version.dot.actor != strictActor;
        return version.tombstone || (isComparable && seen.covers(version.dot));
    });
}

Result<KeyMerge> keyMergeOf(const Result<RestoreOutcome>& restored)
{
    if (restored == RestoreOutcome::Written || restored == RestoreOutcome::Unchanged)
        return KeyMerge{};
    if (restored || restored.error().code == ErrorCode::PreconditionFailed)
        return KeyMerge{
            u"The strict key has another value here, and holds only one. To take the folder's value, delete the key and merge again."_s,
            true};
    const Error& why = restored.error();
    if (why.code == ErrorCode::Conflict || why.code == ErrorCode::TooLarge || why.code == ErrorCode::Damaged)
        return KeyMerge{why.message};
    return std::unexpected(why);
}

} // namespace

void mergeStrictKey(Node& node, const ReceivedSet& saved, StoreOrigin origin,
                    std::function<void(Result<KeyMerge>)> done)
{
    Result<SiblingSet> set = SiblingSet::decode(saved.key, saved.set);
    if (!set)
        return done(KeyMerge{u"The folder's copy is damaged."_s});
    node.requests().placement(saved.key, [&node, key = saved.key, set = std::move(*set), origin,
                                          done = std::move(done)](const PlacementView& placement) mutable {
        if (clusterHasSeen(set, placement, origin))
            return done(KeyMerge{});
        if (!node.requests().isStrict(key))
            return done(KeyMerge{
                u"The key is strict in the folder, but not here. Add its prefix with \"ringctl strict add\", and merge again."_s});
        restoreStrictKey({node.requests(), node.status()}, key, std::move(set),
                         {.mode = RestoreMode::Undelete},
                         [done](const Result<RestoreOutcome>& restored) { done(keyMergeOf(restored)); });
    });
}

} // namespace ringmaster
