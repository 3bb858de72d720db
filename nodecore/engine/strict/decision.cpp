// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/decision.h"

#include <algorithm>
#include <optional>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

template <class State>
Result<Decision::Outcome> Decision::answerCalls(State& state, const Prepared& prepared, NodeId self,
                                                const Clocks& clocks)
{
    const std::optional<quint64> own =
        isInDoubt() ? state.lineage().lastProposedBy(self, m_attempts.begin()->first) : 0;
    if (!own)
        return failure(ErrorCode::Unavailable,
                       u"Other writes of the key hide what has become of this one."_s);
    if (const auto earlier = m_attempts.find(*own); earlier != m_attempts.end())
        return Outcome{prepared.latest, earlier->second};
    std::vector<RequestResult<PutResponse>> answers;
    answers.reserve(calls.size());
    quint64 next = prepared.range.first;
    for (const CallPtr& call : calls) {
        if (call->kind != Call::Kind::Write || call->isAnswered()) {
            answers.emplace_back(PutResponse{{}, state.shown(clocks), {}});
            continue;
        }
        answers.push_back(state.apply(call->request, next, clocks, prepared.recalled));
        call->mayExist = call->mayExist || answers.back().has_value();
        next = std::max(next, state.version() + 1);
    }
    return Outcome{prepared.latest, std::move(answers)};
}

void Decision::forgetAbandonedAttempts()
{
    const auto waits = [](const CallPtr& call) {
        return call->kind == Call::Kind::Write && !call->isAnswered();
    };
    if (std::ranges::none_of(calls, waits))
        m_attempts.clear();
}

Result<Decision::Outcome> Decision::attempt(const Key& key, const Prepared& prepared, NodeId self,
                                            const Clocks& clocks)
{
    Result<Register> state = Register::decode(key, prepared.latest.set);
    if (!state)
        return std::unexpected(state.error());
    const quint64 found = state->version();
    const bool hasExpired = state->expire(clocks);
    Result<Outcome> outcome = answerCalls(*state, prepared, self, clocks);
    // Only a later ballot makes sure that an earlier attempt never takes effect.
    if (!outcome || (state->version() == found && !hasExpired && prepared.latest.isChosen && !isInDoubt()))
        return outcome;
    // A tombstone that is chosen under another ballot than its number could never be reaped.
    if (state->version() == found && !state->hasValue())
        state->renumber(prepared.range.first);
    if (state->version() != found) {
        state->proposedBy(self);
        outcome->proposal.set = state->encoded();
        m_attempts.emplace(state->version(), outcome->answers);
    }
    outcome->proposal.ballot = std::max(state->version(), prepared.range.first);
    outcome->proposal.isChosen = false;
    return outcome;
}

Result<Decision::Outcome> Decision::attemptOnOrdinary(const Key& key, const Prepared& prepared,
                                                      const Author& author, const Clocks& clocks)
{
    Result<OrdinaryRegister> state = OrdinaryRegister::decode(key, prepared.latest.set, author);
    if (!state)
        return std::unexpected(state.error());
    const quint64 found = state->version();
    Result<Outcome> outcome = answerCalls(*state, prepared, author.id, clocks);
    if (!outcome || (state->version() == found && prepared.latest.isChosen && !isInDoubt()))
        return outcome;
    if (state->version() != found)
        m_attempts.emplace(state->version(), outcome->answers);
    const quint64 ballot = std::max(state->version(), prepared.range.first);
    outcome->proposal = {.ballot = ballot, .isChosen = false, .set = state->encodedFor(ballot)};
    return outcome;
}

} // namespace ringmaster::strict
