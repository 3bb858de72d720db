// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/overlap.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/expiry.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <vector>

namespace ringmaster::crdt {

namespace {

auto entriesAt(const State& state, Type type, std::string_view name)
{
    const std::span<const Entry> all = state.entries();
    return std::span(std::ranges::lower_bound(all, std::tuple(type, name), {}, &Entry::place),
                     std::ranges::upper_bound(all, std::tuple(type, name), {}, &Entry::place));
}

bool shareAnOrigin(const SiblingSet& one, const SiblingSet& other)
{
    const std::vector<Sibling> others = other.allSiblings();
    return std::ranges::any_of(one.allSiblings(), [&others](const Sibling& version) {
        const std::optional<Label> label = labelIn(version.metadata);
        return label && std::ranges::any_of(
                            others, [label](const Sibling& each) { return labelIn(each.metadata) == label; });
    });
}

// True if `later` certainly has a dot of `earlier`. A greater counter proves nothing, because an actor
// continues above its old counters after the key was reaped.
bool remembers(const State& later, const State& earlier)
{
    const auto isEarlier = [&](const VersionVector::Entry& last) {
        return earlier.seen().covers({last.actor, last.counter});
    };
    const auto isEarlierEntry = [&](const Entry& entry) { return earlier.seen().covers(entry.dot); };
    return std::ranges::any_of(later.seen().entries(), isEarlier) ||
           std::ranges::any_of(later.entries(), isEarlierEntry);
}

Sum sumAt(const State& state, const Entry& entry)
{
    return sumOf(entriesAt(state, entry.type, entry.name)).value_or(0);
}

// A copy that remembers a part of the original, as after a restore, lacks only the later increments. True if
// a number that was written whole has already moved in their direction. A reset moves the other way.
bool anticipatesIncrements(const State& copy, const State& original)
{
    State joined = copy;
    joined.join(original);
    return std::ranges::any_of(copy.entries(), [&](const Entry& entry) {
        if (entry.kind != Entry::Kind::Number || original.seen().covers(entry.dot))
            return false;
        const Sum unseen = sumAt(joined, entry) - sumAt(copy, entry);
        const Sum remembered = sumAt(original, entry) - unseen;
        const qint64 moved = clamped(sumOf({&entry, 1}).value_or(0) - remembered);
        return unseen != 0 && moved != 0 && (moved > 0) == (clamped(unseen) > 0);
    });
}

// True if a join would add subtotals of `original` to a number that may contain them.
bool mayBeCopyOf(const State& copy, const State& original)
{
    if (remembers(copy, original))
        return anticipatesIncrements(copy, original);
    const auto meetsNumber = [&](const Entry& entry) {
        return entry.kind == Entry::Kind::Subtotal && entry.isLive() && !copy.seen().covers(entry.dot) &&
               std::ranges::count(entriesAt(copy, entry.type, entry.name), Entry::Kind::Number,
                                  &Entry::kind) > 0;
    };
    return std::ranges::any_of(original.entries(), meetsNumber);
}

// True if the state has each item, not counting its own increments.
bool beganWith(const State& state, const Value& value)
{
    return std::ranges::all_of(value.items, [&](const Item& item) {
        std::vector<Entry> written;
        std::ranges::remove_copy(entriesAt(state, value.type, viewOf(item.name)), std::back_inserter(written),
                                 Entry::Kind::Subtotal, &Entry::kind);
        return itemOf(written) == item;
    });
}

// True if `other` has added to a folded subtotal, or may have removed only a part of a folded sum.
bool disturbsFoldOf(const State& other, const State& state)
{
    const Folding& folding = state.folding();
    const auto hasGrown = [&](const Entry& entry) {
        return entry.kind == Entry::Kind::Subtotal && folding.folded.covers(entry.dot) &&
               !state.seen().covers({entry.dot.actor, entry.subtotal().added.upTo});
    };
    const auto isKnown = [&](const VersionVector::Entry& last) {
        return other.seen().counterOf(last.actor) > 0;
    };
    const bool knowsAll = other.seen().descends(folding.folded) && other.seen().descends(folding.absorbed);
    const bool knowsPart = !knowsAll && std::ranges::any_of(folding.folded.entries(), isKnown);
    return (knowsPart && !folding.absorbed.isEmpty()) || std::ranges::any_of(other.entries(), hasGrown);
}

// True if the state knows writes of the folder only from a restore, and not as versions of this cluster.
bool isRestoredFrom(const State& ours, const SiblingSet& live, const State& theirs)
{
    return std::ranges::any_of(ours.seen().entries(), [&](const VersionVector::Entry& last) {
        return theirs.seen().counterOf(last.actor) > 0 && live.context().counterOf(last.actor) < last.counter;
    });
}

// A join would choose between two values of a field by their bytes.
bool disagreeOnField(const State& ours, const State& theirs)
{
    return std::ranges::any_of(theirs.entries(), [&](const Entry& entry) {
        const auto isRival = [&](const Entry& own) {
            return own.kind != Entry::Kind::Subtotal && !theirs.seen().covers(own.dot) &&
                   own.payload != entry.payload;
        };
        return entry.kind != Entry::Kind::Subtotal && !ours.seen().covers(entry.dot) &&
               std::ranges::any_of(entriesAt(ours, entry.type, entry.name), isRival);
    });
}

// A restore writes each item anew, so a join keeps the items that the folder has removed since.
bool lacksRestoredItem(const State& theirs, const State& ours, const SiblingSet& live)
{
    const std::vector<Sibling> versions = live.allSiblings();
    return std::ranges::any_of(ours.entries(), [&](const Entry& entry) {
        const auto isOfCreation = [&entry](const Sibling& version) {
            return labelIn(version.metadata) == Label{entry.type, originOf(entry.dot)};
        };
        return std::ranges::none_of(entriesAt(theirs, entry.type, entry.name), &Entry::isLive) &&
               entry.kind != Entry::Kind::Subtotal && std::ranges::any_of(versions, isOfCreation);
    });
}

// Values of two origins expire one by one, which would leave a part of the join.
bool endTogether(const SiblingSet& saved, const SiblingSet& live)
{
    constexpr qint64 toleranceMs = 2000; // a restore counts the time left anew
    if (!saved.hasValue() || !live.hasValue())
        return saved.hasValue() == live.hasValue();
    const std::optional<WallTime> theirs = expiryOf(saved.siblings().front());
    const std::optional<WallTime> ours = expiryOf(live.siblings().front());
    return theirs && ours ? std::abs(theirs->msSinceEpoch - ours->msSinceEpoch) <= toleranceMs
                          : theirs == ours;
}

// A delete or a plain value leaves no dot in a state.
bool holdsOnlyStates(const SiblingSet& set)
{
    return std::ranges::all_of(set.allSiblings(),
                               [](const Sibling& version) { return labelIn(version.metadata).has_value(); });
}

} // namespace

Overlap overlapOf(const SiblingSet& saved, const SiblingSet& live)
{
    if (live.context().descends(saved.context()) || saved.context().descends(live.context()))
        return Overlap::Known;
    const State theirs = joinedState(saved);
    const State ours = joinedState(live);
    // After a restore in another cluster only the states know each other. Beside a later write, the saved
    // version would bring back its expiry, or an emptied value after a delete.
    if (holdsOnlyStates(saved) && !theirs.isNew() && ours.seen().descends(theirs.seen()))
        return Overlap::Copied;
    if (!shareAnOrigin(saved, live)) {
        if (isRestoredFrom(ours, live, theirs) &&
            (lacksRestoredItem(theirs, ours, live) || !endTogether(saved, live)))
            return Overlap::Diverged;
        if (mayBeCopyOf(ours, theirs)) {
            const std::optional<Type> type = soleTypeOf(saved);
            return type && beganWith(ours, theirs.value(*type)) ? Overlap::Copied : Overlap::MaybeCopied;
        }
        if (mayBeCopyOf(theirs, ours))
            return Overlap::MaybeCopied;
        if (disagreeOnField(ours, theirs))
            return Overlap::Diverged;
    }
    return disturbsFoldOf(theirs, ours) || disturbsFoldOf(ours, theirs) ? Overlap::Folded : Overlap::Known;
}

} // namespace ringmaster::crdt
