// SPDX-License-Identifier: GPL-3.0-or-later
// Counters, sets and maps among the siblings of an answer. Pure.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/engine/version/kinds.h"

#include <algorithm>

namespace ringmaster {

// Returns the type if all siblings have it. The sides of a split may each have one such sibling.
inline std::optional<crdt::Type> commonCrdtType(const QList<ClientSibling>& siblings)
{
    const std::optional<crdt::Type> type = siblings.isEmpty() ? std::nullopt : siblings.first().crdtType();
    return std::ranges::count(siblings, type, &ClientSibling::crdtType) == siblings.size() ? type
                                                                                           : std::nullopt;
}

// True if somebody has to merge the siblings.
inline bool areInConflict(const QList<ClientSibling>& siblings)
{
    return siblings.size() > 1 && !commonCrdtType(siblings);
}

// True if an increment may outdate the context of these siblings at any moment.
inline bool mayCount(const QList<ClientSibling>& siblings)
{
    return std::ranges::any_of(
        siblings, [](const ClientSibling& sibling) { return traitsOf(sibling.crdtType()).takesIncrements; });
}

// Equal for equal versions. A join has the dot of one of its parts, so only its clock tells it from that
// part.
inline QString versionIdOf(const ClientSibling& sibling)
{
    QString id = sibling.dot;
    if (sibling.crdtType()) {
        for (const auto& [actor, counter] : sibling.clock)
            id += u',' + actor + u':' + QString::number(counter);
    }
    return id;
}

// Returns the update that changes only the expiry.
inline crdt::Update expiryUpdate(crdt::Type type)
{
    return {.type = type, .scope = crdt::Update::Scope::ItemsAndTtl};
}

} // namespace ringmaster
