// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/own_actor.h"

#include "nodecore/base/mutant.h"

namespace ringmaster {

namespace {

QByteArray counterFloorName()
{
    return QByteArrayLiteral("counter floor");
}

} // namespace

void OwnActor::replace(ActorId actor)
{
    if (actor != m_id && m_process)
        m_spares.emplace(actor, *m_process);
    m_id = actor;
    m_isSpent = false;
}

SpareActors::Minter OwnActor::takeSpare(const SiblingSet& set, const VersionVector& context, WallTime now)
{
    return m_spares ? m_spares->take(set, context, now).value_or(asMinter()) : asMinter();
}

void OwnActor::markSpent()
{
    if (m_isSpent || isMutant(Mutant::KeepRolledBackActor))
        return;
    m_isSpent = true;
    if (m_onSpent)
        m_onSpent();
}

Result<void> OwnActor::loadCounterFloor(Store& store)
{
    const auto stored = store.side(SideTable::Meta, counterFloorName());
    if (!stored)
        return std::unexpected(stored.error());
    if (!*stored)
        return {};
    ByteReader from(**stored);
    m_counterFloor = from.varint();
    if (!from.finished())
        return failure(ErrorCode::Damaged,
                       QStringLiteral("The data folder's record of reaped keys cannot be read."));
    return {};
}

void OwnActor::raiseCounterFloor(quint64 floor, WriteBatch& batch)
{
    if (floor <= m_counterFloor || isMutant(Mutant::ForgetReapedCounters))
        return;
    m_counterFloor = floor;
    ByteWriter to;
    to.varint(floor);
    batch.put(SideTable::Meta, counterFloorName(), to.take());
}

} // namespace ringmaster
