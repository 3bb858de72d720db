// SPDX-License-Identifier: GPL-3.0-or-later
// A change of N, R and W as a change of the ring.
#pragma once

#include "nodecore/admin/changes/change_request.h"
#include "nodecore/client/cluster_snapshot.h"

#include <algorithm>

namespace ringmaster {

// Any READY member can begin the change. The request's node is empty if no such member is reachable.
inline ChangeRequest settingsRequest(const ReplicationWish& wish, const QList<MemberSnapshot>& members)
{
    const auto ready = std::ranges::find_if(members, [](const MemberSnapshot& member) {
        return member.reachable && member.state == MemberState::Ready;
    });
    return {.kind = ChangeWish::Kind::Settings,
            .node = ready == members.end() ? QString() : ready->name,
            .replication = wish};
}

} // namespace ringmaster
