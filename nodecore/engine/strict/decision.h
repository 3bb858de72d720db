// SPDX-License-Identifier: GPL-3.0-or-later
// What a proposer makes of the calls that it decides together, over any number of attempts. Pure.
//
// An attempt that has missed its majority may still be completed by another proposer. The next attempt finds
// that in the lineage, and returns the earlier answers instead of applying the calls again.
#pragma once

#include "nodecore/engine/strict/call.h"
#include "nodecore/engine/strict/ordinary_register.h"
#include "nodecore/engine/strict/register.h"
#include "nodecore/engine/strict/vote_store.h"

#include <map>
#include <vector>

namespace ringmaster::strict {

class Decision {
public:
    // What a majority has answered to a prepare.
    struct Prepared {
        wire::BallotRange range;
        Proposal latest;
        std::vector<wire::Receipt> recalled;
    };
    struct Outcome {
        // The answers hold once this is chosen. It may be chosen already.
        Proposal proposal;
        std::vector<RequestResult<PutResponse>> answers; // one for each call
    };

    std::vector<CallPtr> calls; // must not change while isInDoubt()

    bool isInDoubt() const { return !m_attempts.empty(); }
    // Ends the doubt if no write waits for its answer any more.
    void forgetAbandonedAttempts();
    // Returns Damaged for a damaged proposal, and Unavailable if nobody can tell what became of an earlier
    // attempt.
    [[nodiscard]] Result<Outcome> attempt(const Key& key, const Prepared& prepared, NodeId self,
                                          const Clocks& clocks);
    // The same for an ordinary key. REQUIRES: the latest proposal has been merged with the voters' copies.
    [[nodiscard]] Result<Outcome> attemptOnOrdinary(const Key& key, const Prepared& prepared,
                                                    const Author& author, const Clocks& clocks);

private:
    // Returns the answers of the earlier attempt that the state descends from, or else applies the calls.
    template <class State>
    Result<Outcome> answerCalls(State& state, const Prepared& prepared, NodeId self, const Clocks& clocks);

    std::map<quint64, std::vector<RequestResult<PutResponse>>>
        m_attempts; // by the version that they proposed
};

} // namespace ringmaster::strict
