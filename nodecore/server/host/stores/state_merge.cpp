// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/stores/state_merge.h"

#include "nodecore/engine/storage/restore/restore_plan.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

SiblingSet setOfSaved(const Replica::Received& saved)
{
    return SiblingSet::decode(saved.key, saved.set).value_or(SiblingSet());
}

} // namespace

bool hasStates(const Replica::Received& saved)
{
    return setOfSaved(saved).hasStates();
}

void mergeStates(Node& node, const Replica::Received& saved,
                 const std::function<void(Result<KeyMerge>)>& done)
{
    node.placement(saved.key, [&node, saved, done](const PlacementView& placement) {
        VersionVector live;
        for (const PlacementReplica& replica : placement.preferenceList)
            live.merge(replica.set.context());
        if (hasRestoredCopy(live, setOfSaved(saved)))
            return done(KeyMerge{
                u"A restore has copied this counter, set or map, so a merge could count twice or bring back removed members."_s});
        node.mergeSets({saved}, [done](const Result<Replica::Merged>& merged) {
            if (!merged)
                done(KeyMerge{merged.error().message});
            else
                done(merged->skipped.empty() ? KeyMerge{} : KeyMerge{u"The key's siblings are too large."_s});
        });
    });
}

} // namespace ringmaster
