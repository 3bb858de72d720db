// SPDX-License-Identifier: GPL-3.0-or-later
// state = format:u8, three vectors of its Folding (not in format 1), uniform:u8 (only in format 3), vector,
//         number of entries:var, entry... (in format 3: page...)
// page = size:u32, entry...; it ends after each name for which endsPage() is true
// vector = [actor:u64, counter:var]
// entry = (16 × the actor's index + 4 × type + kind):var, dot:var, name:bytes, payload:bytes (not in a set)
// dot = its counter in format 3; otherwise the actor's counter − the dot's
// uniform = 1 if all entries have one type and none is a subtotal, otherwise 0
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/state.h"
#include "nodecore/engine/version/sibling_set.h"

#include <algorithm>
#include <ranges>

namespace ringmaster::crdt {

namespace {

constexpr quint8 stateFormat = 1;
constexpr quint8 sealedStateFormat = 2;
constexpr quint8 counterStateFormat = 3;

void writeSeen(ByteWriter& to, const VersionVector& seen)
{
    to.varint(seen.entries().size());
    for (const VersionVector::Entry& last : seen.entries()) {
        to.u64(last.actor.value);
        to.varint(last.counter);
    }
}

VersionVector readSeen(ByteReader& from)
{
    VersionVector seen;
    for (quint64 left = from.count(9, SiblingSet::maxActors); left > 0 && !from.failed(); --left) {
        const Dot last{ActorId{from.u64()}, from.varint()};
        if (last.counter == 0 || (!seen.isEmpty() && seen.entries().back().actor >= last.actor))
            from.fail();
        seen.raise(last.actor, last.counter);
    }
    return seen;
}

Folding readFolding(ByteReader& from)
{
    const quint8 format = from.u8();
    if (format == stateFormat)
        return {};
    Folding folding{.sealed = readSeen(from), .folded = readSeen(from), .absorbed = readSeen(from)};
    if (format != counterStateFormat && (format != sealedStateFormat || folding.sealed.isEmpty()))
        from.fail();
    return folding;
}

// Neighbours mostly differ in their names, which are then compared only once.
bool isBefore(const Entry& one, const Entry& next)
{
    return (one.type == next.type && one.name < next.name) || one.identity() < next.identity();
}

// A search leaps from page to page. Only the names decide where pages end, so an update changes no others.
bool endsPage(std::string_view name)
{
    constexpr quint64 namesInPage = 64;
    return checksumOf(name) % namesInPage == 0;
}

constexpr size_t pageHeadBytes = 4;

ItemName placeOfFirstIn(std::string_view page)
{
    ByteReader from(page);
    std::ignore = from.u32();
    const auto type = static_cast<Type>(from.varint() / 4 % 4);
    std::ignore = from.varint();
    return {type, viewOf(from.view(from.remaining()))};
}

void writeEntry(ByteWriter& to, const Entry& entry, quint64 actorIndex, quint64 dot)
{
    const auto sizeOf = [](std::string_view bytes) { return varintBytes(bytes.size()) + std::ssize(bytes); };
    const quint64 head =
        16 * actorIndex + 4 * static_cast<quint64>(entry.type) + static_cast<quint64>(entry.kind);
    const bool hasPayload = entry.type != Type::Set;
    char* next = to.extend(varintBytes(head) + varintBytes(dot) + sizeOf(entry.name) +
                           (hasPayload ? sizeOf(entry.payload) : 0));
    next = putBytes(putVarint(putVarint(next, head), dot), entry.name);
    if (hasPayload)
        putBytes(next, entry.payload);
}

} // namespace

// Fills a state from its bytes, front to back.
class State::Reader {
public:
    // Reads the head.
    Reader(State& state, const QByteArray& bytes)
        : m_state(state)
        , m_bytes(state.keep(bytes))
        , m_from(m_bytes)
    {
        state.m_layout = layoutOf(bytes);
        state.m_folding = readFolding(m_from);
        m_isUniform = state.m_layout == Layout::Counters && m_from.u8() == 1;
        state.m_seen = readSeen(m_from);
        m_count = m_from.count(3, m_bytes.size());
        m_pageEnd = state.m_layout == Layout::Counters ? m_from.remaining() : 0;
        if (!state.m_seen.descends(state.m_folding.sealed))
            m_from.fail();
    }

