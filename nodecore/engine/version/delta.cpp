// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/delta.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/state.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

namespace {

constexpr QByteArrayView deltaMarker("\xff\xff\x44", 3);
// A shorter value costs less to send than to leave out.
constexpr qsizetype leastBytesLeftOut = 256;

// Returns the encoded set that begins with `front`; no bytes if the update does not fit.
QByteArray updatedSet(QByteArrayView front, const QByteArray& base, QByteArrayView encodedUpdate)
{
    const Result<crdt::Update> update = crdt::Update::decode(encodedUpdate);
    const std::vector<Dot> dots = SiblingSet::dotsIn(front, 1);
    std::optional<crdt::State> state = update ? crdt::State::decodeFor(base, *update) : std::nullopt;
    if (dots.empty() || !state || state->seen().covers(dots.front()) || !state->apply(*update, dots.front()))
        return {};
    return state->encodedAfter(front);
}

} // namespace

std::optional<Sibling> soleVersionOf(const SiblingSet& set)
{
    if (set.versionCount() != 1)
        return std::nullopt;
    Sibling version = std::move(set.allSiblings().front());
    return version.tombstone ? std::nullopt : std::optional(std::move(version));
}

// An encoded set ends with the value of its last version.
QByteArray deltaOf(const DeltaSource& source, const SiblingSet& result, QByteArrayView encoded)
{
    const std::optional<Sibling> version = soleVersionOf(result);
    if (!version)
        return {};
    const QByteArrayView front = encoded.chopped(version->value.size());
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
    const QByteArrayView update = from.view(from.remaining());
    const quint64 hash = from.u64();
    const quint64 check = from.u64();
    const QByteArrayView front = delta.last(from.remaining());
    const std::vector<Sibling> versions = held.allSiblings();
    const auto base = std::ranges::find(versions, updated, &Sibling::checksum);
    if (from.failed() || check != checksumOf(front, hash) || base == versions.end())
        return std::nullopt;
    QByteArray bytes =
        update.isEmpty() ? front.toByteArray().append(base->value) : updatedSet(front, base->value, update);
    Result<SiblingSet> set = SiblingSet::decode(key, bytes);
    if (!set || !SiblingSet::hasChecksums(bytes))
        return std::nullopt;
    return Rebuilt{std::move(bytes), *std::move(set), hash};
}

SiblingSet withoutSoleValue(const Key& key, const SiblingSet& set)
{
    const std::optional<Sibling> sole = soleVersionOf(set);
    if (!sole || sole->value.size() < leastBytesLeftOut ||
        sole->dot.counter != set.counterOf(sole->dot.actor))
        return set;
    VersionVector others;
    for (const VersionVector all = set.context(); const VersionVector::Entry& entry : all.entries()) {
        if (entry.actor != sole->dot.actor)
            others.raise(entry.actor, entry.counter, entry.minted);
    }
    SiblingSet bare;
    bare.write(key, others, QByteArray(""), sole->dot.actor, sole->written, sole->dot.counter - 1,
               sole->metadata);
    bare.renew(sole->dot, sole->renewal);
    if (const std::optional<WallTime> shownAt = set.shownAt())
        bare.hideExpired(*shownAt);
    return bare;
}

} // namespace ringmaster
