// SPDX-License-Identifier: GPL-3.0-or-later
// The items of all versions of a JSON array side by side: a row for each item, in the order of the merge.
// Pure.
//
// Items that may or may not be the same are *rivals*. They share a row that stays whole, so that a merge
// neither doubles an item nor applies an edit to another one without a question.
#pragma once

#include "nodecore/client/merge/item_alignment.h"

#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace ringmaster {

class ItemTable {
public:
    struct Row {
        std::vector<std::string_view> contents; // one for each sequence; empty if the sequence lacks the item
        std::string_view id = {};
        bool hasRivals = false; // the contents may be different items
    };

    // sequences: the ancestor, the versions and the forks, with their keys. An unknown ancestor has no items.
    // Returns nothing if the versions disagree on the order, or if their items cannot be told apart.
    static std::optional<ItemTable> of(const std::vector<ItemSequence>& sequences, size_t versions,
                                       ItemAlignment::Keys keys, bool isAncestorKnown);

    // Without the items that no version has.
    std::vector<Row> rows() const;
    // The version that has changed the order of the ancestor's items.
    std::optional<int> reorderedBy() const;

private:
    ItemTable(const std::vector<ItemSequence>& sequences, size_t versions, ItemAlignment::Keys keys);
    void addColumn(size_t column, const ItemSequence& sequence, ItemAlignment::Keys keys);
    void move(size_t column, int from, int to);
    std::map<int, std::map<size_t, int>> successorsOfRemoved() const;
    int successorInGap(size_t column, const ItemAlignment::Gap& gap, size_t removed) const;
    void joinReplacements();
    void markDoubtfulRows(ItemAlignment::Keys keys, bool isAncestorKnown);
    bool hasLostTrack(ItemAlignment::Keys keys) const;
    bool joinSimilarAdditions();
    bool agreesOnOrder() const;
    std::vector<int> orderOfRows() const;

    size_t m_versions;
    std::vector<Row> m_rows;                                  // the ancestor's first
    std::vector<std::vector<int>> m_columns;                  // for each sequence, the rows of its items
    std::vector<ItemAlignment> m_alignments;                  // for each sequence
    std::map<std::tuple<int, int, int>, int> m_rowOfAddition; // by key, gap and repetition
    std::map<std::pair<size_t, int>, int> m_movedTo;          // by column and former row
};

} // namespace ringmaster