    bool hasFailed() const { return m_from.failed(); }
    quint64 entryCount() const { return m_count; }
    std::string_view rest() const { return m_bytes.substr(m_bytes.size() - size_t(m_from.remaining())); }
    bool hasOnly(Type type) const
    {
        return m_isUniform && hasMore() && std::get<Type>(placeOfFirstIn(rest())) == type;
    }

    // Goes to the last page that does not begin after the item. REQUIRES: no entry was read.
    void passPagesBefore(ItemName item)
    {
        while (m_state.m_layout == Layout::Counters && hasMore()) {
            const size_t size = pageHeadBytes + ByteReader(rest()).u32();
            if (size >= rest().size() || placeOfFirstIn(rest().substr(size)) > item)
                return;
            m_from = ByteReader(rest().substr(size));
            m_pageEnd = m_from.remaining();
        }
    }

    void readOnly(ItemName item)
    {
        for (bool isPast = false; !isPast && hasMore();) {
            const ItemName place = readEntry().place();
            isPast = place > item;
            if (place != item)
                m_state.m_entries.pop_back();
        }
    }

    // The last page that this reads lies wholly after the item, so no change of the item can move its end.
    void readPagesBeyond(ItemName item)
    {
        for (bool isPast = false; !isPast && hasMore();) {
            isPast = readEntry().place() > item;
            while (m_from.remaining() > m_pageEnd && !hasFailed())
                readEntry();
        }
    }

    void readRest()
    {
        constexpr size_t roomForUpdate = 4;
        m_state.m_entries.reserve(std::min<size_t>(m_count, maxItems) + roomForUpdate);
        while (hasMore())
            readEntry();
        if (m_state.m_entries.size() != m_count)
            m_from.fail();
    }

private:
    bool hasMore() const { return m_from.remaining() > 0 && !hasFailed(); }

    // Adds an entry even if it fails.
    const Entry& readEntry()
    {
        if (m_from.remaining() == m_pageEnd) {
            const qsizetype size = m_from.u32();
            m_pageEnd = m_from.remaining() - size;
        }
        Entries& entries = m_state.m_entries;
        Entry& entry = entries.emplace_back();
        const quint64 head = m_from.varint();
        const quint64 dot = m_from.varint();
        if (head / 16 >= m_state.m_seen.entries().size()) {
            m_from.fail();
            return entry;
        }
        const VersionVector::Entry& last = m_state.m_seen.entries()[head / 16];
        entry.type = static_cast<Type>(head / 4 % 4);
        entry.kind = static_cast<Entry::Kind>(head % 4);
        entry.dot = {last.actor, m_state.m_layout == Layout::Counters ? dot : last.counter - dot};
        entry.name = viewOf(m_from.view(m_from.remaining()));
        if (entry.type != Type::Set)
            entry.payload = viewOf(m_from.view(m_from.remaining()));
        if (entry.dot.counter == 0 || dot > last.counter || !entry.isValid() || m_pageEnd < 0 ||
            m_from.remaining() < m_pageEnd ||
            (entries.size() > 1 && !isBefore(entries[entries.size() - 2], entry)))
            m_from.fail();
        return entry;
    }

