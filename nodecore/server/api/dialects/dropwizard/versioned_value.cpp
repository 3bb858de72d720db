// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dropwizard/versioned_value.h"

#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/server/api/dialects/dropwizard/version.h"

namespace ringmaster::dropwizard {

namespace {

// A read does not trim the context of a key with states, but a version has little room.
VersionVector fittedContext(const VersionVector& context, const SiblingSet& siblings)
{
    if (!siblings.hasStates())
        return context;
    std::vector<ActorId> needed{crdt::markActor};
    for (const Sibling& version : siblings.allSiblings()) {
        if (version.dot.actor != needed.back())
            needed.push_back(version.dot.actor);
    }
    std::ranges::sort(needed);
    return context.trimmed(maxActorsInVersion, needed);
}

} // namespace

void writeVersionedValue(JsonWriter& json, const Key& key, const SiblingSet& siblings,
                         const TokenIssuer& tokens)
{
    ReadView view = readView(siblings, {.contextEntries = maxActorsInVersion});
    // The original lists values in the order of their writes.
    std::ranges::reverse(view.siblings);
    std::ranges::stable_sort(view.siblings, {}, &Sibling::written);
    json.beginObject();
    json.textField("version", versionOf(fittedContext(view.context, siblings), siblings, key, tokens));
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
