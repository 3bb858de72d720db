// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/delta.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/state.h"

#include <algorithm>
#include <vector>

namespace ringmaster::crdt {

namespace {

constexpr QByteArrayView deltaMarker("\xff\xff\x44", 3);

} // namespace

std::optional<Sibling> soleStateOf(const SiblingSet& set)
{
    if (!set.hasStates() || set.versionCount() != 1)
        return std::nullopt;
    const Sibling version = set.allSiblings().front();
    return labelIn(version.metadata) ? std::optional(version) : std::nullopt;
}

// An encoded set ends with the value of its last version.
QByteArray deltaOf(const DeltaSource& source, const SiblingSet& result, QByteArrayView encoded)
{
    const std::optional<Sibling> state = soleStateOf(result);
    if (!state)
        return {};
    const QByteArrayView front = encoded.chopped(state->value.size());
    ByteWriter to;
    to.raw(deltaMarker);
    to.u64(source.updated);
    to.bytes(source.update);
    to.u64(source.hash);
    to.u64(checksumOf(front, source.hash));
    to.raw(front);
    return to.take();
}

bool isDelta(QByteArrayView bytes)
{
    return bytes.startsWith(deltaMarker);
}

std::optional<Rebuilt> applyDelta(const Key& key, QByteArrayView delta, const SiblingSet& held)
{
    ByteReader from(isDelta(delta) ? delta.sliced(deltaMarker.size()) : QByteArrayView());
    const quint64 updated = from.u64();
    const Result<Update> update = Update::decode(from.view(from.remaining()));
    const quint64 hash = from.u64();
    const quint64 check = from.u64();
    const QByteArrayView front = delta.last(from.remaining());
    const std::vector<Dot> dots = SiblingSet::dotsIn(front, 1);
    const std::vector<Sibling> versions = held.allSiblings();
    const auto base = std::ranges::find(versions, updated, &Sibling::checksum);
    if (from.failed() || check != checksumOf(front, hash) || !update || dots.empty() ||
        base == versions.end())
        return std::nullopt;
    std::optional<State> state = State::decode(base->value);
    if (!state || state->seen().covers(dots.front()) || !state->apply(*update, dots.front()))
        return std::nullopt;
    QByteArray bytes = state->encodedAfter(front);
    Result<SiblingSet> set = SiblingSet::decode(key, bytes);
    if (!set || !SiblingSet::hasChecksums(bytes))
        return std::nullopt;
    return Rebuilt{std::move(bytes), *std::move(set), hash};
}

SiblingSet withoutSoleState(const Key& key, const SiblingSet& set)
{
    const std::optional<Sibling> state = soleStateOf(set);
    if (!state || state->dot.counter != set.counterOf(state->dot.actor))
        return set;
    VersionVector others;
    for (const VersionVector all = set.context(); const VersionVector::Entry& entry : all.entries()) {
        if (entry.actor != state->dot.actor)
            others.raise(entry.actor, entry.counter, entry.minted);
    }
    SiblingSet bare;
    bare.write(key, others, QByteArray(""), state->dot.actor, state->written, state->dot.counter - 1,
               state->metadata);
    if (const std::optional<WallTime> shownAt = set.shownAt())
        bare.hideExpired(*shownAt);
    return bare;
}

} // namespace ringmaster::crdt
