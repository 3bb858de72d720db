// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/read_view.h"

#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>

namespace ringmaster {

namespace {

// siblings[first, last) belong to one actor, newest first.
struct Run {
    size_t first = 0;
    size_t last = 0;
};

Run runFrom(const std::vector<Sibling>& siblings, size_t first)
{
    size_t last = first;
    while (last < siblings.size() && siblings[last].dot.actor == siblings[first].dot.actor)
        ++last;
    return {first, last};
}

bool isWithin(const std::vector<Sibling>& siblings, const ReadLimits& limits)
{
    qsizetype bytes = 0;
    size_t actors = 0;
    for (size_t i = 0; i < siblings.size(); ++i) {
        bytes += siblings[i].value.size();
        actors += i == 0 || siblings[i].dot.actor != siblings[i - 1].dot.actor ? 1 : 0;
    }
    return siblings.size() <= 1 || (bytes <= limits.valueBytes && actors <= limits.actors);
}

// Returns the siblings that fit, actor by actor. The oldest siblings of an actor are added first, because an
// entry of a version vector covers all dots up to its counter.
ReadView partOf(const std::vector<Sibling>& siblings, const VersionVector& seen, const ReadLimits& limits)
{
    ReadView part;
    std::vector<ActorId> taken;
    qsizetype bytes = 0;
    for (size_t first = 0; first < siblings.size() && taken.size() < std::max<size_t>(1, limits.actors);) {
        const Run run = runFrom(siblings, first);
        size_t oldestLeft = run.last;
        while (oldestLeft > run.first) {
            const qsizetype more = siblings[oldestLeft - 1].value.size();
            const bool isFirst = part.siblings.empty() && oldestLeft == run.last;
            if (!isFirst && bytes + more > limits.valueBytes)
                break;
            bytes += more;
            --oldestLeft;
        }
        first = run.last;
        if (oldestLeft == run.last)
            continue;
        const Sibling& newest = siblings[oldestLeft];
        part.siblings.insert(part.siblings.end(), siblings.begin() + static_cast<ptrdiff_t>(oldestLeft),
                             siblings.begin() + static_cast<ptrdiff_t>(run.last));
        part.context.raise(newest.dot.actor, newest.dot.counter, newest.written);
        taken.push_back(newest.dot.actor);
    }
    part.left = siblings.size() - part.siblings.size();
    // Add the history of actors without siblings; it hides nothing.
    for (const VersionVector::Entry& entry : seen.entries()) {
        const bool hasSibling = std::any_of(siblings.begin(), siblings.end(), [&](const Sibling& sibling) {
            return sibling.dot.actor == entry.actor;
        });
        if (!hasSibling)
            part.context.raise(entry.actor, entry.counter, entry.minted);
    }
    part.context = part.context.trimmed(limits.contextEntries, taken);
    return part;
}

// For a context that covers only a part of the set.
VersionVector withoutStates(VersionVector context, const SiblingSet& set)
{
    if (!set.hasStates())
        return context;
    return crdt::withMark(context.trimmed(mostContextEntries - 1, {}), crdt::Mark::Unseen);
}

bool holdsOnly(const SiblingSet& set, Dot written)
{
    if (!set.hasStates())
        return set.siblingCount() <= 1;
    if (set.versionCount() != 1)
        return false;
    // A state has the items of other writers too, unless this write has created the value.
    const std::optional<crdt::Label> label = crdt::labelIn(set.allSiblings().front().metadata);
    return !label || label->origin == crdt::originOf(written);
}

} // namespace

ReadView readView(const SiblingSet& set, const ReadLimits& limits)
{
    std::vector<Sibling> siblings = set.siblings();
    VersionVector seen = set.context();
    if (!isWithin(siblings, limits)) {
        ReadView part = partOf(siblings, seen, limits);
        part.context = withoutStates(std::move(part.context), set);
        return part;
    }
    // A member of a set may have the dot of any actor.
    const size_t most = set.hasStates() ? mostContextEntries - 1 : limits.contextEntries;
    if (seen.entries().size() > most) {
        std::vector<ActorId> needed;
        for (const Sibling& sibling : set.allSiblings()) {
            if (needed.empty() || needed.back() != sibling.dot.actor)
                needed.push_back(sibling.dot.actor);
        }
        seen = seen.trimmed(most, needed);
        seen.raise(crdt::markActor, set.counterOf(crdt::markActor));
    }
    return {std::move(siblings), 0, std::move(seen)};
}

VersionVector contextOf(const Sibling& sibling, const SiblingSet& set, size_t maxEntries)
{
    VersionVector clock = set.clockOf(sibling);
    const std::optional<crdt::Type> type = crdt::typeOfContent(contentTypeIn(sibling.metadata));
    if (!type || !set.hasStates())
        return withoutStates(clock.trimmed(maxEntries, {sibling.dot.actor}), set);
    for (const Sibling& version : set.allSiblings()) {
        const std::optional<crdt::Label> label = crdt::labelIn(version.metadata);
        if (label && label->type != type) // a vector cannot tell the dots of two types apart
            return withoutStates({}, set);
        if (label)
            clock.raise(version.dot.actor, version.dot.counter, version.written);
    }
    return crdt::withMark(clock.trimmed(mostContextEntries - 1, {}), crdt::Mark::Seen);
}

VersionVector contextAfterWrite(const SiblingSet& set, Dot written, const VersionVector& sent)
{
    if (holdsOnly(set, written)) {
        VersionVector seen = set.context();
        return seen.entries().size() <= ReadLimits().contextEntries ? std::move(seen) : readView(set).context;
    }
    const std::vector<Sibling> siblings = set.hasStates() ? set.allSiblings() : set.siblings();
    // The last sibling of an actor is its oldest.
    const auto oldest = std::find_if(siblings.rbegin(), siblings.rend(), [written](const Sibling& sibling) {
        return sibling.dot.actor == written.actor;
    });
    if (oldest == siblings.rend())
        return sent;
    VersionVector known = sent;
    if (oldest->dot != written) {
        // Covers no sibling, but shows that the next write continues a chain; see spare_actors.cpp.
        if (sent.entries().empty() && oldest->dot.counter > 1)
            known.raise(written.actor, oldest->dot.counter - 1);
        return withoutStates(std::move(known), set);
    }
    known.raise(written.actor, written.counter, oldest->written);
    return withoutStates(known.trimmed(maxContextEntries, {written.actor}), set);
}

} // namespace ringmaster
