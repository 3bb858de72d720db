// SPDX-License-Identifier: GPL-3.0-or-later
// Values that the parts of SqliteStore exchange: changes of records.
//
// Objects and side entries are stored alike, as records with the key (area, name). An area contains the
// objects of one slot, one side table, or the store's own data. Areas below slotCount are slots, whose names
// are the objects' keys; only they have summaries.
#pragma once

#include "nodecore/engine/storage/store.h"

#include <string_view>

namespace ringmaster {

using Area = quint32;
inline constexpr Area firstSideArea = slotCount;
// The store's own data, invisible to its users. This area comes after the first two side tables, which were
// the only ones when the format was defined; further side tables come after it.
inline constexpr Area ownArea = firstSideArea + 2;
// Includes all possible values of SideTable, so that journals with side tables of later versions can be read.
inline constexpr Area areaCount = firstSideArea + 1 + 256;

constexpr Area areaOf(Slot slot)
{
    return slot.value;
}
constexpr Area areaOf(SideTable table)
{
    const Area area = firstSideArea + static_cast<Area>(table);
    return area < ownArea ? area : area + 1;
}
// The area must be that of a side table.
constexpr SideTable sideTableOf(Area area)
{
    return static_cast<SideTable>(area - firstSideArea - (area > ownArea ? 1 : 0));
}
constexpr bool isSlot(Area area)
{
    return area < static_cast<Area>(slotCount);
}

inline constexpr Area indexArea = areaOf(SideTable::Index);

// The neighbouring tables that writes fill beside their objects: history, change log and expiries.
inline constexpr Area firstCompanionArea = areaOf(SideTable::History);
inline constexpr Area companionAreasEnd = areaOf(SideTable::Expiry) + 1;

constexpr bool isCompanion(Area area)
{
    return area >= firstCompanionArea && area < companionAreasEnd;
}

// The side tables that grow with the data. In segments they keep the order of their names, and a write does
// not read the row that it replaces.
constexpr bool isLargeTable(Area area)
{
    return isCompanion(area) || area == indexArea;
}

// Such rows get neither a place in a filter nor one in the cache.
constexpr bool isReadOnlyInRanges(Area area)
{
    return area == indexArea;
}

constexpr bool isEverySideTableApart()
{
    for (Area table = 0; table < 256; ++table) {
        const Area area = areaOf(static_cast<SideTable>(table));
        const bool isAfterPrevious = table == 0 || areaOf(static_cast<SideTable>(table - 1)) < area;
        if (isSlot(area) || area == ownArea || area >= areaCount || !isAfterPrevious)
            return false;
    }
    return true;
}
static_assert(isEverySideTableApart());

// Maximum size of a batch, and therefore of a value.
inline constexpr qsizetype maxBatchBytes = qsizetype{64} << 20;

// The order of SQLite's blobs and of Key.
struct ByBytes {
    using is_transparent = void;
    bool operator()(QByteArrayView a, QByteArrayView b) const
    {
        return std::string_view(a.data(), size_t(a.size())) < std::string_view(b.data(), size_t(b.size()));
    }
};

// A record's content, or its absence.
struct Value {
    bool present = false;
    bool live = false;
    QByteArray bytes;

    std::optional<QByteArray> content() const { return present ? std::optional(bytes) : std::nullopt; }
    friend bool operator==(const Value&, const Value&) = default;
};

// About how many bytes a record takes on the disk.
constexpr qsizetype weightOf(QByteArrayView name, qsizetype valueBytes)
{
    return 7 + name.size() + valueBytes;
}
inline qsizetype weightOf(QByteArrayView name, const Value& value)
{
    return value.present ? weightOf(name, value.bytes.size()) : 0;
}

// Stands for a value that cannot be read. No checksum of the engine accepts it, so it costs one record, which
// the engine repairs.
inline QByteArray damagedBytes(qsizetype size)
{
    return {size, '\xFF'};
}

// A record returned by a scan.
struct Row {
    Area area = 0;
    QByteArray name;
    Value value;
    std::optional<WallTime> soleUntil = {}; // see ObjectRecord
};

// The effect of a change on the summary of its slot.
struct SummaryDelta {
    qint8 objects = 0; // -1, 0 or +1
    qint8 live = 0;
    quint64 hash = 0; // wraps around
    friend bool operator==(const SummaryDelta&, const SummaryDelta&) = default;
};

struct Change {
    Area area = 0;
    QByteArray name;
    Value next;
    SummaryDelta delta;                        // zero if the area is no slot
    std::optional<qint32> replacedWeight = {}; // of the previous version; the journal does not keep it
    // The journal has the value as a patch of the record's previous version. Between decodeJournalRow() and
    // the end of loadStore(), next.bytes is that patch.
    bool isPatched = false;
    friend bool operator==(const Change&, const Change&) = default;
};

// Returns the record's part of its slot's hash; 0 if it is absent.
quint64 hashOf(const QByteArray& key, const Value& value);

// The old value's part of the slot's summary. After damage, the present bytes of the record differ from it.
struct SummedUp {
    quint64 hash = 0;
    int live = 0;
};
SummaryDelta summaryDelta(const Value& before, SummedUp summedUp, const Value& after, quint64 hashAfter);
SummaryDelta summaryDelta(const QByteArray& key, const Value& before, const Value& after);

inline void add(SlotSummary& to, const SummaryDelta& delta)
{
    to.objects += static_cast<quint64>(delta.objects); // negative values wrap around
    to.live += static_cast<quint64>(delta.live);
    to.hash += delta.hash;
}

SlotSummary totalsOf(const std::vector<SlotSummary>& slots);

} // namespace ringmaster
