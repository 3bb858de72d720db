// SPDX-License-Identifier: GPL-3.0-or-later
// Which item of an earlier array has become which item of a later one. Pure.
#pragma once

#include "nodecore/client/merge/item_identity.h"

#include <map>
#include <utility>
#include <vector>

namespace ringmaster {

class ItemAlignment {
public:
    static constexpr int none = -1;

    enum class Keys : quint8 {
        Places,       // of tuples with one length
        Ids,          // an item with another key is another item
        UniqueTexts,  // an object or an array with another key may be an edited item
        RepeatedTexts // so may a plain value, and only its place tells equal items apart
    };
    // What has gone and what has come after one item that has stayed.
    struct Gap {
        std::vector<int> removed; // indexes in the earlier array
        std::vector<int> added;   // in the later one
    };

    ItemAlignment(const ItemSequence& earlier, const ItemSequence& later, Keys keys);

    // For each later item, its index in the earlier array, or none.
    const std::vector<int>& origins() const { return m_origins; }
    // By the earlier index of the item that has stayed; none stands for the array's beginning.
    std::map<int, Gap> gaps() const;
    Gap allGaps() const;
    bool isReordered() const;
    // True if too many items have gone and come in one place to tell which of them were edited.
    bool hasGivenUp() const { return m_hasGivenUp; }

private:
    void matchUniqueKeys(const ItemSequence& earlier, const ItemSequence& later);
    void matchInOrder(const ItemSequence& earlier, const ItemSequence& later);
    void matchEdits(const ItemSequence& earlier, const ItemSequence& later, Keys keys);

    int m_earlierSize;
    std::vector<int> m_origins;
    bool m_hasGivenUp = false;
};

// True if two objects or arrays share more than half of their values.
bool areMostlyEqual(std::string_view a, std::string_view b);

// How many of their values two items must share.
enum class Likeness : quint8 { Half, Any };

// Pairs similar objects or arrays, the most similar first. Returns indexes into both lists, or nothing if the
// lists are too long to compare each with each.
std::optional<std::vector<std::pair<size_t, size_t>>>
similarPairs(const std::vector<std::string_view>& a, const std::vector<std::string_view>& b, Likeness least);

} // namespace ringmaster
