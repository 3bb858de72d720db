// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/record_healer.h"

#include <algorithm>

namespace ringmaster {

RecordHealer::RecordHealer(Ports ports, Ask ask, RetireActor retireActor)
    : m_ports(ports)
    , m_ask(std::move(ask))
    , m_retireActor(std::move(retireActor))
{}

void RecordHealer::wake()
{
    if (m_isBusy)
        m_isWakePending = true;
    else
        wakeAfter(Duration{0});
}

void RecordHealer::wakeAfter(Duration delay)
{
    m_ports.timers.cancel(m_timer);
    m_timer = m_ports.timers.startAt(m_ports.clock.now() + delay, [this] {
        m_isBusy = true;
        m_isWakePending = false;
        m_lastKey.reset();
        healNext();
    });
}

bool RecordHealer::mustRetireActor() const
{
    const auto& damaged = m_ports.replica.integrity().damaged();
    return m_ports.hints.hasDamaged() ||
           std::any_of(damaged.begin(), damaged.end(), [this](const auto& entry) {
               return entry.second.how == Soundness::Damaged &&
                      entry.second.actor == m_ports.replica.actor().id();
           });
}

// Meanwhile the pass continues with records that need no new actor id. On a full disk no new actor id can be
// stored, and no callback comes, so this is repeated after retryInterval.
void RecordHealer::requestNewActor()
{
    const MonoTime now = m_ports.clock.now();
    if (m_retiringSince && now - *m_retiringSince < retryInterval)
        return;
    m_retiringSince = now;
    m_retireActor([this] {
        m_retiringSince.reset();
        recoverHints();
    });
}

// Merges the sound versions of damaged hints into this node's own replica. Anti-entropy copies them to the
// owners.
void RecordHealer::recoverHints()
{
    struct Saving {
        std::vector<HintStore::Saved> held;
        size_t pending = 0;
    };
    const std::vector<HintStore::Saved> all = m_ports.hints.savedOfDamaged();
    const auto saving = std::make_shared<Saving>(Saving{{}, all.size() + 1});
    const auto end = [this, saving] {
        if (--saving->pending > 0)
            return;
        m_ports.hints.dropDamaged(saving->held); // the other ones are retried
        wake();
    };
    for (const HintStore::Saved& saved : all) {
        m_ports.replica.merger().merge(saved.key, saved.set,
                                       [saving, saved, end](const Result<void>& merged) {
                                           if (merged)
                                               saving->held.push_back(saved);
                                           end();
                                       });
    }
    end();
}

void RecordHealer::healNext()
{
    if (mustRetireActor())
        requestNewActor();
    const auto& damaged = m_ports.replica.integrity().damaged();
    const auto found = m_lastKey ? damaged.upper_bound(*m_lastKey) : damaged.begin();
    if (found == damaged.end())
        return endPass();
    m_lastKey = found->first;
    heal(*m_lastKey);
}

void RecordHealer::heal(const Key& key)
{
    const MonoTime firstTried = m_firstTried.try_emplace(key, m_ports.clock.now()).first->second;
    const Duration tried = m_ports.clock.now() - firstTried;
    const Whom whom = tried < replicasOnly ? Whom::Replicas : Whom::AllMembers;
    m_ask(key, whom, [this, key, tried](const Answers& answers) {
        const auto isEnough = [tried](const Heard& heard) {
            return heard.isComplete || (heard.isCompleteButDamaged && tried >= damagedTimeout);
        };
        const auto heard = !isEnough(answers.replicas)  ? RecordMender::Heard::Some
                           : !isEnough(answers.members) ? RecordMender::Heard::All
                                                        : RecordMender::Heard::AllForGood;
        m_ports.replica.mender().heal(key, answers.merged, heard, [this, key](bool healed) {
            if (healed)
                m_firstTried.erase(key);
            // Use a timer to avoid a deep recursion when many records are healed at once.
            m_timer = m_ports.timers.startAt(m_ports.clock.now(), [this] { healNext(); });
        });
    });
}

void RecordHealer::endPass()
{
    m_isBusy = false;
    const auto& damaged = m_ports.replica.integrity().damaged();
    std::erase_if(m_firstTried, [&damaged](const auto& tried) { return damaged.count(tried.first) == 0; });
    if (m_isWakePending)
        wakeAfter(Duration{0});
    else if (!damaged.empty() || m_ports.hints.hasDamaged())
        wakeAfter(retryInterval);
}

} // namespace ringmaster
