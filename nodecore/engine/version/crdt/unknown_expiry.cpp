// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/unknown_expiry.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"

namespace ringmaster::crdt {

namespace {

const Sibling* longestUnmarked(Type type, const std::vector<Sibling>& all)
{
    const Sibling* longest = nullptr;
    for (const Sibling& version : all) {
        const std::optional<Label> label = labelIn(version.metadata);
        if (!label || label->type != type || hasUnknownExpiry(version.metadata))
            continue;
        if (longest == nullptr || outlives(version, *longest))
            longest = &version;
    }
    return longest;
}

} // namespace

QByteArray withUnknownExpiry(QByteArrayView metadata)
{
    return withMetadataField(metadata, metadata_tag::unknownExpiry, {});
}

bool hasUnknownExpiry(QByteArrayView metadata)
{
    return metadataField(metadata, metadata_tag::unknownExpiry).has_value();
}

QByteArray inheritedMetadata(WallTime written, const QByteArray& metadata, const std::vector<Sibling>& all)
{
    const std::optional<Label> label = labelIn(metadata);
    const Sibling* const known = label ? longestUnmarked(label->type, all) : nullptr;
    if (known == nullptr || ttlIn(metadata) != noTtl)
        return metadata;
    const QByteArray unmarked = withoutMetadataField(metadata, metadata_tag::unknownExpiry);
    const std::optional<WallTime> end = expiryOf(*known);
    if (!end)
        return unmarked;
    if (*end <= written || written < WallTime{}) // the difference below must not overflow
        return metadata;
    return withTtl(withLabel(unmarked, *labelIn(known->metadata)),
                   Ttl(end->msSinceEpoch - written.msSinceEpoch));
}

std::vector<Sibling> withInheritedExpiries(std::vector<Sibling> all)
{
    for (Sibling& version : all) {
        if (all.size() > 1 && hasUnknownExpiry(version.metadata))
            version.metadata = inheritedMetadata(version.written, version.metadata, all);
    }
    return all;
}

} // namespace ringmaster::crdt
