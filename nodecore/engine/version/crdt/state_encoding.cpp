// SPDX-License-Identifier: GPL-3.0-or-later
// state = format:u8, three vectors of its Folding (only in format 2), vector, [entry]
// vector = [actor:u64, counter:var]
// entry = (16 × the actor's index + 4 × type + kind):var, the actor's counter − the dot's:var, name:bytes,
//         payload:bytes (not in a set)
#include "nodecore/engine/version/crdt/state.h"
#include "nodecore/engine/version/sibling_set.h"

#include <algorithm>

namespace ringmaster::crdt {

namespace {

constexpr quint8 stateFormat = 1;
constexpr quint8 sealedStateFormat = 2;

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
    if (format != sealedStateFormat || folding.sealed.isEmpty())
        from.fail();
    return folding;
}

// Neighbours mostly differ in their names, which are then compared only once.
bool isBefore(const Entry& one, const Entry& next)
{
    return (one.type == next.type && one.name < next.name) || one.identity() < next.identity();
}

bool readEntry(ByteReader& from, const VersionVector& seen, Entry& entry)
{
    const quint64 head = from.varint();
    const quint64 age = from.varint();
    if (head / 16 >= seen.entries().size())
        return false;
    const VersionVector::Entry& last = seen.entries()[head / 16];
    entry.type = static_cast<Type>(head / 4 % 4);
    entry.kind = static_cast<Entry::Kind>(head % 4);
    entry.dot = {last.actor, last.counter - age};
    entry.name = viewOf(from.view(from.remaining()));
    if (entry.type != Type::Set)
        entry.payload = viewOf(from.view(from.remaining()));
    return !from.failed() && age < last.counter && entry.isValid();
}

// Passes the entries before the item without looking at more than their names.
bool readItem(ByteReader& from, quint64 count, const VersionVector& seen, ItemName item,
              std::vector<Entry>& entries)
{
    for (; count > 0 && !from.failed(); --count) {
        ByteReader atEntry = from;
        const auto type = static_cast<Type>(from.varint() / 4 % 4);
        std::ignore = from.varint();
        const auto order = ItemName(type, viewOf(from.view(from.remaining()))) <=> item;
        if (std::is_gt(order))
            break;
        if (std::is_eq(order) && !readEntry(atEntry, seen, entries.emplace_back()))
            return false;
        if (type != Type::Set)
            std::ignore = from.view(from.remaining());
    }
    return !from.failed();
}

void writeEntry(ByteWriter& to, const Entry& entry, quint64 actorIndex, quint64 actorCounter)
{
    const auto sizeOf = [](std::string_view bytes) { return varintBytes(bytes.size()) + std::ssize(bytes); };
    const quint64 head =
        16 * actorIndex + 4 * static_cast<quint64>(entry.type) + static_cast<quint64>(entry.kind);
    const quint64 age = actorCounter - entry.dot.counter;
    const bool hasPayload = entry.type != Type::Set;
    char* next = to.extend(varintBytes(head) + varintBytes(age) + sizeOf(entry.name) +
                           (hasPayload ? sizeOf(entry.payload) : 0));
    next = putBytes(putVarint(putVarint(next, head), age), entry.name);
    if (hasPayload)
        putBytes(next, entry.payload);
}

} // namespace

Folding State::foldingIn(QByteArrayView bytes)
{
    ByteReader from(bytes);
    const Folding folding = readFolding(from);
    return from.failed() ? Folding() : folding;
}

std::optional<State> State::decode(const QByteArray& bytes, std::optional<ItemName> only)
{
    State state;
    ByteReader from(state.keep(bytes));
    state.m_folding = readFolding(from);
    state.m_seen = readSeen(from);
    if (from.failed() || !state.m_seen.descends(state.m_folding.sealed))
        return std::nullopt;
    const quint64 count = from.count(3, static_cast<quint64>(bytes.size()));
    Entries& entries = state.m_entries;
    if (only)
        return readItem(from, count, state.m_seen, *only, entries) ? std::optional(std::move(state))
                                                                   : std::nullopt;
    constexpr size_t roomForUpdate = 4;
    entries.reserve(std::min<size_t>(count, maxItems) + roomForUpdate);
    for (size_t at = 0; at < count; ++at) {
        if (!readEntry(from, state.m_seen, entries.emplace_back()) ||
            (at > 0 && !isBefore(entries[at - 1], entries[at])))
            return std::nullopt;
    }
    return from.finished() ? std::optional(std::move(state)) : std::nullopt;
}

QByteArray State::encodedAfter(QByteArrayView front) const
{
    const std::vector<VersionVector::Entry>& actors = m_seen.entries();
    size_t likelyBytes = 8 + 12 * actors.size();
    for (const Entry& entry : m_entries)
        likelyBytes += 6 + entry.name.size() + entry.payload.size();
    ByteWriter to(front.size() + static_cast<qsizetype>(likelyBytes));
    to.raw(front);
    to.u8(m_folding.sealed.isEmpty() ? stateFormat : sealedStateFormat);
    if (!m_folding.sealed.isEmpty()) {
        writeSeen(to, m_folding.sealed);
        writeSeen(to, m_folding.folded);
        writeSeen(to, m_folding.absorbed);
    }
    writeSeen(to, m_seen);
    to.varint(m_entries.size());
    auto last = actors.begin();
    for (const Entry& entry : m_entries) {
        if (last->actor != entry.dot.actor)
            last = std::ranges::lower_bound(actors, entry.dot.actor, {}, &VersionVector::Entry::actor);
        writeEntry(to, entry, static_cast<quint64>(last - actors.begin()), last->counter);
    }
    return to.take();
}

} // namespace ringmaster::crdt
