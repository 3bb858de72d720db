// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/indexed_store.h"

#include "nodecore/base/mutant.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/engine/version/sole_value.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr char indexRowTag = 'k';
constexpr int rowsPerSweep = 512;

QByteArray indexRowName(const QByteArray& key)
{
    return indexRowTag + key;
}

quint32 indexRowCheck(const Key& key)
{
    return static_cast<quint32>(checksumOf(key.bytes()));
}

// A copy has its own checksums.
QByteArray indexRow(const Key& key, QByteArrayView copy)
{
    ByteWriter row(qsizetype{sizeof(quint32)} + copy.size());
    row.u32(indexRowCheck(key));
    row.raw(copy);
    return row.take();
}

SideRange indexRows(const KeyInterval& keys, KeyOrder order, int max)
{
    return {.table = SideTable::Index,
            .names = {indexRowName(keys.start),
                      keys.end ? indexRowName(*keys.end) : QByteArray(1, indexRowTag + 1)},
            .order = order,
            .max = max};
}

// A damaged or incomplete copy proves no absence, so a range has to read its key. The old format counts too.
bool mayHaveValue(const Key& key, QByteArrayView set)
{
    return SiblingSet::hasValue(set) || SiblingSet::verify(key, set) != Soundness::Sound;
}

} // namespace

bool IndexedStore::covers(const Key& key) const
{
    return startsWithAny(key.bytes(), m_prefixes) && !isReservedKey(key.bytes());
}

QByteArrayView IndexedStore::copyOf(QByteArrayView set) const
{
    if (set.size() <= wire::maxCopyBytes)
        return set;
    return m_mayMark() && isLastingValue(set) ? wire::lastingValueMark : QByteArrayView();
}

// The writer has just read the object, so this needs no disk. An expired object may have lost its row.
bool IndexedStore::keepsItsRow(const WriteBatch::ObjectChange& change)
{
    if (change.bytes->size() <= wire::maxCopyBytes || change.replacesDamaged ||
        m_leaving.contains(change.key))
        return false;
    const std::optional<QByteArray> before = latestObject(change.slot, change.key).value_or(std::nullopt);
    return before && before->size() > wire::maxCopyBytes && SiblingSet::hasValue(*before) &&
           !SiblingSet::hasExpiry(*before) && isLastingValue(*before) == isLastingValue(*change.bytes);
}

// A tombstone has lost its row already.
bool IndexedStore::isReaping(const WriteBatch::ObjectChange& change)
{
    const auto before =
        change.bytes ? std::nullopt : latestObject(change.slot, change.key).value_or(std::nullopt);
    return before && !mayHaveValue(change.key, *before);
}

void IndexedStore::write(WriteBatch batch, WriteDone done)
{
    std::vector<WriteBatch::ObjectChange> leaving;
    std::vector<quint32> pending;
    for (const WriteBatch::ObjectChange& change : batch.objects) {
        if (!covers(change.key) || isReaping(change) ||
            (batch.objects.size() > 1 && isMutant(Mutant::SkipIndexOfBatches)))
            continue;
        ++pendingFor(pending.emplace_back(indexRowCheck(change.key)));
        if (!change.bytes || !(change.live || mayHaveValue(change.key, *change.bytes))) {
            batch.remove(SideTable::Index, indexRowName(change.key.bytes()));
            ++m_leaving[leaving.emplace_back(change).key];
        } else if (!keepsItsRow(change)) {
            batch.put(SideTable::Index, indexRowName(change.key.bytes()),
                      indexRow(change.key, copyOf(*change.bytes)));
        }
    }
    if (pending.empty())
        return under().write(std::move(batch), std::move(done));
    under().write(std::move(batch), [this, pending = std::move(pending), leaving = std::move(leaving),
                                     done = std::move(done)](const Result<void>& stored) {
        for (const quint32 check : pending)
            --pendingFor(check);
        for (const WriteBatch::ObjectChange& change : leaving) {
            if (const auto entry = m_leaving.find(change.key); --entry->second == 0)
                m_leaving.erase(entry);
            if (stored && change.bytes && m_deleteWatcher)
                m_deleteWatcher(change.key, *change.bytes);
        }
        if (done)
            done(stored);
    });
}

