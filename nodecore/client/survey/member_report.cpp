// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/survey/member_report.h"

#include "nodecore/client/client_json.h"
#include "nodecore/client/cluster_agreement.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/protocol/words/field.h"

#include <algorithm>

namespace ringmaster {

const MemberSnapshot* MemberReport::listed(const QString& member) const
{
    const MemberSnapshot* found = nullptr;
    for (const MemberSnapshot& each :
         std::ranges::equal_range(view.members, member, {}, &MemberSnapshot::name)) {
        if (found == nullptr || found->state == MemberState::Removed)
            found = &each;
    }
    return found;
}

void MemberReport::takeStats(const QJsonObject& object, SurveyTime now)
{
    auto parsed = statsFrom(object);
    if (!parsed)
        return;
    stats = std::move(*parsed);
    figures =
        Figures{.keys = object.value(field::keys).toInteger(), .requestsPerSecond = stats.requestsPerSecond};
    for (const ClientHints::Owed& owed : std::as_const(stats.hints.owed)) {
        if (owed.hints > 0)
            figures->hints.insert(owed.to, owed.hints);
    }
    const SurveyTime uptime = std::clamp(SurveyTime(stats.uptimeMs), SurveyTime(0), -longAgo);
    upSince = std::max(upSince, now - uptime);
}

void MemberReport::noteReturnedHints(const QString& owner, qint64 count)
{
    if (!figures || count <= 0)
        return;
    if (figures->hints.value(owner) > count)
        figures->hints[owner] -= count;
    else
        figures->hints.remove(owner);
}

bool isViewOfMember(const ClusterSnapshot& view, const QString& member, const ClusterSnapshot& cluster)
{
    return view.answeredBy == member && view.cluster == cluster.cluster && shareAMember(view, cluster);
}

} // namespace ringmaster
