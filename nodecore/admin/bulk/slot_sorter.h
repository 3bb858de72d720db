// SPDX-License-Identifier: GPL-3.0-or-later
// Brings records into the order of a store: by slot, then by key. Records that arrive in this order extend
// the store's newest segments, so they need no merge, and what they touch stays in the processor's cache.
//
// Records of one key keep their order. The records are spread over buckets of neighbouring slots, in a
// temporary file without a name, and each bucket is sorted when its turn comes. Slots are those of the
// default partitioner; with the other one, the order brings no gain.
//
//   add() until isFull() or the end, then take() until isEmpty()
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/base/bytes.h"
#include "nodecore/base/types.h"

#include <QTemporaryFile>

#include <vector>

namespace ringmaster {

class SlotSorter {
public:
    struct Options {
        QString folder; // of the temporary file, which takes at most a quarter of the free space there
        // The ring is passed at this many places at once, so that a large cluster has work for all its nodes.
        size_t lanes = 1;
        qint64 mostBytes = qint64{2} << 30;
        qsizetype pieceBytes = 12 * 1024; // that each bucket keeps in memory
    };

    explicit SlotSorter(Options options);

    // The key must be valid. A record that the file cannot take stays in memory, and the sorter is full.
    void add(const Record& record);
    bool isFull() const { return m_isFull || m_hasFrequentKey; }
    // Sorted, the records of a frequent key would come together, and would all wait for each other.
    bool hasFrequentKey() const { return m_hasFrequentKey; }

    qint64 size() const { return m_size; }
    bool isEmpty() const { return m_size == 0; }
    // Fails if the temporary file cannot be read; the sorter is then of no more use.
    [[nodiscard]] Result<Record> take();

private:
    struct Piece {
        qint64 offset = 0;
        qint64 size = 0;
    };
    struct Bucket {
        std::vector<Piece> stored;
        ByteWriter newest;
        qint64 bytes = 0;
    };
    struct Place {
        quint16 slot = 0;
        QByteArrayView key;
        QByteArrayView rest; // of the encoded record
    };
    struct Lane {
        size_t nextBucket = 0;
        size_t endBucket = 0;
        QByteArray bytes = {};           // of the bucket before nextBucket
        std::vector<Place> waiting = {}; // in these bytes; the next record is last
    };

    void store(Bucket& bucket);
    bool loadNextBucket(Lane& lane);

    Options m_options;
    QTemporaryFile m_file;
    qint64 m_fileBytes = 0;
    std::vector<Bucket> m_buckets;
    std::vector<qint32> m_recordsInSlot = std::vector<qint32>(slotCount);
    std::vector<Lane> m_lanes;
    qint64 m_size = 0;
    size_t m_taken = 0;
    bool m_isFull = false;
    bool m_hasFrequentKey = false;
};

} // namespace ringmaster
