// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/stores/counter_check.h"

#include "nodecore/engine/version/crdt/overlap.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

std::optional<KeyMerge> outcomeOfOverlap(crdt::Overlap overlap)
{
    const QString remedy =
        u" The key keeps its value. To take the folder's value, delete the key, wait until it is reaped, and merge again."_s;
    switch (overlap) {
    case crdt::Overlap::Known:
        break;
    case crdt::Overlap::Copied:
        return KeyMerge{};
    case crdt::Overlap::MaybeCopied:
        return KeyMerge{
            u"A number was written whole, as by a restore, an undo or an import, so a merge could count increments twice."_s +
            remedy};
    case crdt::Overlap::Diverged:
        return KeyMerge{
            u"The key was restored or written anew, and the folder has other fields, members or another expiry. A merge could undo the later change."_s +
            remedy};
    case crdt::Overlap::Folded:
        return KeyMerge{
            u"Old increments were added up since the two copies parted, so a merge could miscount."_s +
            remedy};
    }
    return std::nullopt;
}

bool isUnfilled(const Node& node, NodeId id)
{
    return std::ranges::any_of(node.status().members().members, [id](const MemberView& each) {
        return each.member.id == id && each.member.isUnfilled;
    });
}

} // namespace

void checkCounters(Node& node, const Key& key, SiblingSet saved,
                   std::function<void(std::optional<KeyMerge>)> done)
{
    node.requests().placement(key, [&node, saved = std::move(saved),
                                    done = std::move(done)](const PlacementView& placement) mutable {
        SiblingSet live;
        int unheard = 0;
        for (const PlacementReplica& replica : placement.preferenceList) {
            live.merge(replica.set);
            if (replica.siblings)
                continue;
            // A replica that is damaged or emptied answers with an error, and may be waiting for this merge.
            const bool hasNothing =
                replica.isDamaged || (replica.reachable && isUnfilled(node, replica.node));
            unheard += hasNothing ? 0 : 1;
        }
        if (unheard >= node.status().settings().now.writeQuorum)
            return done(KeyMerge{
                u"Too few replicas of this counter, set or map have answered. Start or remove the nodes that are down, and merge again."_s});
        live.hideExpired(placement.at);
        saved.hideExpired(placement.at);
        done(outcomeOfOverlap(crdt::overlapOf(saved, live)));
    });
}

} // namespace ringmaster
