// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/data_folder.h"

#include "nodecore/engine/node/node_config.h"

namespace ringmaster {

WriteBatch successorOf(const Remembered& old, Random& random)
{
    WriteBatch batch;
    StoreStanding standing;
    if (old.standing.isClaimed) {
        standing.claimantAddress = old.standing.claimantAddress;
    } else if (old.identity) {
        MemberTable members = old.members;
        if (const Member* found = members.find(nodeIdFor(old.identity->name, old.identity->generation))) {
            Member self = *found;
            self.isUnfilled = !self.tokens.empty();
            members.restore(self);
        }
        standing.isClusterIdOpen = old.standing.isClusterIdOpen;
        standing.lostSlots = old.standing.lostSlots;
        standing.lineage = old.standing.lineage;
        rememberIdentity(batch, *old.identity, ActorId{random.next()});
        rememberMembers(batch, members);
        rememberSecrets(batch, old.secrets);
    }
    rememberStanding(batch, standing);
    return batch;
}

Error claimedStoreError(const StoreStanding& standing, const QString& nodeName)
{
    return {ErrorCode::Conflict,
            QStringLiteral(
                "%1 founded a new cluster in this data folder and took writes, but the cluster of the "
                "node at %2 has %1 as a member. Probably %1 has lost its disk, or --data is wrong. The "
                "writes are kept. If the right folder still exists, start %1 with it. Otherwise start "
                "%1 once with --rejoin: it sets this folder aside and is refilled, and \"ringctl "
                "cluster merge %1\" then adds the writes to the cluster. To keep a separate cluster "
                "instead, start %1 once with --first-start.")
                .arg(nodeName, standing.claimantAddress)};
}

Result<void> applyClaim(const Remembered& remembered, NodeConfig& config)
{
    const StoreStanding& standing = remembered.standing;
    if (standing.isClaimed && !config.isFirstStart)
        return std::unexpected(claimedStoreError(standing, config.name));
    if (!standing.isClaimed && !standing.claimantAddress.isEmpty() &&
        remembered.members.ringMembers().empty())
        config.join.append(standing.claimantAddress);
    return {};
}

} // namespace ringmaster
