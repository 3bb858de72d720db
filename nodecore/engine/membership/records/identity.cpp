// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/identity.h"

#include "nodecore/base/mutant.h"

namespace ringmaster {

namespace {

constexpr qsizetype maxNameBytes = 256;

QByteArray identityName()
{
    return QByteArrayLiteral("identity");
}
QByteArray actorName()
{
    return QByteArrayLiteral("actor");
}
QByteArray membersName()
{
    return QByteArrayLiteral("members");
}
QByteArray secretsName()
{
    return QByteArrayLiteral("cluster secrets");
}
QByteArray databasesName()
{
    return QByteArrayLiteral("redis databases");
}
QByteArray choiceName()
{
    return QByteArrayLiteral("replica choice");
}
QByteArray settingsName()
{
    return QByteArrayLiteral("cluster settings");
}

QByteArray standingName()
{
    return QByteArrayLiteral("store standing");
}

QByteArray encoded(const Identity& identity)
{
    ByteWriter to;
    to.text(identity.cluster);
    to.text(identity.name);
    to.u8(static_cast<quint8>(identity.partitioner));
    to.u32(identity.generation);
    return to.take();
}

Result<Identity> decodeIdentity(QByteArrayView bytes)
{
    ByteReader from(bytes);
    Identity identity;
    identity.cluster = from.text(maxNameBytes);
    identity.name = from.text(maxNameBytes);
    const quint8 partitioner = from.u8();
    identity.partitioner = static_cast<Partitioner>(partitioner);
    identity.generation = from.u32();
    if (!from.finished() || partitioner > static_cast<quint8>(Partitioner::Md5Mod10000))
        return failure(ErrorCode::Damaged, QStringLiteral("The identity in the data folder cannot be read."));
    return identity;
}

// See StoreStanding::process.
void forgetOvertakenVerdicts(Remembered& remembered)
{
    if (!remembered.identity)
        return;
    const Member* self =
        remembered.members.find(nodeIdFor(remembered.identity->name, remembered.identity->generation));
    if (self != nullptr && self->process != remembered.standing.process)
        remembered.standing.isOutdated = remembered.standing.isClaimed = false;
}

Result<ClusterSettings> recallSettings(Store& store, QByteArrayView encoded)
{
    const auto databases = store.side(SideTable::Meta, databasesName());
    const auto choice = store.side(SideTable::Meta, choiceName());
    if (!databases || !choice)
        return std::unexpected(databases ? choice.error() : databases.error());
    Result<ClusterSettings> settings = ClusterSettings::decode(encoded);
    if (!settings || !*databases)
        return settings;
    ByteReader from(**databases);
    settings->redisDatabases = {from.u32()};
    if (*choice && (*choice)->size() == 1)
        settings->replicaChoice =
            replicaChoiceOf(static_cast<quint8>((*choice)->front())).value_or(ReplicaChoice::Unknown);
    if (!from.finished())
        return failure(ErrorCode::Damaged, QStringLiteral("The cluster's settings cannot be read."));
    return settings;
}

} // namespace

Result<Remembered> recall(Store& store)
{
    Remembered remembered;
    const auto identity = store.side(SideTable::Meta, identityName());
    const auto actor = store.side(SideTable::Meta, actorName());
    const auto members = store.side(SideTable::Meta, membersName());
    const auto secrets = store.side(SideTable::Meta, secretsName());
    const auto settings = store.side(SideTable::Meta, settingsName());
    const auto standing = store.side(SideTable::Meta, standingName());
    for (const auto* entry : {&identity, &actor, &members, &secrets, &settings, &standing}) {
        if (!*entry)
            return std::unexpected(entry->error());
    }
    if (*identity) {
        Result<Identity> decoded = decodeIdentity(**identity);
        if (!decoded)
            return std::unexpected(decoded.error());
        remembered.identity = std::move(*decoded);
    }
    if (*actor) {
        ByteReader from(**actor);
        const ActorId id{from.u64()};
        if (!from.finished())
            return failure(ErrorCode::Damaged,
                           QStringLiteral("The actor in the data folder cannot be read."));
        remembered.actor = id;
    }
    if (*members) {
        Result<MemberTable> table = MemberTable::decode(**members);
        if (!table)
            return std::unexpected(table.error());
        remembered.members = std::move(*table);
    }
    if (*settings) {
        const Result<ClusterSettings> decoded = recallSettings(store, **settings);
        if (!decoded)
            return std::unexpected(decoded.error());
        remembered.members.takeSettings(*decoded);
    }
    if (*secrets) {
        Result<ClusterSecrets> decoded = ClusterSecrets::decode(**secrets);
        if (!decoded)
            return std::unexpected(decoded.error());
        remembered.secrets = std::move(*decoded);
    }
    if (*standing) {
        Result<StoreStanding> decoded = StoreStanding::decode(**standing);
        if (!decoded)
            return std::unexpected(decoded.error());
        remembered.standing = std::move(*decoded);
        forgetOvertakenVerdicts(remembered);
    }
    return remembered;
}

Result<void> checkIdentity(const std::optional<Identity>& remembered, const Identity& wanted)
{
    if (!remembered)
        return {};
    const auto conflict = [&wanted](const char* what, const char* option, const QString& had,
                                    const QString& asked) {
        return failure(
            ErrorCode::Conflict,
            QStringLiteral("This data folder belongs to %1 \"%2\", not \"%3\". Nothing was changed. "
                           "Start it with --%4 %2, or give %5 another folder.")
                .arg(QLatin1String(what), had, asked, QLatin1String(option), wanted.name));
    };
    if (remembered->cluster != wanted.cluster)
        return conflict("cluster", "cluster", remembered->cluster, wanted.cluster);
    if (remembered->name != wanted.name)
        return conflict("node", "name", remembered->name, wanted.name);
    if (remembered->partitioner != wanted.partitioner)
        return conflict("partitioner", "partitioner", nameOf(remembered->partitioner),
                        nameOf(wanted.partitioner));
    return {};
}

Result<quint32> generationToRejoin(const Remembered& remembered, const Identity& wanted)
{
    if (const auto ours = checkIdentity(remembered.identity, wanted); !ours)
        return std::unexpected(ours.error());
    const quint32 generation = remembered.identity ? remembered.identity->generation : 0;
    const Member* self = remembered.members.find(nodeIdFor(wanted.name, generation));
    if (!remembered.identity || self == nullptr || self->state != MemberState::Removed)
        return failure(ErrorCode::Conflict,
                       QStringLiteral("According to this data folder, %1 was not removed, so it cannot "
                                      "rejoin. Nothing was changed. Start it without --rejoin; if it was "
                                      "removed, it then learns this from the other members and logs it.")
                           .arg(wanted.name));
    const Member* latest = remembered.members.latestNamed(wanted.name);
    return latest->state == MemberState::Removed ? latest->generation + 1 : latest->generation;
}

ActorId chooseActor(const Remembered& remembered, const Store& store, Random& random)
{
    const bool holdsAll = store.holdsAllAcknowledged() || isMutant(Mutant::KeepRelaxedActor);
    if (remembered.actor && store.isContinuation() && holdsAll)
        return *remembered.actor;
    return ActorId{random.next()};
}

bool hasOtherReplicas(const MemberTable& members)
{
    return members.ringMembers().size() > 1 && members.settings().now.replicas != 1;
}

void rememberIdentity(WriteBatch& batch, const Identity& identity, ActorId actor)
{
    ByteWriter to;
    to.u64(actor.value);
    batch.put(SideTable::Meta, identityName(), encoded(identity));
    batch.put(SideTable::Meta, actorName(), to.take());
}

void rememberMembers(WriteBatch& batch, const MemberTable& members)
{
    batch.put(SideTable::Meta, membersName(), members.encoded());
    if (!members.settings().isKnown() || members.settings().isAssumed())
        return;
    batch.put(SideTable::Meta, settingsName(), members.settings().encoded());
    ByteWriter databases;
    databases.u32(members.settings().redisDatabases.number);
    batch.put(SideTable::Meta, databasesName(), databases.take());
    batch.put(SideTable::Meta, choiceName(),
              QByteArray(1, static_cast<char>(members.settings().replicaChoice)));
}

void rememberStanding(WriteBatch& batch, const StoreStanding& standing)
{
    batch.put(SideTable::Meta, standingName(), standing.encoded());
}

void rememberSecrets(WriteBatch& batch, const ClusterSecrets& secrets)
{
    if (!secrets.isEmpty())
        batch.put(SideTable::Meta, secretsName(), secrets.encoded());
}

} // namespace ringmaster
