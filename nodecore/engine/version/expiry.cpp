// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/expiry.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>
#include <limits>

namespace ringmaster {

QByteArray withTtl(const QByteArray& metadata, Ttl ttl)
{
    if (ttl == noTtl)
        return metadata;
    ByteWriter to;
    to.varint(static_cast<quint64>(ttl.count()));
    return withMetadataField(metadata, metadata_tag::ttl, to.result());
}

Ttl ttlIn(QByteArrayView metadata)
{
    const std::optional<QByteArrayView> field = metadataField(metadata, metadata_tag::ttl);
    if (!field)
        return noTtl;
    ByteReader from(*field);
    const quint64 ms = from.varint();
    const bool isValid = from.finished() && ms <= static_cast<quint64>(Ttl(maxTtl).count());
    return isValid ? Ttl(static_cast<qint64>(ms)) : noTtl;
}

QByteArray withExpiredMark(const QByteArray& metadata)
{
    return withMetadataField(metadata, metadata_tag::expired, {});
}

bool hasExpiredMark(QByteArrayView metadata)
{
    return metadataField(metadata, metadata_tag::expired).has_value();
}

Ttl ttlOf(const Sibling& version)
{
    return version.renewal.stamp != 0 ? version.renewal.ttl : ttlIn(version.metadata);
}

std::optional<WallTime> expiryOf(WallTime written, QByteArrayView metadata, const Renewal& renewal)
{
    const auto [begin, ttl] =
        renewal.stamp != 0 ? std::pair(renewal.at, renewal.ttl) : std::pair(written, ttlIn(metadata));
    if (ttl == noTtl)
        return std::nullopt;
    // The time of a version may come from anybody, so the sum must not overflow.
    return WallTime{std::min(begin.msSinceEpoch, std::numeric_limits<qint64>::max() - ttl.count()) +
                    ttl.count()};
}

Ttl timeLeft(const Sibling& version, WallTime now)
{
    const std::optional<WallTime> expiry = expiryOf(version);
    if (!expiry)
        return noTtl;
    if (now <= (version.renewal.stamp != 0 ? version.renewal.at : version.written))
        return ttlOf(version);
    return now < *expiry ? Ttl(expiry->msSinceEpoch - now.msSinceEpoch) : Ttl(1);
}

Ttl timeLeft(const Sibling& version, const SiblingSet& shown)
{
    return timeLeft(version, shown.shownAt().value_or(version.written));
}

std::optional<WallTime> firstExpiry(const SiblingSet& shown, const VersionVector& context)
{
    std::optional<WallTime> first;
    if (!shown.hasExpiry())
        return first;
    if (shown.hidesValue() && shown.lastRenewal() != 0)
        return alreadyExpired;
    for (const Sibling& sibling : shown.siblings()) {
        const std::optional<WallTime> expiry = expiryOf(sibling);
        if (expiry && context.covers(sibling.dot) && (!first || *expiry < *first))
            first = expiry;
    }
    return first;
}

namespace {

// The mutant's rule: the delete also replaces everything that was written earlier, by the clocks.
void coverEarlierWrites(ExpiryDelete& plan, const std::vector<Sibling>& siblings, WallTime time)
{
    for (const Sibling& other : siblings) {
        if (other.written < time)
            plan.context.raise(other.dot.actor, other.dot.counter);
    }
}

} // namespace

ExpiryDelete planExpiry(const std::vector<Sibling>& siblings, const std::function<bool(Dot)>& isDue)
{
    const auto isOriginDue = [&](const Sibling& version) {
        const std::optional<crdt::Label> label = crdt::labelIn(version.metadata);
        return !label || std::ranges::all_of(siblings, [&](const Sibling& other) {
            return crdt::labelIn(other.metadata) != label ||
                   (ttlIn(other.metadata) != noTtl && isDue(other.dot));
        });
    };
    ExpiryDelete plan;
    std::optional<ActorId> blocked; // the actor of the last value that stays
    for (auto version = siblings.rbegin(); version != siblings.rend(); ++version) {
        const Dot dot = version->dot;
        if (dot.actor == blocked && !isMutant(Mutant::ExpireOlderSiblings))
            continue;
        if (version->tombstone) {
            if (hasExpiredMark(version->metadata))
                plan.context.raise(dot.actor, dot.counter);
        } else if (ttlOf(*version) != noTtl && isDue(dot) && isOriginDue(*version)) {
            plan.values.push_back(dot);
            plan.context.raise(dot.actor, dot.counter);
            if (isMutant(Mutant::OrderByWallClock))
                coverEarlierWrites(plan, siblings, version->written);
        } else {
            blocked = dot.actor;
        }
    }
    std::sort(plan.values.begin(), plan.values.end());
    return plan;
}

Ttl ttlEndingAt(std::optional<WallTime> end, Ttl ttl, WallTime now)
{
    if (!end || ttl == noTtl)
        return ttl;
    const Ttl least = std::max(Ttl(1), ttl - std::chrono::seconds(5));
    const qint64 from = now.msSinceEpoch;
    return Ttl(std::clamp(end->msSinceEpoch, from + least.count(), from + ttl.count()) - from);
}

} // namespace ringmaster
