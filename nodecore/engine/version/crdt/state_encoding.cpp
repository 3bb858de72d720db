// SPDX-License-Identifier: GPL-3.0-or-later
// state = format:u8, [actor:u64, counter:var], [entry]
// entry = (16 × the actor's index + 4 × type + kind):var, the actor's counter − the dot's:var, name:bytes,
//         payload:bytes (not in a set)
#include "nodecore/engine/version/crdt/state.h"
#include "nodecore/engine/version/sibling_set.h"

#include <algorithm>

namespace ringmaster::crdt {

namespace {

constexpr quint8 stateFormat = 1;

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

} // namespace

std::optional<State> State::decode(const QByteArray& bytes)
{
    State state;
    ByteReader from(state.keep(bytes));
    if (from.u8() != stateFormat)
        return std::nullopt;
    state.m_seen = readSeen(from);
    const quint64 count = from.count(3, static_cast<quint64>(bytes.size()));
    Entries& entries = state.m_entries;
    entries.reserve(std::min<size_t>(count, maxItems));
    for (size_t at = 0; at < count; ++at) {
        if (!readEntry(from, state.m_seen, entries.emplace_back()) ||
            (at > 0 && entries[at - 1].identity() >= entries[at].identity()))
            return std::nullopt;
    }
    return from.finished() ? std::optional(std::move(state)) : std::nullopt;
}

QByteArray State::encoded() const
{
    const std::vector<VersionVector::Entry>& actors = m_seen.entries();
    size_t likelyBytes = 8 + 12 * actors.size();
    for (const Entry& entry : m_entries)
        likelyBytes += 6 + entry.name.size() + entry.payload.size();
    ByteWriter to(static_cast<qsizetype>(likelyBytes));
    to.u8(stateFormat);
    to.varint(actors.size());
    for (const VersionVector::Entry& last : actors) {
        to.u64(last.actor.value);
        to.varint(last.counter);
    }
    to.varint(m_entries.size());
    for (const Entry& entry : m_entries) {
        const auto last = std::ranges::lower_bound(actors, entry.dot.actor, {}, &VersionVector::Entry::actor);
        to.varint(16 * static_cast<quint64>(last - actors.begin()) + 4 * static_cast<quint64>(entry.type) +
                  static_cast<quint64>(entry.kind));
        to.varint(last->counter - entry.dot.counter);
        to.bytes(entry.name);
        if (entry.type != Type::Set)
            to.bytes(entry.payload);
    }
    return to.take();
}

} // namespace ringmaster::crdt
