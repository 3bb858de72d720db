// SPDX-License-Identifier: GPL-3.0-or-later
// The actors that have minted on this store, so that clients can show all of them under the node's name. The
// node itself decides nothing by them. A plain value.
#pragma once

#include "nodecore/engine/storage/store.h"

#include <vector>

namespace ringmaster {

class ActorHistory {
public:
    static constexpr size_t mostFormer = 64;

    // An entry that is missing or cannot be read counts as empty. stored: the actor in the store, which the
    // entry lacks after a crash, or after a release that keeps no history.
    static ActorHistory recall(Store& store, std::optional<ActorId> stored, ActorId present);

    // The actor becomes the present one.
    void add(ActorId actor);
    void remember(WriteBatch& batch) const;

    ActorId present() const { return m_actors.back(); }
    // The oldest first.
    std::vector<ActorId> former() const { return {m_actors.begin(), m_actors.end() - 1}; }
    bool hasFormer() const { return m_actors.size() > 1; }
    // The number of actors before former().
    quint64 forgotten() const { return m_forgotten; }

private:
    ActorHistory() = default;

    std::vector<ActorId> m_actors; // the present one is the last
    quint64 m_forgotten = 0;
};

} // namespace ringmaster
