// SPDX-License-Identifier: GPL-3.0-or-later
// Owns the memtable's entries of one area, and finds them by name.
//
// A look-up mostly waits for memory. A slot seldom has more than a few entries, so the first six share one
// cache line, with a byte of each name's hash. Further entries go into a B-tree.
#pragma once

#include "nodecore/engine/version/checksum.h"
#include "nodecore/io/sqlite/btree_map.h"
#include "nodecore/io/sqlite/tables/change.h"
#include "nodecore/io/sqlite/tables/name_key.h"

#include <algorithm>
#include <array>
#include <memory>
#include <vector>

namespace ringmaster {

// Entry::name() must not change.
template <class Entry>
class alignas(64) NameIndex {
public:
    bool isEmpty() const { return m_count == 0 && !m_further; }
    Entry* find(QByteArrayView name) const
    {
        const quint8 tag = tagOf(name);
        for (size_t i = 0; i < m_count; ++i) {
            if (m_tags[i] == tag && m_first[i]->name() == name)
                return m_first[i].get();
        }
        return (m_furtherTags & bitOf(tag)) == 0 ? nullptr : entryAt(m_further->find(NameKey(name)));
    }

    // Returns the entry that probably has the name, without touching any entry; nullptr if there is no guess.
    const Entry* guess(QByteArrayView name) const
    {
        const auto found = std::find(m_tags.begin(), m_tags.begin() + m_count, tagOf(name)) - m_tags.begin();
        return found < m_count ? m_first[static_cast<size_t>(found)].get() : nullptr;
    }

    // Returns the entry with the least name after that one, or with the least of all; nullptr if there is
    // none.
    const Entry* next(std::optional<QByteArrayView> after) const
    {
        const Entry* least = nullptr;
        if (m_further)
            least = entryAt(after ? m_further->upper_bound(NameKey(*after)) : m_further->begin());
        for (size_t i = 0; i < m_count; ++i) {
            const QByteArrayView name = m_first[i]->name();
            if ((!after || ByBytes()(*after, name)) && (!least || ByBytes()(name, least->name())))
                least = m_first[i].get();
        }
        return least;
    }

    // Returns the first `most` entries of the interval, which must not be empty.
    std::vector<const Entry*> within(const KeyInterval& names, KeyOrder order, size_t most) const
    {
        std::vector<const Entry*> found;
        if (m_further) {
            auto first = m_further->lower_bound(NameKey(names.start));
            auto end = names.end ? m_further->lower_bound(NameKey(*names.end)) : m_further->end();
            while (first != end && found.size() < most)
                found.push_back((order == KeyOrder::Ascending ? first++ : --end)->second.get());
        }
        for (size_t i = 0; i < m_count; ++i) {
            const QByteArrayView name = m_first[i]->name();
            const auto isEarlier = [&](const Entry* other) {
                return comesBefore(order, other->name(), name);
            };
            if (names.contains(name))
                found.insert(std::ranges::partition_point(found, isEarlier), m_first[i].get());
        }
        found.resize(std::min(found.size(), most));
        return found;
    }

    // No other entry may have the name.
    Entry& add(std::unique_ptr<Entry> entry)
    {
        const QByteArrayView name = entry->name();
        if (m_count < m_first.size()) {
            m_tags[m_count] = tagOf(name);
            return *(m_first[m_count++] = std::move(entry));
        }
        if (!m_further)
            m_further = std::make_unique<Tree>();
        m_furtherTags |= bitOf(tagOf(name));
        return *m_further->try_emplace(NameKey(name), std::move(entry)).first->second;
    }

    // Destroys the entry.
    void erase(const Entry& entry)
    {
        for (size_t i = 0; i < m_count; ++i) {
            if (m_first[i].get() != &entry)
                continue;
            m_tags[i] = m_tags[--m_count];
            m_first[i].swap(m_first[m_count]);
            return m_first[m_count].reset();
        }
        m_further->erase(m_further->find(NameKey(entry.name())));
        if (m_further->empty()) {
            m_further.reset();
            m_furtherTags = 0;
        }
    }

private:
    using Tree = absl::btree_map<NameKey, std::unique_ptr<Entry>>; // a key points into its entry
    Entry* entryAt(typename Tree::iterator at) const
    {
        return at == m_further->end() ? nullptr : at->second.get();
    }
    static quint8 tagOf(QByteArrayView name) { return static_cast<quint8>(checksumOf(name)); }
    static quint8 bitOf(quint8 tag) { return static_cast<quint8>(1U << tag % 8); }

    std::array<std::unique_ptr<Entry>, 6> m_first;
    std::array<quint8, 6> m_tags{};
    quint8 m_count = 0;
    quint8 m_furtherTags = 0; // has the bit of each name in the tree
    std::unique_ptr<Tree> m_further;
};

} // namespace ringmaster
