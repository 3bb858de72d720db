// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/actor_history.h"

#include "nodecore/base/bytes.h"

namespace ringmaster {

namespace {

constexpr QByteArrayView actorHistoryName = "actor history";

} // namespace

ActorHistory ActorHistory::recall(Store& store, std::optional<ActorId> stored, ActorId present)
{
    ActorHistory history;
    if (const auto entry = store.side(SideTable::Meta, actorHistoryName.toByteArray()); entry && *entry) {
        ByteReader from(**entry);
        history.m_forgotten = from.u32();
        history.m_actors.resize(from.count(sizeof(quint64), mostFormer + 1));
        for (ActorId& actor : history.m_actors)
            actor = ActorId{from.u64()};
        if (!from.finished())
            history = ActorHistory();
    }
    if (stored)
        history.add(*stored);
    history.add(present);
    return history;
}

void ActorHistory::add(ActorId actor)
{
    if (!m_actors.empty() && m_actors.back() == actor)
        return;
    m_actors.push_back(actor);
    if (m_actors.size() > mostFormer + 1) {
        m_actors.erase(m_actors.begin());
        ++m_forgotten;
    }
}

void ActorHistory::remember(WriteBatch& batch) const
{
    ByteWriter to;
    to.u32(static_cast<quint32>(m_forgotten));
    to.varint(m_actors.size());
    for (const ActorId actor : m_actors)
        to.u64(actor.value);
    batch.put(SideTable::Meta, actorHistoryName.toByteArray(), to.take());
}

} // namespace ringmaster
