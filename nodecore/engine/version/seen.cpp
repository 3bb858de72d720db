// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/seen.h"

#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/metadata.h"

namespace ringmaster {

namespace {

constexpr size_t mostActorsSeen = 64;
constexpr qsizetype leastBytesOfEntry = 9; // an actor and a counter

} // namespace

VersionVector seenBy(const Edit& edit)
{
    VersionVector seen = crdt::withMark(edit.context, crdt::Mark::None);
    for (const Dot& dot : edit.replaces)
        seen.raise(dot.actor, dot.counter);
    return seen;
}

QByteArray withSeen(QByteArrayView metadata, const VersionVector& seen)
{
    ByteWriter to;
    for (const VersionVector::Entry& entry : seen.trimmed(mostActorsSeen, {}).entries()) {
        to.u64(entry.actor.value);
        to.varint(entry.counter);
    }
    return withMetadataField(metadata, metadata_tag::seen, to.result());
}

std::optional<VersionVector> seenByWriterOf(const Sibling& sibling)
{
    const std::optional<QByteArrayView> field = metadataField(sibling.metadata, metadata_tag::seen);
    if (!field)
        return std::nullopt;
    VersionVector seen;
    ByteReader from(*field);
    while (from.remaining() >= leastBytesOfEntry) {
        const ActorId actor{from.u64()};
        const quint64 counter = from.varint();
        if (from.failed())
            return std::nullopt;
        seen.raise(actor, counter);
    }
    return from.finished() ? std::optional(seen) : std::nullopt;
}

} // namespace ringmaster
