// SPDX-License-Identifier: GPL-3.0-or-later
// This node as a member of its cluster: its own record, the records of the other members, the ring derived
// from them, and who is reachable. Membership owns these parts and informs each of them of changes:
//
// MemberRecords    the durable member table, with this node's own record
// ClusterPicture   the rings derived from it, and who is reachable; all parts read it
// ClusterCheck     keeps clusters of the same name apart
// StoreCheck       keeps outdated stores out
// Introductions    the handshake: who accepts whom
// TableExchange    exchanges member tables and secrets
// StateExchange    exchanges the progress of ring changes
// OwnChanges       joins (Joining, Replacement), leaves and moves
// SettingsChange   changes N, R and W
// Absences         votes about absent members, and the lease to acknowledge
// Removals         removes absent members
// DiskRefill       refills a store that is not known to be complete
#pragma once

#include "nodecore/engine/membership/changes/disk_refill.h"
#include "nodecore/engine/membership/changes/own_changes.h"
#include "nodecore/engine/membership/changes/removals.h"
#include "nodecore/engine/membership/changes/settings_change.h"
#include "nodecore/engine/membership/exchange/introductions.h"
#include "nodecore/engine/membership/exchange/peer_conditions.h"
#include "nodecore/engine/membership/exchange/store_verdict.h"
#include "nodecore/engine/membership/state_exchange.h"

namespace ringmaster {

class Membership {
public:
    // Any call of Membership may call these functions.
    struct Events {
        std::function<void()> membersChanged;  // a member's record or reachability
        std::function<void()> ringChanged;     // the current or the next ring
        std::function<void(NodeId)> reachable; // the peer has become reachable
        // Requests that wait for the peer will get no answer.
        std::function<void(NodeId)> unreachable;
        std::function<PeerVitals()> ownVitals; // sent to other members
        std::function<bool()> holdsNothing;    // no object and no hint, durable or not
        // The store's slot summaries have been verified.
        std::function<bool()> knowsWhatItHolds;
        std::function<void(NodeId, Duration absent)> removing; // an automatic removal has begun
        // A comparison with the peer can now help to end a refill.
        std::function<void(NodeId)> comparisonWanted;
        // The members know a later record of this node than its store, so the store is an older one. If the
        // first member that this node meets knows this, the call comes before hasMetMembers() returns true.
        std::function<void()> hasForgotten;
        // The votes on strict keys have not moved to the current ring yet. Until they have, no member becomes
        // LEFT, and only removals end.
        std::function<bool()> isMovingVotes = [] { return false; };
    };

    Membership(MembershipConfig config, MembershipPorts ports, Events events, Remembered remembered,
               ActorId actor);

    // Stores identity and actor, then connects to peers and joins or serves.
    void start();
    // See Node::found().
    void found();

    // Stores another actor for this node and announces it. Calls done after the commit, or refused if the
    // store refuses it.
    void changeActor(ActorId actor, std::function<void()> done,
                     std::function<void(const Error&)> refused = nullptr)
    {
        m_records.changeActor(actor, std::move(done), std::move(refused));
    }
    const ActorHistory& actors() const { return m_records.actors(); }

    // ---- changes of the ring ----
    // RingChangeService describes the changes that an operator may ask for.

    OwnChanges& ownChanges() { return m_ownChanges; }
    SettingsChange& settingsChange() { return m_settingsChange; }
    Removals& removals() { return m_removals; }
    // Undoes this node's own change, or else the change of the settings that it began.
    [[nodiscard]] Result<void> cancel();
    // For strict/prefix_change.h. Requires settingsAreStored().
    void storeSettings(const ClusterSettings& settings) { m_records.changeSettings(settings); }
    bool settingsAreStored() const { return m_records.settingsAreStored(); }

    // Returns true if this node is REMOVED, has nothing left to give back, and the others know that.
    bool isDismissed() const;
    // Call this when an anti-entropy round that started at `began` found no difference between this node and
    // peer.
    void compared(NodeId peer, MonoTime began);
    // The same if only this node has got what it lacked. That is enough for a refill, but not for a change.
    void tookAllOf(NodeId peer, MonoTime began);

    // ---- this node's store ----

    bool mayLack(Slot slot) const { return m_refill.mayLack(slot); }
    // Returns nothing if the member is unreachable, or has not said it yet.
    std::optional<StoreCondition> conditionOf(NodeId member) const;
    const StoreStanding& standing() const { return m_records.standing(); }
    bool awaitsAcceptance() const { return m_refill.awaitsAcceptance(); }
    [[nodiscard]] Result<void> acceptLoss() { return m_refill.acceptLoss(); }
    // Returns why nothing of the store may be shown to anybody; nothing if it may.
    std::optional<QString> whyStoreIsWithheld() const;
    StoreVerdict storeVerdict() const;

    // ---- what this node knows ----

    // Returns why this node must not acknowledge writes or answer reads: it was removed, or may have been.
    // Nothing if it may (rules/acknowledge_lease.h).
    std::optional<Error> whyNotToAcknowledge() const { return m_absences.whyNotToAcknowledge(); }
    // Returns why this node does not take over the tokens of --replace; empty if nothing prevents it.
    const QString& waitsBecause() const { return m_replacement.waitsBecause(); }
    // Returns why no member accepts this node. It then does not belong to the cluster and must not
    // acknowledge anything. Nothing if a member accepts it, or if all are merely unreachable.
    std::optional<QString> refusedByMembers() const { return m_introductions.refusedByMembers(); }
    // Returns true if another member has sent its table since this process started, or if there is no other
    // member.
    bool hasMetMembers() const { return m_hasMetMember || m_records.addressesOfOthers().isEmpty(); }

