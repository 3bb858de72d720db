// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/table/cluster_settings.h"

#include "nodecore/base/md5.h"

namespace ringmaster {

namespace {

void write(ByteWriter& to, const Replication& replication)
{
    for (const int each : {replication.replicas, replication.readQuorum, replication.writeQuorum})
        to.u8(static_cast<quint8>(each));
}

Replication readReplication(ByteReader& from)
{
    const int replicas = from.u8();
    const int readQuorum = from.u8();
    const Replication read{replicas, readQuorum, from.u8()};
    if (!changed({}, {read.replicas, read.readQuorum, read.writeQuorum}))
        from.fail();
    return read;
}

} // namespace

ReplicaChoice mergedChoice(ReplicaChoice one, ReplicaChoice other)
{
    return one == ReplicaChoice::Growing || other == ReplicaChoice::Chosen ? other : one;
}

std::optional<ReplicaChoice> replicaChoiceOf(quint8 number)
{
    if (number > static_cast<quint8>(ReplicaChoice::Chosen))
        return std::nullopt;
    return static_cast<ReplicaChoice>(number);
}

QByteArray ClusterSettings::encoded() const
{
    ByteWriter to(32);
    to.u64(version);
    write(to, now);
    to.u64(changer.value);
    to.u8(next ? 1 : 0);
    if (next)
        write(to, *next);
    if (usesStrictKeys())
        strict.encode(to);
    if (nextStrict)
        nextStrict->encode(to);
    return to.take();
}

Result<ClusterSettings> ClusterSettings::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    ClusterSettings settings;
    settings.version = from.u64();
    settings.now = readReplication(from);
    settings.changer = NodeId{from.u64()};
    if (from.u8() != 0)
        settings.next = readReplication(from);
    if (from.remaining() > 0) {
        settings.strict = StrictPrefixes::decode(from);
        if (from.remaining() > 0)
            settings.nextStrict = StrictPrefixes::decode(from);
        if (!settings.usesStrictKeys())
            from.fail();
    }
    if (!from.finished() || settings.next == settings.now)
        return failure(ErrorCode::Damaged, QStringLiteral("The cluster's settings cannot be read."));
    return settings;
}

quint64 ClusterSettings::digest() const
{
    return isKnown() ? md5Start(encoded()) : 0;
}

bool supersedes(const ClusterSettings& one, const ClusterSettings& other)
{
    return one.version != other.version ? one.version > other.version : one.encoded() > other.encoded();
}

std::optional<QString> whyNotFitting(const ClusterSettings& settings, const ReplicationWish& wish,
                                     const QString& node)
{
    if (!settings.isKnown() || wish.fits(settings.now) || (settings.next && wish.fits(*settings.next)))
        return std::nullopt;
    return QStringLiteral("The cluster has %1, but %2 was started with %3. Start it without these options, "
                          "or change the cluster with \"ringctl cluster set %3\".")
        .arg(describe(settings.now), node, optionsOf(wish));
}

} // namespace ringmaster
