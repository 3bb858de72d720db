// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/survey/report_merger.h"

#include "nodecore/client/member_calls.h"

#include <algorithm>

namespace ringmaster {
namespace {

QPair<QString, QString> endsOf(const QString& a, const QString& b)
{
    return a < b ? qMakePair(a, b) : qMakePair(b, a);
}

bool takesPart(const MemberSnapshot& member)
{
    return member.reachable && !hasLeftRing(member);
}

const MemberReport* answerOf(const MemberReports& reports, const QString& member)
{
    const auto found = reports.constFind(member);
    return found != reports.cend() && found->isAnswering ? &*found : nullptr;
}

SurveyTime missingSince(const MemberReport& report, const MemberSnapshot& listed)
{
    return report.viewAt - std::clamp(SurveyTime(listed.unreachableMs), SurveyTime(0), -longAgo);
}

void takeCondition(MemberSnapshot& member, const MemberSnapshot& from)
{
    member.takesWrites = from.takesWrites;
    member.takesHints = from.takesHints;
    member.isBeingFilled = from.isBeingFilled;
    member.isEmptied = from.isEmptied;
    member.isVoter = from.isVoter;
    member.keys = from.keys;
    member.requestsPerSecond = from.requestsPerSecond;
}

void takeOwnReport(MemberSnapshot& member, const MemberReport& report)
{
    member.reachable = true;
    member.hasAnswered = true;
    member.isAwaited = false;
    member.unreachableMs = 0;
    if (const MemberSnapshot* own = report.listed(member.name)) {
        takeCondition(member, *own);
        member.actor = own->actor;
        member.formerActors = own->formerActors;
    }
    if (!report.figures)
        return;
    member.keys = report.figures->keys;
    member.requestsPerSecond = hasLeftRing(member) ? 0 : report.figures->requestsPerSecond;
    member.hints = report.figures->hints;
}

void takeHearsay(MemberSnapshot& member, const MemberReports& reports, SurveyTime now)
{
    SurveyTime since = now;
    for (const MemberReport& report : reports) {
        const MemberSnapshot* listed = report.isAnswering ? report.listed(member.name) : nullptr;
        if (listed == nullptr || listed->id != member.id)
            continue;
        if (listed->reachable) {
            if (!std::exchange(member.reachable, true))
                takeCondition(member, *listed);
            member.isAwaited = false;
            member.unreachableMs = 0;
            return;
        }
        member.isAwaited = member.isAwaited && listed->isAwaited;
        since = std::min(since, missingSince(report, *listed));
    }
    if (const auto own = reports.constFind(member.name); own != reports.cend())
        since = std::max(since, own->heardAt);
    member.reachable = false;
    member.unreachableMs = (now - since).count();
}

} // namespace

ClusterSnapshot ReportMerger::merge(ClusterSnapshot base, const MemberReports& reports, SurveyTime now)
{
    for (MemberSnapshot& member : base.members) {
        const MemberReport* own = answerOf(reports, member.name);
        // A node that has joined again is listed twice.
        if (own != nullptr && findMember(std::as_const(base.members), member.name) == &member)
            takeOwnReport(member, *own);
        else
            takeHearsay(member, reports, now);
    }
    noteRunning(base, now);
    const QList<MissingLink> links = missingLinks(base, reports);
    decideCuts(links);
    holdBackNewcomers(base);
    QHash<QString, QStringList> cannotReach;
    for (const MissingLink& link : links) {
        if (m_cuts.contains(endsOf(link.from, link.to)) && m_shownRunning.contains(link.to))
            cannotReach[link.from].append(link.to);
    }
    for (MemberSnapshot& member : base.members)
        member.cannotReach = takesPart(member) ? cannotReach.value(member.name) : QStringList();
    m_hasMerged = true;
    return base;
}

void ReportMerger::noteRunning(const ClusterSnapshot& snapshot, SurveyTime now)
{
    QHash<QString, SurveyTime> since;
    for (const MemberSnapshot& member : snapshot.members) {
        if (takesPart(member))
            since.insert(member.name, m_runningSince.value(member.name, m_hasMerged ? now : longAgo));
    }
    m_runningSince = std::move(since);
}

QList<ReportMerger::MissingLink> ReportMerger::missingLinks(const ClusterSnapshot& snapshot,
                                                            const MemberReports& reports) const
{
    QList<MissingLink> links;
    for (const MemberReport& report : reports) {
        if (!report.isAnswering || !m_runningSince.contains(report.view.answeredBy))
            continue;
        for (const MemberSnapshot& to : snapshot.members) {
            if (!takesPart(to) || to.name == report.view.answeredBy)
                continue;
            const MemberSnapshot* listed = report.listed(to.name);
            if (listed == nullptr || !listed->reachable)
                links.append(missingLink(report, to.name, reports));
        }
    }
    return links;
}

ReportMerger::MissingLink ReportMerger::missingLink(const MemberReport& from, const QString& to,
                                                    const MemberReports& reports) const
{
    const MemberSnapshot* listed = from.listed(to);
    const MemberReport* other = answerOf(reports, to);
    const SurveyTime bothRun = std::max({m_runningSince.value(from.view.answeredBy), m_runningSince.value(to),
                                         from.upSince, other != nullptr ? other->upSince : longAgo});
    const SurveyTime since = listed != nullptr ? std::max(bothRun, missingSince(from, *listed)) : bothRun;
    const SurveyTime heard = other != nullptr ? std::min(from.heardAt, other->heardAt) : from.heardAt;
    const bool isConfirmed = other != nullptr && listed != nullptr && !listed->isAwaited;
    return {.from = from.view.answeredBy,
            .to = to,
            .lasted = heard - since,
            .isCut = heard - since >= (isConfirmed ? cutAfter : cutUnconfirmedAfter) &&
                     heard - bothRun >= cutOfNewcomerAfter};
}

// A cut remains until its link works or one of its ends stops.
void ReportMerger::decideCuts(const QList<MissingLink>& links)
{
    const bool areOthersYounger = m_hasMerged && std::ranges::any_of(links, [&](const MissingLink& link) {
                                      return !link.isCut && !m_cuts.contains(endsOf(link.from, link.to));
                                  });
    QSet<QPair<QString, QString>> cuts;
    for (const MissingLink& link : links) {
        const bool isDue = link.isCut && (!areOthersYounger || link.lasted >= cutAmongOthersAfter);
        if (isDue || m_cuts.contains(endsOf(link.from, link.to)))
            cuts.insert(endsOf(link.from, link.to));
    }
    m_cuts = std::move(cuts);
    m_undecided.clear();
    for (const MissingLink& link : links) {
        if (!m_cuts.contains(endsOf(link.from, link.to)))
            m_undecided << link.from << link.to;
    }
}

// A member that returns during a split is awaited until its side is known: it would seem to join the sides.
void ReportMerger::holdBackNewcomers(ClusterSnapshot& snapshot)
{
    const bool mayHoldBack = m_hasMerged && !m_cuts.isEmpty();
    QSet<QString> shown;
    for (MemberSnapshot& member : snapshot.members) {
        if (!takesPart(member))
            continue;
        if (mayHoldBack && m_undecided.contains(member.name) && !m_shownRunning.contains(member.name)) {
            member.reachable = false;
            member.isAwaited = true;
        } else {
            shown.insert(member.name);
        }
    }
    m_shownRunning = std::move(shown);
}

} // namespace ringmaster
