// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/json_items.h"

#include "nodecore/client/merge/item_table.h"

#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <functional>
#include <unordered_map>

namespace ringmaster {

namespace {

// A position, a size or a colour means something only as a whole.
constexpr size_t longestWholeTuple = 4;

QSet<QByteArray> arrayElements(const PartContent& content)
{
    QSet<QByteArray> elements;
    for (const JsonMember& element : membersIf('[', content))
        elements.insert(bytesOfText(element.value));
    return elements;
}

// Returns true if the readers of a fork disagree on an element that the fork has added or removed.
bool hasDisputedElement(const MergePart& part)
{
    return std::ranges::any_of(part.forks, [&](const MergeFork& fork) {
        const QSet<QByteArray> before = arrayElements(part.before);
        const QSet<QByteArray> after = arrayElements(fork.content);
        const QSet<QByteArray> changed = (before - after) + (after - before);
        const auto keptBy = [&](int reader) { return arrayElements(part.versions.at(reader)) & changed; };
        return std::ranges::adjacent_find(fork.readers, std::not_equal_to(), keptBy) != fork.readers.end();
    });
}

// The ancestor, the versions and the forks.
std::vector<ItemSequence> sequencesOf(const MergePart& array)
{
    std::vector<ItemSequence> sequences{{.items = membersIf('[', array.before)}};
    for (const PartContent& version : array.versions)
        sequences.push_back({.items = membersIf('[', version)});
    for (const MergeFork& fork : array.forks)
        sequences.push_back({.items = membersIf('[', fork.content)});
    return sequences;
}

bool isAncestorKnown(const MergePart& array)
{
    return viewOfContent(array.before).starts_with('[');
}

template <class Predicate>
bool hasItem(const std::vector<ItemSequence>& sequences, Predicate isWanted)
{
    return std::ranges::any_of(sequences, [&isWanted](const ItemSequence& sequence) {
        return std::ranges::any_of(sequence.items, isWanted, &JsonMember::value);
    });
}

// Such numbers are more often ids than a tuple.
bool mayBeIds(const MergePart& array, const std::vector<ItemSequence>& sequences)
{
    static const QRegularExpression nameOfTuple(QStringLiteral(
        "(?:\\b|_|(?=[A-Z]))(?i:pos|position|coords?|coordinates?|loc|location|point|center|centre|xyz?|size|"
        "rgba?|colou?r|range|b?box|date|time|version)\"$"));
    const auto isNoInteger = [](std::string_view item) {
        return item.find_first_not_of("-0123456789") != std::string_view::npos;
    };
    return !hasItem(sequences, isNoInteger) &&
           !QString::fromUtf8(array.path.value(array.path.size() - 1)).contains(nameOfTuple);
}

// True if values of the ancestor have moved and kept their order, as when a member before them is removed.
bool hasShiftedValues(const std::vector<ItemSequence>& sequences)
{
    std::unordered_map<std::string_view, size_t> places;
    for (const JsonMember& item : sequences.front().items) {
        if (!places.emplace(item.value, places.size()).second)
            return false;
    }
    bool hasMoved = false;
    for (const ItemSequence& sequence : sequences) {
        std::vector<size_t> oldPlaces;
        for (size_t place = 0; const JsonMember& item : sequence.items) {
            if (const auto old = places.find(item.value); old != places.end()) {
                oldPlaces.push_back(old->second);
                hasMoved = hasMoved || old->second != place;
            }
            ++place;
        }
        if (!std::ranges::is_sorted(oldPlaces))
            return false;
    }
    return hasMoved;
}

// In a tuple, the place gives a value its meaning. Returns 0 unless the arrays that are not empty have the
// same length and only plain values, of which some are no strings.
size_t lengthOfTuple(const MergePart& array, const std::vector<ItemSequence>& sequences)
{
    QSet<size_t> lengths;
    for (const ItemSequence& sequence : sequences)
        lengths.insert(sequence.items.size());
    lengths.remove(0);
    const auto isNoString = [](std::string_view item) { return !item.starts_with('"'); };
    if (lengths.size() != 1 || *lengths.begin() == 1 || hasItem(sequences, isJsonContainer) ||
        !hasItem(sequences, isNoString))
        return 0;
    return mayBeIds(array, sequences) && hasShiftedValues(sequences) ? 0 : *lengths.begin();
}

PartContent contentOfItem(std::string_view text)
{
    return text.empty() ? PartContent() : bytesOfText(text);
}

MergePart partOfRow(const MergePart& array, const ItemTable::Row& row, qsizetype place)
{
    const QByteArray id = row.id.empty() ? '#' + QByteArray::number(place) : bytesOfText(row.id);
    MergePart part{.before = contentOfItem(row.contents.front()), .path = {'[' + id + ']'}};
    auto content = row.contents.begin() + 1;
    while (part.versions.size() < array.versions.size())
        part.versions.append(contentOfItem(*content++));
    for (const MergeFork& fork : array.forks)
        part.forks.append({.content = contentOfItem(*content++), .readers = fork.readers});
    if (row.hasRivals) {
        QByteArrayList rivals;
        for (const PartContent& change : part.changes()) {
            if (change)
                rivals.append(*change);
        }
        part.combined = rivals.join(',');
    }
    return part;
}

} // namespace

std::optional<ArrayItems> splitArray(const MergePart& array, const std::optional<QByteArray>& field)
{
    using enum ItemAlignment::Keys;
    std::vector<ItemSequence> sequences = sequencesOf(array);
    const size_t tuple = lengthOfTuple(array, sequences);
    const auto isEmpty = [](const ItemSequence& sequence) { return sequence.items.empty(); };
    if (tuple > 0 && (tuple <= longestWholeTuple || std::ranges::any_of(sequences, isEmpty)))
        return std::nullopt;
    ItemMatching matching{.path = array.path, .candidates = identifyingFields(sequences)};
    const bool isChosen = field && (field->isEmpty() || matching.candidates.contains(*field));
    matching.field = isChosen ? *field : likelyIdentifier(matching.candidates);
    const bool areUnique = assignKeys(sequences, matching.field);
    ItemAlignment::Keys keys = areUnique ? UniqueTexts : RepeatedTexts;
    if (tuple > 0)
        keys = Places;
    else if (!matching.field.isEmpty())
        keys = Ids;
    const std::optional<ItemTable> table =
        ItemTable::of(sequences, size_t(array.versions.size()), keys, isAncestorKnown(array));
    if (!table)
        return std::nullopt;
    QList<MergePart> parts;
    for (const ItemTable::Row& row : table->rows()) {
        parts.append(partOfRow(array, row, parts.size() + 1));
        const MergePart& item = parts.last();
        matching.samples.append(item.before ? *item.before : item.changes().value(0).value_or(QByteArray()));
    }
    matching.items = parts.size();
    matching.reorderedBy = table->reorderedBy();
    return ArrayItems{parts, matching};
}

bool hasPlainMembers(const MergePart& array)
{
    const std::vector<ItemSequence> sequences = sequencesOf(array);
    return !hasItem(sequences, isJsonContainer) &&
           (lengthOfTuple(array, sequences) == 0 ||
            (sequences.front().items.empty() && mayBeIds(array, sequences)));
}

PartContent unitedMembers(const MergePart& array)
{
    if (hasDisputedElement(array))
        return std::nullopt;
    const JsonMembers before = membersIf('[', array.before);
    QHash<QByteArray, qsizetype> keptBy; // the ancestor's elements
    for (const JsonMember& element : before)
        keptBy.insert(bytesOfText(element.value), 0);
    const QList<PartContent> changes = array.changes();
    QSet<QByteArray> listed;
    QByteArrayList elements;
    for (const PartContent& change : changes) {
        if (!change || !change->startsWith('[') || keptBy.size() < std::ssize(before))
            return std::nullopt;
        QSet<QByteArray> own;
        for (const JsonMember& member : membersIf('[', change)) {
            const QByteArray element = bytesOfText(member.value);
            if (own.contains(element))
                return std::nullopt;
            own.insert(element);
            if (keptBy.contains(element))
                ++keptBy[element];
            if (!listed.contains(element))
                elements.append(element);
        }
        listed += own;
    }
    elements.removeIf(
        [&](const QByteArray& element) { return keptBy.value(element, changes.size()) < changes.size(); });
    return '[' + elements.join(',') + ']';
}

} // namespace ringmaster
