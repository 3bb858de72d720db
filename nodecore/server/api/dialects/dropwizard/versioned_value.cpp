// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dropwizard/versioned_value.h"

#include "nodecore/engine/version/read_view.h"
#include "nodecore/server/api/dialects/dropwizard/version.h"

namespace ringmaster::dropwizard {

void writeVersionedValue(JsonWriter& json, const Key& key, const SiblingSet& siblings,
                         const TokenIssuer& tokens)
{
    ReadView view = readView(siblings, {.contextEntries = maxActorsInVersion});
    // The original lists values in the order of their writes.
    std::ranges::reverse(view.siblings);
    std::ranges::stable_sort(view.siblings, {}, &Sibling::written);
    json.beginObject();
    json.textField("version", versionOf(view.context, siblings, key, tokens));
    json.name("values");
    json.beginArray();
    for (const Sibling& sibling : view.siblings) {
        if (!sibling.tombstone)
            json.text(QByteArrayView(sibling.value.toBase64()));
    }
    json.endArray();
    json.endObject();
}

} // namespace ringmaster::dropwizard
