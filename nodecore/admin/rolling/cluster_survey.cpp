// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/cluster_survey.h"

#include "nodecore/client/availability.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// All members except the lost ones count as up.
bool hasPrimariesWithout(const QStringList& lost, ClusterSnapshot snapshot)
{
    QList<int> indices;
    for (int i = 0; i < snapshot.members.size(); ++i) {
        MemberSnapshot& member = snapshot.members[i];
        member.reachable = member.takesWrites = member.isVoter = true;
        member.isAwaited = false;
        if (lost.contains(member.name))
            indices.append(i);
    }
    const LossForecast forecast = forecastWithout(indices, snapshot, ClusterRing(snapshot));
    if (forecast.outcomes.empty())
        return false;
    const SlotLosses& losses = forecast.outcomes.front().losses;
    return losses.strictlyUnreadable == 0 && losses.strictlyUnwritable == 0 &&
           forecast.availability.strictSlots.value_or(slotCount) == slotCount;
}

} // namespace

bool ClusterSurvey::keepsQuorumsWithout(const QStringList& names) const
{
    return hasPrimariesWithout(unwell() + names, snapshot);
}

bool ClusterSurvey::couldKeepQuorumsWithout(const QStringList& names) const
{
    return hasPrimariesWithout(names, snapshot);
}

QString ClusterSurvey::whyNeeded(const QStringList& names) const
{
    if (!snapshot.connected)
        return snapshot.problem;
    if (isRingChanging)
        return u"A change of the ring is running."_s;
    if (keepsQuorumsWithout(names))
        return {};
    QStringList others = unwell();
    others.removeIf([&names](const QString& other) { return names.contains(other); });
    return u"Some keys would lose their quorum, because they cannot count on %1."_s.arg(others.join(u", "_s));
}

QStringList ClusterSurvey::unwell() const
{
    QStringList names;
    for (const MemberSnapshot& member : snapshot.members) {
        const bool counts = members.value(member.name).isWell && member.reachable && member.takesWrites &&
                            !member.isBeingFilled && member.isVoter;
        if (!counts && !hasLeftRing(member) && member.state != MemberState::Standby)
            names.append(member.name);
    }
    return names;
}

QStringList ClusterSurvey::unlinkedWith(const QString& name) const
{
    const QStringList reached = members.value(name).reaches;
    QStringList names;
    for (const auto& [other, survey] : members.asKeyValueRange()) {
        if (other != name && survey.answers && !(survey.reaches.contains(name) && reached.contains(other)))
            names.append(other);
    }
    return names;
}

qint64 ClusterSurvey::deliverableHints() const
{
    qint64 sum = 0;
    for (const MemberSurvey& holder : members) {
        for (const auto& [owner, hints] : holder.hintsOwed.asKeyValueRange())
            sum += members.value(owner).answers ? hints : 0;
    }
    return sum;
}

} // namespace ringmaster
