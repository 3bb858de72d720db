// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/item_table.h"

#include <algorithm>
#include <iterator>
#include <list>
#include <set>
#include <span>
#include <utility>

namespace ringmaster {

namespace {

bool haveSameFields(std::string_view a, std::string_view b)
{
    return std::ranges::equal(membersIf('{', a), membersIf('{', b), {}, &JsonMember::name, &JsonMember::name);
}

} // namespace

std::optional<ItemTable> ItemTable::of(const std::vector<ItemSequence>& sequences, size_t versions,
                                       ItemAlignment::Keys keys, bool isAncestorKnown)
{
    using enum ItemAlignment::Keys;
    if (!isAncestorKnown && keys == RepeatedTexts)
        return std::nullopt;
    ItemTable table(sequences, versions, keys);
    if (table.hasLostTrack(keys) || !table.agreesOnOrder())
        return std::nullopt;
    if (isAncestorKnown)
        table.joinReplacements();
    else if (keys != Ids && !table.joinSimilarAdditions())
        return std::nullopt;
    table.markDoubtfulRows(keys, isAncestorKnown);
    return table;
}

ItemTable::ItemTable(const std::vector<ItemSequence>& sequences, size_t versions, ItemAlignment::Keys keys)
    : m_versions(versions)
    , m_rows(sequences.front().items.size(), {.contents = std::vector<std::string_view>(sequences.size())})
    , m_columns(sequences.size())
{
    for (size_t column = 0; column < sequences.size(); ++column) {
        m_alignments.emplace_back(sequences.front(), sequences[column], keys);
        addColumn(column, sequences[column], keys);
    }
}

// Versions that have added the same item share its row.
void ItemTable::addColumn(size_t column, const ItemSequence& sequence, ItemAlignment::Keys keys)
{
    std::vector<int>& rows = m_columns[column] = m_alignments[column].origins();
    for (const auto& [anchor, gap] : m_alignments[column].gaps()) {
        const int place = keys == ItemAlignment::Keys::RepeatedTexts ? anchor : ItemAlignment::none;
        std::map<int, int> repetitions;
        for (const int item : gap.added) {
            const int key = sequence.keys[size_t(item)];
            const auto [row, isNew] = m_rowOfAddition.try_emplace({key, place, repetitions[key]++},
                                                                  static_cast<int>(m_rows.size()));
            if (isNew)
                m_rows.push_back({.contents = std::vector<std::string_view>(m_columns.size())});
            rows[size_t(item)] = row->second;
        }
    }
    for (size_t item = 0; item < rows.size(); ++item) {
        Row& row = m_rows[size_t(rows[item])];
        row.contents[column] = sequence.items[item].value;
        if (row.id.empty() && !sequence.ids.empty())
            row.id = sequence.ids[item];
    }
}

void ItemTable::move(size_t column, int from, int to)
{
    m_rows[size_t(to)].contents[column] = std::exchange(m_rows[size_t(from)].contents[column], {});
    m_rows[size_t(to)].hasRivals = true;
    m_movedTo[{column, from}] = to;
}

// An item that only forks have may have been edited by each of their readers.
bool ItemTable::hasLostTrack(ItemAlignment::Keys keys) const
{
    const auto isOnlyInForks = [this](const Row& row) {
        return std::ranges::all_of(std::span(row.contents).first(1 + m_versions), &std::string_view::empty) &&
               std::ranges::any_of(row.contents, isJsonContainer);
    };
    return std::ranges::any_of(m_alignments, &ItemAlignment::hasGivenUp) ||
           (keys != ItemAlignment::Keys::Ids && std::ranges::any_of(m_rows, isOnlyInForks));
}

// Returns the row of the new item that begins and ends most like the removed one, or else has its place.
int ItemTable::successorInGap(size_t column, const ItemAlignment::Gap& gap, size_t removed) const
{
    constexpr size_t reach = 8;
    const std::string_view old = m_rows[size_t(gap.removed[removed])].contents.front();
    const auto rowAt = [&](size_t added) { return m_columns[column][size_t(gap.added[added])]; };
    const auto likenessAt = [&](size_t added) {
        const std::string_view now = m_rows[size_t(rowAt(added))].contents[column];
        return (std::ranges::mismatch(old, now).in1 - old.begin()) +
               (std::mismatch(old.rbegin(), old.rend(), now.rbegin(), now.rend()).first - old.rbegin());
    };
    const size_t place = std::min(removed, gap.added.size() - 1);
    size_t best = place;
    for (size_t added = place - std::min(place, reach); added < std::min(place + reach, gap.added.size());
         ++added) {
        if (gap.added.size() > gap.removed.size() && likenessAt(added) > likenessAt(best))
            best = added;
    }
    return rowAt(best);
}

// For each removed item and each version: the row of a similar new item, or else of the one in its place.
std::map<int, std::map<size_t, int>> ItemTable::successorsOfRemoved() const
{
    std::map<int, std::map<size_t, int>> successors;
    for (size_t column = 1; column <= m_versions; ++column) {
        const std::vector<int>& rows = m_columns[column];
        for (const auto& [anchor, gap] : m_alignments[column].gaps()) {
            for (size_t at = 0; at < gap.removed.size() && !gap.added.empty(); ++at)
                successors[gap.removed[at]][column] = successorInGap(column, gap, at);
        }
        const ItemAlignment::Gap all = m_alignments[column].allGaps();
        std::vector<std::string_view> removed;
        std::vector<std::string_view> added;
        std::ranges::transform(all.removed, std::back_inserter(removed),
                               [this](int row) { return m_rows[size_t(row)].contents.front(); });
        std::ranges::transform(all.added, std::back_inserter(added),
                               [&](int item) { return m_rows[size_t(rows[size_t(item)])].contents[column]; });
        if (const auto pairs = similarPairs(removed, added, Likeness::Half)) {
            for (const auto& [old, now] : *pairs)
                successors[all.removed[old]][column] = rows[size_t(all.added[now])];
        }
    }
    return successors;
}

// Where several versions have changed a row, their changes are combined only if it certainly is one item.
void ItemTable::markDoubtfulRows(ItemAlignment::Keys keys, bool isAncestorKnown)
{
    for (Row& row : m_rows) {
        const std::string_view before = row.contents.front();
        const auto versions = std::span(row.contents).subspan(1, m_versions);
        std::set<std::string_view> changes;
        std::ranges::copy_if(
            versions, std::inserter(changes, changes.end()),
            [before](std::string_view text) { return isJsonContainer(text) && text != before; });
        if (changes.size() < 2)
            continue;
        const auto keepsMost = [before](std::string_view text) { return areMostlyEqual(before, text); };
        const auto hasUsualFields = [&](std::string_view text) {
            return haveSameFields(text, versions.front());
        };
        const bool isOneItem =
            before.empty() ? !isAncestorKnown && std::ranges::all_of(versions, hasUsualFields)
                           : keys == ItemAlignment::Keys::Ids || std::ranges::all_of(changes, keepsMost);
        row.hasRivals = row.hasRivals || !isOneItem;
    }
}

void ItemTable::joinReplacements()
{
    for (auto& [removed, rowInColumn] : successorsOfRemoved()) {
        const std::vector<std::string_view>& contents = m_rows[size_t(removed)].contents;
        // A successor is no rival if it has moved already, or if a version has it beside the removed item.
        std::erase_if(rowInColumn, [&, all = rowInColumn](const auto& entry) {
            const std::vector<std::string_view>& successor = m_rows[size_t(entry.second)].contents;
            for (size_t column = 1; column <= m_versions; ++column) {
                const bool succeeds = all.contains(column) && all.at(column) == entry.second;
                if (successor[column].empty() == succeeds)
                    return true;
            }
            return false;
        });
        std::set<std::string_view> rivals(contents.begin() + 1, contents.begin() + 1 + ptrdiff_t(m_versions));
        for (const auto& [column, row] : rowInColumn)
            rivals.insert(m_rows[size_t(row)].contents[column]);
        rivals.erase(std::string_view());
        rivals.erase(contents.front());
        if (rivals.size() < 2)
            continue;
        for (const auto& [column, row] : rowInColumn)
            move(column, row, removed);
    }
}

// Without an ancestor, two similar items may be two edits of one item.
bool ItemTable::joinSimilarAdditions()
{
    for (size_t column = 2; column <= m_versions; ++column) {
        std::vector<int> theirRows;
        std::vector<int> ownRows;
        std::vector<std::string_view> theirs;
        std::vector<std::string_view> own;
        for (int index = 0; const Row& row : m_rows) {
            const auto first = std::ranges::find(row.contents, false, &std::string_view::empty);
            const auto firstColumn = size_t(first - row.contents.begin());
            if (firstColumn == column) {
                ownRows.push_back(index);
                own.push_back(*first);
            } else if (firstColumn < column && row.contents[column].empty()) {
                theirRows.push_back(index);
                theirs.push_back(*first);
            }
            ++index;
        }
        const auto pairs = similarPairs(theirs, own, Likeness::Half);
        if (!pairs)
            return false;
        for (const auto& [their, mine] : *pairs)
            move(column, ownRows[mine], theirRows[their]);
    }
    return true;
}

std::optional<int> ItemTable::reorderedBy() const
{
    for (size_t column = 1; column <= m_versions; ++column) {
        if (m_alignments[column].isReordered())
            return static_cast<int>(column) - 1;
    }
    return std::nullopt;
}

bool ItemTable::agreesOnOrder() const
{
    std::vector<int> placeOfRow(m_rows.size());
    for (int place = 0; const int row : orderOfRows())
        placeOfRow[size_t(row)] = place++;
    const auto isFollowed = [&placeOfRow](const ItemAlignment& alignment) {
        std::vector<int> stayed;
        std::ranges::remove_copy(alignment.origins(), std::back_inserter(stayed), ItemAlignment::none);
        return !alignment.isReordered() ||
               std::ranges::is_sorted(stayed, {}, [&placeOfRow](int row) { return placeOfRow[size_t(row)]; });
    };
    return std::ranges::all_of(std::span(m_alignments).subspan(1, m_versions), isFollowed);
}

// A column puts each row that has no place yet behind the row before it, and behind rows that it lacks.
std::vector<int> ItemTable::orderOfRows() const
{
    std::list<int> order;
    std::vector<std::optional<std::list<int>::iterator>> places(m_rows.size());
    const auto placeRowsOf = [&](size_t column) {
        auto next = order.begin();
        for (int row : m_columns[column]) {
            if (const auto moved = m_movedTo.find({column, row}); moved != m_movedTo.end())
                row = moved->second;
            if (!places[size_t(row)]) {
                while (next != order.end() && m_rows[size_t(*next)].contents[column].empty())
                    ++next;
                places[size_t(row)] = order.insert(next, row);
            }
            next = std::next(*places[size_t(row)]);
        }
    };
    if (const std::optional<int> version = reorderedBy())
        placeRowsOf(size_t(*version) + 1);
    for (size_t column = 0; column <= m_versions; ++column)
        placeRowsOf(column);
    return {order.begin(), order.end()};
}

std::vector<ItemTable::Row> ItemTable::rows() const
{
    std::vector<Row> rows;
    for (const int index : orderOfRows()) {
        const Row& row = m_rows[size_t(index)];
        if (!std::ranges::all_of(std::span(row.contents).subspan(1, m_versions), &std::string_view::empty))
            rows.push_back(row);
    }
    return rows;
}

} // namespace ringmaster
