// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/users/open_cluster_card.h"

#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

OpenClusterCard::OpenClusterCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Users"), parent)
{
    addText(
        tr("This cluster is open, so it has no users: whoever reaches its nodes may read, change and delete "
           "everything. A cluster that the window makes on servers is closed from the start."),
        u"secondary"_s);
    QPushButton* trial = makeButton(tr("Try users on a closed cluster"), this, "tryClosedCluster");
    trial->setToolTip(
        tr("Opens a window with one closed node on this machine. Closing the window deletes it."));
    QPushButton* servers = makeButton(tr("Make a cluster on servers…"), this, "makeClosedCluster");
    QPushButton* manual = makeButton(tr("Read about security"), this, "readAboutSecurity");
    addControls({trial, servers, manual});
    connect(trial, &QPushButton::clicked, this, &OpenClusterCard::trialAsked);
    connect(servers, &QPushButton::clicked, this, &OpenClusterCard::serversAsked);
    connect(manual, &QPushButton::clicked, this,
            [open = context.openPage] { open(u"manual"_s, u"operating/security.md"_s); });
    forwardFocus(this, trial);
}

} // namespace ringmaster
