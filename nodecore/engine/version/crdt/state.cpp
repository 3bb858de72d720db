// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/state.h"

#include "nodecore/base/mutant.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ringmaster::crdt {

using namespace Qt::StringLiterals;

namespace {

template <class Wanted, class Projection>
std::span<const Entry> entriesWith(std::span<const Entry> entries, const Wanted& wanted, Projection of)
{
    return {std::ranges::lower_bound(entries, wanted, {}, of),
            std::ranges::upper_bound(entries, wanted, {}, of)};
}

void replaceEntries(std::vector<Entry>& entries, ptrdiff_t first, ptrdiff_t end,
                    std::span<const Entry> others)
{
    const ptrdiff_t common = std::min(end - first, std::ssize(others));
    const auto rest = std::copy_n(others.begin(), common, entries.begin() + first);
    entries.insert(entries.erase(rest, entries.begin() + end), others.begin() + common, others.end());
}

// Only its own actor can end a subtotal: any other has to expect further increments.
void dropEndedSubtotals(std::vector<Entry>& entries, ActorId actor)
{
    std::erase_if(entries,
                  [actor](const Entry& entry) { return entry.dot.actor == actor && !entry.isLive(); });
}

} // namespace

std::span<const Entry> State::entriesOf(Type type) const
{
    return entriesWith(m_entries, type, &Entry::type);
}

std::string_view State::keep(QByteArray bytes)
{
    return bytes.isEmpty() ? std::string_view() : viewOf(m_bytes.emplace_back(std::move(bytes)));
}

bool State::isSealed(const Entry& entry) const
{
    return entry.kind == Entry::Kind::Subtotal && m_folding.sealed.covers(entry.dot);
}

Entry State::joined(Entry mine, const Entry& theirs)
{
    if (mine.payload == theirs.payload || isMutant(Mutant::JoinKeepsOwnSubtotal))
        return mine;
    mine.payload = mine.kind == Entry::Kind::Subtotal
                       ? keep(mine.subtotal().joined(theirs.subtotal()).encoded())
                       : std::max(mine.payload, theirs.payload);
    return mine;
}

void State::join(State other)
{
    if (isNew()) {
        *this = std::move(other);
        return;
    }
    Entries both;
    both.reserve(std::max(m_entries.size(), other.m_entries.size()));
    const auto keepIfUnseen = [&both](const Entry& entry, const VersionVector& seen) {
        if (!seen.covers(entry.dot) || isMutant(Mutant::JoinForgetsRemovals))
            both.push_back(entry);
    };
    auto mine = m_entries.begin();
    for (const Entry& theirs : other.m_entries) {
        for (; mine != m_entries.end() && mine->identity() < theirs.identity(); ++mine)
            keepIfUnseen(*mine, other.m_seen);
        if (mine != m_entries.end() && mine->identity() == theirs.identity())
            both.push_back(joined(*mine++, theirs));
        else
            keepIfUnseen(theirs, m_seen);
    }
    for (; mine != m_entries.end(); ++mine)
        keepIfUnseen(*mine, other.m_seen);
    m_entries = std::move(both);
    m_seen.merge(other.m_seen);
    m_folding.sealed.merge(other.m_folding.sealed);
    m_folding.folded.merge(other.m_folding.folded);
    m_folding.absorbed.merge(other.m_folding.absorbed);
    std::ranges::move(other.m_bytes, std::back_inserter(m_bytes));
}

bool State::removeFrom(Entries& entries, const VersionVector& seen)
{
    std::erase_if(entries, [&seen](const Entry& entry) {
        return entry.kind != Entry::Kind::Subtotal && seen.covers(entry.dot);
    });
    bool isExact = true;
    for (Entry& entry : entries) {
        if (!seen.covers(entry.dot) || !entry.isLive())
            continue;
        const auto [added, removed, absorbed] = entry.subtotal();
        const quint64 upTo = std::min(seen.counterOf(entry.dot.actor), m_seen.counterOf(entry.dot.actor));
        if (added.upTo <= upTo)
            entry.payload = keep(Subtotal{added, {upTo, added.sum}}.encoded());
        else if (removed.upTo < upTo)
            isExact = false;
    }
    return isExact;
}

bool State::remove(const VersionVector& seen)
{
    const bool hasSeenAbsorbed = seen.descends(m_folding.absorbed);
    const auto isSealedAndUnseen = [&](const Entry& entry) {
        return isSealed(entry) && entry.isLive() &&
               !(hasSeenAbsorbed && seen.covers({entry.dot.actor, entry.subtotal().added.upTo}));
    };
    return std::ranges::none_of(m_entries, isSealedAndUnseen) && removeFrom(m_entries, seen);
}

void State::clear()
{
    m_passed = {};
    removeFrom(m_entries, m_seen);
}

State State::asOriginal() const
{
    State original = *this;
    original.m_layout = Layout::Ages; // which the nodes of any cluster can read
    original.clear();
    original.m_folding = {};
    for (Entry& entry : original.m_entries) {
        if (const Subtotal subtotal = entry.subtotal(); subtotal.absorbed.upTo > 0)
            entry.payload = original.keep(Subtotal{subtotal.added, subtotal.removed}.encoded());
    }
    return original;
}

qsizetype State::foldableBytes(ActorId except) const
{
    constexpr qsizetype headBytes = 4;
    qsizetype bytes = 0;
    const Entry* kept = nullptr;
    for (const Entry& entry : m_entries) {
        if (entry.kind != Entry::Kind::Subtotal || entry.dot.actor == except)
            continue;
        if ((kept != nullptr && kept->place() == entry.place()) || !entry.isLive())
            bytes += headBytes + std::ssize(entry.name) + std::ssize(entry.payload);
        else
            kept = &entry;
    }
    return bytes;
}

