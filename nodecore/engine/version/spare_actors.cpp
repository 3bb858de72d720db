// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/spare_actors.h"

#include "nodecore/engine/version/checksum.h"

#include <set>

namespace ringmaster {

namespace {

// Writes without a context use at most this many spare actors, and share the last one. Most such writes begin
// no chain, and clients of Dropwizard keep only five actors.
constexpr quint64 sparesForBlindWrites = 4;

// The ids lie just below the node's actor, and are used from the top. A set lists its actors in ascending
// order, so it lists the blind writes of one node with the latest first, as if one actor had minted them.
quint64 firstSpareOf(ActorId nodeActor, quint64 process)
{
    ByteWriter name;
    name.u64(nodeActor.value);
    name.u64(process);
    constexpr quint64 blocks = quint64{1} << 40U;
    return nodeActor.value - (1 + checksumOf(name.result()) % blocks) * SpareActors::mostActorsInSet;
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
    const std::set<ActorId> surviving =
        survivingActors(set.hasStates() ? set.allSiblings() : shown.siblings(), context);
    if (!surviving.contains(m_nodeActor))
        return std::nullopt;
    const ActorId top{m_first + mostActorsInSet - 1};
    const ActorId shared{top.value - (sparesForBlindWrites - 1)};
    ActorId spare = top;
    while (surviving.contains(spare) && (spare != shared || !context.entries().empty()))
        spare = ActorId{spare.value - 1};
    const bool hasRoom = set.counterOf(spare) > 0 || set.context().entries().size() < mostActorsInSet;
    if (!hasRoom || !contains(spare))
        return std::nullopt;
    return Minter{spare, m_counter++};
}

} // namespace ringmaster
