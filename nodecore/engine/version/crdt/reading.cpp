// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/reading.h"

#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace ringmaster::crdt {

namespace {

bool isOver(const Sibling& version, std::optional<WallTime> at)
{
    const std::optional<WallTime> end = at ? expiryOf(version) : std::nullopt;
    return end && end <= at;
}

Sibling showing(Sibling version, const Value& value)
{
    version.value = toJson(value);
    version.metadata = withContentType(withoutMetadataField(version.metadata, metadata_tag::crdtLabel),
                                       contentTypeOf(value.type));
    version.checksum = 0;
    return version;
}

} // namespace

State stateIn(const Sibling& version, std::optional<ItemName> only)
{
    if (labelIn(version.metadata))
        return State::decode(version.value, only).value_or(State());
    const std::optional<QByteArrayView> remains = metadataField(version.metadata, metadata_tag::crdtRemains);
    return remains ? State::decode(remains->toByteArray(), only).value_or(State()) : State();
}

QByteArrayView encodedStateIn(const Sibling& version)
{
    return labelIn(version.metadata)
               ? QByteArrayView(version.value)
               : metadataField(version.metadata, metadata_tag::crdtRemains).value_or(QByteArrayView());
}

bool needsProtocol13(const SiblingSet& set)
{
    return std::ranges::any_of(set.allSiblings(), [](const Sibling& version) {
        return version.renewal.stamp != 0 || isMajorityActor(version.dot.actor) ||
               layoutOf(encodedStateIn(version)) == Layout::Counters;
    });
}

bool hasExpired(const Sibling& version, const std::vector<Sibling>& all, std::optional<WallTime> at)
{
    if (!isOver(version, at))
        return false;
    const std::optional<Label> label = labelIn(version.metadata);
    return !label || std::ranges::all_of(all, [&](const Sibling& other) {
        return labelIn(other.metadata) != label || isOver(other, at);
    });
}

bool outlives(const Sibling& one, const Sibling& other)
{
    const auto rankOf = [](const Sibling& version) {
        const std::optional<WallTime> end = expiryOf(version);
        return std::tuple(!end, end, version.written);
    };
    return rankOf(one) > rankOf(other);
}

State joinedState(const SiblingSet& set, std::optional<ItemName> only)
{
    const std::vector<Sibling> all = set.effectiveSiblings();
    State joined;
    for (const Sibling& version : all) {
        State state = stateIn(version, only);
        if (labelIn(version.metadata) && hasExpired(version, all, set.shownAt()))
            state.clear();
        joined.join(std::move(state));
    }
    return joined;
}

std::optional<Type> soleTypeOf(const SiblingSet& set)
{
    std::optional<Type> type;
    if (!set.hasStates())
        return type;
    for (const Sibling& version : set.effectiveSiblings()) {
        if (version.tombstone || isOver(version, set.shownAt()))
            continue;
        const std::optional<Label> label = labelIn(version.metadata);
        if (!label || (type && type != label->type))
            return std::nullopt;
        type = label->type;
    }
    return type;
}

std::vector<Sibling> joinedSiblings(const SiblingSet& set, std::vector<Sibling> visible)
{
    std::map<Type, Sibling> longest;
    for (const Sibling& version : visible) {
        const std::optional<Label> label = labelIn(version.metadata);
        if (label && (!longest.contains(label->type) || outlives(version, longest.at(label->type))))
            longest[label->type] = version;
    }
    if (longest.empty())
        return visible;
    std::erase_if(visible,
                  [](const Sibling& version) { return version.tombstone || labelIn(version.metadata); });
    const State state = joinedState(set);
    for (const auto& [type, version] : longest) {
        if (const Value value = state.value(type); !value.items.empty())
            visible.push_back(showing(version, value));
    }
    // Concurrent removals have emptied the value. Listings have its key, so reads show it too.
    if (const auto& [type, version] = *longest.begin(); visible.empty())
        visible.push_back(showing(version, {type}));
    std::ranges::sort(visible, [](const Sibling& one, const Sibling& other) {
        return std::tie(one.dot.actor, other.dot.counter) < std::tie(other.dot.actor, one.dot.counter);
    });
    return visible;
}

Sibling shownAlone(Sibling version)
{
    if (const std::optional<Label> label = labelIn(version.metadata))
        return showing(version, stateIn(version).value(label->type));
    return version;
}

} // namespace ringmaster::crdt
