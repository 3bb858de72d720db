// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the field "clock" of a sibling.
#pragma once

#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

inline void writeSiblingClock(JsonWriter& json, const Sibling& sibling, const SiblingSet& set)
{
    json.name(field::clock);
    json.beginObject();
    const VersionVector clock = crdt::wholeClockOf(sibling, set);
    for (const VersionVector::Entry& entry : clock.entries()) {
        json.hexName(entry.actor.value);
        json.count(entry.counter);
    }
    json.endObject();
}

// For answers without values. A dot names a plain version, but several joins can have one dot.
inline void writeClockOfJoin(JsonWriter& json, const Sibling& sibling, const SiblingSet& set)
{
    if (crdt::typeOfContent(contentTypeIn(sibling.metadata)))
        writeSiblingClock(json, sibling, set);
}

} // namespace ringmaster
