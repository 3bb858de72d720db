// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/writes/key_change.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/engine/version/crdt/json.h"

#include <algorithm>

namespace ringmaster {

QList<WholeValue> wholeValuesOf(const QList<ClientSibling>& siblings, std::chrono::milliseconds age)
{
    QList<ClientSibling> oldestFirst = siblings;
    std::ranges::stable_sort(oldestFirst, {}, &ClientSibling::writtenMs);
    QList<WholeValue> values;
    for (const ClientSibling& sibling : std::as_const(oldestFirst)) {
        if (!sibling.deleted)
            values.append(
                ValueChange{.ttl = ttlAfter(sibling.ttl, age), .expiresMs = sibling.expiresMs}.appliedTo(
                    sibling.whole()));
    }
    return values;
}

crdt::Value itemsOf(const std::optional<WholeValue>& value, crdt::Type type)
{
    if (!value || crdt::typeOfContent(value->contentType) != type)
        return {type};
    return crdt::valueFromJson(type, value->bytes).value_or(crdt::Value{type});
}

std::optional<crdt::Item> itemNamed(const crdt::Value& value, const QByteArray& name)
{
    const auto found = std::ranges::find(value.items, name, &crdt::Item::name);
    return found == value.items.end() ? std::nullopt : std::optional(*found);
}

} // namespace ringmaster
