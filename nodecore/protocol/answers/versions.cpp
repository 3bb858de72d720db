// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/answers/versions.h"

#include <algorithm>

namespace ringmaster {

const ClusterVersions::Member* ClusterVersions::member(const QString& name) const
{
    const auto found = std::ranges::find(members, name, &Member::name);
    return found == members.end() ? nullptr : &*found;
}

int ClusterVersions::newestProtocol() const
{
    int newest = inUse;
    for (const Member& each : members)
        newest = std::max(newest, each.newestProtocol);
    return newest;
}

bool ClusterVersions::isFinalized() const
{
    const int newest = newestProtocol();
    return std::ranges::all_of(members,
                               [newest](const Member& each) { return each.oldestProtocol == newest; });
}

} // namespace ringmaster
