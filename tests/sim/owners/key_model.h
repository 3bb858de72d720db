// SPDX-License-Identifier: GPL-3.0-or-later
// What a client believes about a key that only it writes: a value and an expiry, without versions or
// replicas.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/version/crdt/value.h"
#include "tests/support/virtual_time.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster::sim {

// A TTL is either at most this long, or outlives the run.
inline constexpr Duration shortOwnedTtl = std::chrono::milliseconds(1500);

struct OwnedWrite {
    enum class Verb { Assign, Delete, Update };
    // How the write names what it replaces.
    enum class Way { Overwrite, Context, IfUnchanged, IfPresent, IfAbsent };

    Verb verb = Verb::Assign;
    Way way = Way::Overwrite;
    std::optional<crdt::Type> type = {}; // nothing: a plain value
    QByteArray bytes = {};               // of a plain value
    std::vector<crdt::Change> changes = {};
    Ttl ttl = noTtl;
    bool keepsExpiry = false; // of an update; its TTL is then for a new value

    bool needsContext() const { return way == Way::Context || way == Way::IfUnchanged; }
    // True if the write has the same effect whichever writes of this kind its coordinator has missed.
    bool onlyAdds() const;
    PutRequest request(const Key& key, const VersionVector& context) const;
    QString text() const;
};

// The time in which a request was under way, or in which a value expires.
struct TimeSpan {
    MonoTime first;
    MonoTime last;
};

class KeyModel {
public:
    // Returns a write that the key must accept.
    OwnedWrite drawWrite(SeededRandom& random) const;
    void apply(const OwnedWrite& write, TimeSpan when);
    // Forgets a value that has expired before this time. Returns false if it may expire within this time.
    [[nodiscard]] bool advanceTo(TimeSpan when);

    // True if the key's first write has made the value, which outlives the run, and the others have only
    // added.
    bool hasOnlyGrown() const { return m_hasOnlyGrown; }
    // Returns how a read, which has ended at `now`, differs from the model.
    std::optional<QString> differenceFrom(const SiblingSet& read, MonoTime now, WallTime wallNow) const;

private:
    bool exists() const { return m_plain || !m_items.empty(); }
    void clear();
    void change(const crdt::Change& change);
    QByteArrayList values() const;

    std::optional<QByteArray> m_plain;
    crdt::Type m_type = crdt::Type::Counter; // of the items
    std::map<QByteArray, crdt::Item> m_items;
    std::optional<TimeSpan> m_expiry;
    bool m_isNew = true;
    bool m_hasOnlyGrown = false;
};

} // namespace ringmaster::sim
