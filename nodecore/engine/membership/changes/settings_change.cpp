// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/changes/settings_change.h"

#include <algorithm>

namespace ringmaster {

Result<void> SettingsChange::begin(const ReplicationWish& wish, Force force)
{
    const ClusterSettings& known = m_records.settings();
    const Member& self = m_records.self();
    if (self.state != MemberState::Ready || self.tokens.empty())
        return failure(ErrorCode::Conflict, QStringLiteral("This node is %1. Only a READY member can change "
                                                           "the cluster's settings. Nothing was changed.")
                                                .arg(nameOf(self.state)));
    const Result<Replication> wanted = changed(known.now, wish);
    if (!wanted)
        return std::unexpected(wanted.error());
    if (*wanted == known.next.value_or(known.now))
        return wish.replicas ? confirmReplicas() : Result<void>();
    if (Result<void> possible = whyNotToBegin(); !possible)
        return possible;
    if (force == Force::No) {
        ChangeWish asChange;
        asChange.kind = ChangeWish::Kind::Settings;
        asChange.replication = wish;
        const auto refused = m_objections.refuseForItsConsequence(
            asChange, QStringLiteral("The cluster cannot have %1").arg(describe(*wanted)));
        if (!refused)
            return refused;
    }
    // Another N ends the growth at once. It counts as chosen only at the end, because it may be cancelled.
    const ReplicaChoice choice = !wish.replicas                           ? known.replicaChoice
                                 : wanted->replicas == known.now.replicas ? ReplicaChoice::Chosen
                                                                          : ReplicaChoice::Unknown;
    store(*wanted, choice);
    return {};
}

void SettingsChange::grow(const ReplicationWish& options)
{
    const ClusterSettings& known = m_records.settings();
    const std::vector<NodeId>& nodes = m_picture.ring().nodes();
    const int replicas = defaultReplicasOf(std::ssize(nodes));
    if (known.replicaChoice != ReplicaChoice::Growing || replicas <= known.now.replicas ||
        nodes.front() != m_records.id() || m_records.self().state != MemberState::Ready ||
        !m_records.isSettled() || !reachesEveryMember() || !whyNotToBegin())
        return;
    const auto kept = [](std::optional<int> option, int now) {
        return option == now ? option : std::nullopt;
    };
    const Result<Replication> wanted =
        changed(known.now, {replicas, kept(options.readQuorum, known.now.readQuorum),
                            kept(options.writeQuorum, known.now.writeQuorum)});
    if (wanted)
        store(*wanted, ReplicaChoice::Growing);
}

Result<void> SettingsChange::whyNotToBegin() const
{
    const ClusterSettings& known = m_records.settings();
    if (known.next || known.nextStrict || m_records.isChangingSettings() || m_picture.rings().isChanging())
        return otherChangeIsUnderWay();
    if (!m_picture.change().allAgree())
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral(
                "The members do not see the same ring yet. Nothing was changed; try again in a moment."));
    return {};
}

Result<void> SettingsChange::confirmReplicas()
{
    ClusterSettings confirmed = m_records.settings();
    if (std::exchange(confirmed.replicaChoice, ReplicaChoice::Chosen) == ReplicaChoice::Chosen)
        return {};
    if (m_records.isChangingSettings())
        return otherChangeIsUnderWay();
    m_records.changeSettings(confirmed);
    return {};
}

void SettingsChange::store(const Replication& wanted, ReplicaChoice choice)
{
    ClusterSettings next = m_records.settings();
    ++next.version;
    next.next = wanted;
    next.changer = m_records.id();
    next.replicaChoice = mergedChoice(next.replicaChoice, choice);
    m_records.changeSettings(next);
}

bool SettingsChange::reachesEveryMember() const
{
    return std::ranges::all_of(m_picture.rings().nodes(),
                               [this](NodeId node) { return m_picture.isReachable(node); });
}

Result<void> SettingsChange::switchRedisDatabases(bool isOn)
{
    if (m_records.self().state != MemberState::Ready)
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("Only a READY member can switch the databases. Ask another node."));
    ClusterSettings next = m_records.settings();
    if (next.redisDatabases.isOn() == isOn)
        return {};
    if (m_records.isChangingSettings())
        return otherChangeIsUnderWay();
    // A member that is cut off would go on storing its clients' keys under other names.
    for (const NodeId node : m_picture.rings().nodes()) {
        if (!m_picture.isReachable(node))
            return failure(ErrorCode::Unavailable,
                           QStringLiteral("The switch needs every member, and %1 is unreachable. Nothing was "
                                          "changed. Start %1, or remove it from the cluster.")
                               .arg(m_picture.nameOf(node)));
    }
    next.redisDatabases = next.redisDatabases.flipped();
    m_records.changeSettings(next);
    return {};
}

void SettingsChange::finish()
{
    if (m_records.isChangingSettings() || m_picture.table().settingsChanger() != m_records.id() ||
        !m_picture.isSeenByMajority())
        return;
    // An unreachable member may be removed at this moment by members that still count by the old settings.
    if (m_picture.rings().needsEveryNode() && !reachesEveryMember())
        return;
    ClusterSettings over = m_records.settings();
    ++over.version;
    if (over.next->replicas != over.now.replicas && over.replicaChoice != ReplicaChoice::Growing)
        over.replicaChoice = ReplicaChoice::Chosen;
    over.now = *std::exchange(over.next, std::nullopt);
    m_records.changeSettings(over);
}

Result<void> SettingsChange::cancel()
{
    const NodeId changer = m_picture.table().settingsChanger();
    if (changer != m_records.id())
        return failure(ErrorCode::Conflict, QStringLiteral("%1 is changing the cluster's settings, and only "
                                                           "%1 can cancel this: ringctl cluster cancel %1")
                                                .arg(m_picture.nameOf(changer)));
    if (m_records.isChangingSettings())
        return failure(ErrorCode::Conflict,
                       QStringLiteral("The cluster's settings are being written. Check them in a moment."));
    ClusterSettings before = m_records.settings();
    ++before.version;
    if (before.next->replicas != before.now.replicas)
        before.replicaChoice = mergedChoice(before.replicaChoice, ReplicaChoice::Unknown);
    before.next.reset();
    m_records.changeSettings(before);
    return {};
}

} // namespace ringmaster
