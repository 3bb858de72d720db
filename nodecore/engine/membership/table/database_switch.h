// SPDX-License-Identifier: GPL-3.0-or-later
// Whether the cluster gives Redis clients several databases. A plain value that merges in any order.
//
// The state of a new cluster loses against every other one. So a node that begins on an empty disk, and then
// meets its old cluster, switches nothing on. An older program that joins a new cluster switches the
// databases off, because it cannot serve them.
#pragma once

#include <QtGlobal>

#include <algorithm>

namespace ringmaster {

struct DatabaseSwitch {
    // Odd means on. 0: a cluster of an earlier release. 1: a new cluster. Each switch takes a number above
    // these.
    quint32 number = 0;

    static DatabaseSwitch ofNewCluster() { return {1}; }

    bool isOn() const { return number % 2 == 1; }
    DatabaseSwitch flipped() const { return {number == 0 ? 3 : number + 1}; }
    DatabaseSwitch mergedWith(DatabaseSwitch other) const
    {
        if (*this == ofNewCluster())
            return other;
        return other == ofNewCluster() ? *this : DatabaseSwitch{std::max(number, other.number)};
    }

    friend bool operator==(const DatabaseSwitch&, const DatabaseSwitch&) = default;
};

} // namespace ringmaster
