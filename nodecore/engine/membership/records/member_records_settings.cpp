// SPDX-License-Identifier: GPL-3.0-or-later
// MemberRecords: the cluster's settings.
#include "nodecore/engine/membership/records/member_records.h"

#include <algorithm>

namespace ringmaster {

namespace {

ReplicaChoice choiceOfFounder(const MembershipConfig& config)
{
    if (config.growsReplicas)
        return ReplicaChoice::Growing;
    // The settings file of earlier packages has N=1 with keep-settings, and many servers still use that file.
    // ringctl and the window pass keep-settings too, but they also say that the node is new.
    const int replicas = config.replication.replicas.value_or(Replication().replicas);
    const bool mayBeOfPackage = replicas == 1 && config.keepsSettings && !config.isFirstStart;
    return replicas < Replication().replicas && !mayBeOfPackage ? ReplicaChoice::Chosen
                                                                : ReplicaChoice::Unknown;
}

} // namespace

// The first node of a cluster creates the settings. A member whose folder was written by a version without
// settings assumes those that it was started with. Any other node receives them with its first member table.
// (Node::create has checked the wish.)
void MemberRecords::foundSettings()
{
    const bool isMember = !self().tokens.empty();
    if (settings().isKnown() || !(isFirstOfItsCluster() || isMember))
        return;
    ClusterSettings founded;
    const bool hasOthers = isMember && !addressesOfOthers().isEmpty();
    founded.version = hasOthers ? ClusterSettings::assumedVersion : ClusterSettings::foundedVersion;
    ReplicationWish wish = m_config.replication;
    if (m_config.growsReplicas && !hasOthers)
        wish.replicas = std::max(wish.readQuorum.value_or(1), wish.writeQuorum.value_or(1));
    founded.now = changed({}, wish).value_or(Replication());
    if (!isMember) {
        founded.replicaChoice = choiceOfFounder(m_config);
        founded.strict = m_config.strict;
        founded.redisDatabases = DatabaseSwitch::ofNewCluster();
    }
    m_table.takeSettings(founded);
}

void MemberRecords::settleAssumedSettings()
{
    ClusterSettings founded = settings();
    founded.version = ClusterSettings::foundedVersion;
    m_table.takeSettings(founded);
    store();
    m_events.changed();
}

// Until the settings are durable, this node agrees to no other change of the ring. A change that begins at
// the same moment waits and sees these settings first.
void MemberRecords::changeSettings(const ClusterSettings& settings)
{
    m_newSettings = settings;
    WriteBatch batch;
    rememberMembers(batch, tableAsWritten());
    m_ports.store.write(std::move(batch), [this, settings](const Result<void>& stored) {
        m_newSettings.reset();
        if (!stored)
            return m_ports.log.write(
                {Severity::Error,
                 "settings-not-stored",
                 QStringLiteral("Cannot store the cluster's settings, so they remain unchanged: {why}"),
                 {{"why", stored.error().message}}});
        const bool isOfPrefixes = settings.nextStrict != m_table.settings().nextStrict;
        if (!m_table.takeSettings(settings))
            return store(); // later settings have arrived meanwhile
        m_storedSettings = settings;
        if (settings.next)
            m_ports.log.write({Severity::Info,
                               "settings-changing",
                               QStringLiteral("the cluster changes from {now} to {next}"),
                               {{"now", describe(settings.now)}, {"next", describe(*settings.next)}}});
        else if (!isOfPrefixes)
            m_ports.log.write({Severity::Info,
                               "settings-changed",
                               QStringLiteral("the cluster has {now}"),
                               {{"now", describe(settings.now)}}});
        m_events.changed();
    });
}

} // namespace ringmaster