    NodeId self() const { return m_records.id(); }
    // Returns the record that is durable and that the other members get.
    const Member& own() const { return m_records.own(); }
    const MemberTable& table() const { return m_records.table(); }
    const ClusterSettings& settings() const { return m_records.settings(); }
    const RingView& rings() const { return m_picture.rings(); }
    const HashRing& ring() const { return m_picture.ring(); }
    const RingChange& change() const { return m_picture.change(); }
    // Returns the durable secrets that seal context tokens; empty until another member has sent them.
    const ClusterSecrets& secrets() const { return m_secrets.durable(); }

    bool isReachable(NodeId node) const { return m_picture.isReachable(node); }
    bool isLagging(NodeId node) const { return m_watch.isLagging(node); }
    bool isStopping(NodeId node) const { return m_watch.isStopping(node); }
    // SWIM's state of the member on this node; other observers may see another one.
    SwimState observed(NodeId node) const { return m_watch.stateOf(node); }
    Duration unreachableFor(NodeId node) const;
    // Returns the round trip time and the last problem of the link with this member.
    const LinkRecord& linkRecord(NodeId node) const { return m_watch.record(node); }
    void measureLinks() { m_watch.measureLinks(); }
    // Returns the ring members that are unreachable but may be alive: SWIM does not report them as down on
    // this node, and some reachable peer does not see them as down.
    std::vector<NodeId> unreachableButAlive() const;
    PeerVitals vitalsOf(NodeId node) const { return m_tables.vitalsOf(node); }
    QString nameOf(NodeId node) const { return m_picture.nameOf(node); }
    // Returns all linked peers, ascending, including those without a known record.
    std::vector<NodeId> linkedPeers() const { return m_introductions.linkedPeers(); }
    int linkCount() const { return static_cast<int>(m_watch.linked().size()); }

    // ---- links and messages ----

    Hello hello() const { return m_introductions.hello(); }
    [[nodiscard]] std::optional<Error> judge(const Hello& peer) const { return m_introductions.judge(peer); }
    void greeted(const Hello& peer);
    // Returns false if no message may pass over the link with this peer any more.
    bool isAccepted(NodeId peer) const { return m_introductions.isAccepted(peer); }
    void linkUp(const Hello& peer);
    void linkDown(NodeId peer);
    // This node and the peer at this address refused each other.
    void refused(const QString& address, const Refusal& why);
    // The link to the peer at this address broke or could not be opened.
    void linkFailed(const QString& address, const QString& why);
    // Sends the member table again, because the peer does not seem to know its own record as it is here. A
    // link may outlast a network partition.
    void resendTable(NodeId peer) { m_tables.sendSoon(peer); }
    // Any message arrived from the peer.
    void heard(NodeId peer);
    // A message shows that the peer also hears this node.
    void answered(NodeId peer);
    // The peer is about to stop, and becomes unreachable. Requests that wait for it are still answered, so
    // Events::unreachable follows only when its link breaks or falls silent.
    void peerStops(NodeId peer);
    // A request was sent to the peer.
    void sent(NodeId peer) { m_watch.sent(peer); }
    void handle(NodeId from, const wire::Probe& probe) { m_watch.handle(from, probe); }
    void handle(NodeId from, const wire::RingState& state);
    // Returns false if the message is damaged, or comes from another cluster.
    [[nodiscard]] bool handle(NodeId from, const wire::Members& members);
    void receiveDatagram(const QString& fromAddress, QByteArrayView datagram);

private:
    PeerWatch::Events watchEvents();
    MemberRecords::Events recordEvents();
    bool refreshPicture();
    void tableChanged();
    void ownRecordStored();
    void reevaluate();
    void reevaluateLater();
    void sendStateSoon();
    void finishChangeIfOver();
    void doubtLinks();
    void askDoubtedPeers();
    void tableCameFrom(NodeId peer);
    void refreshConditions();
    void storeHasForgotten(OwnRecord::Forgotten what);
    void reportRefusal();
    void reachabilityChanged();
    void becameUnresponsive(NodeId peer);

    MembershipConfig m_config;
    MembershipPorts m_ports;
    Events m_events;
    // Each part uses only the parts before it.
    PeerWatch m_watch;
    MemberRecords m_records;
    StoredSecrets m_secrets;
    ClusterPicture m_picture;
    ClusterCheck m_cluster;
    StoreCheck m_stores;
    PeerConditions m_conditions;
    Introductions m_introductions;
    TableExchange m_tables;
    Absences m_absences;
    StateExchange m_states;
    ChangeObjections m_objections;
    DiskRefill m_refill;
    Removals m_removals;
    SettingsChange m_settingsChange;
    Replacement m_replacement;
    Joining m_joining;
    OwnChanges m_ownChanges;

    std::set<NodeId> m_awaitingTable; // linked peers whose member table has not arrived yet
    bool m_hasMetMember = false;
    bool m_isSendingSoon = false;
};

} // namespace ringmaster
