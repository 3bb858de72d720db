// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/heir.h"

#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>
#include <optional>

namespace ringmaster {

namespace {

struct Ancestry {
    Dot origin;            // the version that has set the expiry
    quint64 firstHeir = 0; // all decided versions from this number on are heirs
    Stamp seen = 0;        // the heir's own TTL includes the renewals up to this one
};

std::optional<Ancestry> ancestryIn(QByteArrayView metadata)
{
    ByteReader from(metadataField(metadata, metadata_tag::heir).value_or(QByteArrayView()));
    const Ancestry ancestry{
        .origin = {ActorId{from.u64()}, from.varint()}, .firstHeir = from.varint(), .seen = from.varint()};
    return from.finished() ? std::optional(ancestry) : std::nullopt;
}

} // namespace

QByteArray asHeirOf(const QByteArray& metadata, SiblingSet replaced, quint64 number)
{
    replaced.hideOverwritten();
    const std::vector<Sibling> values = replaced.siblings();
    if (values.size() != 1 || values.front().tombstone)
        return metadata;
    const Sibling& value = values.front();
    const Ancestry ancestry =
        ancestryIn(value.metadata).value_or(Ancestry{.origin = value.dot, .firstHeir = number});
    ByteWriter to;
    to.u64(ancestry.origin.actor.value);
    to.varint(ancestry.origin.counter);
    to.varint(ancestry.firstHeir);
    to.varint(std::max(ancestry.seen, value.renewal.stamp));
    return withMetadataField(metadata, metadata_tag::heir, to.result());
}

Renewal inheritedRenewal(const Sibling& version, const std::vector<Sibling>& others)
{
    Renewal greatest = version.renewal;
    const std::optional<Ancestry> ancestry = ancestryIn(version.metadata);
    if (!ancestry)
        return greatest;
    for (const Sibling& other : others) {
        const bool isAncestor = other.dot == ancestry->origin || (other.dot.actor == version.dot.actor &&
                                                                  other.dot.counter >= ancestry->firstHeir &&
                                                                  other.dot.counter < version.dot.counter);
        // After the end of that TTL, the write would have begun a new value.
        const std::optional<WallTime> end = expiryOf(other);
        if (isAncestor && other.renewal.stamp > ancestry->seen && (!end || version.written < *end))
            greatest = std::max(greatest, other.renewal);
    }
    return greatest;
}

} // namespace ringmaster
