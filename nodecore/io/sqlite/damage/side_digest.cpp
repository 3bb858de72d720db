// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/damage/side_digest.h"

#include "nodecore/engine/storage/checked_bytes.h"
#include "nodecore/io/sqlite/tables/own_entries.h"

namespace ringmaster {

namespace {

quint64 digestTermOf(Area area, const QByteArray& name, const Value& value)
{
    if (!value.present)
        return 0;
    if (area == ownArea)
        return checksumOf(value.bytes);
    const quint64 ofName = checksumOf(name, area);
    return area == areaOf(SideTable::Meta) ? checksumOf(value.bytes, ofName) : ofName;
}

} // namespace

bool SideDigest::covers(Area area, const QByteArray& name)
{
    return area == areaOf(SideTable::Meta) || area == areaOf(SideTable::Hints) ||
           area == areaOf(SideTable::Votes) || (area == ownArea && name == own_entry::stamp);
}

void SideDigest::replace(Area area, const QByteArray& name, const Value& before, const Value& after)
{
    if (!covers(area, name))
        return;
    quint64& sum = area == ownArea ? stamp : area == areaOf(SideTable::Meta) ? nodeState : hintsAndVotes;
    sum += digestTermOf(area, name, after) - digestTermOf(area, name, before);
}

QByteArray SideDigest::encoded() const
{
    ByteWriter to(4 * sizeof(quint64));
    to.u64(stamp);
    to.u64(nodeState);
    to.u64(hintsAndVotes);
    return withChecksum(own_entry::digest, to);
}

std::optional<SideDigest> SideDigest::decode(QByteArrayView bytes)
{
    ByteReader from = checkedReader(own_entry::digest, bytes);
    const SideDigest digest{.stamp = from.u64(), .nodeState = from.u64(), .hintsAndVotes = from.u64()};
    return from.finished() ? std::optional(digest) : std::nullopt;
}

} // namespace ringmaster
