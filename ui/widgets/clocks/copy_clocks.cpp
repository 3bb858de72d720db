// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/clocks/copy_clocks.h"

#include "nodecore/client/merging_value.h"
#include "ui/session/strict_sides.h"

#include <algorithm>

namespace ringmaster {

KeyClocks clocksOnCluster(const Key& key, KeyClocks::Sources sources, const ClusterFacts& facts)
{
    const auto mergesItself = [](const QList<ClientSibling>& copy) {
        return commonCrdtType(copy).has_value();
    };
    if (!traitsOfKey(facts, key).hasSiblings || std::ranges::any_of(sources.copies, mergesItself))
        return {};
    for (const int member : primariesOf(facts, key))
        sources.primaries.append(facts.snapshot.members.at(member).name);
    return {sources, facts.actors, facts.hues};
}

KeyClocks probedClocks(const KeyProbe& probe, const ClusterFacts& facts)
{
    if (!probe.key() || commonCrdtType(probe.value().value_or(ClientValue()).siblings))
        return {};
    const KeyLineage& lineage = probe.lineage();
    return clocksOnCluster(*probe.key(), {.history = lineage.history(), .copies = lineage.copies().values()},
                           facts);
}

QMap<QString, QList<ShownClock>> clocksByNode(const KeyProbe& probe, const ClusterFacts& facts)
{
    const KeyClocks clocks = probedClocks(probe, facts);
    QMap<QString, QList<ShownClock>> byNode;
    const KeyLineage::Copies& copies = probe.lineage().copies();
    for (auto copy = copies.begin(); copy != copies.end(); ++copy) {
        for (const ClientSibling& sibling : *copy) {
            if (const ShownClock clock = clocks.of(sibling.dot); !clock.isEmpty())
                byNode[copy.key()].append(clock);
        }
    }
    return byNode;
}

} // namespace ringmaster
