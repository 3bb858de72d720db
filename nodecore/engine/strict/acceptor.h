// SPDX-License-Identifier: GPL-3.0-or-later
// Answers the rounds of proposers, also those of its own node.
#pragma once

#include "nodecore/engine/strict/electorate.h"
#include "nodecore/engine/strict/outbox.h"
#include "nodecore/engine/strict/promises.h"
#include "nodecore/engine/strict/vote_store.h"

#include <functional>
#include <set>
#include <utility>

namespace ringmaster::strict {

// What a node knows as a voter.
struct Voter {
    Electorate electorate;
    Promises promises;
    VoteStore votes;
};

class Acceptor {
public:
    static constexpr size_t rememberedReceipts = 200'000;

    Acceptor(const Ports& ports, Voter& voter, std::function<void(NodeId, wire::VoteReply)> send)
        : m_ports(ports)
        , m_voter(voter)
        , m_replies(ports, std::move(send))
    {}

    void handle(NodeId from, const wire::VoteRequest& request);
    // True if the key has a vote, or a reply that is not sent yet.
    bool isBusyWith(const Key& key) const
    {
        return m_voter.votes.votes().contains(key) || m_replies.holds(key);
    }

private:
    using Item = wire::VoteRequest::Item;

    // Returns the size of the set that it has read.
    qsizetype report(NodeId from, const Item& item);
    // Returns nothing if this node's copy of an ordinary key is damaged.
    std::optional<wire::VoteReply::Item> replyWith(const Proposal& latest, const Item& item) const;
    quint64 dueVersionOf(const Key& key, const QByteArray& set) const;
    void accept(NodeId from, const Item& item);
    void remember(const std::vector<wire::Receipt>& receipts);
    void learn(NodeId from, const Item& item);
    void refuse(NodeId from, const Item& item, wire::Verdict verdict);
    Store::WriteDone replyOnceStored(NodeId from, wire::VoteReply::Item reply);

    const Ports& m_ports;
    Voter& m_voter;
    Outbox<wire::VoteReply> m_replies;
    std::set<std::pair<NodeId, wire::RequestId>> m_storing;  // rounds whose replies wait for the disk
    RecentMap<wire::Receipt, rememberedReceipts> m_receipts; // of chosen versions
};

} // namespace ringmaster::strict
