// SPDX-License-Identifier: GPL-3.0-or-later
// The steps of one request decode the same large set several times, and each would verify and copy it. This
// keeps the result for a moment, as long as a request holds its own copy anyway. It recognises a set by the
// address of its bytes, so bytes that were read or received again are verified again.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/version/sibling_set.h"

#include <QCache>

namespace ringmaster {

class RecentSets {
public:
    static constexpr qsizetype leastBytes = qsizetype{16} * 1024;

    // The clock must outlive this object.
    explicit RecentSets(const Clock& clock)
        : m_clock(clock)
    {}

    // See SiblingSet::decode().
    [[nodiscard]] Result<SiblingSet> decode(const Key& key, const QByteArray& bytes)
    {
        const Recent* const known = bytes.size() >= leastBytes ? m_sets.object(key) : nullptr;
        if (known != nullptr && known->bytes.isSharedWith(bytes) && m_clock.now() < known->until)
            return known->set;
        Result<SiblingSet> set = SiblingSet::decode(key, bytes);
        if (set)
            remember(key, bytes, *set);
        return set;
    }
    // bytes: the encoded set.
    void remember(const Key& key, const QByteArray& bytes, const SiblingSet& set)
    {
        if (bytes.size() >= leastBytes && set.isSound())
            m_sets.insert(key, new Recent{bytes, set, m_clock.now() + lifetime}, bytes.size());
    }

private:
    static constexpr Duration lifetime = std::chrono::milliseconds(100);
    struct Recent {
        QByteArray bytes;
        SiblingSet set;
        MonoTime until;
    };

    const Clock& m_clock;
    QCache<Key, Recent> m_sets{qsizetype{8} * 1024 * 1024};
};

} // namespace ringmaster
