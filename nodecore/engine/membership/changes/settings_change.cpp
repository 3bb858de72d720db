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
        return tl::make_unexpected(wanted.error());
    if (*wanted == known.next.value_or(known.now))
        return {};
    if (known.next || known.nextStrict || m_records.isChangingSettings() || m_picture.rings().isChanging())
        return otherChangeIsUnderWay();
    if (!m_picture.change().allAgree())
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral(
                "The members do not see the same ring yet. Nothing was changed; try again in a moment."));
    if (force == Force::No) {
        ChangeWish asChange;
        asChange.kind = ChangeWish::Kind::Settings;
        asChange.replication = wish;
        const auto refused = m_objections.refuseForItsConsequence(
            asChange, QStringLiteral("The cluster cannot have %1").arg(describe(*wanted)));
        if (!refused)
            return refused;
    }
    ClusterSettings next = known;
    ++next.version;
    next.next = *wanted;
    next.changer = self.id;
    m_records.changeSettings(next);
    return {};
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
    const std::vector<NodeId>& nodes = m_picture.rings().nodes();
    const auto isThere = [this](NodeId node) { return m_picture.isReachable(node); };
    if (m_picture.rings().needsEveryNode() && !std::all_of(nodes.begin(), nodes.end(), isThere))
        return;
    ClusterSettings over = m_records.settings();
    ++over.version;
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
    before.next.reset();
    m_records.changeSettings(before);
    return {};
}

} // namespace ringmaster
