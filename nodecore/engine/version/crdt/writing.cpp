// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/writing.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/version/crdt/folding.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/crdt/notes.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/crdt/unknown_expiry.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

namespace ringmaster::crdt {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> unseenChanges(QStringView what)
{
    return failure(
        ErrorCode::Conflict,
        u"%1 Nothing was written. Read the key and send the context of that read, or replace whatever it holds with overwrite=true."_s
            .arg(what));
}

std::optional<WallTime> shownAtOf(const Edit& edit)
{
    return edit.priorRead ? edit.priorRead->shownAt() : std::nullopt;
}

// What an edit makes of the versions that a replica holds.
struct Base {
    State state;                    // the join of all, without what the edit removes
    VersionVector replaced;         // the context of the new version
    std::optional<Sibling> longest; // of the states that the edit does not remove
    std::vector<Dot> removedPlain;
    bool keepsPlainValue = false;
    bool knowsExpiry = false;
};

// Lets the new version replace all that the set holds, except the values that must stay beside it. So it
// never replaces a state that it has not joined.
void sortOut(Base& base, const Edit& edit, const std::vector<Sibling>& staying, const SiblingSet& set)
{
    const bool replacesStates = edit.isUpdate || base.state.types().empty();
    std::map<ActorId, quint64> oldestKept;
    for (const Sibling& version : staying) {
        const bool isState = labelIn(version.metadata).has_value();
        const bool isPlain = !isState && !version.tombstone;
        base.keepsPlainValue |= isPlain;
        if (isState && (!base.longest || outlives(version, *base.longest)))
            base.longest = version;
        if (isPlain || (isState && !replacesStates))
            oldestKept[version.dot.actor] = version.dot.counter;
    }
    for (const VersionVector::Entry& held : set.context().entries())
        base.replaced.raise(held.actor,
                            oldestKept.contains(held.actor) ? oldestKept[held.actor] - 1 : held.counter);
}

std::vector<Sibling> soundVersionsOf(const SiblingSet& set, const Key& key)
{
    std::vector<Sibling> all = set.allSiblings();
    if (set.hasDamagedVersion())
        std::erase_if(
            all, [&key](const Sibling& version) { return checksumOf(key, version) != version.checksum; });
    return all;
}

// seen: the edit removes the values that this covers. partFor: null, or the update for which a part of a sole
// state will do.
Result<Base> baseOf(const Edit& edit, const VersionVector& seen, const SiblingSet& set, const Key& key,
                    const Update* partFor)
{
    const bool hasSeenStates = markOf(seen) == Mark::Seen;
    const bool removesStates = hasSeenStates || hasExpiredMark(edit.metadata);
    const std::vector<Sibling> all = withInheritedExpiries(soundVersionsOf(set, key));
    Base base;
    base.knowsExpiry = !std::ranges::all_of(all, hasUnknownExpiry, &Sibling::metadata);
    std::vector<Sibling> staying;
    for (const Sibling& version : all) {
        const bool isState = labelIn(version.metadata).has_value();
        const bool goes = (seen.covers(version.dot) && (!isState || removesStates)) ||
                          std::ranges::count(edit.replaces, version.dot) > 0 ||
                          hasExpired(version, all, shownAtOf(edit));
        State state = partFor != nullptr && isState && all.size() == 1
                          ? State::decodeFor(version.value, *partFor).value_or(State())
                          : stateIn(version);
        if (isState && state.isNew() && !goes)
            return failure(ErrorCode::Newer,
                           u"This program cannot read the key's value. Nothing was written."_s);
        if (isState && goes)
            state.clear();
        base.state.join(std::move(state));
        if (!goes)
            staying.push_back(version);
        else if (!isState && !version.tombstone && seen.covers(version.dot))
            base.removedPlain.push_back(version.dot);
    }
    if (hasSeenStates && !base.state.remove(seen))
        return unseenChanges(u"A counter has changed since the key was read.");
    sortOut(base, edit, staying, set);
    return base;
}

Result<void> checkAgainst(const Base& base, const Update& update)
{
    if (update.scope != Update::Scope::Whole) {
        if (base.keepsPlainValue && base.state.types().empty())
            return std::unexpected(wrongType(std::nullopt, update.type));
        return {};
    }
    const auto replacesUnseen = [&](const Change& change) {
        const std::optional<Item> held = base.state.item(update.type, change.item.name);
        return held && held != change.item;
    };
    if (std::ranges::any_of(update.changes, replacesUnseen))
        return unseenChanges(u"The %1 has a value that this write has not seen."_s.arg(nameOf(update.type)));
    return {};
}

// Returns a time for the new version, and gives the edit the TTL that ends when the old version's does.
WallTime keepExpiry(Edit& edit, const Sibling& old, WallTime now)
{
    edit.metadata = withoutMetadataField(edit.metadata, metadata_tag::ttl);
    const std::optional<WallTime> end = expiryOf(old);
    if (!end)
        return now;
    const Ttl left = timeLeft(old, std::min(now, shownAtOf(edit).value_or(now)));
    edit.metadata = withTtl(edit.metadata, left);
    return WallTime{end->msSinceEpoch - left.count()};
}

void addRemains(Edit& edit, const QByteArray& state)
{
    if (!isMutant(Mutant::DeleteForgetsState))
        edit.metadata = withMetadataField(edit.metadata, metadata_tag::crdtRemains, state);
}

// Turns an edit with an update into the edit that stores the result.
Result<void> resolve(Edit& edit, const Update& update, Base& base, Written& written, Layout layout)
{
    if (Result<void> allowed = checkAgainst(base, update); !allowed)
        return allowed;
    Label label{update.type, originOf(written.dot)};
    if (base.longest && !base.state.types().empty()) {
        label.origin = labelIn(base.longest->metadata).value_or(label).origin;
        if (update.scope == Update::Scope::Items)
            written.at = keepExpiry(edit, *base.longest, written.at);
    }
    if (std::optional<State> original = State::decode(update.original))
        base.state.join(*std::move(original));
    base.state.setLayout(layout);
    Result<QByteArray> state = updated(base.state, update, written.dot);
    if (!state)
        return std::unexpected(state.error());
    if (base.state.types().empty()) {
        edit.content.reset();
        edit.metadata = withoutMetadataField(edit.metadata, metadata_tag::ttl);
        addRemains(edit, *state);
    } else {
        edit.content = *std::move(state);
        edit.metadata = withLabel(edit.metadata, label);
        if (edit.mayLackWrites && !base.knowsExpiry && update.scope == Update::Scope::Items)
            edit.metadata = withUnknownExpiry(edit.metadata);
    }
    edit.context = withMark(edit.context, Mark::Seen);
    return {};
}

// Refuses a delete or an assignment that would leave what its client expects to go.
Result<void> checkReach(const Edit& edit, const SiblingSet& set)
{
    const bool isBlindUpdate = edit.isUpdate && edit.replacesAll && edit.precondition == Precondition::None;
    if ((edit.content && !edit.isUpdate) || isBlindUpdate || !edit.replaces.empty() ||
        hasExpiredMark(edit.metadata))
        return {};
    if (markOf(edit.context) != Mark::Seen) {
        if (const std::optional<Type> type = edit.content ? std::nullopt : soleTypeOf(set))
            return unseenChanges(u"This delete has not seen the %1."_s.arg(nameOf(*type)));
        return {};
    }
    // Versions that all primaries lack may have been reaped, but they may also wait in hints.
    if (!withNotesOf(edit.context, set.context()).descends(edit.context))
        return unseenChanges(u"The context has versions that no reachable replica holds.");
    return {};
}

} // namespace

