// SPDX-License-Identifier: GPL-3.0-or-later
// Asks which nodes to suppose lost, now or after the plan, and shows what clients could still do.
#pragma once

#include "ui/flows/changes/plan_forecast.h"
#include "ui/pages/plan/loss_report.h"
#include "ui/widgets/ring/ring_picture.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace ringmaster {

class CopiesBar;
class LossChooser;

struct SupposedRing {
    QStringList lost;
    RingPicture picture;
    bool isAfterPlan = false;
};

class WhatIfPanel : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the panel.
    WhatIfPanel(const Theme& theme, QWidget* parent);

    // after: the cluster after the plan; null if there is no plan. Both are copied. Whether a member is
    // reachable is always taken from `now`, because the forecast of a running plan dates from its commit.
    void setFacts(const ClusterFacts& now, const ClusterFacts* after);
    void suppose(const QStringList& lost);
    // The details are the bar of the copies and the table of the settings.
    void showDetails(bool isShown);
    // Nothing while no node is marked.
    const std::optional<SupposedRing>& supposedRing() const { return m_ring; }

Q_SIGNALS:
    void asked(); // the marks or the time have changed

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    // What an answer depends on. With 1 000 nodes an answer is too slow to compute it each second.
    struct Question {
        ClusterRing ring;
        std::vector<MemberReach> members;
        Replication replication;
        QStringList lost;
        bool isAfterPlan = false;
        friend bool operator==(const Question&, const Question&) = default;
    };
    const ClusterFacts& askedFacts() const;
    void switchTime();
    void answer();

    ClusterFacts m_now;
    std::optional<ClusterFacts> m_after;
    std::optional<Question> m_answered;
    std::optional<SupposedRing> m_ring;
    QStringList m_supposed; // as the user chose them; some may be on only one of the two rings
    LossChooser* m_chooser;
    QPushButton* m_askNow;
    QPushButton* m_askAfter;
    QWidget* m_details;
    CopiesBar* m_copies;
    PlanTable* m_settings;
    QLabel* m_smallest;
};

} // namespace ringmaster
