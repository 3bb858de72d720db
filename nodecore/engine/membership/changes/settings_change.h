// SPDX-License-Identifier: GPL-3.0-or-later
// Changes the cluster's N, R and W. Only the member that began a change ends or cancels it.
#pragma once

#include "nodecore/engine/membership/changes/change_objections.h"

namespace ringmaster {

class SettingsChange {
public:
    // All references must outlive this object.
    SettingsChange(MemberRecords& records, const ClusterPicture& picture, const ChangeObjections& objections)
        : m_records(records)
        , m_picture(picture)
        , m_objections(objections)
    {}

    // See RingChangeService::changeSettings().
    [[nodiscard]] Result<void> begin(const ReplicationWish& wish, Force force);
    // Raises an N that nobody has chosen to defaultReplicasOf() the ring, if that is due and this node is
    // responsible. The quorums that this node was started with stay.
    void grow(const ReplicationWish& options);
    // Cancelling a growth also ends all further growth.
    [[nodiscard]] Result<void> cancel();
    // See RingChangeService.
    [[nodiscard]] Result<void> switchRedisDatabases(bool isOn);
    // Ends the change if this node is responsible for that. Call it when every receiving node has its data.
    void finish();

private:
    [[nodiscard]] Result<void> whyNotToBegin() const;
    [[nodiscard]] Result<void> confirmReplicas();
    void store(const Replication& wanted, ReplicaChoice choice);
    bool reachesEveryMember() const;

    MemberRecords& m_records;
    const ClusterPicture& m_picture;
    const ChangeObjections& m_objections;
};

} // namespace ringmaster
