// SPDX-License-Identifier: GPL-3.0-or-later
// Merges the reports of all members into one snapshot: who runs, and who cannot reach whom. Pure: the caller
// passes the time in.
//
// A member runs if it answers this program, or if a member that answers reaches it. A link between running
// members is also missing for a moment when one of them starts, joins, freezes or dies. So a missing link
// counts as cut only if both ends were heard after it had been missing for a while.
#pragma once

#include "nodecore/client/survey/member_report.h"

#include <QHash>
#include <QSet>

namespace ringmaster {

class ReportMerger {
public:
    // How long a link must be missing:
    static constexpr SurveyTime cutAfter{400};
    // While other missing links are younger, so that a split appears at once and not link by link.
    static constexpr SurveyTime cutAmongOthersAfter{1200};
    // Since one of its ends began to run.
    static constexpr SurveyTime cutOfNewcomerAfter{1200};
    // If its start still awaits the other end, or if the other end does not answer this program.
    static constexpr SurveyTime cutUnconfirmedAfter{5000};

    // base: the members, settings and ring as one member knows them. Returns it with the members'
    // reachability, cuts and figures from the reports.
    ClusterSnapshot merge(ClusterSnapshot base, const MemberReports& reports, SurveyTime now);

    // The ends of the missing links that the last merge did not count as cut. Hearing from them decides it.
    const QSet<QString>& undecided() const { return m_undecided; }

private:
    struct MissingLink {
        QString from;
        QString to;
        SurveyTime lasted{0}; // until both ends were last heard
        bool isCut = false;
    };

    void noteRunning(const ClusterSnapshot& snapshot, SurveyTime now);
    QList<MissingLink> missingLinks(const ClusterSnapshot& snapshot, const MemberReports& reports) const;
    MissingLink missingLink(const MemberReport& from, const QString& to, const MemberReports& reports) const;
    void decideCuts(const QList<MissingLink>& links);
    void holdBackNewcomers(ClusterSnapshot& snapshot);

    bool m_hasMerged = false;
    QHash<QString, SurveyTime> m_runningSince; // of the members that run
    QSet<QString> m_shownRunning;
    QSet<QPair<QString, QString>> m_cuts; // the smaller name first
    QSet<QString> m_undecided;
};

} // namespace ringmaster