Result<IndexedStore::Rows> IndexedStore::names(const wire::NamesRequest& request)
{
    Result<SidePage> page = sideRange(indexRows(request.keys, request.order, request.limit));
    if (!page)
        return failure(ErrorCode::Unavailable, page.error().message); // the store mends its own damage
    const auto damage = [] { return failure(ErrorCode::Damaged, u"its index is damaged"_s); };
    Rows rows;
    Candidates& found = rows.found;
    found.names.reserve(page->entries.size());
    for (SideEntry& row : page->entries) {
        Result<Key> key = Key::fromBytes(std::move(row.name.remove(0, 1)));
        const quint32 check = ByteReader(row.bytes).u32();
        if (!key || check != indexRowCheck(*key) ||
            row.bytes.remove(0, sizeof(check)).size() > wire::maxCopyBytes)
            return damage();
        if (!row.bytes.isEmpty() && pendingFor(check) == 0)
            rows.copies.insert(*key, row.bytes);
        found.names.push_back(*std::move(key));
    }
    if (page->next) {
        Result<Key> last = Key::fromBytes(page->next->sliced(1));
        if (!last)
            return damage();
        found.upTo = *std::move(last);
    }
    found.merge(candidatesIn(m_leaving, request), request);
    return rows;
}

void IndexedStore::rehearseNames(StoreReader& reader, const wire::NamesRequest& request)
{
    std::ignore = reader.sideRange(indexRows(request.keys, request.order, request.limit));
}

void IndexedStore::addRow(WriteBatch& batch, const ObjectRecord& durable)
{
    const Key& key = durable.key;
    if (!covers(key) || !mayHaveValue(key, durable.bytes))
        return;
    // A pending write counts unless the store has refused it already. If it fails later, so does the batch.
    // An object that cannot be read gets a row without a copy.
    const std::optional<QByteArray> latest = pendingFor(indexRowCheck(key)) > 0
                                                 ? latestObject(durable.slot, key).value_or(QByteArray())
                                                 : durable.bytes;
    if (latest && mayHaveValue(key, *latest))
        batch.put(SideTable::Index, indexRowName(key.bytes()), indexRow(key, copyOf(*latest)));
}

void IndexedStore::removeRow(WriteBatch& batch, const Key& key)
{
    if (pendingFor(indexRowCheck(key)) == 0)
        batch.remove(SideTable::Index, indexRowName(key.bytes()));
}

bool IndexedStore::lacksRow(StoreReader& reader, const Key& key, QByteArrayView row)
{
    const Result<SidePage> page =
        reader.sideRange(indexRows({key.bytes(), key.bytes() + '\0'}, KeyOrder::Ascending, 1));
    if (!page || page->entries.empty())
        return page.has_value();
    const QByteArray& held = page->entries.front().bytes;
    return held != row && !(row == indexRow(key, wire::lastingValueMark) && held == indexRow(key, {}));
}

Result<std::optional<QByteArray>> IndexedStore::sweep(StoreReader& reader, WriteBatch& batch,
                                                      const QByteArray& start) const
{
    const Result<SidePage> page = reader.sideRange(indexRows({start}, KeyOrder::Ascending, rowsPerSweep));
    if (!page)
        return std::unexpected(page.error());
    for (const SideEntry& row : page->entries) {
        if (!startsWithAny(QByteArrayView(row.name).sliced(1), m_prefixes))
            batch.remove(SideTable::Index, row.name);
    }
    if (!page->next)
        return std::nullopt;
    const QByteArray last = page->next->sliced(1);
    const auto kept = std::ranges::find_if(
        m_prefixes, [&last](const QByteArray& prefix) { return last.startsWith(prefix); });
    return kept != m_prefixes.end() ? KeyInterval::withPrefix(*kept).end
                                    : std::optional<QByteArray>(last + '\0');
}

} // namespace ringmaster
