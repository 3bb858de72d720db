// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/version/spare_actors.h"

#include "nodecore/version/checksum.h"

#include <set>

namespace ringmaster {

namespace {

quint64 firstSpareOf(ActorId nodeActor, quint64 process)
{
    ByteWriter name;
    name.u64(nodeActor.value);
    name.u64(process);
    return checksumOf(name.result());
}

// Returns the actors of the siblings that a write with this context leaves in place.
std::set<ActorId> survivingActors(const std::vector<Sibling>& siblings, const VersionVector& context)
{
    std::set<ActorId> actors;
    for (const Sibling& sibling : siblings) {
        if (!context.covers(sibling.dot))
            actors.insert(sibling.dot.actor);
    }
    return actors;
}

} // namespace

SpareActors::SpareActors(ActorId nodeActor, quint64 process)
    : m_nodeActor(nodeActor)
    , m_first(firstSpareOf(nodeActor, process))
{}

std::optional<SpareActors::Minter> SpareActors::take(const SiblingSet& set, const VersionVector& context,
                                                     WallTime now)
{
    if (set.counterOf(m_nodeActor) <= context.counterOf(m_nodeActor))
        return std::nullopt; // the usual case
    SiblingSet shown = set;
    shown.hideExpired(now);
    const std::set<ActorId> surviving = survivingActors(shown.siblings(), context);
    if (!surviving.contains(m_nodeActor))
        return std::nullopt;
    ActorId spare{m_first};
    while (surviving.contains(spare))
        spare = ActorId{spare.value + 1};
    const bool hasRoom = set.counterOf(spare) > 0 || set.context().entries().size() < mostActorsInSet;
    if (!hasRoom || !contains(spare))
        return std::nullopt;
    return Minter{spare, m_counter++};
}

} // namespace ringmaster
