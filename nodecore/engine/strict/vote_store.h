// SPDX-License-Identifier: GPL-3.0-or-later
// The latest proposal that this node holds for each strict key.
//
// An accepted proposal is a vote in SideTable::Votes, and in memory. Once it is chosen it enters the replica.
// Its ballot is usually its version's number, so the vote can then go. If the version was chosen under a
// later ballot, a vote without a set remembers that ballot until the key's next version.
#pragma once

#include "nodecore/engine/strict/ports.h"

#include <map>

namespace ringmaster::strict {

struct Proposal {
    quint64 ballot = 0;   // 0: the key has no strict version
    bool isChosen = true; // false: not known to be
    QByteArray set;
};

class VoteStore {
public:
    struct Vote {
        Proposal proposal;
        quint64 version = 0;
        MonoTime since;
        bool isOpen() const { return !proposal.set.isEmpty(); }
    };

    explicit VoteStore(const Ports& ports)
        : m_ports(ports)
    {}

    // Returns the names of damaged entries.
    [[nodiscard]] Result<QByteArrayList> load();

    const std::map<Key, Vote>& votes() const { return m_votes; }
    // Returns Damaged if the replica's copy is.
    [[nodiscard]] Result<Proposal> latest(const Key& key) const;

    // The sets must be verified. Both keep a proposal with a later ballot, and call done when this one or a
    // later one is stored; accept() also syncs.
    void accept(const Key& key, Proposal proposal, bool hasValue, Store::WriteDone done);
    void learn(const Key& key, const Proposal& chosen, Store::WriteDone done);
    bool isLearning() const { return m_learning > 0; }

    // True if the replica's copy makes the vote needless.
    bool isSuperseded(const Key& key, const Vote& vote) const;
    void drop(const Key& key);

private:
    bool take(const QByteArray& name, const QByteArray& entry);
    WriteBatch hold(const Key& key, Vote vote);
    void write(const Key& key, WriteBatch batch, Store::WriteDone done);
    quint64 ballotOf(const Key& key) const;

    const Ports& m_ports;
    std::map<Key, Vote> m_votes;
    int m_learning = 0;
};

} // namespace ringmaster::strict
