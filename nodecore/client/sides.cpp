// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/sides.h"

#include "nodecore/client/availability.h"

#include <algorithm>

namespace ringmaster {
namespace {

bool areLinked(const MemberSnapshot& a, const MemberSnapshot& b)
{
    return !a.cannotReach.contains(b.name) && !b.cannotReach.contains(a.name);
}

Availability availabilityThrough(const QStringList& side, ClusterSnapshot snapshot, const ClusterRing& ring)
{
    for (MemberSnapshot& member : snapshot.members) {
        member.reachable = member.reachable && side.contains(member.name);
        member.cannotReach.clear();
    }
    return availabilityOf(snapshot, ring);
}

} // namespace

QList<ClusterSide> sidesOf(const ClusterSnapshot& snapshot, const ClusterRing& ring)
{
    QList<MemberSnapshot> rest = snapshot.members;
    rest.removeIf([](const MemberSnapshot& member) { return !member.reachable || hasLeftRing(member); });
    QList<ClusterSide> sides;
    while (!rest.isEmpty()) {
        QList<MemberSnapshot> group{rest.takeFirst()};
        QStringList names;
        for (qsizetype i = 0; i < group.size(); ++i) {
            names.append(group.at(i).name);
            const auto linked =
                std::stable_partition(rest.begin(), rest.end(), [&](const MemberSnapshot& other) {
                    return !areLinked(group.at(i), other);
                });
            std::move(linked, rest.end(), std::back_inserter(group));
            rest.erase(linked, rest.end());
        }
        names.sort();
        sides.append({names, availabilityThrough(names, snapshot, ring)});
    }
    std::stable_sort(sides.begin(), sides.end(), [](const ClusterSide& a, const ClusterSide& b) {
        return a.members.size() > b.members.size();
    });
    return sides;
}

} // namespace ringmaster
