// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/hinted_values.h"

#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/sibling_set.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Returns noTtl if a value has none.
Ttl longestTtlIn(const Key& key, const QByteArray& encoded)
{
    if (!SiblingSet::hasExpiry(encoded))
        return noTtl;
    Ttl longest = noTtl;
    for (const Sibling& version : SiblingSet::decode(key, encoded).value_or(SiblingSet()).allSiblings()) {
        if (!version.tombstone && ttlIn(version.metadata) == noTtl)
            return noTtl;
        longest = std::max(longest, ttlIn(version.metadata));
    }
    return std::min<Ttl>(longest, maxTtl);
}

} // namespace

void HintedValues::add(quint64 hint, const Key& key, const QByteArray& set)
{
    if (SiblingSet::hasChecksums(set) && !SiblingSet::hasValue(set))
        return;
    const auto counted = m_keys.try_emplace(key).first;
    ++counted->second;
    m_hints.emplace(hint, counted);
    if (const Ttl ttl = longestTtlIn(key, set); ttl != noTtl)
        m_expiring.emplace(hint, Countdown{ttl, std::nullopt});
}

void HintedValues::remove(quint64 hint)
{
    const auto found = m_hints.find(hint);
    if (found == m_hints.end())
        return;
    if (--found->second->second == 0)
        m_keys.erase(found->second);
    m_hints.erase(found);
    m_expiring.erase(hint);
}

void HintedValues::forgetExpired(MonoTime now)
{
    for (auto next = m_expiring.begin(); next != m_expiring.end();) {
        auto& [hint, countdown] = *next++;
        if (!countdown.end)
            countdown.end = now + countdown.ttl;
        else if (*countdown.end < now)
            remove(hint);
    }
}

} // namespace ringmaster
