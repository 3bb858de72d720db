// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/modify/shown_value.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/api/dialects/single_value.h"

#include <algorithm>
#include <array>
#include <vector>

namespace ringmaster {

RespType respTypeOf(std::optional<crdt::Type> type)
{
    if (type == crdt::Type::Map)
        return RespType::Hash;
    return type == crdt::Type::Set ? RespType::Set : RespType::String;
}

QByteArrayView respNameOf(RespType type)
{
    constexpr std::array names{"string", "hash", "set"};
    return names.at(static_cast<size_t>(type));
}

std::optional<ShownValue> shownValueOf(const SiblingSet& siblings)
{
    if (const std::optional<crdt::Type> type = crdt::soleTypeOf(siblings)) {
        std::vector<Sibling> versions = siblings.effectiveSiblings();
        std::erase_if(versions, [](const Sibling& version) { return version.tombstone; });
        return ShownValue{*std::ranges::min_element(versions, crdt::outlives), type};
    }
    const std::optional<Sibling> latest = latestValue(siblings);
    if (!latest)
        return std::nullopt;
    return ShownValue{
        .version = *latest,
        .type = siblings.hasStates() ? crdt::typeOfContent(contentTypeIn(latest->metadata)) : std::nullopt,
        .valueCount =
            static_cast<size_t>(std::ranges::count(siblings.siblings(), false, &Sibling::tombstone))};
}

} // namespace ringmaster
