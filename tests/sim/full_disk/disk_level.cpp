// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/full_disk/disk_level.h"

#include "nodecore/engine/version/expiry.h"
#include "tests/sim/copies.h"
#include "tests/sim/scenario.h"
#include "tests/sim/trace.h"

#include <algorithm>
#include <vector>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

namespace {

bool hasRemovableExpiredValue(const SiblingSet& set)
{
    const std::vector<Sibling> versions = set.effectiveSiblings();
    const auto isOver = [&versions](Dot dot) {
        return ttlIn(std::ranges::find(versions, dot, &Sibling::dot)->metadata) <= longestShortTtl;
    };
    return !planExpiry(versions, isOver).values.empty();
}

bool isNewsToOwner(const Copy& hint, const std::vector<Copy>& copies)
{
    const auto own = std::ranges::find_if(
        copies, [&hint](const Copy& copy) { return !copy.isHint && copy.owner == hint.owner; });
    return own == copies.end() || SiblingSet(own->set).merge(hint.set);
}

} // namespace

std::optional<QString> anyLeftover(VirtualCluster& cluster, const Key& key, int fullNode)
{
    const std::vector<Copy> copies = durableCopies(cluster, key);
    SiblingSet joined;
    for (const Copy& copy : copies)
        joined.merge(copy.set);
    for (const Copy& copy : copies) {
        const auto keeps = [&](const QString& what) {
            return u"%1 keeps %2 of %3"_s.arg(nodeName(copy.node), what, QString::fromUtf8(key.bytes()));
        };
        if (copy.isHint && (!joined.hasValue() || !isNewsToOwner(copy, copies)))
            return keeps(u"a superseded hint"_s);
        if (!joined.hasValue())
            return keeps(copy.set.hasValue() ? u"a deleted value"_s : u"the tombstone"_s);
        if (!copy.isHint && copy.node != fullNode && hasRemovableExpiredValue(copy.set))
            return keeps(u"an expired value"_s);
    }
    return std::nullopt;
}

} // namespace ringmaster::sim
