// SPDX-License-Identifier: GPL-3.0-or-later
// All that one version knows about a key's counter, set and map: entries with dots, and a vector of the dots
// that it has seen. An entry that was seen and is missing has been removed, so removals need no tombstones.
//
// Source: Bieniusa et al., "An optimized conflict-free replicated set" (2012).
//
// A plain value. Equal states have equal encodings. Copies share their bytes.
#pragma once

#include "nodecore/engine/version/crdt/entry.h"

#include <algorithm>
#include <vector>

namespace ringmaster::crdt {

// How far the subtotals of a state are folded; see README.md. Each vector only grows.
struct Folding {
    VersionVector sealed = {};   // the subtotals that it covers take no more increments
    VersionVector folded = {};   // the seal at the time of the last fold
    VersionVector absorbed = {}; // covers the increments that were moved to another subtotal

    bool isPending() const { return !folded.descends(sealed); }
};

using ItemName = std::tuple<Type, std::string_view>; // as Entry::place()

class State {
public:
    // The bytes may come from anybody. Returns nothing if they are no state.
    // only: keeps the entries of this item alone, and reads no further. Such a state must not be stored.
    static std::optional<State> decode(const QByteArray& bytes, std::optional<ItemName> only = {});
    QByteArray encoded() const { return encodedAfter({}); }
    // Returns `front`, followed by the encoding.
    QByteArray encodedAfter(QByteArrayView front) const;
    // Reads only the head of an encoded state.
    static Folding foldingIn(QByteArrayView bytes);

    // Commutative, associative and idempotent.
    void join(State other);

    // Applies the changes under this dot; ignores the scope and the limit. Returns Conflict, and changes
    // nothing, if an increment overflows or meets bytes that are no number.
    // REQUIRES: the state has seen every earlier update by the dot's actor.
    [[nodiscard]] Result<void> apply(const Update& update, Dot dot);
    // Removes what the vector covers. Returns false if it covers only a part of a subtotal, or not all sealed
    // subtotals. The state must not be used then.
    [[nodiscard]] bool remove(const VersionVector& seen);
    void clear() { removeFrom(m_entries, m_seen); }
    // Returns the state for Update::original: cleared, and without a trace of folding.
    State asOriginal() const;

    // Returns about how many bytes fold() would save after seal() with this actor.
    qsizetype foldableBytes(ActorId except) const;
    void seal(ActorId except);
    // Drops the sealed subtotals that are removed, and adds up the other sealed ones of each item.
    // REQUIRES: a complete FoldProof for the seal.
    void fold();

    // True if it has seen no update.
    bool isNew() const { return m_seen.isEmpty(); }
    // The types that have items: several only if they were created concurrently.
    std::vector<Type> types() const;
    Value value(Type type) const;
    std::optional<Item> item(Type type, QByteArrayView name) const;
    size_t itemCount(Type type) const;
    // Calls visit with the entries of each name, ascending.
    template <class Visit>
    void forEachName(Type type, Visit visit) const
    {
        const std::span<const Entry> all = entriesOf(type);
        for (auto first = all.begin(); first != all.end();) {
            const auto next = std::find_if(first + 1, all.end(), [name = first->name](const Entry& entry) {
                return entry.name != name;
            });
            visit(std::span<const Entry>(first, next));
            first = next;
        }
    }
    const VersionVector& seen() const { return m_seen; }
    const Folding& folding() const { return m_folding; }
    // Ascending by identity.
    std::span<const Entry> entries() const { return m_entries; }

private:
    using Entries = std::vector<Entry>;

    std::span<const Entry> entriesOf(Type type) const;
    std::string_view keep(QByteArray bytes);
    bool isSealed(const Entry& entry) const;
    Entry joined(Entry mine, const Entry& theirs);
    bool removeFrom(Entries& entries, const VersionVector& seen);
    // item: the entries of the change's name. fresh: has the type and the dot of the update.
    Result<void> change(Entries& item, const Change& change, Entry fresh);
    Result<void> increment(Entries& item, qint64 by, Entry fresh);

    VersionVector m_seen;
    Folding m_folding;
    Entries m_entries;               // ascending by identity
    std::vector<QByteArray> m_bytes; // to which the entries refer
};

} // namespace ringmaster::crdt
