// SPDX-License-Identifier: GPL-3.0-or-later
// A Store that wraps another one, and keeps a row in SideTable::Index for each object under some prefixes
// that may have a value. A row changes in its object's batch, so the two agree after any crash.
// It also holds a copy of a small object, so that a range finds its values side by side on the disk.
//
// The rows of older objects are the IndexBuilder's job. Not thread-safe. The wrapped store must not run
// callbacks after this object is destroyed.
#pragma once

#include "nodecore/engine/index/candidates.h"
#include "nodecore/engine/storage/forwarding_store.h"

#include <QHash>

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace ringmaster {

class IndexedStore final : public ForwardingStore {
public:
    // mayMark: false while the previous release may open the store, because it would leave outdated marks.
    IndexedStore(Store& store, std::function<bool()> mayMark)
        : ForwardingStore(store)
        , m_mayMark(std::move(mayMark))
    {}

    void setPrefixes(QByteArrayList prefixes) { m_prefixes = std::move(prefixes); }
    bool covers(const Key& key) const;
    // The watcher is called when a covered key's set without a value is durable.
    using DeleteWatcher = std::function<void(const Key& key, const QByteArray& set)>;
    void watchDeletes(DeleteWatcher watcher) { m_deleteWatcher = std::move(watcher); }
    void write(WriteBatch batch, WriteDone done) override;

    struct Rows {
        Candidates found;
        QHash<Key, QByteArray> copies; // only of durable objects; not verified
    };
    // Covers the durable objects and the latest ones. Returns Damaged if a row is.
    [[nodiscard]] Result<Rows> names(const wire::NamesRequest& request);
    static void rehearseNames(StoreReader& reader, const wire::NamesRequest& request);

    // Adds the row of a durable object to the batch, if the object still needs one.
    void addRow(WriteBatch& batch, const ObjectRecord& durable);
    // Adds the removal of the row of an expired object, unless a write of the key is pending.
    void removeRow(WriteBatch& batch, const Key& key);
    // True if the row is missing or is not this one, except for a mark; false if the store cannot read it.
    static bool lacksRow(StoreReader& reader, const Key& key, QByteArrayView row);

    // Adds to the batch the removal of some rows from `start` on that no prefix covers. Returns the next
    // start, or nothing at the end.
    [[nodiscard]] Result<std::optional<QByteArray>> sweep(StoreReader& reader, WriteBatch& batch,
                                                          const QByteArray& start) const;

private:
    QByteArrayView copyOf(QByteArrayView set) const;
    bool keepsItsRow(const WriteBatch::ObjectChange& change);
    int& pendingFor(quint32 check) { return m_pending.at(check % m_pending.size()); }
    bool isReaping(const WriteBatch::ObjectChange& change);

    std::function<bool()> m_mayMark;
    QByteArrayList m_prefixes;
    DeleteWatcher m_deleteWatcher;
    // For each key, the removals of its row that are not durable yet. Reads still find such a key.
    std::map<Key, int> m_leaving;
    // The writes that are not durable yet, by a hash of their key. A collision costs one read.
    std::array<int, 16'384> m_pending = {};
};

} // namespace ringmaster
