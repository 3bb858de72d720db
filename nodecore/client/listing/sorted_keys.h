// SPDX-License-Identifier: GPL-3.0-or-later
// A set of keys in the order of their unsigned bytes, in which a key is also found by its position.
//
// The keys are packed into small chunks, so an insertion moves few bytes, and a key takes 12 bytes
// more than its own. Copies share their chunks until one of them changes a chunk. One thread at a time.
//
// Each key has a stamp, by which a listing that is repeated finds the keys that it has not seen again.
#pragma once

#include <QByteArray>
#include <QList>

#include <optional>
#include <vector>

namespace ringmaster {

class SortedKeys {
public:
    using Stamp = quint32;
    // Positions from `first` up to, but without, `end`.
    struct Range {
        int first = 0;
        int end = 0;
        int size() const { return end - first; }
    };
    // Keys that share a prefix which ends with a separator, ':' or '/'.
    struct Group {
        QByteArray prefix;
        int keys = 0;
        friend bool operator==(const Group&, const Group&) = default;
    };

    int size() const { return m_size; }
    qint64 bytes() const { return m_bytes; } // of the keys themselves
    // REQUIRES: 0 <= position < size().
    QByteArray at(int position) const;
    std::optional<int> positionOf(QByteArrayView key) const;
    // Returns the position of the first key that is not less than `key`; size() if there is none.
    int lowerBound(QByteArrayView key) const;
    Range rangeOf(QByteArrayView prefix) const;
    // Returns the first `most` groups one level below the prefix: "user:eu:" and "user:us:" for "user:".
    QList<Group> groupsBelow(const QByteArray& prefix, int most) const;
    // Returns the prefix of the key's group one level below `prefix`; nothing if the key is in no such group.
    static std::optional<QByteArray> groupOf(QByteArrayView key, QByteArrayView prefix);
    SortedKeys slice(Range range) const;
    SortedKeys withPrefix(QByteArrayView prefix) const { return slice(rangeOf(prefix)); }

    // Adds the key, or raises its stamp. Returns true if the key is new. REQUIRES: at most 65 535 bytes.
    bool insert(QByteArrayView key, Stamp stamp = 0);
    // Returns false if there is no such key.
    bool remove(QByteArrayView key);
    // Removes the keys with the prefix whose stamps are less than `stamp`. Returns their number.
    int removeOlder(QByteArrayView prefix, Stamp stamp);

private:
    struct Entry {
        quint32 offset = 0; // in Chunk::bytes
        quint16 size = 0;
        quint16 separators = 0;
        Stamp stamp = 0;
    };
    struct Chunk {
        QByteArray bytes;     // of the entries, in any order, without gaps
        QList<Entry> entries; // sorted; not empty
        QByteArray least;     // no key of the chunk is less, and all keys of earlier chunks are

        QByteArrayView keyOf(const Entry& entry) const
        {
            return {bytes.constData() + entry.offset, entry.size};
        }
        Entry append(QByteArrayView key, Entry entry);
        template <class Keep>
        Chunk filtered(Keep keep) const;
    };

    template <class IsBefore>
    int partitionPoint(IsBefore isBefore) const;
    template <class Remove>
    int removeIf(Range range, Remove remove);
    void split(size_t chunk);
    size_t chunkAt(int position) const;
    const std::vector<int>& starts() const;

    std::vector<Chunk> m_chunks;
    mutable std::vector<int> m_starts; // the position of each chunk's first key; empty if outdated
    int m_size = 0;
    qint64 m_bytes = 0;
};

} // namespace ringmaster