void State::seal(ActorId except)
{
    for (const VersionVector::Entry& last : m_seen.entries()) {
        if (last.actor != except)
            m_folding.sealed.raise(last.actor, last.counter);
    }
}

// The first subtotal of an item absorbs the others, so concurrent folds make the same choice.
void State::fold()
{
    Entries next;
    std::optional<size_t> first; // in `next`
    for (const Entry& entry : m_entries) {
        if (!isSealed(entry)) {
            next.push_back(entry);
        } else if (entry.isLive() && first && next[*first].place() == entry.place()) {
            Subtotal sum = next[*first].subtotal();
            sum.absorb(entry.subtotal());
            next[*first].payload = keep(sum.encoded());
            m_folding.absorbed.raise(entry.dot.actor, entry.subtotal().added.upTo);
        } else if (entry.isLive()) {
            first = next.size();
            next.push_back(entry);
        }
    }
    m_entries = std::move(next);
    m_folding.folded = m_folding.sealed;
}

Result<void> State::increment(Entries& item, qint64 by, Entry fresh)
{
    const std::optional<Sum> before = sumOf(item);
    if (!before)
        return failure(ErrorCode::Conflict,
                       u"The field's value is not a whole number. Nothing was written."_s);
    // A join may have taken the sum beyond 64 bits. It can still be brought back.
    const Sum after = *before + static_cast<Sum>(by);
    if (static_cast<Sum>(clamped(after)) != after && (by < 0) == (clamped(after) < 0))
        return failure(ErrorCode::Conflict, u"The sum would overflow 64 bits. Nothing was written."_s);
    fresh.kind = Entry::Kind::Subtotal;
    const auto found = std::ranges::find_if(item, [&](const Entry& entry) {
        return entry.kind == fresh.kind && entry.dot.actor == fresh.dot.actor && entry.isLive() &&
               !isSealed(entry);
    });
    Entry& own = found != item.end() ? *found : item.emplace_back(fresh);
    Subtotal subtotal = own.subtotal();
    subtotal.added = {fresh.dot.counter, subtotal.added.sum + static_cast<Sum>(by)};
    own.payload = keep(subtotal.encoded());
    return {};
}

Result<void> State::change(Entries& item, const Change& change, Entry fresh)
{
    const auto& [name, bytes, number] = change.item;
    fresh.name = keep(name);
    if (change.verb == Change::Verb::Increment)
        return increment(item, number.value_or(0), fresh);
    std::erase_if(item, [&fresh](const Entry& entry) { return entry.dot.actor == fresh.dot.actor; });
    removeFrom(item, m_seen);
    if (change.verb == Change::Verb::Put) {
        fresh.kind = number ? Entry::Kind::Number : Entry::Kind::Bytes;
        fresh.payload = keep(number ? QByteArray::number(*number) : bytes);
        item.push_back(fresh);
    }
    return {};
}

// One pass over the entries, however many changes there are. Most updates change one name, and move only the
// entries behind it.
Result<void> State::apply(const Update& update, Dot dot)
{
    // The entries name their actors by their places in the vector.
    if (isPartial() && m_seen.counterOf(dot.actor) == 0) {
        std::optional<State> all = whole();
        if (!all)
            return failure(ErrorCode::Newer,
                           u"This program cannot read the key's value. Nothing was written."_s);
        *this = *std::move(all);
    }
    const auto nameIn = [](const Change& each) { return viewOf(each.item.name); };
    std::vector<Change> changes = update.changes;
    std::ranges::stable_sort(changes, {}, nameIn);
    Entries next; // replaces the entries from `first` up to `rest`
    Entries item;
    std::span<const Entry> rest = m_entries;
    ptrdiff_t first = 0;
    for (auto each = changes.cbegin(); each != changes.cend();) {
        const Entry fresh{.type = update.type, .name = nameIn(*each), .dot = dot, .payload = {}};
        const std::span<const Entry> old = entriesWith(rest, fresh.place(), &Entry::place);
        if (each == changes.cbegin())
            first = old.begin() - rest.begin();
        else
            next.insert(next.end(), rest.begin(), old.begin());
        item.assign(old.begin(), old.end());
        for (; each != changes.cend() && nameIn(*each) == fresh.name; ++each) {
            if (Result<void> changed = change(item, *each, fresh); !changed)
                return changed;
        }
        std::ranges::sort(item, {}, &Entry::identity);
        next.insert(next.end(), item.begin(), item.end());
        rest = {old.end(), rest.end()};
    }
    replaceEntries(m_entries, first, std::ssize(m_entries) - std::ssize(rest), next);
    dropEndedSubtotals(m_entries, dot.actor);
    m_seen.raise(dot.actor, dot.counter);
    return {};
}

std::vector<Type> State::types() const
{
    std::vector<Type> live;
    for (const Type type : {Type::Counter, Type::Set, Type::Map}) {
        if ((isPartial() && m_passed.type == type) || std::ranges::any_of(entriesOf(type), &Entry::isLive))
            live.push_back(type);
    }
    return live;
}

Value State::value(Type type) const
{
    Value value{type};
    value.items.reserve(m_entries.size());
    forEachName(type, [&value](std::span<const Entry> entries) {
        if (std::optional<Item> item = itemOf(entries))
            value.items.push_back(*std::move(item));
    });
    return value;
}

std::optional<Item> State::item(Type type, QByteArrayView name) const
{
    return itemOf(entriesWith(m_entries, std::tuple(type, viewOf(name)), &Entry::place));
}

size_t State::itemCount(Type type) const
{
    size_t count = 0;
    forEachName(type, [&count](std::span<const Entry> entries) {
        count += std::ranges::any_of(entries, &Entry::isLive) ? 1 : 0;
    });
    return count;
}

} // namespace ringmaster::crdt
