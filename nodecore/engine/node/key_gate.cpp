// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/key_gate.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

KeyGate::KeyGate(Ports ports, Rehearse rehearse)
    : m_ports(ports)
    , m_rehearse(std::move(rehearse))
{}

bool KeyGate::isOpen(const Key& key, Access access) const
{
    const auto reads = [&](StoreReader& reader) { m_rehearse(reader, key, access); };
    return !m_waiting.contains(key) && (!m_ports.store.isSlow() || m_ports.store.isLoaded(std::cref(reads)));
}

void KeyGate::wait(const Key& key, Access access, Duration timeout, Begin begin)
{
    const std::shared_ptr<Waiter>& owner = m_waiting[key].emplace_back(std::make_shared<Waiter>(
        Waiter{.begin = std::move(begin), .deadline = m_ports.clock.now() + timeout}));
    Waiter* const waiter = owner.get();
    waiter->timer = m_ports.timers.startAt(waiter->deadline, [this, key, waiter] {
        release(key, waiter);
        releaseLoaded(key);
    });
    m_ports.store.preload(
        {.reads = [this, key, access](StoreReader& reader) { m_rehearse(reader, key, access); },
         .then =
             [this, key, waiter] {
                 waiter->isLoaded = true;
                 releaseLoaded(key);
             },
         .owner = owner});
}

void KeyGate::release(const Key& key, const Waiter* waiter)
{
    auto& queue = m_waiting.at(key);
    const auto place =
        std::ranges::find_if(queue, [waiter](const auto& each) { return each.get() == waiter; });
    const Waiter released = std::move(**place);
    queue.erase(place);
    if (queue.empty())
        m_waiting.erase(key);
    m_ports.timers.cancel(released.timer);
    released.begin(released.deadline - m_ports.clock.now());
}

// A request that begins may bring the next one, so each round looks the key up again.
void KeyGate::releaseLoaded(const Key& key)
{
    for (auto found = m_waiting.find(key); found != m_waiting.end() && found->second.front()->isLoaded;
         found = m_waiting.find(key))
        release(key, found->second.front().get());
}

} // namespace ringmaster
