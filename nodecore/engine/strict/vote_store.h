// SPDX-License-Identifier: GPL-3.0-or-later
// The latest proposal that this node holds for each key.
//
// An accepted proposal is a vote in SideTable::Votes, and in memory. Once it is chosen it enters the replica.
// Its ballot is usually its version's number, so the vote can then go. If the version was chosen under a
// later ballot, a vote without a set remembers that ballot until the key's next version. The set of an
// ordinary key names that ballot itself.
#pragma once

#include "nodecore/engine/strict/ports.h"
#include "nodecore/engine/strict/reserve.h"

#include <QHash>

#include <map>
#include <optional>

namespace ringmaster::strict {

struct Proposal {
    quint64 ballot = 0;   // 0: the key has no decided version
    bool isChosen = true; // false: not known to be
    QByteArray set;
};

class VoteStore {
public:
    struct Vote {
        Proposal proposal;
        quint64 version = 0;
        MonoTime since = {}; // of its last write, or the end of that write
        bool hasValue = false;
        bool isOrdinary = false;
        bool isStored = false; // its batch cannot be refused any more
        bool isOpen() const { return !proposal.set.isEmpty(); }
    };

    explicit VoteStore(const Ports& ports)
        : m_ports(ports)
    {}

    // Of an entry of SideTable::Votes. Returns nothing if the entry is damaged.
    static std::optional<Vote> decode(const QByteArray& name, const QByteArray& entry);
    // Returns the names of damaged entries.
    [[nodiscard]] Result<QByteArrayList> load();

    const std::map<Key, Vote>& votes() const { return m_votes; }
    // Returns null unless the key has an open vote.
    const Vote* openVote(const Key& key) const;
    // Returns Damaged if the replica's copy is.
    [[nodiscard]] Result<Proposal> latest(const Key& key) const;

    // The sets must be verified. All keep a proposal with a later ballot, and call done when this one or a
    // later one is stored; a vote is also synced. A full disk refuses new versions with a value, and finishes
    // others within its Reserve.
    void accept(const Key& key, Proposal proposal, bool hasValue, Store::WriteDone done);
    void learn(const Key& key, quint64 ballot, const DecodedSet& chosen, Store::WriteDone done);
    // Accepts and learns a proposal of an ordinary key, which lacks only this vote.
    void complete(const Key& key, quint64 ballot, const DecodedSet& proposed, Store::WriteDone done);
    // For a proposal, chosen or not, that another voter holds.
    void copy(const Key& key, Proposal proposal, const DecodedSet& decoded, Store::WriteDone done);
    bool isLearning() const { return !m_learning.empty(); }
    // True while the disk works on the key's vote or on its chosen version.
    bool isWriting(const Key& key) const { return m_writing.contains(key) || m_learning.contains(key); }

    // True if the replica's copy has this number or a later one. That makes a vote with this ballot needless.
    bool hasReached(const Key& key, quint64 number) const;
    void drop(const Key& key);

private:
    // What a full disk does with a value that this node does not hold.
    enum class IfFull : quint8 { Refuse, Lend };

    void vote(const Key& key, Proposal proposal, bool hasValue, IfFull ifFull, Store::WriteDone done);
    void merge(const Key& key, quint64 ballot, const DecodedSet& chosen, IfFull ifFull,
               Store::WriteDone done);
    bool isStoreFull();
    // If the set may use the reserve, returns true and makes `done` give it back.
    bool takeReserve(const Key& key, const QByteArray& set, IfFull ifFull, Store::WriteDone& done);
    bool take(const QByteArray& name, const QByteArray& entry);
    WriteBatch hold(const Key& key, Vote vote);
    void write(const Key& key, WriteBatch batch, Store::WriteDone done);
    quint64 ballotOf(const Key& key) const;
    // Of a strict key: its version's number. Of an ordinary key: its ballot.
    quint64 numberIn(const Key& key, QByteArrayView set) const;

    const Ports& m_ports;
    std::map<Key, Vote> m_votes;
    QHash<Key, int> m_writing;  // the number of running writes of the key's vote
    QHash<Key, int> m_learning; // the same for merges into the replica
    Reserve m_reserve;
};

} // namespace ringmaster::strict
