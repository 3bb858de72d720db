// SPDX-License-Identifier: GPL-3.0-or-later
// The durable member table and all changes of it: this node's own record, the records of others that a
// removal changes, and the cluster's settings.
//
// A change is durable before it appears in table(), and so before it has any effect on this node or reaches
// another member. Changes that a full disk refuses are tried again.
#pragma once

#include "nodecore/engine/membership/records/actor_history.h"
#include "nodecore/engine/membership/records/own_record.h"
#include "nodecore/engine/membership/records/stored_secrets.h"

#include <QStringList>

#include <functional>
#include <map>

namespace ringmaster {

class MemberRecords {
public:
    struct Events {
        std::function<void(const Member&)> taken; // this record has changed
        std::function<void()> changed;            // table() has changed through a completed write
        std::function<void()> settingsStored;     // the settings in table() are durable now
        std::function<bool()> holdsNothing;       // this node has no object and no hint
    };

    MemberRecords(const MembershipConfig& config, MembershipPorts ports, Events events,
                  const Remembered& found, ActorId actor);

    // Stores this node's identity, and a first secret if it founds a cluster. Calls done once they are
    // durable.
    void start(StoredSecrets& secrets, std::function<void()> done);
    // Stores the cluster's settings and first secret on a node that has become the first of its cluster after
    // start(). Calls done once they are durable.
    void found(StoredSecrets& secrets, std::function<void()> done);

    const MemberTable& table() const { return m_table; }
    const ClusterSettings& settings() const { return m_table.settings(); }
    // Returns the table including changes that are still being written.
    MemberTable tableAsWritten() const;
    // Returns the peer addresses of members that have neither left nor been removed.
    QStringList addressesOfOthers() const;
    bool isFirstOfItsCluster() const;
    // Returns the encoded records that peers get. Until confirmOwn(), this node's record is the one with
    // which it took its place: in a restored store, a later version could replace the record of a later
    // place.
    std::vector<QByteArray> recordsForPeers() const;

    // ---- this node's own record ----

    NodeId id() const { return m_self.now.id; }
    // self() is the record as this node wants it; own() is the durable one, which the other members get.
    const Member& self() const { return m_self.now; }
    const Member& own() const { return *m_table.find(id()); }
    bool wasDismissedAtStart() const { return m_self.wasDismissed(); }
    // start() is complete and self() is durable, so the record may change again.
    bool isSettled() const { return m_isStarted && !m_isStoringOwn; }
    bool isStarted() const { return m_isStarted; }
    bool isStoringOwn() const { return m_isStoringOwn; }
    // others: records that change in the same commit and the same table.
    void changeOwn(Member record, const std::vector<Member>& others = {});
    // Stores another actor for this node, then announces it. Calls refused instead of done if the store
    // refuses it.
    void changeActor(ActorId actor, std::function<void()> done, std::function<void(const Error&)> refused);
    const ActorHistory& actors() const { return m_actors; }

    // ---- this node's own store ----

    // Includes changes that are still being written.
    const StoreStanding& standing() const { return m_standing; }
    void changeStanding(StoreStanding standing, Store::WriteDone done = nullptr);
    StoreCondition condition() const;
    // From now on the store proves no absence, until DiskRefill has compared it with the other replicas.
    void storeIsOlder();

    // ---- records that this node writes for others: only removals do ----

    void changeOther(Member record);
    bool isChangingOther(NodeId member) const { return m_changingOthers.contains(member); }
    // Returns true if this node is writing the cancellation of a removal.
    bool isCancellingRemoval() const;

    // ---- the cluster's settings ----

    void changeSettings(const ClusterSettings& settings);
    bool isChangingSettings() const { return m_newSettings.has_value(); }
    bool settingsAreStored() const { return !m_newSettings && m_storedSettings == settings(); }
    // Another member assumed the same settings, so they become the cluster's settings.
    void settleAssumedSettings();

    // ---- what other members know ----

    // Each function returns true if table() changed; store() makes the change durable.
    bool take(const Member& record);
    bool takeSettings(const ClusterSettings& theirs) { return m_table.takeSettings(theirs); }
    bool overruleSettings(const ClusterSettings& theirs) { return m_table.restoreSettings(theirs); }
    // Undoes a void removal of this member. This node's own record changes only if it is not REMOVED yet.
    void restore(const Member& member);
    // ownRecord: this node's record as another member has it.
    OwnRecord::Forgotten forgotten(const Member& ownRecord)
    {
        return m_self.forgotten(ownRecord, m_standing.lineage);
    }
    void takeOwn(const Member& ownRecord);
    // Call this after a peer's table was taken. Returns true if recordsForPeers() has changed.
    bool confirmOwn(const Member& ownRecord);
    // Returns true if table() still has tokens from a restored store that this node has given up since.
    bool hasOutdatedTokens(const Member& ownRecord) const;
    void store();

private:
    void foundSettings();
    void storeOwn(const std::vector<Member>& others);
    void reclaim(const Member& olderSelf);
    void diskWasLost();
    void judgeStoreAtStart(bool isNewStore);
    bool markUnfilled(StoreCondition why);
    void warnOfAnotherZone() const;

    const MembershipConfig& m_config;
    MembershipPorts m_ports;
    Events m_events;
    MemberTable m_table;
    OwnRecord m_self;
    ActorHistory m_actors;
    StoreStanding m_standing;
    std::optional<Member> m_ownForPeers; // nothing: peers get own()
    bool m_isOwnConfirmed = false;
    bool m_isStarted = false;
    bool m_isStoringOwn = false;
    std::map<NodeId, Member> m_changingOthers;    // being written
    std::optional<ClusterSettings> m_newSettings; // being written
    ClusterSettings m_storedSettings;
};

} // namespace ringmaster
