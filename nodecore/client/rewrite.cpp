// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/rewrite.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/protocol/content_type.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

WholeValue keptValueOf(const QList<ClientSibling>& siblings)
{
    QList<ClientSibling> values = siblings;
    values.removeIf([](const ClientSibling& sibling) { return sibling.deleted; });
    std::ranges::stable_sort(values, std::ranges::greater(), &ClientSibling::writtenMs);
    auto typed = std::ranges::find_if(values, [](const ClientSibling& each) {
        return !each.contentType.isEmpty() && each.contentType != typeOfForms;
    });
    if (typed == values.end())
        typed = std::ranges::find_if_not(values, &QByteArray::isEmpty, &ClientSibling::contentType);
    QByteArray type = typed == values.end() ? QByteArray() : typed->contentType;
    // The bytes are those of the latest sibling, and the coding of another one does not describe them.
    if (const qsizetype coding = type.lastIndexOf(codingParameter);
        coding >= 0 && typed->value != values.first().value && values.first().value.isValidUtf8())
        type.truncate(coding);
    const auto last = std::ranges::max_element(values, {}, &ClientSibling::expiresMs);
    const std::chrono::seconds ttl = ttlOfMerge(values);
    return {.bytes = values.value(0).value,
            .contentType = type,
            .ttl = ttl,
            .expiresMs = ttl.count() > 0 ? last->expiresMs : 0};
}

bool haveDifferentTypes(const QList<ClientSibling>& siblings)
{
    const QByteArray kept = keptValueOf(siblings).contentType;
    return std::ranges::any_of(siblings, [&kept](const ClientSibling& sibling) {
        return !sibling.contentType.isEmpty() && sibling.contentType != kept;
    });
}

void rewrite(NodeClient& client, const Key& key, const ClientValue& read, const ValueChange& change,
             ClientOptions options, QObject* context, ClientCallback<ClientValue> done)
{
    if (traitsOfKey(read.isStrict()).contextIsCondition && !options.ifAbsent)
        options.ifUnchanged = true;
    client.put(key, change.appliedTo(keptValueOf(read.siblings)), read.context, options, context,
               std::move(done));
}

} // namespace ringmaster
