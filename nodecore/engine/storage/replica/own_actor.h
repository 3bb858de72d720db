// SPDX-License-Identifier: GPL-3.0-or-later
// The actor with which this node mints dots, and whether it may still do so (see version/README.md).
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/spare_actors.h"

#include <functional>
#include <optional>
#include <utility>

namespace ringmaster {

class OwnActor {
public:
    ActorId id() const { return m_id; }
    // True also for its spare actors.
    bool isOwn(ActorId actor) const { return actor == m_id || (m_spares && m_spares->contains(actor)); }
    // True if a dot of this actor in this node's copy still names the write that this node has minted.
    bool vouchesFor(ActorId actor) const { return !m_isSpent && isOwn(actor); }
    // Only for DotMinter::setActor(). The actor is no longer spent afterwards.
    void replace(ActorId actor);

    // Lets edits that want their own context use spare actors. process: see SpareActors. Call this before the
    // first actor is set.
    void useSpareActors(quint64 process) { m_process = process; }
    SpareActors::Minter asMinter() const { return {m_id, m_counterFloor}; }
    // Returns asMinter() if the write needs no spare actor, or gets none.
    SpareActors::Minter takeSpare(const SiblingSet& set, const VersionVector& context, WallTime now);

    // An actor is spent if the store is older than what the node has given out, because a disk or a machine
    // was restored. It could mint such dots again, so nothing is minted or returned until it is replaced.
    bool isSpent() const { return m_isSpent; }
    void markSpent();
    // The callback runs once for each actor.
    void onSpent(std::function<void()> tell) { m_onSpent = std::move(tell); }

    // The largest counter that this node has minted for a key that is reaped since.
    quint64 counterFloor() const { return m_counterFloor; }
    // Call this once, before the first mint.
    [[nodiscard]] Result<void> loadCounterFloor(Store& store);
    void raiseCounterFloor(quint64 floor, WriteBatch& batch);

private:
    ActorId m_id;
    std::optional<quint64> m_process;
    std::optional<SpareActors> m_spares; // of m_id
    quint64 m_counterFloor = 0;
    bool m_isSpent = false;
    std::function<void()> m_onSpent;
};

} // namespace ringmaster
