// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/network_report.h"

#include "nodecore/client/availability.h"
#include "nodecore/client/survey/live_survey.h"
#include "nodecore/client/survey/report_merger.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// All answers count as given at one moment, the time 0.
MemberReports reportsOfMembers(const ClusterSnapshot& snapshot, StatsByNode stats)
{
    const bool isLarge = snapshot.members.size() > LiveSurvey::mostFollowed;
    Members asked = snapshot.members;
    asked.removeIf([&](const MemberSnapshot& member) {
        return hasLeftRing(member) || member.name == snapshot.answeredBy || (isLarge && member.reachable);
    });
    QList<ClusterSnapshot> views{snapshot};
    Members withoutStats;
    const auto answers = askMembers<ClusterSnapshot>(asked.mid(0, LiveSurvey::mostFollowed), askForMembers);
    for (qsizetype i = 0; i < answers.size(); ++i) {
        const auto& [name, view] = answers.at(i);
        if (!view || !isViewOfMember(*view, name, snapshot))
            continue;
        views.append(*view);
        if (!asked.at(i).reachable) {
            withoutStats.append(asked.at(i));
            withoutStats.last().reachable = true;
        }
    }
    stats.insert(statsOf(withoutStats));
    MemberReports reports;
    for (const ClusterSnapshot& view : std::as_const(views)) {
        MemberReport& report = reports[view.answeredBy];
        report.isAnswering = true;
        report.view = view;
        report.viewAt = report.heardAt = SurveyTime(0);
        report.takeStats(stats.value(view.answeredBy), SurveyTime(0));
    }
    return reports;
}

} // namespace

NetworkReport NetworkReport::of(const ClusterSnapshot& snapshot, const StatsByNode& known)
{
    NetworkReport report;
    report.merged = ReportMerger().merge(snapshot, reportsOfMembers(snapshot, known), SurveyTime(0));
    const ClusterRing ring(report.merged);
    report.sides = sidesOf(report.merged, ring);
    if (!cutLinksOf(report.merged).isEmpty())
        report.sentence = availabilityOf(report.merged, ring).sentence;
    return report;
}

bool NetworkReport::isRunning(const QString& node) const
{
    const MemberSnapshot* member = findMember(merged.members, node);
    return member != nullptr && member->reachable;
}

void NetworkReport::addTo(QJsonObject& member, const QString& node) const
{
    member.insert("running"_L1, isRunning(node));
    const MemberSnapshot* found = findMember(merged.members, node);
    if (found == nullptr || !found->hasAnswered)
        return;
    QJsonObject hints;
    for (auto kept = found->hints.cbegin(); kept != found->hints.cend(); ++kept)
        hints.insert(kept.key(), kept.value());
    member.insert("cannot_reach"_L1, QJsonArray::fromStringList(found->cannotReach));
    member.insert("hints"_L1, hints);
}

QJsonArray NetworkReport::sidesJson() const
{
    QJsonArray list;
    for (const ClusterSide& side : sides)
        list.append(QJsonObject{{u"members"_s, QJsonArray::fromStringList(side.members)},
                                {u"unreadable_slots"_s, side.availability.unreadableSlots},
                                {u"unwritable_slots"_s, side.availability.unwritableSlots},
                                {u"summary"_s, side.availability.sentence}});
    return list;
}

QString NetworkReport::fingerprint() const
{
    QStringList parts{sentence};
    for (const MemberSnapshot& member : merged.members)
        parts.append(member.reachable ? member.name + u':' + member.cannotReach.join(u',') : QString());
    return parts.join(u' ');
}

} // namespace ringmaster::ctl
