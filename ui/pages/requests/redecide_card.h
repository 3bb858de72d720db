// SPDX-License-Identifier: GPL-3.0-or-later
// Asks what a recorded request would have answered under other rules. Sends nothing.
#pragma once

#include "nodecore/client/timeline/redecision.h"

#include <QFrame>

#include <memory>

class QButtonGroup;
class QGridLayout;
class QHBoxLayout;
class QLabel;

namespace ringmaster {

// "Would have answered after 4.8 ms, by n1, n3."
QString redecisionWords(const Redecision& decision);

class RedecideCard : public QFrame {
    Q_OBJECT
public:
    explicit RedecideCard(QWidget* parent = nullptr);
    ~RedecideCard() override;

    void setTimeline(const std::optional<Timeline>& timeline, RingSize ring);

private:
    void offerRules();
    void decide();
    void showOthers();

    std::optional<Timeline> m_timeline;
    RingSize m_ring;
    QuorumRules m_rules;
    bool m_isChosen = false; // the person has pressed a button
    std::unique_ptr<QButtonGroup> m_quorums;
    QHBoxLayout* m_choices;
    QLabel* m_answer;
    QGridLayout* m_others;
};

} // namespace ringmaster
