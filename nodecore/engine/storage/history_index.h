// SPDX-License-Identifier: GPL-3.0-or-later
// Which entries a key has in SideTable::History, and how large they are. With it, a write keeps a version and
// removes the oldest without reading the others.
//
// The index is stored under the prefix of the entries' names. It is only a cache: release 1a3720ab and the
// removal of old versions change the entries without it. Both add at the end and remove from the beginning,
// so an index holds as long as its first entry exists and none follows its last. Otherwise the entries are
// read. An index that lists a lost entry only keeps one version too few for a while.
#pragma once

#include "nodecore/engine/storage/store.h"

namespace ringmaster {

struct HistoryLimits;

class HistoryIndex {
public:
    [[nodiscard]] static Result<HistoryIndex> of(Store& store, const Key& key);
    // True if this entry of the table is an index that still holds.
    static bool isCurrent(Store& store, const SideEntry& entry);

    // Of the key's entries, oldest first.
    std::vector<QByteArray> names() const;
    // Adds to the batch these entries, the removal of the oldest ones beyond the limits, and the new index.
    void append(WriteBatch& batch, std::vector<QByteArray> entries, const HistoryLimits& limits);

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
    QByteArray encoded() const;
    [[nodiscard]] bool decode(QByteArrayView bytes);
    bool matches(Store& store) const;
    [[nodiscard]] Result<void> readEntries(Store& store);
    size_t countBeyond(const HistoryLimits& limits) const;

    QByteArray m_prefix;
    std::vector<Item> m_items; // ascending
};

} // namespace ringmaster
