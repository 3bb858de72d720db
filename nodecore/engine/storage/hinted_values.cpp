// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/hinted_values.h"

#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/sibling_set.h"

#include <algorithm>

namespace ringmaster {

void HintedValues::add(quint64 hint, const Key& key, const QByteArray& set)
{
    if (SiblingSet::hasChecksums(set) && !SiblingSet::hasValue(set))
        return;
    Hint& added = m_hints.emplace(hint, Hint{m_keys.try_emplace(key).first}).first->second;
    added.key->second.push_back(hint);
    std::vector<Ttl> ttls;
    for (const Sibling& version : SiblingSet::decode(key, set).value_or(SiblingSet()).allSiblings()) {
        if (!version.tombstone) {
            added.values.push_back(version.dot);
            ttls.push_back(ttlOf(version));
        }
    }
    if (!ttls.empty() && std::ranges::find(ttls, noTtl) == ttls.end())
        m_uncounted.emplace(hint, std::min<Ttl>(std::ranges::max(ttls), maxTtl));
}

void HintedValues::remove(quint64 hint)
{
    const auto found = m_hints.find(hint);
    if (found == m_hints.end())
        return;
    const Hint& leaving = found->second;
    std::erase(leaving.key->second, hint);
    if (leaving.key->second.empty())
        m_keys.erase(leaving.key);
    if (leaving.end)
        m_ends.erase({*leaving.end, hint});
    m_uncounted.erase(hint);
    m_hints.erase(found);
}

void HintedValues::forgetDeleted(const Key& key, const QByteArray& set)
{
    const auto found = m_keys.find(key);
    if (found == m_keys.end())
        return;
    const VersionVector deleted = SiblingSet::decode(key, set).value_or(SiblingSet()).context();
    for (const quint64 hint : std::vector(found->second)) {
        const std::vector<Dot>& values = m_hints.at(hint).values;
        if (!values.empty() &&
            std::ranges::all_of(values, [&deleted](Dot dot) { return deleted.covers(dot); }))
            remove(hint);
    }
}

void HintedValues::forgetExpired(MonoTime now)
{
    while (!m_ends.empty() && m_ends.begin()->first < now)
        remove(m_ends.begin()->second);
    for (const auto& [hint, ttl] : std::exchange(m_uncounted, {}))
        m_ends.emplace(m_hints.at(hint).end.emplace(now + ttl), hint);
}

} // namespace ringmaster
