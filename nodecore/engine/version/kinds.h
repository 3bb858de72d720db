// SPDX-License-Identifier: GPL-3.0-or-later
// The kinds of value, and what each of them allows. Server, client and tools ask this table; only the code
// that implements a kind (crdt/, strict/) knows more.
//
// A key is strict because of its name, and a value is a counter, a set or a map because of its content type.
// A strict key can hold any of them. So ask traitsOfKey() how a key is written, and traitsOf() what a value
// consists of.
#pragma once

#include "nodecore/engine/version/crdt/value.h"

#include <array>
#include <optional>

namespace ringmaster {

struct KindTraits {
    QLatin1StringView name; // in messages; also the command that updates a counter, a set or a map
    std::optional<crdt::Type> type = {};
    QByteArrayView contentType = {}; // empty: the writer chooses it
    QByteArrayView redisType = {};   // as TYPE answers

    bool hasSiblings = false;        // concurrent writes stay side by side until somebody merges them
    bool contextIsCondition = false; // a write replaces the value, or fails if its context is outdated
    bool needsMajority = false;      // of the primaries; a client chooses no smaller quorum

    QLatin1StringView itemName = {}; // what an update names; empty if the value is one whole
    bool itemsHaveValues = false;
    bool takesIncrements = false;

    constexpr bool hasItems() const { return !itemName.isEmpty(); }
};

inline constexpr KindTraits plainKind{
    .name = QLatin1StringView("plain value"), .redisType = "string", .hasSiblings = true};
inline constexpr KindTraits strictKind{
    .name = QLatin1StringView("strict key"), .contextIsCondition = true, .needsMajority = true};
// The kinds that take updates and merge by themselves, in the order of crdt::Type.
inline constexpr std::array mergingKinds{
    KindTraits{.name = QLatin1StringView("counter"),
               .type = crdt::Type::Counter,
               .contentType = "application/vnd.ringmaster.counter+json",
               .redisType = "string",
               .takesIncrements = true},
    KindTraits{.name = QLatin1StringView("set"),
               .type = crdt::Type::Set,
               .contentType = "application/vnd.ringmaster.set+json",
               .redisType = "set",
               .itemName = QLatin1StringView("member")},
    KindTraits{.name = QLatin1StringView("map"),
               .type = crdt::Type::Map,
               .contentType = "application/vnd.ringmaster.map+json",
               .redisType = "hash",
               .itemName = QLatin1StringView("field"),
               .itemsHaveValues = true,
               .takesIncrements = true},
};

// type: nothing for a plain value.
constexpr const KindTraits& traitsOf(std::optional<crdt::Type> type)
{
    return type ? mergingKinds.at(static_cast<size_t>(*type)) : plainKind;
}

constexpr const KindTraits& traitsOfKey(bool isStrict)
{
    return isStrict ? strictKind : plainKind;
}

// Returns the kind that a value of Redis becomes; null if there is none, as for a list.
inline const KindTraits* traitsOfRedisType(QByteArrayView redisType)
{
    if (redisType == plainKind.redisType)
        return &plainKind;
    for (const KindTraits& kind : mergingKinds) {
        if (kind.redisType == redisType)
            return &kind;
    }
    return nullptr;
}

} // namespace ringmaster
