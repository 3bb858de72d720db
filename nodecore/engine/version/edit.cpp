// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/edit.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>

namespace ringmaster {

namespace {

bool hasExpiredSince(std::optional<WallTime> contextExpiry, const SiblingSet& siblings)
{
    if (siblings.lastRenewal() != 0)
        return siblings.hidesValue() && contextExpiry != alreadyExpired;
    const std::optional<WallTime> now = siblings.shownAt();
    return contextExpiry && now && *contextExpiry <= *now;
}

} // namespace

bool isPresent(const SiblingSet& siblings)
{
    if (siblings.versionCount() < 2)
        return siblings.hasValue();
    if (const std::optional<crdt::Type> type = crdt::soleTypeOf(siblings))
        return std::ranges::none_of(siblings.allSiblings(), &Sibling::tombstone) ||
               crdt::joinedState(siblings).itemCount(*type) > 0;
    SiblingSet last = siblings;
    last.hideOverwritten();
    return last.hasValue();
}

bool isMet(Precondition precondition, const SiblingSet& siblings, const VersionVector& context,
           std::optional<WallTime> contextExpiry)
{
    switch (precondition) {
    case Precondition::None:
        return true;
    case Precondition::Absent:
        return !isPresent(siblings);
    case Precondition::Present:
        return isPresent(siblings);
    case Precondition::Unchanged:
        break;
    }
    if (siblings.isEmpty())
        return context.isEmpty(); // otherwise what was read has been deleted and reaped
    if (hasExpiredSince(contextExpiry, siblings))
        return false;
    const std::vector<Sibling> all = siblings.allSiblings();
    return std::all_of(all.begin(), all.end(),
                       [&](const Sibling& sibling) { return context.covers(sibling.dot); });
}

bool isStillMet(Precondition precondition, const SiblingSet& siblings, const VersionVector& context)
{
    if (precondition != Precondition::Absent)
        return isMet(precondition, siblings, context);
    const bool isAbsent = !isPresent(siblings);
    return std::ranges::all_of(siblings.effectiveSiblings(), [&](const Sibling& sibling) {
        const bool mayBeHidden = expiryOf(sibling) || stampIn(sibling.metadata) != 0 || isAbsent;
        return sibling.tombstone || (mayBeHidden && context.covers(sibling.dot));
    });
}

void followRenewal(Edit& edit, const SiblingSet& siblings, WallTime now)
{
    if (!edit.keepsExpiry || siblings.lastRenewal() == 0)
        return;
    SiblingSet last = siblings;
    last.hideOverwritten();
    for (const Sibling& version : last.siblings()) {
        if (version.renewal.stamp != 0 && edit.context.covers(version.dot) &&
            expiryOf(version) != edit.endsAt) {
            edit.metadata =
                withContentType(withTtl({}, timeLeft(version, now)), contentTypeIn(edit.metadata));
            edit.endsAt = expiryOf(version);
            return;
        }
    }
}

void coverTombstones(Edit& edit, const SiblingSet& siblings)
{
    if (!edit.content || !edit.context.isEmpty() || !edit.replaces.empty() || siblings.hasStates())
        return;
    const std::vector<Sibling> all = siblings.allSiblings();
    // A delete that has won over an earlier overwrite goes on hiding that value.
    const auto hidesValue = [&all](const Sibling& tombstone) {
        return std::ranges::any_of(all, [last = stampIn(tombstone.metadata)](const Sibling& other) {
            const Stamp stamp = stampIn(other.metadata);
            return !other.tombstone && stamp != 0 && stamp <= last;
        });
    };
    std::optional<ActorId> blocked; // a context that covers a dot covers the actor's older values too
    for (auto version = all.rbegin(); version != all.rend(); ++version) {
        if (!version->tombstone || hidesValue(*version))
            blocked = version->dot.actor;
        else if (version->dot.actor != blocked)
            edit.context.raise(version->dot.actor, version->dot.counter, version->written);
    }
}

Error overtakenWrite()
{
    return {ErrorCode::Unavailable,
            QStringLiteral(
                "The write was delayed, and would change a later one. Nothing was written; try again.")};
}

Result<void> stamp(Edit& edit, const SiblingSet& siblings, HybridClock& clock)
{
    Stamp own = 0;
    if (!edit.content && !edit.replacesAll) {
        for (const Sibling& version : siblings.allSiblings())
            own = std::max(own, edit.context.covers(version.dot) ? stampIn(version.metadata) : 0);
    } else if (edit.replacesAll && !edit.isUpdate) {
        const Stamp seen = siblings.lastOverwrite();
        if (clock.isOvertaken(edit.began, seen))
            return std::unexpected(overtakenWrite());
        own = clock.stampFor(edit.began, seen);
    }
    if (own != 0)
        edit.metadata = withStamp(edit.metadata, own);
    return {};
}

Dot apply(Edit edit, SiblingSet& siblings, const Key& key, ActorId actor, WallTime now, quint64 counterFloor)
{
    VersionVector seen = edit.context;
    if (!edit.replaces.empty()) {
        const std::vector<Sibling> before = siblings.allSiblings();
        const auto isReplaced = [&](const Sibling& sibling) {
            return std::find(edit.replaces.begin(), edit.replaces.end(), sibling.dot) != edit.replaces.end();
        };
        for (const Sibling& sibling : before) {
            if (isReplaced(sibling))
                seen.raise(sibling.dot.actor, sibling.dot.counter);
        }
        for (const Sibling& sibling : before) {
            if (isReplaced(sibling) || edit.context.covers(sibling.dot) || !seen.covers(sibling.dot))
                continue;
            const Dot copy =
                siblings.write(key, {}, sibling.tombstone ? SiblingSet::Content() : sibling.value, actor,
                               sibling.written, counterFloor, sibling.metadata);
            siblings.renew(copy, sibling.renewal);
        }
    }
    return siblings.write(key, seen, std::move(edit.content), actor, now, counterFloor,
                          std::move(edit.metadata));
}

} // namespace ringmaster
