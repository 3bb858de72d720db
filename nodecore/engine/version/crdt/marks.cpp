// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/marks.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>

namespace ringmaster::crdt {

quint32 originOf(Dot creation)
{
    return static_cast<quint32>(checksumOf({}, checksumOf({}, creation.actor.value) + creation.counter));
}

std::optional<Label> labelIn(QByteArrayView metadata)
{
    if (metadata.isEmpty())
        return std::nullopt;
    ByteReader from(metadataField(metadata, metadata_tag::crdtLabel).value_or(QByteArrayView()));
    const Label label{Type{from.u8()}, from.u32()};
    return from.finished() && label.type <= Type::Map ? std::optional(label) : std::nullopt;
}

QByteArray withLabel(QByteArrayView metadata, Label label)
{
    ByteWriter to;
    to.u8(static_cast<quint8>(label.type));
    to.u32(label.origin);
    return withMetadataField(metadata, metadata_tag::crdtLabel, to.result());
}

Mark markOf(const VersionVector& context)
{
    return static_cast<Mark>(std::min(context.counterOf(markActor), static_cast<quint64>(Mark::Seen)));
}

VersionVector withMark(const VersionVector& context, Mark mark)
{
    VersionVector marked;
    for (const VersionVector::Entry& entry : context.entries()) {
        if (entry.actor != markActor)
            marked.raise(entry.actor, entry.counter, entry.minted);
    }
    marked.raise(markActor, static_cast<quint64>(mark));
    return marked;
}

} // namespace ringmaster::crdt
