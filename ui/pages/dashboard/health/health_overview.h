// SPDX-License-Identifier: GPL-3.0-or-later
// The top of the page: the verdict, the findings with their remedies, and a line about what is in order. The
// findings that have ended take the place of the present ones on demand.
#pragma once

#include "ui/pages/dashboard/figures/figure_history.h"
#include "ui/pages/dashboard/health/finding_lines.h"
#include "ui/pages/page.h"

class QFrame;
class QPushButton;

namespace ringmaster {

class ElidedLabel;
class FindingList;

class HealthOverview : public QWidget {
    Q_OBJECT
public:
    HealthOverview(const PageContext& context, QWidget* parent);

    // episodes: those of the last week, the latest end first.
    void setEpisodes(const QList<Episode>& episodes);
    // Shows the session's findings with their present age.
    void refresh();
    void togglePast();
    // The rows are scrolled if they need more.
    void setMostListHeight(int height);

Q_SIGNALS:
    void timeAsked(const ringmaster::TimeSpan& span); // of a finding that has ended

private:
    QLayout* buildVerdict();
    QWidget* buildCard();
    QList<FindingLine> presentLines(const QDateTime& now) const;
    QList<Episode> endedEpisodes() const;
    void showVerdict();
    void showFooter(qsizetype ended);
    void followRows();
    void press(const QString& id);

    PageContext m_context;
    QList<Episode> m_episodes;
    ElidedLabel* m_verdict = nullptr;
    ElidedLabel* m_recent = nullptr;
    QPushButton* m_presentButton = nullptr;
    QPushButton* m_pastButton = nullptr;
    QPushButton* m_recall = nullptr;
    FindingList* m_list = nullptr;
    QFrame* m_rule = nullptr;
    ElidedLabel* m_footer = nullptr;
};

// The number of findings, which stands out as the gravest of them does.
PageBadge badgeOf(const ClusterHealth& health);

} // namespace ringmaster
