// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/member_records.h"

#include "nodecore/engine/membership/table/member_stages.h"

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

MemberRecords::MemberRecords(const MembershipConfig& config, MembershipPorts ports, Events events,
                             const Remembered& found, ActorId actor)
    : m_config(config)
    , m_ports(ports)
    , m_events(std::move(events))
    , m_table(found.members)
    , m_self(config, m_table.find(nodeIdFor(config.identity.name, config.identity.generation)), actor,
             ports.random.next())
    , m_actors(ActorHistory::recall(ports.store, found.actor, actor))
    , m_standing(found.standing)
    , m_storedSettings(m_table.settings())
{
    judgeStoreAtStart(!found.identity);
    m_self.now.raiseVersion();
    m_standing.lineage.start(m_table.find(id()), self());
    m_ownForPeers = m_standing.lineage.placedBy();
    // Until start() has stored the record, the members get the previous one. They would otherwise know a
    // start that the store does not, if the node is killed now.
    if (m_table.find(id()) == nullptr)
        m_table.merge(self());
    foundSettings();
}

// The first node of a cluster creates its secret. So does a member whose folder was written by a version
// without secrets; the members' secrets are united when they meet. Any other node receives them with its
// first member table.
void MemberRecords::start(StoredSecrets& secrets, std::function<void()> done)
{
    if (secrets.written().isEmpty() && (isFirstOfItsCluster() || !self().tokens.empty())) {
        secrets.makeFirst(m_ports.random);
        m_standing.isClusterIdOpen = !addressesOfOthers().isEmpty();
    }
    WriteBatch batch;
    rememberIdentity(batch, m_config.identity, self().actor);
    if (m_actors.hasFormer())
        m_actors.remember(batch);
    rememberMembers(batch, tableAsWritten());
    rememberSecrets(batch, secrets.written());
    rememberStanding(batch, m_standing);
    m_ports.store.write(std::move(batch),
                        [this, &secrets, done = std::move(done), written = secrets.written(), record = self(),
                         settings = settings()](const Result<void>& stored) {
                            if (stored) {
                                secrets.committed(written);
                                m_storedSettings = settings;
                                m_table.merge(record);
                                m_isStarted = true;
                                warnOfAnotherZone();
                                return done();
                            }
                            m_ports.log.write({Severity::Error,
                                               "identity-not-stored",
                                               QStringLiteral("Cannot store this node's identity: {why}"),
                                               {{"why", stored.error().message}}});
                            // The node stays unknown to others until this succeeds.
                            if (stored.error().code == ErrorCode::ReadOnly)
                                m_ports.timers.startAt(m_ports.clock.now() + storeRetry,
                                                       [this, &secrets, done] { start(secrets, done); });
                        });
}

void MemberRecords::found(StoredSecrets& secrets, std::function<void()> done)
{
    foundSettings();
    start(secrets, std::move(done));
}

MemberTable MemberRecords::tableAsWritten() const
{
    MemberTable table = m_table;
    table.merge(self());
    for (const auto& [id, record] : m_changingOthers)
        table.merge(record);
    if (m_newSettings)
        table.takeSettings(*m_newSettings);
    return table;
}

std::vector<QByteArray> MemberRecords::recordsForPeers() const
{
    if (!m_ownForPeers || own().state == MemberState::Removed)
        return m_table.encodedRecords();
    MemberTable table = m_table;
    table.restore(*m_ownForPeers);
    return table.encodedRecords();
}

QStringList MemberRecords::addressesOfOthers() const
{
    QStringList addresses;
    for (const auto& [member, record] : m_table.members()) {
        if (member != id() && !isFormer(record))
            addresses.append(record.peerAddress);
    }
    return addresses;
}

bool MemberRecords::isFirstOfItsCluster() const
{
    return !m_config.awaitsFounding &&
           std::all_of(m_config.join.begin(), m_config.join.end(),
                       [this](const QString& address) { return address == self().peerAddress; });
}

// ---- this node's own record -----------------------------------------------------------------------------

void MemberRecords::changeOwn(Member record, const std::vector<Member>& others)
{
    // Members act on this change, so a forgotten record that arrives later must not undo it.
    if (record.tokens != self().tokens || (m_isOwnConfirmed && !hasSamePlace(record, self())))
        m_standing.lineage.supersede(self());
    m_self.now = std::move(record);
    storeOwn(others);
}

