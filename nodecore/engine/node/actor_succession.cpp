// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/actor_succession.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

// A dot that was minted into a hint is recorded nowhere else on this node. Once the hint is gone, the same
// actor would start again with the same dot for that key. So another actor takes over first.
void ActorSuccession::retireIfDotsWouldBeLost(const std::vector<HintStore::Hint>& hints,
                                              std::function<void()> goOn)
{
    const bool forgets = std::any_of(hints.begin(), hints.end(), [this](const HintStore::Hint& hint) {
        const Result<SiblingSet> set = SiblingSet::decode(hint.key, hint.set);
        return set && m_replica.dots().lacksOwnDotsOf(hint.key, *set);
    });
    if (forgets && !isMutant(Mutant::ReuseActor))
        retire(std::move(goOn));
    else
        goOn();
}

void ActorSuccession::retire(std::function<void()> goOn)
{
    const ActorId next{m_random.next()};
    m_membership.changeActor(next, [this, next, goOn = std::move(goOn)] {
        m_replica.minter().setActor(next);
        goOn();
    });
}

void ActorSuccession::replaceSpent()
{
    static constexpr Duration retry = std::chrono::seconds(1);
    const ActorId next{m_random.next()};
    m_membership.changeActor(
        next, [this, next] { m_replica.minter().setActor(next); },
        [this](const Error& why) {
            m_replica.minter().refuseMints(why);
            m_timers.startAt(m_clock.now() + retry, [this] { replaceSpent(); });
        });
}

} // namespace ringmaster
