// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/restore/restore_plan.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/notes.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>

namespace ringmaster {

namespace {

using Versions = std::vector<Sibling>;
using RestoreStep = std::variant<Edit, RestoreOutcome>;

// Both kinds of receipts are stored in the histories of keys, so their actors must never change.

// A history that covers this dot says that a restore has copied `original`, or a later dot of its actor.
Dot receiptOf(Dot original)
{
    ByteWriter name;
    name.raw("restored");
    name.u64(original.actor.value);
    return {ActorId{checksumOf(name.result())}, original.counter};
}

// A key that has states, or gets one, keeps a receipt only as a note.
void addReceipt(Edit& edit, Dot receipt, const SiblingSet& live)
{
    const bool isNote = live.hasStates() || crdt::typeOfContent(contentTypeIn(edit.metadata));
    edit.context.raise(isNote ? crdt::noteActor(receipt.actor.value) : receipt.actor, receipt.counter);
}

quint64 receiptsIn(const VersionVector& history, ActorId receipts)
{
    return std::max(history.counterOf(receipts), history.counterOf(crdt::noteActor(receipts.value)));
}

// The counter of this actor counts the writes that undelete these versions.
ActorId undeleteCounterOf(const Versions& saved)
{
    ByteWriter name;
    name.raw("undeleted");
    for (const Sibling& version : saved)
        name.u64(version.checksum);
    return ActorId{checksumOf(name.result())};
}

// A copy gets only the rest of the TTL at the time of `saved`, and the content type.
QByteArray metadataOfCopy(const Sibling& version, const SiblingSet& saved)
{
    return withContentType(withTtl({}, timeLeft(version, saved)), contentTypeIn(version.metadata));
}

// Copies are no overwrites, so a copy of an earlier overwrite would be in conflict with that of the last.
SiblingSet withoutOverwritten(SiblingSet set)
{
    set.hideOverwritten();
    return set;
}

bool showsValue(const SiblingSet& set)
{
    return withoutOverwritten(set).hasValue();
}

// Oldest first. The versions of one actor ascend by counter even if its clock has jumped back, because a
// receipt covers all smaller counters.
Versions inWritingOrder(const SiblingSet& saved)
{
    Versions versions = withoutOverwritten(saved).siblings();
    for (Sibling& version : versions)
        version.metadata = metadataOfCopy(version, saved);
    std::reverse(versions.begin(), versions.end());
    for (size_t i = 1; i < versions.size(); ++i) {
        if (versions[i].dot.actor == versions[i - 1].dot.actor)
            versions[i].written = std::max(versions[i].written, versions[i - 1].written);
    }
    std::ranges::stable_sort(versions, {}, &Sibling::written);
    return versions;
}

// Returns the live siblings. As in inWritingOrder(), each TTL is the rest at the time of `saved`.
Versions presentIn(const SiblingSet& live, const SiblingSet& saved, const RestoredCopies& copies)
{
    Versions versions = withoutOverwritten(live).siblings();
    for (Sibling& version : versions) {
        if (const auto copy = copies.find(version.dot); copy != copies.end()) {
            version.written = copy->second.from;
            version.metadata = copy->second.metadata;
            version.renewal = {};
        }
        version.metadata = metadataOfCopy(version, saved);
    }
    return versions;
}

// Clocks differ, and an older coordinator prolongs a copy by the time that its write takes.
constexpr Ttl sameExpiryWithin = std::chrono::seconds(1);

// Returns the versions of `all` for which `others` has no version with the same content and type, and a TTL
// that differs by at most `tolerance`. Each of the others stands for one version only: the nearest in TTL.
Versions unmatched(Versions all, const Versions& others, Ttl tolerance = sameExpiryWithin)
{
    for (const Sibling& other : others) {
        const auto distance = [&other, otherTtl = ttlIn(other.metadata)](const Sibling& version) {
            const Ttl ttl = ttlIn(version.metadata);
            const bool isSame = version.tombstone == other.tombstone && version.value == other.value &&
                                contentTypeIn(version.metadata) == contentTypeIn(other.metadata) &&
                                (ttl == noTtl) == (otherTtl == noTtl);
            return isSame ? std::chrono::abs(ttl - otherTtl) : Ttl::max();
        };
        const auto nearest = std::ranges::min_element(all, {}, distance);
        if (nearest != all.end() && distance(*nearest) <= tolerance)
            all.erase(nearest);
    }
    return all;
}

// A write that adds a copy of the version, and replaces no sibling.
Edit copyOf(const Sibling& version, const SiblingSet& live)
{
    Edit edit{.content = version.tombstone ? SiblingSet::Content() : version.value,
              .metadata = version.metadata};
    addReceipt(edit, receiptOf(version.dot), live);
    if (live.isEmpty())
        edit.precondition = Precondition::Absent;
    return edit;
}

// The same, but it replaces all siblings.
Edit replacementBy(const Sibling& version, const SiblingSet& live)
{
    Edit edit = copyOf(version, live);
    if (!live.isEmpty()) {
        edit.context.merge(live.context());
        edit.precondition = Precondition::Unchanged;
    }
    return edit;
}

RestoreStep planReplacement(const Versions& saved, const Versions& present, const SiblingSet& live)
{
    if (!unmatched(present, saved).empty())
        return replacementBy(saved.front(), live);
    const Versions missing = unmatched(saved, present);
    if (missing.empty())
        return RestoreOutcome::Unchanged;
    return copyOf(missing.front(), live);
}

// Some of the saved values may be what an interrupted run has left, or what a client has chosen. The history
// does not tell, because it may cover all of them. A counter does: a complete run leaves it at a multiple of
// the number of versions.
std::optional<Edit> planUndeletion(const Versions& saved, const Versions& present, const SiblingSet& live)
{
    const ActorId counter = undeleteCounterOf(saved);
    const quint64 written = receiptsIn(live.context(), counter);
    const size_t left = (saved.size() - written % saved.size()) % saved.size(); // of the last run
    // An interrupted run must resume even if a wrong clock has shifted the expiry of its copies.
    const Versions missing = unmatched(saved, present, maxTtl);
    const bool isResumed = left > 0 && missing.size() == left;
    if (!isResumed && showsValue(live))
        return std::nullopt;
    Edit edit = isResumed ? copyOf(missing.front(), live) : replacementBy(saved.front(), live);
    if (saved.size() > 1)
        addReceipt(edit, {counter, written + (isResumed ? 0 : left) + 1}, live);
    return edit;
}

// Concurrent removals can leave a set or a map without items. To write it is to delete the key.
bool isEmptied(const Sibling& version)
{
    const std::optional<crdt::Type> type = crdt::typeOfContent(contentTypeIn(version.metadata));
    return traitsOf(type).hasItems() && version.value == crdt::toJson(crdt::Value{*type});
}

// A value that the backup knows and the key still has proves that the key was not reaped since the backup.
bool wasNotReaped(const SiblingSet& saved, const SiblingSet& live)
{
    return std::ranges::any_of(live.siblings(), [known = saved.context()](const Sibling& version) {
        return !version.tombstone && known.covers(version.dot);
    });
}

} // namespace

RestoreStep planRestore(const SiblingSet& saved, const SiblingSet& live, RestoreRules rules,
                        const RestoredCopies& copies)
{
    // All saved values have expired. Only one clock says so, and a clock must not delete a later value.
    if (!showsValue(saved))
        return showsValue(live) ? RestoreOutcome::Newer : RestoreOutcome::Unchanged;
    Versions versions = inWritingOrder(saved);
    if (live.hasStates()) // each write to such a key replaces its tombstones
        std::erase_if(versions, [](const Sibling& version) { return version.tombstone; });
    if (!showsValue(live) && std::ranges::all_of(versions, isEmptied))
        return RestoreOutcome::Unchanged;
    const Versions present = presentIn(live, saved, copies);
    if (rules.mode == RestoreMode::Replace)
        return planReplacement(versions, present, live);
    if (rules.mode == RestoreMode::Undelete) {
        if (std::optional<Edit> edit = planUndeletion(versions, present, live))
            return std::move(*edit);
    }
    const Versions missing = unmatched(versions, present);
    if (missing.empty())
        return RestoreOutcome::Unchanged;
    const auto unseen = std::ranges::find_if(missing, [seen = live.context()](const Sibling& version) {
        return !seen.covers(version.dot) &&
               receiptsIn(seen, receiptOf(version.dot).actor) < version.dot.counter;
    });
    if (unseen != missing.end() && (rules.isForeign || wasNotReaped(saved, live)))
        return copyOf(*unseen, live);
    return showsValue(live) ? RestoreOutcome::Newer : RestoreOutcome::Deleted;
}

std::optional<Error> refusalOfRestore(const Edit& edit, const SiblingSet& saved, const SiblingSet& live)
{
    const std::optional<crdt::Type> type = crdt::typeOfContent(contentTypeIn(edit.metadata));
    if (!type || edit.precondition == Precondition::Unchanged || !crdt::showsJoined(live))
        return std::nullopt;
    const Versions versions = inWritingOrder(saved);
    for (const Sibling& present : live.siblings()) {
        const std::optional<crdt::Type> kept = crdt::typeOfContent(contentTypeIn(present.metadata));
        const bool isSaved = unmatched(versions, {present}, maxTtl).size() < versions.size();
        if (kept && kept != type && isSaved)
            return Error{
                ErrorCode::Conflict,
                QStringLiteral("The backup has a %1 and a %2 in conflict under this key. Only the %1 is "
                               "restored, because a write cannot give a key a second type.")
                    .arg(crdt::nameOf(*kept), crdt::nameOf(*type))};
    }
    return Error{ErrorCode::Conflict,
                 QStringLiteral("The saved %1 is not restored, because the key has another counter, set or "
                                "map here. --replace gives up that one.")
                     .arg(crdt::nameOf(*type))};
}

bool fitsStrictKey(const SiblingSet& saved)
{
    return std::ranges::count(withoutOverwritten(saved).siblings(), false, &Sibling::tombstone) <= 1;
}

RestoreStep planStrictRestore(const SiblingSet& saved, const SiblingSet& live, RestoreRules rules)
{
    if (!showsValue(saved))
        return planRestore(saved, live, rules);
    Versions missing = unmatched(inWritingOrder(saved), presentIn(live, saved, {}));
    std::erase_if(missing, [](const Sibling& version) { return version.tombstone; });
    if (missing.empty())
        return RestoreOutcome::Unchanged;
    if (showsValue(live) && rules.mode != RestoreMode::Replace)
        return RestoreOutcome::Newer;
    if (rules.mode == RestoreMode::Merge && !rules.isForeign)
        return RestoreOutcome::Deleted;
    return Edit{
        .content = missing.front().value, .context = live.context(), .metadata = missing.front().metadata};
}

} // namespace ringmaster