void MemberRecords::storeOwn(const std::vector<Member>& others)
{
    m_self.now.raiseVersion();
    m_standing.lineage.wrote(self());
    m_isStoringOwn = true;
    for (const Member& other : others)
        m_changingOthers[other.id] = other;
    WriteBatch batch;
    rememberMembers(batch, tableAsWritten());
    rememberStanding(batch, m_standing);
    if (m_actors.hasFormer())
        m_actors.remember(batch);
    m_ports.store.write(std::move(batch), [this, record = self(), others](const Result<void>& stored) {
        // A refused write is tried again. Until then the published record is not the one that this node
        // wants.
        m_isStoringOwn = !stored || record.version != self().version;
        for (const Member& other : others)
            m_changingOthers.erase(other.id);
        if (!stored) {
            m_ports.log.write({Severity::Error,
                               "own-record-not-stored",
                               QStringLiteral("Cannot store this node's member record: {why}"),
                               {{"why", stored.error().message}}});
            if (stored.error().code == ErrorCode::ReadOnly && record.version == self().version)
                m_ports.timers.startAt(m_ports.clock.now() + storeRetry,
                                       [this, others] { storeOwn(others); });
            return;
        }
        if (m_isOwnConfirmed && hasSamePlace(record, self()))
            m_ownForPeers.reset();
        else if (m_ownForPeers && !hasSamePlace(record, *m_ownForPeers))
            m_ownForPeers = record;
        bool changed = take(record);
        for (const Member& other : others)
            changed = take(other) || changed;
        if (changed)
            m_events.changed();
    });
}

void MemberRecords::changeActor(ActorId actor, std::function<void()> done,
                                std::function<void(const Error&)> refused)
{
    WriteBatch batch;
    rememberIdentity(batch, m_config.identity, actor);
    m_actors.remember(batch);
    m_ports.store.write(std::move(batch), [this, actor, done = std::move(done),
                                           refused = std::move(refused)](const Result<void>& stored) {
        if (!stored) {
            m_ports.log.write({Severity::Warning,
                               "actor-not-stored",
                               QStringLiteral("Cannot store a new actor: {why}"),
                               {{"why", stored.error().message}}});
            if (refused)
                refused(stored.error());
            return;
        }
        m_self.now.actor = actor;
        m_actors.add(actor);
        done();
        storeOwn({});
    });
}

void MemberRecords::takeOwn(const Member& ownRecord)
{
    if (m_isStarted && m_self.isSupersededBy(ownRecord, m_standing.lineage))
        reclaim(ownRecord);
}

bool MemberRecords::confirmOwn(const Member& ownRecord)
{
    if (!m_isStarted && m_self.isSupersededBy(ownRecord, m_standing.lineage))
        return false;
    m_isOwnConfirmed = true;
    if (!m_ownForPeers || !hasSamePlace(own(), self()))
        return false;
    return std::exchange(m_ownForPeers, std::nullopt) != own();
}

bool MemberRecords::hasOutdatedTokens(const Member& ownRecord) const
{
    if (!m_ownForPeers || own().tokens.empty() || ownRecord.state == MemberState::Removed)
        return false;
    const Member& latest = m_standing.lineage.lacks(ownRecord) ? ownRecord : self();
    return latest.tokens != own().tokens;
}

// The node is the same member as before and returns to the place that it had last.
void MemberRecords::reclaim(const Member& olderSelf)
{
    m_self.now.version = std::max(self().version, olderSelf.version);
    m_standing.lineage.supersede(olderSelf);
    if (self().tokens.empty() && !olderSelf.tokens.empty())
        diskWasLost();
    // The folder is older than the node's departure, and tombstones may have been reaped without it since.
    const bool isBackFromLeft =
        olderSelf.state == MemberState::Left && (!self().tokens.empty() || !m_events.holdsNothing());
    if (isBackFromLeft)
        m_ports.log.write(
            {Severity::Error, "folder-older-than-leaving",
             QStringLiteral("this node has left the cluster, and its data folder is older than that. The "
                            "members already have its data, and accept nothing from this folder. To join "
                            "again, start the node with an empty folder")});
    const bool concernsRing = !olderSelf.tokens.empty() || !self().tokens.empty();
    if (concernsRing || olderSelf.state == MemberState::Removed || isBackFromLeft) {
        m_self.copyStateFrom(olderSelf);
        warnOfAnotherZone();
    }
    storeOwn({});
}

// Replica placement depends on zones, so a node with tokens keeps its zone.
void MemberRecords::warnOfAnotherZone() const
{
    if (self().zone != m_config.zone)
        m_ports.log.write({Severity::Warning,
                           "zone-kept",
                           QStringLiteral("This node has tokens in zone \"{zone}\" and stays there; --zone "
                                          "\"{wanted}\" was ignored. To change the zone, let the node leave, "
                                          "restart it with the new zone, and let it join again."),
                           {{"zone", self().zone}, {"wanted", m_config.zone}}});
}

// ---- others' records ------------------------------------------------------------------------------------

void MemberRecords::changeOther(Member record)
{
    if (!m_changingOthers.emplace(record.id, record).second)
        return;
    WriteBatch batch;
    rememberMembers(batch, tableAsWritten());
    m_ports.store.write(std::move(batch), [this, record](const Result<void>& stored) {
        m_changingOthers.erase(record.id);
        if (!stored)
            return m_ports.log.write({Severity::Error,
                                      "record-not-stored",
                                      QStringLiteral("Cannot store the record of {member}: {why}"),
                                      {{"member", record.name}, {"why", stored.error().message}}});
        // A member that is itself removed meanwhile must not remove others; its removals are void
        // (rules/opposing_removals.h).
        if (record.removedBy == id() && isGone(self()))
            return store();
        if (take(record))
            m_events.changed();
    });
}

