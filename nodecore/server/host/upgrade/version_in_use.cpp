// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/upgrade/version_in_use.h"

#include <QStringList>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// In SideTable::Meta: the version (u16), and whether it is settled (u8).
constexpr QByteArrayView versionEntryName = "protocol in use";

Result<VersionInUse> decodeVersionInUse(QByteArrayView bytes)
{
    ByteReader from(bytes);
    const VersionInUse inUse{from.u16(), from.u8() != 0};
    if (!from.finished() || inUse.version == 0)
        return failure(ErrorCode::Damaged, u"The protocol version in the data folder cannot be read."_s);
    return inUse;
}

// A program without indexes may have changed objects since the index was built. An index whose state cannot
// be read is built anew.
VersionInUse upgradeNodeState(Store& store)
{
    constexpr VersionInUse oldest{.version = oldestProtocolVersion, .isSettled = true};
    WriteBatch batch;
    rememberVersionInUse(batch, oldest);
    for (const char* const obsolete : {"unsettled protocol", "way back"})
        batch.remove(SideTable::Meta, obsolete);
    if (store.side(SideTable::Index, "state").value_or(std::nullopt))
        batch.put(SideTable::Index, "state", "unknown");
    store.write(std::move(batch), [](const Result<void>&) {}); // after a failure the next start tries again
    return oldest;
}

} // namespace

Result<VersionInUse> recallVersionInUse(Store& store, const ProtocolOffer& program)
{
    const auto entry = store.side(SideTable::Meta, versionEntryName.toByteArray());
    const auto actor = store.side(SideTable::Meta, actorEntryName.toByteArray());
    if (!entry || !actor)
        return std::unexpected(entry ? actor.error() : entry.error());
    const VersionInUse fresh{.version = program.newest, .isSettled = false};
    if (!*entry)
        return *actor ? upgradeNodeState(store) : fresh;
    return decodeVersionInUse(**entry).and_then([&](VersionInUse inUse) -> Result<VersionInUse> {
        // Earlier releases also name such a version until they are settled.
        if (inUse.version < oldestProtocolVersion)
            return upgradeNodeState(store);
        if (inUse.version <= program.newest || !inUse.isSettled)
            return inUse.version <= program.newest ? inUse : fresh;
        return failure(
            ErrorCode::Newer,
            u"The cluster of this data folder uses peer protocol %1, and this ringnode speaks only up "
            "to %2. Nothing was changed. Start the newer ringnode."_s.arg(inUse.version)
                .arg(program.newest));
    });
}

void rememberVersionInUse(WriteBatch& batch, VersionInUse inUse)
{
    ByteWriter to;
    to.u16(inUse.version);
    to.u8(inUse.isSettled ? 1 : 0);
    batch.put(SideTable::Meta, versionEntryName.toByteArray(), to.take());
    batch.isSynced = true;
}

VersionInUse afterMeeting(VersionInUse own, OwnRole role, const ProtocolOffer& peer)
{
    if (peer.namesVersionInUse())
        return {own.isSettled ? std::max(own.version, peer.oldest) : peer.oldest, true};
    // Two newcomers may both be about to join a cluster that uses an older version.
    if (own.isSettled || role == OwnRole::Newcomer)
        return own;
    return {std::min(own.version, peer.newest), true};
}

Result<quint16> versionToFinalize(const std::vector<MemberProtocol>& members)
{
    quint16 newest = 0;
    for (const MemberProtocol& member : members)
        newest = std::max(newest, member.offer ? member.offer->newest : quint16{0});
    QStringList unreachable;
    QStringList older;
    for (const MemberProtocol& member : members) {
        if (!member.offer)
            unreachable.append(member.name);
        else if (member.offer->newest < newest)
            older.append(member.name);
    }
    QStringList reasons;
    if (!older.isEmpty())
        reasons.append(
            u"Upgrade ringnode on %1 to peer protocol %2 first."_s.arg(older.join(u", "_s)).arg(newest));
    if (!unreachable.isEmpty())
        reasons.append(
            u"%1 cannot be reached and may run an older ringnode."_s.arg(unreachable.join(u", "_s)));
    if (!reasons.isEmpty())
        return failure(ErrorCode::Conflict, reasons.join(u' '));
    return newest;
}

} // namespace ringmaster
