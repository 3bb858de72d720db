// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/skipped_keys.h"

#include <algorithm>

namespace ringmaster {

void SkippedKeys::skip(const Key& key, quint64 held, const QString& why, MonoTime now)
{
    const bool isKnown = m_keys.contains(key);
    if (!isKnown && m_keys.size() >= maxRemembered)
        return;
    Skipped& skipped = m_keys[key];
    if (!isKnown || skipped.held != held)
        skipped.pause = firstPause;
    else if (now >= skipped.when + skipped.pause) // both nodes may report the same attempt: count it once
        skipped.pause = std::min(2 * skipped.pause, maxPause);
    skipped.held = held;
    skipped.when = now;
    if (!isKnown)
        m_onSkipped(key, why);
}

bool SkippedKeys::isPaused(const Key& key, quint64 held, MonoTime now) const
{
    const auto found = m_keys.find(key);
    return found != m_keys.end() && found->second.held == held &&
           now < found->second.when + found->second.pause;
}

void SkippedKeys::removeExpired(MonoTime now)
{
    std::erase_if(m_keys, [now](const auto& entry) { return entry.second.when + 3 * maxPause <= now; });
}

std::vector<Key> SkippedKeys::first(size_t max) const
{
    std::vector<Key> keys;
    for (auto entry = m_keys.begin(); entry != m_keys.end() && keys.size() < max; ++entry)
        keys.push_back(entry->first);
    return keys;
}

} // namespace ringmaster
