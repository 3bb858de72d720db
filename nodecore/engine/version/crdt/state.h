// SPDX-License-Identifier: GPL-3.0-or-later
// All that one version knows about a key's counter, set and map: entries with dots, and a vector of the dots
// that it has seen. An entry that was seen and is missing has been removed, so removals need no tombstones.
//
// Source: Bieniusa et al., "An optimized conflict-free replicated set" (2012).
//
// A plain value. Equal states have equal encodings in one layout. Copies share their bytes.
#pragma once

#include "nodecore/engine/version/crdt/entry.h"
#include "nodecore/engine/version/crdt/layout.h"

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
    // Like decode(), but may leave the entries encoded that the update does not touch. Such a *partial* state
    // can be cleared, updated and encoded, and knows its types. Its other functions see only a part of it.
    static std::optional<State> decodeFor(const QByteArray& bytes, const Update& update);
    bool isPartial() const { return m_passed.entries > 0; }
    size_t entryCount() const { return m_entries.size() + m_passed.entries; }
    // Returns nothing if the entries that were left encoded are invalid.
    std::optional<State> whole() const { return isPartial() ? decode(encoded()) : *this; }
    // A state begins with the layout of its bytes. REQUIRES: it is not partial, or keeps its layout.
    void setLayout(Layout layout) { m_layout = layout; }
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
    void clear();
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

    // The encoded entries around m_entries. They have one type, and none is a subtotal.
    struct Passed {
        std::string_view before;
        std::string_view after;
        quint64 entries = 0;
        Type type = Type::Map;
    };
    class Reader; // state_encoding.cpp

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
    Layout m_layout = Layout::Ages;
    Passed m_passed;
    Entries m_entries;               // ascending by identity
    std::vector<QByteArray> m_bytes; // to which the entries refer
};

} // namespace ringmaster::crdt