bool concerns(const Edit& edit, const SiblingSet& set)
{
    return edit.isUpdate || set.hasStates() || markOf(edit.context) != Mark::None;
}

void takeBack(SiblingSet& set, ActorId actor, const SiblingSet& other)
{
    if (!set.hasStates())
        return set.adoptEntry(actor, other);
    SiblingSet rest;
    for (const Sibling& version : set.allSiblings()) {
        if (version.dot.actor != actor)
            rest.adoptEntry(version.dot.actor, set);
    }
    if (!rest.isEmpty())
        rest.adoptEntry(markActor, set);
    rest.merge(other);
    if (set.isIncomplete())
        rest.markIncomplete();
    set = std::move(rest);
}

Result<QByteArray> updated(State& state, const Update& update, Dot dot)
{
    const std::vector<Type> held = state.types();
    if (held.size() > 1)
        return failure(
            ErrorCode::Conflict,
            u"The key holds a %1 and a %2, which were created concurrently. Nothing was written. Choose one with \"ringctl resolve\"."_s
                .arg(nameOf(held[0]), nameOf(held[1])));
    if (!held.empty() && held.front() != update.type)
        return std::unexpected(wrongType(held.front(), update.type));
    const State before = state;
    if (const Result<void> applied = state.apply(update, dot); !applied)
        return std::unexpected(applied.error());
    QByteArray encoded = state.encoded();
    if (const Result<void> fits = checkGrowth(before, state, encoded.size(), update); !fits)
        return std::unexpected(fits.error());
    return encoded;
}

Result<Written> write(Edit edit, SiblingSet& set, const Key& key, const ChooseMinter& choose, WallTime now,
                      Layout layout)
{
    const Result<Update> update =
        edit.isUpdate ? Update::decode(edit.content.value_or(QByteArray())) : Update();
    if (!update)
        return std::unexpected(update.error());
    const bool replaces = !edit.isUpdate || update->scope == Update::Scope::Whole;
    if (!replaces && set.hasDamagedVersion())
        return failure(
            ErrorCode::Damaged,
            u"No node has a sound copy of the key's value. Nothing was written. Delete or restore the key."_s);
    if (const Result<void> reaches = checkReach(edit, set); !reaches)
        return std::unexpected(reaches.error());
    const std::optional<FoldOrder> foldOrder = takeFoldOrder(edit);
    Result<Base> base = baseOf(edit, replaces ? edit.context : VersionVector(), set, key,
                               !replaces && layout == Layout::Counters ? &*update : nullptr);
    if (!base)
        return std::unexpected(base.error());
    edit.context = withNotesOf(edit.context, base->replaced);
    // A plain value may lie above a state of the same actor that stays. apply() gives that state a new dot.
    std::ranges::copy_if(base->removedPlain, std::back_inserter(edit.replaces),
                         [&edit](Dot dot) { return !edit.context.covers(dot); });
    const auto [actor, floor] = choose(edit.context);
    Written written{.dot = {}, .at = now};
    if (edit.isUpdate) {
        SiblingSet trial = set; // the state needs the dot before the version exists
        written.dot = apply({.content = {}, .context = edit.context, .replaces = edit.replaces}, trial, key,
                            actor, now, floor);
        if (foldOrder)
            carryOut(*foldOrder, base->state, written.dot.actor);
        if (const Result<void> resolved = resolve(edit, *update, *base, written, layout); !resolved)
            return std::unexpected(resolved.error());
    } else if (!base->state.isNew()) {
        base->state.setLayout(layout);
        addRemains(edit, base->state.encoded());
    }
    written.dot = apply(std::move(edit), set, key, actor, written.at, floor);
    return written;
}

} // namespace ringmaster::crdt
