// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/manifest.h"

#include "nodecore/io/sqlite/segments/seal.h"

#include <algorithm>
#include <numeric>

namespace ringmaster::segments {

namespace {

RowId rowOfStripe(size_t stripe)
{
    return stripe + (stripe < stripeCount ? 1 : 2);
}

template <class Part>
qint64 bytesOfAll(const std::vector<Part>& parts)
{
    return std::accumulate(parts.begin(), parts.end(), qint64{0},
                           [](qint64 sum, const Part& part) { return sum + part.bytes(); });
}

// Hashing spreads the records evenly, so a guess mostly saves the cache misses of a search.
std::span<const Segment> likelyToHold(std::span<const Segment> segments, Place place)
{
    constexpr size_t slotsInStripe = slotCount / stripeCount;
    const size_t guess = place.area % slotsInStripe * segments.size() / slotsInStripe;
    return segments.first(std::min(guess + 2, segments.size())).subspan(guess > 0 ? guess - 1 : 0);
}

QByteArray encodeStripe(size_t number, const Stripe& stripe)
{
    ByteWriter to;
    if (number >= stripeCount)
        writePlace(to, stripe.after.place());
    to.varint(static_cast<quint64>(stripe.deadBytes));
    to.varint(stripe.runs.size());
    for (const Run& run : stripe.runs) {
        writePlace(to, run.after.place());
        to.varint(run.segments.size());
        for (const Segment& segment : run.segments)
            to.varint(segment.id());
    }
    return to.take();
}

// The two places tell other releases that no object and no row of a large table is in the keyed table.
QByteArray encodeHead(const Manifest& manifest)
{
    ByteWriter to;
    writePlace(to, {indexArea + 1});
    to.varint(manifest.stripes.size() - stripeCount);
    writePlace(to, {companionAreasEnd});
    return to.take();
}

// Calls decode(reader), which must read the row to its end.
template <class Decode>
Result<void> decodeRow(BlobTable& table, RowId id, Decode decode)
{
    return table.read(id).and_then([&](const QByteArray& row) -> Result<void> {
        const QByteArray content = unsealed(row, id).value_or(QByteArray());
        ByteReader from(content);
        if (Result<void> decoded = decode(from); !decoded || from.finished())
            return decoded;
        return table.damaged(id);
    });
}

Result<Segment> loadSegment(BlobTable& blocks, RowId id)
{
    return blocks.read(id).and_then([&](const QByteArray& index) -> Result<Segment> {
        if (std::optional<Segment> segment = Segment::decode(id, index))
            return std::move(*segment);
        return blocks.damaged(id);
    });
}

Result<void> loadStripe(ByteReader& from, BlobTable& blocks, Loading loading, Stripe& stripe)
{
    stripe.deadBytes = static_cast<qint64>(from.varint());
    for (quint64 runs = from.count(1, ~quint64{0}); runs > 0; --runs) {
        Run run{.after = Bound(readPlace(from))};
        for (quint64 left = from.count(1, ~quint64{0}); left > 0; --left) {
            Result<Segment> segment = loadSegment(blocks, from.varint());
            if (segment)
                run.segments.push_back(std::move(*segment));
            else if (loading == Loading::WhatIsLeft)
                stripe.runs.clear(); // the lost segment may hide any of their versions
            else
                return std::unexpected(segment.error());
        }
        if (!run.segments.empty())
            stripe.runs.push_back(std::move(run));
    }
    return {};
}

} // namespace

qint64 Run::bytes() const
{
    return bytesOfAll(segments);
}

std::span<const Segment> Run::from(Place place) const
{
    for (const Segment& segment : likelyToHold(segments, place)) {
        const auto i = static_cast<size_t>(&segment - segments.data());
        if (place <= segment.last() && (i == 0 || segments[i - 1].last() < place))
            return std::span(segments).subspan(i);
    }
    return {std::partition_point(segments.begin(), segments.end(),
                                 [place](const Segment& each) { return each.last() < place; }),
            segments.end()};
}

qint64 Stripe::bytes() const
{
    return bytesOfAll(runs);
}

Manifest emptyManifest()
{
    Manifest manifest{std::vector(stripeCount, std::make_shared<const Stripe>())};
    for (Area area = firstSideArea; area < areaCount; ++area) {
        if (isLargeTable(area))
            manifest.stripes.push_back(
                std::make_shared<const Stripe>(Stripe{.runs = {}, .after = Bound({area})}));
    }
    return manifest;
}

// The empty name stands before all rows of its table, and belongs to the table's first stripe.
size_t Manifest::tableStripeOf(Place place) const
{
    const auto beginsEarlier = [place](const auto& stripe) {
        const Place after = stripe->after.place();
        return after < place || after == Place{place.area};
    };
    const auto later = std::partition_point(stripes.begin() + stripeCount + 1, stripes.end(), beginsEarlier);
    return static_cast<size_t>(later - stripes.begin()) - 1;
}

Result<Manifest> loadManifest(BlobTables& tables, Loading loading)
{
    Manifest manifest;
    if (tables.manifest.lastId() == RowId{0} && tables.blocks.lastId() == RowId{0})
        return manifest;
    quint64 tableStripes = 0;
    Result<void> loaded = decodeRow(tables.manifest, headRow, [&](ByteReader& from) {
        readPlace(from);
        tableStripes = from.remaining() > 0 ? from.varint() : 0;
        if (from.remaining() > 0)
            readPlace(from);
        return Result<void>();
    });
    const size_t stripes = stripeCount + tableStripes;
    for (size_t i = 0; loaded && i < stripes; ++i) {
        auto stripe = std::make_shared<Stripe>();
        loaded = decodeRow(tables.manifest, rowOfStripe(i), [&](ByteReader& from) {
            if (i >= stripeCount)
                stripe->after = Bound(readPlace(from));
            return loadStripe(from, tables.blocks, loading, *stripe);
        });
        if (loading == Loading::WhatIsLeft)
            loaded = {}; // the stripe stays empty
        manifest.stripes.push_back(std::move(stripe));
    }
    return loaded.transform([&] { return std::move(manifest); });
}

Result<void> createManifest(Connection& connection, const Manifest& manifest)
{
    BlobTables tables(connection);
    return tables.manifest.createIfMissing()
        .and_then([&] { return tables.blocks.createIfMissing(); })
        .and_then([&] { return tables.largeValues.createIfMissing(); })
        .and_then([&] { return storeManifest(tables, {}, manifest); });
}

// Empty stripes have rows too, so that a missing row is known to be damage.
Result<void> storeManifest(BlobTables& tables, const Manifest& stored, const Manifest& next)
{
    const auto put = [&](RowId id, const QByteArray& content) {
        return tables.manifest.replace(id, sealed(content, id));
    };
    const size_t before = stored.stripes.size();
    const size_t after = next.stripes.size();
    for (size_t i = 0; i < after; ++i) {
        if (i < before && stored.stripes[i] == next.stripes[i])
            continue;
        if (Result<void> done = put(rowOfStripe(i), encodeStripe(i, *next.stripes[i])); !done)
            return done;
    }
    if (after == before)
        return {};
    return put(headRow, encodeHead(next)).and_then([&] {
        return after < before ? tables.manifest.remove(rowOfStripe(after), rowOfStripe(before))
                              : Result<void>();
    });
}

} // namespace ringmaster::segments
