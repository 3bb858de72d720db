// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/edit.h"

#include "nodecore/engine/version/expiry.h"

#include <algorithm>

namespace ringmaster {

bool isMet(Precondition precondition, const SiblingSet& siblings, const VersionVector& context,
           std::optional<WallTime> contextExpiry)
{
    switch (precondition) {
    case Precondition::None:
        return true;
    case Precondition::Absent:
        return !siblings.hasValue();
    case Precondition::Present:
        return siblings.hasValue();
    case Precondition::Unchanged:
        break;
    }
    if (siblings.isEmpty())
        return context.isEmpty(); // otherwise what was read has been deleted and reaped
    if (contextExpiry && siblings.shownAt() && *contextExpiry <= *siblings.shownAt())
        return false;
    const std::vector<Sibling> all = siblings.allSiblings();
    return std::all_of(all.begin(), all.end(),
                       [&](const Sibling& sibling) { return context.covers(sibling.dot); });
}

bool isStillMet(Precondition precondition, const SiblingSet& siblings, const VersionVector& context)
{
    if (precondition != Precondition::Absent)
        return isMet(precondition, siblings, context);
    return std::ranges::all_of(siblings.effectiveSiblings(), [&](const Sibling& sibling) {
        return sibling.tombstone || (expiryOf(sibling) && context.covers(sibling.dot));
    });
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
            siblings.write(key, {}, sibling.tombstone ? SiblingSet::Content() : sibling.value, actor,
                           sibling.written, counterFloor, sibling.metadata);
        }
    }
    return siblings.write(key, seen, std::move(edit.content), actor, now, counterFloor,
                          std::move(edit.metadata));
}

} // namespace ringmaster
