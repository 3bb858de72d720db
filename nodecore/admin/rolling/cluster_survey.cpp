// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/cluster_survey.h"

#include "nodecore/client/availability.h"

namespace ringmaster {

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

bool ClusterSurvey::keepsQuorumsWithout(const QString& name) const
{
    return hasPrimariesWithout(unwell() << name, snapshot);
}

bool ClusterSurvey::couldKeepQuorumsWithout(const QString& name) const
{
    return hasPrimariesWithout({name}, snapshot);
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
