// SPDX-License-Identifier: GPL-3.0-or-later
// One member's votes on the removal of tombstones. README.md describes the whole protocol and why it is safe.
//
// First vote: this node holds nothing of the key but the tombstone. The vote is given after all messages that
// this node had sent before have arrived (every member has returned an Echo), and after its store is synced.
// From the first vote on, the key is guarded. Second vote: this node still holds nothing else, and has
// received no other set of the key since.
//
// Keeps at most maxVotesPerAsker first votes per asking node; the oldest are dropped first.
#pragma once

#include "nodecore/base/env/transport.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/wire/message.h"

#include <QHash>

#include <deque>
#include <functional>
#include <set>

namespace ringmaster {

class ReapVoter {
public:
    struct Ports {
        Transport& transport;
        Store& store;
        HintStore& hints;
        Replica& replica;
        const PeerDirectory& peers;
        wire::RequestIds& ids;
    };
    struct Callbacks {
        // All members that may hold data, including this node, ascending. Includes nodes that have a link to
        // this one but no member record here yet.
        std::function<std::vector<NodeId>()> members;
        // For each key: whether a read or write coordinated by this node is still in flight.
        std::function<std::vector<bool>(const std::vector<Key>&)> areInFlight;
    };
    using Item = wire::ReapCheckRequest::Item;
    // For each item: whether this node holds nothing but the tombstone. Or the error why it cannot vote.
    using Vote = Result<std::vector<bool>>;
    using VoteDone = std::function<void(const Vote&)>;

    // More than TombstoneReaper::maxOpenBatches, so that no vote in use is dropped.
    static constexpr size_t maxVotesPerAsker = 16;
    // Limit for the keys of one check.
    static constexpr qsizetype maxKeyBytes = 512 * 1024;

    ReapVoter(Ports ports, Callbacks callbacks);

    // A digest of the rings and members, which all voters must agree on. Empty while the ring changes.
    QByteArray view() const;
    std::vector<NodeId> members() const { return m_callbacks.members(); }

    // Calls done at most once; never if newer votes displace this one.
    void voteFirst(NodeId asker, wire::RequestId check, const QByteArray& askersView,
                   const std::vector<Item>& items, VoteDone done);
    // firstCheck: the check of the first vote.
    [[nodiscard]] Vote voteSecond(NodeId asker, wire::RequestId firstCheck, const QByteArray& askersView,
                                  const std::vector<Item>& items);

    // Returns the first vote that this node would give now to a leader with the same view. Changes nothing.
    [[nodiscard]] Result<bool> wouldVoteFor(const Item& item) const;

    // Call for every set that arrives from another node, in whatever message.
    void received(const Key& key, QByteArrayView set);
    void handle(NodeId from, const wire::Echo& echo);
    void linkLost(NodeId peer);

    // Returns the key's hints if they may go with the tombstone; nothing if one of them prevents its removal.
    std::optional<std::vector<HintStore::HintNumber>> hintsThatGoWith(const Item& item) const;

private:
    struct FirstVote {
        NodeId asker;
        wire::RequestId check;
        QByteArray view;
        std::vector<bool> clear;     // the vote: for each item, whether nothing but the tombstone was found
        QHash<Key, quint64> guarded; // clear items, with their hashes; removed when another set arrives
        quint64 echo = 0;            // number of the Echo that was sent after the first check
        std::set<NodeId> waitingFor; // members that have not returned the Echo
        bool isSynced = false;       // the store was synced after the first check
        VoteDone done;               // null once called

        bool isReady() const { return isSynced && waitingFor.empty(); }
    };

    // Why this node cannot vote now; nullopt if it can.
    std::optional<Error> whyNoVote(const QByteArray& askersView, const std::vector<Item>& items) const;
    bool holdsOnlyTombstone(const Item& item) const;
    void sendEchoes(FirstVote& vote);
    void syncStore(const FirstVote& vote);
    std::deque<FirstVote>::iterator find(NodeId asker, const wire::RequestId& check);
    void voteIfReady(std::deque<FirstVote>::iterator vote);
    void guard(const FirstVote& vote);
    void unguard(const Key& key);
    void dropOldestIfFull(NodeId asker);
    void drop(std::deque<FirstVote>::iterator vote);

    Ports m_ports;
    Callbacks m_callbacks;
    std::deque<FirstVote> m_votes; // oldest first
    QHash<Key, int> m_guarded;     // in how many votes each key is guarded
};

} // namespace ringmaster
