// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of the traffic, and what has become of the last write of each. Pure: the caller sends the requests
// and passes the time in.
//
// A key is written again only after its write has been read back, so that no later write hides a loss. A new
// key takes its place meanwhile. The checker of lab/check judges each read.
//
// Each write carries the context of the key's previous write, so there are no conflicts, not even in a split.
#pragma once

#include "nodecore/admin/bulk/key_remover.h"
#include "nodecore/base/types.h"
#include "nodecore/client/node_client.h"

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>

namespace ringmaster {

// Of acknowledged writes.
struct WriteCounts {
    qint64 acknowledged = 0;
    qint64 readBack = 0; // found or lost
    qint64 lost = 0;
    qint64 missing = 0; // not found or not readable, but a node that is away or a hint may have them
};

class WriteLedger {
public:
    static constexpr size_t leastKeys = 400;
    static constexpr size_t mostKeys = 4000;
    static constexpr std::chrono::minutes valuesLast{10};
    static constexpr std::chrono::seconds readAgainAfter{3};

    struct Write {
        qint64 number = 0; // of the key
        Key key = Key::placeholder();
        QByteArray value = {}; // unique
        QByteArray context = {};
        QString node = {}; // that takes it; in a read-back, empty if any node may be asked
        int round = 0;     // of a read-back; see readAllAgain()
    };
    // Final: all primaries have answered, no node is away, and no hint waits.
    enum class Read : std::uint8_t { Partial, Final };
    enum class Fate : std::uint8_t { Unknown, Stored, NotStored };

    explicit WriteLedger(QByteArray prefix);

    // True if all keys wait to be read back, and there is no room for another.
    bool isFull() const { return m_keys.size() >= mostKeys && m_settled.empty(); }
    // REQUIRES: !isFull().
    Write beginWrite(const QString& node);
    void endWrite(const Write& write, const ClientResult<ClientValue>& result, MonoTime now);
    // A key whose write has been read back; any key if the ledger is full.
    std::optional<Key> keyToRead() const;

    // Returns the writes that are due to be read back, and forgets the keys that are about to expire.
    QList<Write> beginReadBack(MonoTime now);
    // A write is lost if two final reads in a row lack it, because the nodes report their hints late.
    Fate endReadBack(const Write& write, const ClientResult<ClientValue>& result, Read read);
    // Call this when the cluster has changed. Reads that are under way no longer count.
    void readAllAgain();
    // True if one final read has lacked a write, and the second is still to come.
    bool hasSuspects() const;

    struct Leftovers {
        QList<KeyToRemove> removable;
        bool areOthersLeft = false; // a delete that has not seen a write would become its sibling
    };
    // Forgets all keys. REQUIRES: no write is under way.
    Leftovers takeKeys();
    WriteCounts counts() const;
    void resetCounts() { m_counts = {}; }

private:
    enum class State : std::uint8_t { Writing, Unread, Missing, Suspect, Settled };
    struct Entry {
        Write last; // its context is for the next write
        State state = State::Writing;
        bool isAcknowledged = false; // and not lost
        MonoTime writtenAt = {};
        MonoTime readsAt = {};

        bool isOpen() const { return state != State::Writing && state != State::Settled; }
    };

    void settle(Entry& entry);
    void giveUp(const Entry& entry);

    QByteArray m_prefix;
    std::map<qint64, Entry> m_keys; // by number
    std::deque<qint64> m_settled;   // the longest waiting first
    qint64 m_keysUsed = 0;
    qint64 m_writes = 0;
    int m_round = 0;
    bool m_areKeysLeft = false;
    WriteCounts m_counts; // missing: only of the keys that were given up
};

} // namespace ringmaster