// Of all records that this node writes for others, only a cancelled removal makes a member READY.
bool MemberRecords::isCancellingRemoval() const
{
    return std::any_of(m_changingOthers.begin(), m_changingOthers.end(),
                       [](const auto& entry) { return entry.second.state == MemberState::Ready; });
}

bool MemberRecords::take(const Member& record)
{
    if (!m_table.merge(record))
        return false;
    m_events.taken(record);
    return true;
}

void MemberRecords::restore(const Member& member)
{
    if (member.id != id()) {
        m_table.restore(member);
    } else if (self().state != MemberState::Removed) {
        m_self.copyStateFrom(member);
        storeOwn({});
    }
}

void MemberRecords::store()
{
    WriteBatch batch;
    const MemberTable table = tableAsWritten();
    rememberMembers(batch, table);
    m_ports.store.write(std::move(batch), [this, settings = table.settings()](const Result<void>& stored) {
        if (stored) {
            if (std::exchange(m_storedSettings, settings) != settings)
                m_events.settingsStored();
            return;
        }
        m_ports.log.write({Severity::Warning,
                           "members-not-stored",
                           QStringLiteral("Cannot store the member table: {why}"),
                           {{"why", stored.error().message}}});
        if (stored.error().code == ErrorCode::ReadOnly && !settingsAreStored())
            m_ports.timers.startAt(m_ports.clock.now() + storeRetry, [this] { store(); });
    });
}

// ---- the cluster's settings -------------------------------------------------------------------------------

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

// ---- what this node's record and its standing say about its own store -------------------------------------

// Uses only what the store itself shows. The members may know more; see exchange/store_check.h.
void MemberRecords::judgeStoreAtStart(bool isNewStore)
{
    m_standing.process = self().process;
    if (m_config.isFirstStart && m_table.members().size() <= 1) {
        m_standing.isFoundedOnPurpose = true;
        m_standing.isClaimed = false;
    }
    if (isNewStore && !self().tokens.empty())
        diskWasLost(); // the member table in this new store was copied from the old one
    if (m_ports.store.hasLostWrites())
        markUnfilled(StoreCondition::Older);
    if (m_config.trustsCopy) {
        if (std::exchange(m_standing.isOutdated, false))
            markUnfilled(StoreCondition::Older);
        else if (m_standing.whyUnfilled == StoreCondition::Unverified)
            m_self.now.isUnfilled = false;
        return;
    }
    if (isNewStore || m_ports.store.isContinuation() || !hasOtherReplicas(m_table))
        return;
    if (markUnfilled(StoreCondition::Unverified))
        m_ports.log.write(
            {Severity::Info, "copy-used",
             QStringLiteral("the data folder was moved or copied, or has another owner or mode. The "
                            "node keeps all its data, and confirms that a key is absent as soon as "
                            "it has been compared with the other replicas")});
}

// Returns true if the condition has become worse. A node without tokens is no replica, so it lacks nothing.
bool MemberRecords::markUnfilled(StoreCondition why)
{
    const bool isKnown = self().isUnfilled && m_standing.whyUnfilled >= why;
    if (isKnown || (self().tokens.empty() && why != StoreCondition::Emptied))
        return false;
    m_self.now.isUnfilled = true;
    m_standing.whyUnfilled = why;
    return true;
}

void MemberRecords::diskWasLost()
{
    if (markUnfilled(StoreCondition::Emptied))
        m_ports.log.write(
            {Severity::Warning, "disk-lost",
             QStringLiteral("this node has tokens, but its data folder is new: its disk was lost. The other "
                            "members refill it. Until then it cannot confirm that a key is absent")});
}

void MemberRecords::storeIsOlder()
{
    if (markUnfilled(StoreCondition::Older) && m_isStarted)
        storeOwn({});
}

StoreCondition MemberRecords::condition() const
{
    return self().isUnfilled ? m_standing.whyUnfilled : StoreCondition::Complete;
}

void MemberRecords::changeStanding(StoreStanding standing, Store::WriteDone done)
{
    m_standing = std::move(standing);
    WriteBatch batch;
    rememberStanding(batch, m_standing);
    batch.isSynced = true;
    m_ports.store.write(std::move(batch), [this, done = std::move(done)](const Result<void>& stored) {
        if (!stored && stored.error().code == ErrorCode::ReadOnly)
            m_ports.timers.startAt(m_ports.clock.now() + storeRetry,
                                   [this, done] { changeStanding(m_standing, done); });
        else if (done)
            done(stored);
    });
}

} // namespace ringmaster