    State& m_state;
    const std::string_view m_bytes;
    ByteReader m_from;
    quint64 m_count = 0;     // of all entries
    qsizetype m_pageEnd = 0; // the bytes that remain after the present page
    bool m_isUniform = false;
};

Layout layoutOf(QByteArrayView state)
{
    return ByteReader(state).u8() == counterStateFormat ? Layout::Counters : Layout::Ages;
}

Folding State::foldingIn(QByteArrayView bytes)
{
    ByteReader from(bytes);
    const Folding folding = readFolding(from);
    return from.failed() ? Folding() : folding;
}

std::optional<State> State::decode(const QByteArray& bytes, std::optional<ItemName> only)
{
    State state;
    Reader reader(state, bytes);
    if (only) {
        reader.passPagesBefore(*only);
        reader.readOnly(*only);
    } else {
        reader.readRest();
    }
    return reader.hasFailed() ? std::nullopt : std::optional(std::move(state));
}

std::optional<State> State::decodeFor(const QByteArray& bytes, const Update& update)
{
    State state;
    Reader reader(state, bytes);
    if (update.scope == Update::Scope::Whole || !update.original.isEmpty() || !reader.hasOnly(update.type))
        return decode(bytes);
    const std::string_view all = reader.rest();
    if (!update.changes.empty()) {
        const auto nameIn = [](const Change& change) { return viewOf(change.item.name); };
        const auto [first, last] = std::ranges::minmax(update.changes | std::views::transform(nameIn));
        reader.passPagesBefore({update.type, first});
        state.m_passed.before = all.substr(0, all.size() - reader.rest().size());
        reader.readPagesBeyond({update.type, last});
    }
    state.m_passed.after = reader.rest();
    state.m_passed.entries =
        reader.entryCount() - std::min<quint64>(reader.entryCount(), state.m_entries.size());
    state.m_passed.type = update.type;
    return reader.hasFailed() ? std::nullopt : std::optional(std::move(state));
}

QByteArray State::encodedAfter(QByteArrayView front) const
{
    const std::vector<VersionVector::Entry>& actors = m_seen.entries();
    size_t likelyBytes = 16 + 12 * actors.size() + m_passed.before.size() + m_passed.after.size();
    bool isUniform = true;
    for (const Entry& entry : m_entries) {
        likelyBytes += 8 + entry.name.size() + entry.payload.size();
        isUniform &= entry.kind != Entry::Kind::Subtotal && entry.type == m_entries.front().type;
    }
    ByteWriter to(front.size() + static_cast<qsizetype>(likelyBytes));
    to.raw(front);
    const bool hasCounters = m_layout == Layout::Counters;
    const bool hasFolding = hasCounters || !m_folding.sealed.isEmpty();
    const quint8 formatOfAges = hasFolding ? sealedStateFormat : stateFormat;
    to.u8(hasCounters ? counterStateFormat : formatOfAges);
    if (hasFolding) {
        writeSeen(to, m_folding.sealed);
        writeSeen(to, m_folding.folded);
        writeSeen(to, m_folding.absorbed);
    }
    if (hasCounters)
        to.u8(isUniform ? 1 : 0);
    writeSeen(to, m_seen);
    to.varint(entryCount());
    to.raw(m_passed.before);
    auto last = actors.begin();
    qsizetype pageAt = 0; // of the open page; 0: none
    for (size_t at = 0; const Entry& entry : m_entries) {
        if (hasCounters && pageAt == 0) {
            pageAt = to.size();
            to.u32(0);
        }
        if (last->actor != entry.dot.actor)
            last = std::ranges::lower_bound(actors, entry.dot.actor, {}, &VersionVector::Entry::actor);
        writeEntry(to, entry, static_cast<quint64>(last - actors.begin()),
                   hasCounters ? entry.dot.counter : last->counter - entry.dot.counter);
        const bool isLast = ++at == m_entries.size();
        if (hasCounters && (isLast || (endsPage(entry.name) && m_entries[at].place() != entry.place()))) {
            to.patchU32(pageAt, static_cast<quint32>(to.size() - pageAt) - pageHeadBytes);
            pageAt = 0;
        }
    }
    to.raw(m_passed.after);
    return to.take();
}

} // namespace ringmaster::crdt
