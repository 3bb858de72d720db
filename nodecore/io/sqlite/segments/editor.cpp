// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/editor.h"

#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/engine/version/sole_value.h"
#include "nodecore/io/sqlite/segments/lookup.h"
#include "nodecore/io/sqlite/segments/packing.h"
#include "nodecore/io/sqlite/tables/patch.h"

namespace ringmaster::segments {

namespace {

// A damaged TTL must not hide the key from listings.
std::optional<WallTime> verifiedSoleUntil(const Change& change)
{
    const Result<Key> key = Key::fromBytes(change.name);
    const bool isSound = key && SiblingSet::verify(*key, change.next.bytes) == Soundness::Sound;
    return isSound ? soleValueUntil(change.next.bytes) : std::nullopt;
}

} // namespace

Result<std::unique_ptr<Editor>> Editor::on(Connection& connection, KeyedTables& keyed, SharedManifest& shared)
{
    std::unique_ptr<Editor> made(new Editor(connection, keyed, shared));
    const Result<RowId> block = made->m_tables.blocks.lastId();
    const Result<RowId> large = made->m_tables.largeValues.lastId();
    if (!block || !large)
        return std::unexpected(block ? large.error() : block.error());
    made->m_lastBlockId = *block;
    made->m_lastLargeId = *large;
    return made;
}

Result<void> Editor::transact(const std::function<Result<void>()>& edit)
{
    const bool hadMetDamage = m_hasMetDamage;
    Result<void> done =
        m_keyed.begin().and_then(edit).and_then([this] { return endSegment(); }).and_then([this] {
            return commit();
        });
    if (!done) {
        m_keyed.rollBack();
        m_draft = *m_shared.current();
    }
    m_edited.clear();
    m_isChanged = false;
    m_open.reset();
    // SQLite writes nothing more in a transaction that has read a damaged page.
    return m_hasMetDamage && !hadMetDamage ? transact(edit) : done;
}

Result<void> Editor::commit()
{
    if (!m_isChanged)
        return m_keyed.commit();
    return storeManifest(m_tables, *m_shared.current(), m_draft).and_then([this] {
        return m_shared.publish(m_draft, [this] { return m_keyed.commit(); });
    });
}

Stripe& Editor::editStripe(size_t stripe)
{
    Stripe*& edited = m_edited[stripe];
    if (edited == nullptr) {
        auto copy = std::make_shared<Stripe>(*m_draft.stripes[stripe]);
        edited = copy.get();
        m_draft.stripes[stripe] = std::move(copy);
        m_isChanged = true;
    }
    return *edited;
}

void Editor::replaceStripes(size_t first, size_t count, std::vector<Stripe> others)
{
    auto at = m_draft.stripes.begin() + static_cast<ptrdiff_t>(first);
    at = m_draft.stripes.erase(at, at + static_cast<ptrdiff_t>(count));
    for (Stripe& other : others)
        at = m_draft.stripes.insert(at, std::make_shared<const Stripe>(std::move(other))) + 1;
    m_edited.clear();
    m_isChanged = true;
}

// A change from the journal of an earlier process may have been folded already. Writing it again would be
// correct, but nobody has reserved the space.
Result<Value> Editor::storedBefore(const Change& change)
{
    if (change.replacedWeight || m_hasMetDamage)
        return Value();
    const Place place{change.area, change.name};
    Result<Value> stored = find(m_tables, m_draft.stripeAt(place), place);
    m_hasMetDamage = !stored && stored.error().code == ErrorCode::Damaged;
    return stored;
}

// The patch is made from what the row really holds, so it also mends a damaged row.
Result<bool> Editor::putAsPatch(const Change& change, size_t stripe)
{
    if (!change.isPatched || m_hasMetDamage || change.next.bytes.size() <= maxInlineBytes)
        return false;
    const Result<FoundEntry> old = findEntry(m_tables, *m_draft.stripes[stripe], {change.area, change.name});
    // A value that has shrunk must give its space back.
    const qsizetype largestRow = change.next.bytes.size() + change.next.bytes.size() / 8;
    const Result<QByteArray> row = old.and_then([&](const FoundEntry& found) {
        const bool isUsable = found.entry.largeRow != 0 && found.entry.rowSize <= largestRow;
        return isUsable ? m_tables.rowOf(found.entry) : QByteArray();
    });
    if (!row) {
        m_hasMetDamage = row.error().code == ErrorCode::Damaged;
        return std::unexpected(row.error());
    }
    const QByteArray patch = patchOf(*row, change.next.bytes, maxInlineBytes / 2);
    if (patch.isEmpty())
        return false;
    Entry entry = old->entry;
    editStripe(stripe).deadBytes += weightOf(change.name, entry.bytes.size());
    entry.live = change.next.live;
    entry.size = change.next.bytes.size();
    entry.bytes = patch;
    entry.rowSize = row->size();
    entry.borrowsRow = true;
    entry.soleUntil = verifiedSoleUntil(change);
    return add(entry, stripe).transform([] { return true; });
}

Result<void> Editor::put(const Change& change)
{
    Entry entry = Entry::of({change.area, change.name}, change.next);
    const size_t stripe = m_draft.stripeOf(entry.place);
    if (!entry.present && !mayHold(*m_draft.stripes[stripe], entry.place))
        return {};
    const Result<Value> stored = storedBefore(change);
    if (!stored || (stored->present && *stored == change.next))
        return stored.transform([](const Value&) {});
    if (const Result<bool> isPut = putAsPatch(change, stripe); !isPut || *isPut)
        return isPut.transform([](bool) {});
    if (isSlot(change.area)) {
        editStripe(stripe).deadBytes += change.replacedWeight.value_or(weightOf(change.name, *stored)) +
                                        (entry.present ? 0 : entry.weight());
    }
    // A range passes many rows of the index, and their copies are small.
    const QByteArray smaller = isReadOnlyInRanges(change.area) ? QByteArray() : packed(change.next.bytes);
    entry.isPacked = !smaller.isEmpty();
    const QByteArray& bytes = entry.isPacked ? smaller : change.next.bytes;
    entry.bytes = bytes;
    if (bytes.size() > maxInlineBytes) {
        entry.bytes = {};
        entry.largeRow = ++m_lastLargeId;
        if (m_isFinalized && isSlot(change.area))
            entry.soleUntil = verifiedSoleUntil(change);
        if (Result<void> done = m_tables.largeValues.insert(entry.largeRow, bytes); !done)
            return done;
    }
    return add(entry, stripe);
}

Result<void> Editor::add(const Entry& entry, size_t stripe)
{
    if (!m_open || m_open->stripe != stripe) {
        if (Result<void> ended = endSegment(); !ended)
            return ended;
        m_open = OpenSegment{stripe, Bound(entry.place), beginSegment()};
    }
    m_open->builder.add(entry);
    return {};
}

// A segment continues the newest run if it can. So the steps of one fold make one run, and records that
// arrive in order, as in a transfer, need no merge.
Result<void> Editor::endSegment()
{
    if (!m_open)
        return {};
    return store(m_open->builder).transform([this](Segment segment) {
        const Place first = m_open->first.place();
        std::vector<Run>& runs = editStripe(m_open->stripe).runs;
        if (runs.empty() || runs.back().role != Run::Role::Resting || !runs.back().from(first).empty())
            runs.emplace_back();
        runs.back().segments.push_back(std::move(segment));
        m_open.reset();
    });
}

Result<Segment> Editor::store(SegmentBuilder& builder)
{
    const RowId id = m_lastBlockId + 1;
    const std::vector<QByteArray> rows = builder.finish();
    for (const QByteArray& row : rows) {
        if (Result<void> stored = m_tables.blocks.insert(++m_lastBlockId, row); !stored)
            return std::unexpected(stored.error());
    }
    if (std::optional<Segment> segment = Segment::decode(id, rows.front()))
        return std::move(*segment);
    return m_tables.blocks.damaged(id);
}

} // namespace ringmaster::segments
