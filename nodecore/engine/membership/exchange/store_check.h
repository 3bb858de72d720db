// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps outdated stores out of the cluster: those that may hold values whose tombstones were reaped since.
//
// A store is outdated if it has missed a round of reaping (storage/reap_rounds.h). A store from before rounds
// had numbers is outdated if the members know a later start of its node. Its node then exchanges nothing with
// anybody, but goes on dialling: the hello of a member tells it when its slots are covered, so that it can be
// set aside.
//
// An older store that has missed no round is not outdated. It only lacks writes, and is refilled in place.
#pragma once

#include "nodecore/engine/membership/exchange/cluster_picture.h"
#include "nodecore/engine/membership/records/member_records.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

class StoreCheck {
public:
    // All references must outlive this object. holdsNothing: this node has no object and no hint.
    StoreCheck(const MembershipConfig& config, MemberRecords& records, const ClusterPicture& picture,
               const MembershipPorts& ports, std::function<bool()> holdsNothing)
        : m_config(config)
        , m_records(records)
        , m_picture(picture)
        , m_rounds(ports.rounds)
        , m_log(ports.log)
        , m_holdsNothing(std::move(holdsNothing))
    {}

    // Call this once the node's first record is durable.
    void start();

    void describe(StoreClaim& own) const;
    wire::RingState::OwnStore ownStore() const;
    // Returns Conflict if the peer's store or this node's own is outdated.
    [[nodiscard]] std::optional<Error> validate(const Hello& peer) const;

    // Call this for every hello from this node's cluster, before the peer is accepted or refused.
    void greeted(const Hello& peer);
    // Returns true if this node has taken the peer's rounds, so that other linked peers may now be outdated.
    bool linked(const Hello& peer);
    // hasSameTable: the peer has the same member table, so this node knows whether it has left or was
    // removed. Returns the same as linked().
    bool reported(const wire::RingState::OwnStore& peer, bool hasSameTable);
    // The members know a start of this node that its store does not.
    void startWasForgotten();

    bool isOutdated() const { return m_records.standing().isOutdated; }
    // Returns true if this node's store is outdated, and a member has said that its slots are covered.
    bool maySetAside() const { return m_maySetAside; }
    // What happened to this node's store, and what an operator can do. REQUIRES: isOutdated()
    QString whyOutdated() const;

private:
    bool adoptsRounds() const { return m_config.trustsCopy || m_holdsNothing(); }
    bool adopt(quint64 voted, quint64 reaped);
    void becomeOutdated();
    std::vector<StoreClaim::MissingMember> missingMembers() const;

    const MembershipConfig& m_config;
    MemberRecords& m_records;
    const ClusterPicture& m_picture;
    ReapRounds& m_rounds;
    Log& m_log;
    std::function<bool()> m_holdsNothing;
    quint64 m_adoptedVote = 0; // the last votedRound that this node took from a peer without voting
    bool m_wasEmptyAtStart = false;
    bool m_maySetAside = false;
};

} // namespace ringmaster
