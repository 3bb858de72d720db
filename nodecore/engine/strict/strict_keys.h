// SPDX-License-Identifier: GPL-3.0-or-later
// The strict keys of one node, and the conditions on its ordinary keys: owns the parts of this folder, and
// passes them requests, messages and events. Start with README.md.
//
// Single-threaded. Each callback is called exactly once, possibly before the call returns.
#pragma once

#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/strict/finisher.h"
#include "nodecore/engine/strict/listing.h"
#include "nodecore/engine/strict/proposer.h"
#include "nodecore/engine/strict/router.h"
#include "nodecore/engine/strict/upkeep.h"

#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster::strict {

class StrictKeys {
public:
    struct Hooks {
        std::function<std::vector<NodeId>()> members; // both: see Upkeep::Hooks
        std::function<bool()> areSummariesSound;
    };

    // coordinator: must outlive this object.
    StrictKeys(const Ports& ports, Coordinator& coordinator, Hooks hooks);

    // Call this before anything else writes to the store. isIntact: the store has all that it has synced.
    void start(bool isIntact);

    // Only for keys that are not ordinary, and for requests with needsMajority.
    void get(GetRequest request, GetCallback done);
    void put(PutRequest request, PutCallback done);
    void changePrefixes(const StrictPrefixes& wanted, PrefixChange::Done done)
    {
        m_upkeep.prefixChange().begin(wanted, std::move(done));
    }
    // These three: see StrictService.
    quint64 highestVersion() const { return m_upkeep.isNeeded() ? m_voter.promises.highest() : 0; }
    void skipVersions(quint64 upTo, Store::WriteDone done);
    void finishOpenVotes(Store::WriteDone done) const { m_finisher.afterAllVotes(std::move(done)); }

    // For listings. A delete is acknowledged before it enters the replica, so `read` waits briefly for that.
    void afterLearning(std::function<void()> read) const { m_finisher.afterRecentVotes(std::move(read)); }
    // These three: see StrictShare.
    void rehearseListing(StoreReader& reader, const wire::KeysRequest& request) const
    {
        rehearseStrictKeys(reader, m_ports, m_voter, request);
    }
    void addToListing(const wire::KeysRequest& request, wire::KeysReply& reply) const
    {
        addStrictKeys(m_ports, m_voter, request, reply);
    }
    std::vector<NodeId> formerMembers() const { return membersOfEarlierRings(m_voter.electorate); }

    void handle(NodeId from, const wire::VoteRequest& request) { m_acceptor.handle(from, request); }
    void handle(NodeId from, const wire::VoteReply& reply);
    void handle(NodeId from, wire::LeadRequest request) { m_router.handle(from, std::move(request)); }
    void handle(NodeId from, const wire::LeadReply& reply) { m_router.handle(from, reply); }
    void handle(NodeId from, const wire::PullRequest& request) const { m_upkeep.handle(from, request); }
    void handle(NodeId from, const wire::PullReply& reply) { m_upkeep.handle(from, reply); }
    void handle(NodeId from, wire::VoterState state) { m_upkeep.handle(from, std::move(state)); }

    bool answerCheck(NodeId from, wire::RequestId id) const { return m_router.answerCheck(from, id); }

    void membersChanged();
    void linkLost(NodeId node);
    // The store is older than this node's votes, or has a damaged strict key.
    void votesMayBeLost();

    // True if this node may still send a set of the key, so its tombstone must stay.
    bool objectsToReaping(const Key& key);
    // True if this node is a primary of the key, and no decided version is on its way into the replica.
    bool hasSettledCopy(const Key& key) const
    {
        return m_voter.electorate.isPrimary(m_ports.peers.self(), key) &&
               !m_voter.votes.votes().contains(key);
    }
    // True while an earlier ring than the current one may hold votes.
    bool isMovingVotes() const;
    bool hasForwardedTo(NodeId node) const { return m_router.hasForwardedTo(node); }
    const Voter& voter() const { return m_voter; }
    bool isVoter(NodeId member) const { return m_upkeep.isVoter(member); }

private:
    void route(Call::Kind kind, PutRequest request, PutCallback done);
    // The steps of a call at its leader, in their order.
    void leadIfAwaited(CallPtr call);
    void lead(CallPtr call);
    void propose(CallPtr call);
    std::optional<Error> whyNotToLead(const Call& call) const;
    void sendReply(NodeId to, wire::VoteReply reply);
    void dropWhenIdle(const Key& key);
    template <class Message>
    void send(NodeId to, Message message);

    const Ports m_ports;
    Coordinator& m_coordinator;
    Voter m_voter;
    Upkeep m_upkeep;
    Acceptor m_acceptor;
    Outbox<wire::VoteRequest> m_requests;
    Router m_router;
    Finisher m_finisher;
    Proposer::Context m_context;
    std::map<Key, Proposer> m_proposers;
    std::vector<Key> m_idle;
    qsizetype m_heldBytes = 0; // by the calls that this node leads
};

} // namespace ringmaster::strict
