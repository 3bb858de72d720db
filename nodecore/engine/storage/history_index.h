// SPDX-License-Identifier: GPL-3.0-or-later
// Which entries a key has in SideTable::History, and how large they are. With it, a write keeps a version and
// removes the oldest without reading the others.
//
// The index is stored under the prefix of the entries' names. It is only a cache, because release 1a3720ab
// changes the entries without it. That adds at the end and removes from the beginning, so an index holds as
// long as its first entry exists and none follows its last. Otherwise the entries are read. That release
// cannot open a store that writes the history blindly, so an index that was written there needs no check.
#pragma once

#include "nodecore/engine/storage/store.h"

namespace ringmaster {

struct HistoryLimits;

class HistoryIndex {
public:
    [[nodiscard]] static Result<HistoryIndex> of(StoreReader& store, const Key& key);
    // The name of the index that lists this entry of the table; for an index, its own.
    static QByteArray nameFor(const SideEntry& entry);

    // Of the key's entries, oldest first.
    std::vector<QByteArray> names() const;
    // Adds to the batch these entries, the removal of the oldest ones beyond the limits, and the new index.
    // After an error the batch is unchanged.
    [[nodiscard]] Result<void> append(Store& store, WriteBatch& batch, std::vector<QByteArray> entries,
                                      const HistoryLimits& limits) &&;

private:
    struct Item {
        quint64 number = 0;
        quint64 bytes = 0;
    };

    explicit HistoryIndex(QByteArray prefix)
        : m_prefix(std::move(prefix))
    {}

    QByteArray nameOf(quint64 number) const;
    quint64 nextNumber() const { return m_items.empty() ? 0 : m_items.back().number + 1; }
    QByteArray encoded(bool isTrusted) const;
    [[nodiscard]] bool decode(QByteArrayView bytes);
    bool matches(StoreReader& store) const;
    [[nodiscard]] Result<void> readEntries(StoreReader& store);
    size_t countBeyond(const HistoryLimits& limits) const;

    QByteArray m_prefix;
    std::vector<Item> m_items; // ascending
    bool m_isTrusted = false;
};

} // namespace ringmaster
