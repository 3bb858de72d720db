// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/past.h"

#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/seen.h"

#include <algorithm>
#include <optional>

namespace ringmaster::crdt {

namespace {

std::optional<Type> typeOfVersion(const Sibling& storedOrShown)
{
    const std::optional<Label> label = labelIn(storedOrShown.metadata);
    return label ? label->type : typeOfContent(contentTypeIn(storedOrShown.metadata));
}

bool standsFor(const Sibling& shown, const Sibling& other)
{
    const std::optional<Type> type = typeOfVersion(shown);
    return type && other.dot != shown.dot && (other.tombstone || typeOfVersion(other) == type);
}

} // namespace

bool isJoined(const Sibling& shown)
{
    return typeOfVersion(shown).has_value();
}

bool showsJoined(const SiblingSet& set)
{
    if (!set.hasStates())
        return false;
    const std::vector<Sibling> all = set.effectiveSiblings();
    return std::ranges::any_of(all, [&](const Sibling& version) {
        return labelIn(version.metadata) && !hasExpired(version, all, set.shownAt());
    });
}

VersionVector wholeClockOf(const Sibling& shown, const SiblingSet& set)
{
    VersionVector clock = set.clockOf(shown);
    if (!set.hasStates() || !isJoined(shown))
        return clock;
    for (const Sibling& other : set.allSiblings()) {
        if (standsFor(shown, other))
            clock.raise(other.dot.actor, other.dot.counter, other.written);
    }
    return clock;
}

Sibling withWholePast(Sibling shown, const std::vector<Sibling>& all)
{
    if (!isJoined(shown))
        return shown;
    const std::optional<VersionVector> own = seenByWriterOf(shown);
    if (!own)
        return shown;
    VersionVector seen = *own;
    for (const Sibling& other : all) {
        if (standsFor(shown, other)) {
            seen.merge(seenByWriterOf(other).value_or(VersionVector()));
            seen.raise(other.dot.actor, other.dot.counter);
        }
    }
    shown.metadata = withSeen(shown.metadata, seen);
    return shown;
}

Sibling asRemembered(Sibling version, const std::vector<Sibling>& all, WallTime now)
{
    if (metadataField(version.metadata, metadata_tag::crdtRemains))
        version.metadata = withoutMetadataField(version.metadata, metadata_tag::crdtRemains);
    const std::optional<Label> label = labelIn(version.metadata);
    if (!label || all.size() == 1)
        return version;
    const Sibling* shown = nullptr;
    for (const Sibling& other : all) {
        if (typeOfVersion(other) == label->type && (shown == nullptr || outlives(other, *shown)))
            shown = &other;
    }
    if (shown == nullptr || shown->dot != version.dot)
        return version;
    State joined;
    for (const Sibling& other : all) {
        State state = stateIn(other);
        if (const auto own = labelIn(other.metadata); own && own != label && hasExpired(other, all, now))
            state.clear();
        joined.join(std::move(state));
    }
    version.value = joined.encoded();
    return withWholePast(std::move(version), all);
}

} // namespace ringmaster::crdt
