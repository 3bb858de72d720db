// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/key_locks.h"

#include <algorithm>

namespace ringmaster {

bool KeyLocks::Lock::tryGrant(Mode wanted)
{
    if (holders > 0 && (wanted != mode || wanted == Mode::Write || holders == maxHolders))
        return false;
    mode = wanted;
    ++holders;
    return true;
}

bool KeyLocks::areFree(std::span<const QByteArray> keys) const
{
    return std::ranges::none_of(keys, [this](const QByteArray& key) { return m_locks.contains(key); });
}

bool KeyLocks::endsInLine(const QByteArray& key) const
{
    const auto lock = m_locks.constFind(key);
    return lock != m_locks.cend() &&
           (lock->waiting.isEmpty() ? lock->mode : lock->waiting.last().mode) == Mode::InLine;
}

size_t KeyLocks::request(Command command, std::span<const QByteArray> keys, Mode mode)
{
    size_t awaited = 0;
    for (const QByteArray& key : keys) {
        Lock& lock = m_locks[key];
        if (lock.waiting.isEmpty() && lock.tryGrant(mode))
            continue;
        lock.waiting.enqueue({command, mode});
        ++awaited;
    }
    return awaited;
}

std::vector<KeyLocks::Command> KeyLocks::release(std::span<const QByteArray> keys)
{
    std::vector<Command> granted;
    for (const QByteArray& key : keys) {
        const auto lock = m_locks.find(key);
        --lock->holders;
        while (!lock->waiting.isEmpty() && lock->tryGrant(lock->waiting.head().mode))
            granted.push_back(lock->waiting.dequeue().command);
        if (lock->holders == 0)
            m_locks.erase(lock);
    }
    return granted;
}

} // namespace ringmaster
