// SPDX-License-Identifier: GPL-3.0-or-later
// Owns a few entries in the order of their names; a leaf of NameTree.
//
// Comparing with an entry's name mostly waits for memory. So the page keeps the prefix that all names share,
// and each name's next eight bytes as a number (Graefe and Larson, "B-tree Indexes and CPU Caches", 2001).
// A search touches an entry only where these are equal.
#pragma once

#include "nodecore/io/sqlite/tables/change.h"

#include <QtEndian>

#include <algorithm>
#include <memory>
#include <string>

namespace ringmaster {

// Eight bytes of a name, padded with zeros, as a number that sorts as they do.
inline quint64 wordAt(QByteArrayView name, qsizetype from)
{
    if (name.size() - from >= 8)
        return qFromBigEndian<quint64>(name.data() + from);
    quint64 word = 0;
    for (int shift = 56; from < name.size(); ++from, shift -= 8)
        word |= quint64{static_cast<quint8>(name[from])} << shift;
    return word;
}

template <class Entry>
class NamePage {
public:
    struct Place {
        size_t index = 0; // of the first entry whose name is not less
        bool isEqual = false;
    };

    size_t size() const { return m_items.size(); }
    Entry* at(size_t index) const { return m_items[index].entry.get(); }

    Place placeOf(QByteArrayView name) const
    {
        if (const int order =
                std::string_view(name.begin(), name.end()).compare(0, m_prefix.size(), m_prefix))
            return {order < 0 ? 0 : size(), false};
        const quint64 head = headOf(name);
        const auto found = std::partition_point(m_items.begin(), m_items.end(), [&](const Item& item) {
            return item.head != head ? item.head < head : ByBytes()(item.entry->name(), name);
        });
        return {static_cast<size_t>(found - m_items.begin()),
                found != m_items.end() && found->head == head && found->entry->name() == name};
    }

    Entry& add(std::unique_ptr<Entry> entry)
    {
        const QByteArrayView name = entry->name();
        const bool fits = size() > 0 && sharedBy(name, m_prefix) == m_prefix.size();
        const auto added =
            m_items.insert(itemAt(placeOf(name).index), {fits ? headOf(name) : 0, std::move(entry)});
        if (!fits)
            renewHeads();
        return *added->entry;
    }

    std::unique_ptr<Entry> take(QByteArrayView name)
    {
        const Place place = placeOf(name);
        Q_ASSERT(place.isEqual);
        const auto item = itemAt(place.index);
        std::unique_ptr<Entry> entry = std::move(item->entry);
        m_items.erase(item);
        return entry;
    }

    // Moves the entries from this index on to the end of a page whose names are all less.
    void moveTo(NamePage& other, size_t index)
    {
        other.m_items.insert(other.m_items.end(), std::move_iterator(itemAt(index)),
                             std::move_iterator(m_items.end()));
        m_items.resize(index);
        other.renewHeads();
        renewHeads();
    }

private:
    struct Item {
        quint64 head = 0;
        std::unique_ptr<Entry> entry;
    };

    auto itemAt(size_t index) { return m_items.begin() + static_cast<ptrdiff_t>(index); }

    static size_t sharedBy(QByteArrayView a, QByteArrayView b)
    {
        return static_cast<size_t>(std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin());
    }

    quint64 headOf(QByteArrayView name) const { return wordAt(name, std::ssize(m_prefix)); }

    void renewHeads()
    {
        if (m_items.empty())
            return;
        const QByteArrayView first = at(0)->name();
        m_prefix.assign(first.data(), sharedBy(first, at(size() - 1)->name()));
        for (Item& item : m_items)
            item.head = headOf(item.entry->name());
    }

    std::string m_prefix;
    std::vector<Item> m_items;
};

} // namespace ringmaster
