// SPDX-License-Identifier: GPL-3.0-or-later
// The handshake on a new link: what this node sends, which peers it accepts, and which peers accept it.
#pragma once

#include "nodecore/engine/membership/exchange/cluster_check.h"
#include "nodecore/engine/membership/exchange/cluster_picture.h"
#include "nodecore/engine/membership/exchange/peer_refusals.h"
#include "nodecore/engine/membership/exchange/store_check.h"
#include "nodecore/engine/wire/hello.h"

namespace ringmaster {

class Introductions {
public:
    // All references must outlive this object.
    Introductions(const MembershipConfig& config, const MemberRecords& records, const ClusterPicture& picture,
                  const ClusterCheck& cluster, const StoreCheck& stores, Log& log)
        : m_config(config)
        , m_records(records)
        , m_picture(picture)
        , m_cluster(cluster)
        , m_stores(stores)
        , m_log(log)
    {}

    Hello hello() const;
    // Returns nothing if the peer is accepted, otherwise the reason and what to do.
    [[nodiscard]] std::optional<Error> judge(const Hello& peer) const;

    void linked(const Hello& peer);
    void unlinked(NodeId peer);
    // This node and the peer at this address refused each other.
    void refused(const QString& address, const QString& why) { m_refusals.refused(address, why); }
    // A member with an outdated store counts as down, not as one that refuses this node.
    void setOutdated(const QString& address, bool isOutdated);

    std::vector<NodeId> linkedPeers() const;       // ascending
    const Hello* helloOf(NodeId linkedPeer) const; // null if there is no link
    // Call this when this node has learned of a round of reaping from a peer. Puts each linked peer in doubt
    // that is not known to have voted in that round.
    //
    // A peer in doubt is not accepted, so its link closes and a new hello decides. A node that has left hears
    // of rounds so seldom that each new link would close all others. Such a node stores no sets, so it
    // accepts the peer until the peer's next report decides.
    void doubtLinks();
    // The store of a member that has left may have missed rounds. Call this after a peer's table was taken:
    // it validates the store again if such a member claims a place on the ring.
    void validateReturnedMembers();
    const std::set<NodeId>& doubted() const { return m_doubted; }
    void reported(NodeId peer, const wire::RingState::OwnStore& store);
    // Returns false if nothing may pass over the link with this peer, which then has to be closed.
    bool isAccepted(NodeId peer) const
    {
        return !m_unfit.contains(peer) && !m_stores.isOutdated() && !m_records.standing().isClaimed &&
               (!m_doubted.contains(peer) || m_records.self().state == MemberState::Left);
    }
    // Returns why no member accepts this node; nothing if one does, or if all are merely unreachable.
    std::optional<QString> refusedByMembers() const;
    // Logs once that no member accepts this node, and once that one does again. Returns true if it logged a
    // change.
    bool reportRefusal();

private:
    void addSettings(Hello& hello) const;
    std::optional<Error> validateStore(const Hello& peer) const;
    std::optional<Error> judgeIdentity(const Hello& peer) const;
    std::optional<Error> judgeSettings(const Hello& peer) const;

    const MembershipConfig& m_config;
    const MemberRecords& m_records;
    const ClusterPicture& m_picture;
    const ClusterCheck& m_cluster;
    const StoreCheck& m_stores;
    Log& m_log;
    std::map<NodeId, Hello> m_linkedAs; // with the votedRound that the peer has reported last
    std::set<NodeId> m_unfit;           // linked peers
    std::set<NodeId> m_doubted;         // linked peers
    std::set<NodeId> m_linkedAsLeft;    // linked peers
    QStringList m_outdatedAddresses;    // of members
    PeerRefusals m_refusals;
    bool m_isReportedRefused = false;
};

} // namespace ringmaster
