// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/upgrade/version_in_use.h"

#include "nodecore/engine/strict/way_back.h"

#include <QStringList>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// In SideTable::Meta: the version (u16), and whether it is settled (u8).
constexpr QByteArrayView versionEntryName = "protocol in use";
// In SideTable::Meta until the version is settled: the version (u16), which older programs must not see.
constexpr QByteArrayView unsettledEntryName = "unsettled protocol";
constexpr quint16 lastVersionWithoutUnsettledEntry = 10;
constexpr quint16 lastUnrecordedVersion = 7;
constexpr quint16 lastUnsettledVersion = 9;

Result<VersionInUse> decodeVersionInUse(QByteArrayView bytes)
{
    ByteReader from(bytes);
    const VersionInUse inUse{from.u16(), from.u8() != 0};
    if (!from.finished() || inUse.version == 0)
        return failure(ErrorCode::Damaged, u"The protocol version in the data folder cannot be read."_s);
    return inUse;
}

// Every program with strict keys stores this entry of the membership at its first start.
bool isFromProgramWithoutStrictKeys(Store& store)
{
    const auto standing = store.side(SideTable::Meta, QByteArrayLiteral("store standing"));
    return standing && !*standing;
}

VersionInUse recallUnsettledVersion(Store& store, quint16 newest, bool keepsWayBack)
{
    const QByteArray entry = store.side(SideTable::Meta, unsettledEntryName.toByteArray())
                                 .value_or(std::nullopt)
                                 .value_or(QByteArray());
    ByteReader from(entry);
    const quint16 recorded = from.u16();
    const quint16 version = from.finished() && !keepsWayBack ? recorded : lastVersionWithoutUnsettledEntry;
    return {std::min(version, newest), false, keepsWayBack};
}

} // namespace

Result<VersionInUse> recallVersionInUse(Store& store, const ProtocolOffer& program)
{
    const auto entry = store.side(SideTable::Meta, versionEntryName.toByteArray());
    const auto actor = store.side(SideTable::Meta, actorEntryName.toByteArray());
    if (!entry || !actor)
        return std::unexpected(entry ? actor.error() : entry.error());
    if (!*entry && *actor)
        return VersionInUse{std::min(lastUnrecordedVersion, program.newest), true};
    if (!*entry)
        return VersionInUse{program.newest, false};
    const Result<VersionInUse> inUse = decodeVersionInUse(**entry);
    if (inUse && !inUse->isSettled)
        return recallUnsettledVersion(store, program.newest,
                                      strict::keepsWayBack(store) ||
                                          (*actor && isFromProgramWithoutStrictKeys(store)));
    if (!inUse || inUse->version <= program.newest)
        return inUse;
    return failure(ErrorCode::Newer,
                   u"The cluster of this data folder uses peer protocol %1, and this ringnode speaks only up "
                   "to %2. Nothing was changed. Start the newer ringnode."_s.arg(inUse->version)
                       .arg(program.newest));
}

void rememberVersionInUse(WriteBatch& batch, VersionInUse inUse)
{
    ByteWriter to;
    // An older program refuses a later version than its own, even one that is not settled.
    to.u16(inUse.isSettled ? inUse.version : std::min(inUse.version, lastUnsettledVersion));
    to.u8(inUse.isSettled ? 1 : 0);
    batch.put(SideTable::Meta, versionEntryName.toByteArray(), to.take());
    if (inUse.isSettled) {
        batch.remove(SideTable::Meta, unsettledEntryName.toByteArray());
    } else {
        ByteWriter unsettled;
        unsettled.u16(inUse.version);
        batch.put(SideTable::Meta, unsettledEntryName.toByteArray(), unsettled.take());
    }
    if (inUse.keepsWayBack)
        batch.put(SideTable::Meta, strict::wayBackEntryName.toByteArray(), QByteArray(1, 0));
    else
        batch.remove(SideTable::Meta, strict::wayBackEntryName.toByteArray());
    batch.isSynced = true;
}

VersionInUse afterMeeting(VersionInUse own, OwnRole role, const ProtocolOffer& peer)
{
    if (peer.namesVersionInUse())
        return {own.isSettled ? std::max(own.version, peer.oldest) : peer.oldest, true};
    // Two newcomers may both be about to join a cluster that uses an older version.
    const bool areBothNew = role == OwnRole::Newcomer && peer.knowsVersionInUse();
    if (own.isSettled || areBothNew)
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
