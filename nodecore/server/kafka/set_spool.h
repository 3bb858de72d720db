// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the last set of each key that a new node has read from the topic, until its peers confirm the set.
//
// The sets are in a file without a name, which disappears with the process. Memory holds about 40 bytes for
// each key. One thread at a time may use a spool.
#pragma once

#include "nodecore/server/kafka/topic_record.h"

#include <QHash>
#include <QTemporaryFile>

#include <bitset>
#include <memory>

namespace ringmaster {

struct SpoolLimits {
    qsizetype keys = 2'000'000;
    qint64 bytes = qint64{8} << 30; // and at most a quarter of the free space
};

class SetSpool {
public:
    // Returns Unavailable if no file can be made in the folder.
    [[nodiscard]] static Result<std::unique_ptr<SetSpool>> create(const QString& folder,
                                                                  SpoolLimits limits = {});

    // Replaces the key's set. Returns TooLarge at a limit, Unavailable if the file cannot be written; the
    // sets from before remain.
    [[nodiscard]] Result<void> add(Slot slot, const KeyedSet& found);

    qsizetype keys() const { return m_places.size(); }
    bool hasSetsIn(Slot slot) const { return m_slots[slot.value]; }
    // Returns the key's set if it had this recordHash when it was added, otherwise an empty array.
    QByteArray find(const Key& key, quint64 hash) const;

private:
    SetSpool() = default;

    struct Place {
        quint64 hash = 0; // recordHash
        qint64 offset = 0;
        qsizetype size = 0;
    };
    SpoolLimits m_limits;
    std::unique_ptr<QTemporaryFile> m_file;
    qint64 m_bytes = 0;
    QHash<quint64, Place> m_places; // by a hash of the key; after a collision one of the keys is not found
    std::bitset<slotCount> m_slots;
};

} // namespace ringmaster
