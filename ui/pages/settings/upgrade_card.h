// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the versions of the nodes, and finalizes an upgrade after a question.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/settings/settings_words.h"
#include "ui/widgets/cards/titled_card.h"

namespace ringmaster {

class UpgradeCard : public TitledCard {
    Q_OBJECT
public:
    UpgradeCard(const PageContext& context, QWidget* parent);

    // Asks the cluster, unless an answer is still awaited.
    void refresh();

private:
    void showVersions(const ClientResult<ClusterVersions>& versions);
    void askAndFinalize();

    PageContext m_context;
    ClusterVersions m_versions;
    bool m_isAsking = false;
    TextTable* m_table;
    QLabel* m_words = nullptr;
    QPushButton* m_finalize;
};

} // namespace ringmaster
