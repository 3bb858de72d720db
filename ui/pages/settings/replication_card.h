// SPDX-License-Identifier: GPL-3.0-or-later
// Shows N, R and W, and takes other numbers to the page Plan, where the user sees their effects and commits
// them.
#pragma once

#include "ui/pages/page.h"
#include "ui/widgets/cards/titled_card.h"

#include <array>

class QLineEdit;

namespace ringmaster {

class ReplicationCard : public TitledCard {
    Q_OBJECT
public:
    ReplicationCard(const PageContext& context, QWidget* parent);

    // The arguments of ringctl that set the typed numbers; empty if they are not valid.
    QStringList command() const;

private:
    QString typed() const; // "3/2/2"
    void followCluster();
    void showMeaning();

    PageContext m_context;
    std::array<QLineEdit*, 3> m_numbers{}; // N, R and W
    std::array<int, 3> m_present{};        // in the cluster
    QLabel* m_meaning = nullptr;
    QPushButton* m_plan = nullptr;
};

} // namespace ringmaster
