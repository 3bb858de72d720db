// SPDX-License-Identifier: GPL-3.0-or-later
// When the subtotals of earlier actors are sealed, and when they may be folded. See README.md. Pure.
#pragma once

#include "nodecore/engine/version/crdt/state.h"
#include "nodecore/engine/version/edit.h"

#include <optional>
#include <vector>

namespace ringmaster::crdt {

// A fold must save at least this much.
inline constexpr qsizetype leastFoldedBytes = qsizetype{8} * 1024;
// What a fold may add to the state's vectors.
inline constexpr qsizetype foldBytesPerActor = 30;

// Allows an update to seal, and to fold a seal that is proven.
struct FoldOrder {
    qsizetype leastBytes = leastFoldedBytes;
    quint64 provenSeal = 0; // its digest; 0: none
};
// The order travels in the edit from the coordinator to its own replica, and is never stored or sent.
void addFoldOrder(Edit& edit, const FoldOrder& order);
std::optional<FoldOrder> takeFoldOrder(Edit& edit);
// Changes no value. writer: the actor of the update.
void carryOut(const FoldOrder& order, State& state, ActorId writer);

// These decode no state.
bool hasSeal(const SiblingSet& set);
bool awaitsFold(const SiblingSet& set);

// Finds out that all replicas of a key have the same sealed subtotals, and that these are final.
class FoldProof {
public:
    static constexpr int roundsNeeded = 3;

    // Takes the copies of all primaries, from a round in which no other member has held the key. Returns
    // false if the proof has failed; it must not be used then.
    [[nodiscard]] bool addRound(const std::vector<SiblingSet>& copies);
    int rounds() const { return m_rounds; }
    bool isComplete() const { return m_rounds >= roundsNeeded; }
    // Returns FoldOrder::provenSeal for an update of this copy.
    quint64 provenSealOf(const SiblingSet& copy) const;

private:
    bool holdsFor(const SiblingSet& copy) const;

    int m_rounds = 0;
    VersionVector m_seal;
    VersionVector m_known; // what any primary has held in the rounds before the last
};

} // namespace ringmaster::crdt
