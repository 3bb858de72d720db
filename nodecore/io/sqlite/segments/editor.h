// SPDX-License-Identifier: GPL-3.0-or-later
// Changes segments and the manifest in transactions. Used by the writer's thread.
#pragma once

#include "nodecore/io/sqlite/segments/shared_manifest.h"
#include "nodecore/io/sqlite/tables/keyed_tables.h"

#include <functional>
#include <map>

namespace ringmaster::segments {

class Editor {
public:
    // All references must outlive the editor.
    [[nodiscard]] static Result<std::unique_ptr<Editor>> on(Connection& connection, KeyedTables& keyed,
                                                            SharedManifest& shared);

    // Runs edit() in a transaction, and publishes the manifest that results. After an error nothing has
    // changed.
    // edit() may be called twice.
    [[nodiscard]] Result<void> transact(const std::function<Result<void>()>& edit);

    // Call this once the store has schemaWithPatches.
    void finalizeFormat() { m_isFinalized = true; }

    // Includes the changes of the running transaction.
    const Manifest& manifest() const { return m_draft; }
    BlobTables& tables() { return m_tables; }
    KeyedTables& keyed() { return m_keyed; }

    // The remaining functions may be called only from edit().
    Stripe& editStripe(size_t stripe);
    // Puts other stripes of a table in the place of `count` neighbours. Not after put() in one transaction.
    void replaceStripes(size_t first, size_t count, std::vector<Stripe> others);
    // Stores the newest version of a record that belongs into segments. Changes must come in ascending order.
    [[nodiscard]] Result<void> put(const Change& change);

    // For merges. Only one segment may be under construction at a time.
    SegmentBuilder beginSegment() const { return SegmentBuilder(m_lastBlockId + 1); }
    [[nodiscard]] Result<Segment> store(SegmentBuilder& builder);

private:
    Editor(Connection& connection, KeyedTables& keyed, SharedManifest& shared)
        : m_tables(connection)
        , m_keyed(keyed)
        , m_shared(shared)
        , m_draft(*shared.current())
    {}
    Result<Value> storedBefore(const Change& change);
    // Returns false, and stores nothing, unless the record has a large row that is nearly its new value.
    Result<bool> putAsPatch(const Change& change, size_t stripe);
    Result<void> add(const Entry& entry, size_t stripe);
    Result<void> endSegment();
    Result<void> commit();

    // The records that put() has collected, all of one stripe.
    struct OpenSegment {
        size_t stripe = 0;
        Bound first;
        SegmentBuilder builder;
    };

    BlobTables m_tables;
    KeyedTables& m_keyed;
    SharedManifest& m_shared;
    RowId m_lastBlockId = 0;
    RowId m_lastLargeId = 0;
    bool m_hasMetDamage = false; // in a look-up; put() then makes no more of them
    bool m_isFinalized = false;
    Manifest m_draft;
    // Of the running transaction:
    std::map<size_t, Stripe*> m_edited; // those of m_draft that no reader knows yet
    bool m_isChanged = false;
    std::optional<OpenSegment> m_open;
};

} // namespace ringmaster::segments
