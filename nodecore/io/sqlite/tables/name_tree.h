// SPDX-License-Identifier: GPL-3.0-or-later
// Owns many entries in the order of their names: a sorted array of pages, so that a search seldom waits for
// memory. Splitting a page moves the array, which is cheap up to some millions of entries.
#pragma once

#include "nodecore/io/sqlite/tables/name_page.h"

#include <array>

namespace ringmaster {

// Entries keep their address. Entry::name() must not change.
template <class Entry, size_t pageSize = 128>
class NameTree {
public:
    bool isEmpty() const { return m_first.size() == 0; }
    size_t pageCount() const { return 1 + m_later.size(); }

    Entry* find(QByteArrayView name) const
    {
        const Page& holder = page(numberOf(name));
        const auto [index, isEqual] = holder.placeOf(name);
        return isEqual ? holder.at(index) : nullptr;
    }

    // Returns the first entry after that name, or the first of all; nullptr if there is none.
    const Entry* next(std::optional<QByteArrayView> after) const
    {
        if (!after)
            return isEmpty() ? nullptr : m_first.at(0);
        const size_t number = numberOf(*after);
        const auto [index, isEqual] = page(number).placeOf(*after);
        if (const size_t later = isEqual ? index + 1 : index; later < page(number).size())
            return page(number).at(later);
        return number + 1 < pageCount() ? page(number + 1).at(0) : nullptr;
    }

    // No other entry may have the name.
    Entry& add(std::unique_ptr<Entry> entry)
    {
        const size_t number = numberOf(entry->name());
        Entry& added = page(number).add(std::move(entry));
        if (page(number).size() >= pageSize)
            split(number);
        return added;
    }

    // An entry must have the name.
    std::unique_ptr<Entry> take(QByteArrayView name)
    {
        const size_t number = numberOf(name);
        std::unique_ptr<Entry> entry = page(number).take(name);
        if (page(number).size() > pageSize / 4)
            return entry;
        if (number + 1 < pageCount())
            joinWithNextIfSmall(number);
        if (number > 0)
            joinWithNextIfSmall(number - 1);
        return entry;
    }

private:
    using Page = NamePage<Entry>;
    using Head = std::array<quint64, 3>; // the beginning of a name
    struct Leaf {
        Page page;
        QByteArray bound; // the names on earlier pages are less, and no others
    };
    struct Branch {
        Head head{}; // of the bound
        std::unique_ptr<Leaf> leaf;
    };

    static Head headOf(QByteArrayView name) { return {wordAt(name, 0), wordAt(name, 8), wordAt(name, 16)}; }

    const Page& page(size_t number) const { return number == 0 ? m_first : m_later[number - 1].leaf->page; }
    Page& page(size_t number) { return number == 0 ? m_first : m_later[number - 1].leaf->page; }

    // Of the page on which the name belongs.
    size_t numberOf(QByteArrayView name) const
    {
        if (m_later.empty())
            return 0;
        const auto isReached = [name, head = headOf(name)](const Branch& branch) {
            const auto order = branch.head <=> head;
            return std::is_eq(order) ? !ByBytes()(name, branch.leaf->bound) : std::is_lt(order);
        };
        return static_cast<size_t>(std::ranges::partition_point(m_later, isReached) - m_later.begin());
    }

    void split(size_t number)
    {
        auto leaf = std::make_unique<Leaf>();
        page(number).moveTo(leaf->page, pageSize / 2);
        leaf->bound = leaf->page.at(0)->name().toByteArray();
        const Head head = headOf(leaf->bound);
        m_later.insert(m_later.begin() + static_cast<ptrdiff_t>(number), {head, std::move(leaf)});
    }

    void joinWithNextIfSmall(size_t number)
    {
        Page& left = page(number);
        Page& right = page(number + 1);
        if (left.size() > 0 && right.size() > 0 && left.size() + right.size() > pageSize / 2)
            return;
        right.moveTo(left, 0);
        m_later.erase(m_later.begin() + static_cast<ptrdiff_t>(number));
    }

    Page m_first;                // empty only if the tree is
    std::vector<Branch> m_later; // none is empty
};

} // namespace ringmaster
