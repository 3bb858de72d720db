// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/users/open_cluster_page.h"

#include "ui/theme/focus.h"
#include "ui/widgets/cards/titled_card.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

OpenClusterPage::OpenClusterPage(const PageContext& context, QWidget* parent)
    : Page(parent)
{
    auto* content = new QWidget(this);
    auto* card = new TitledCard(tr("This cluster is open, so it has no users"), content);
    card->setMaximumWidth(860);
    card->addText(
        tr("Its nodes run without TLS: whoever reaches them may read, change and delete everything. Users, "
           "grants and tokens exist in a closed cluster, whose nodes have certificates."),
        u"body"_s);
    card->addText(tr("To try them"), u"strong"_s);
    card->addText(tr("A second window opens a closed cluster of one node on this machine, where you are the "
                     "admin. That cluster is deleted when you close its window."),
                  u"body"_s);
    QPushButton* trial = card->makeButton(tr("Try users on a closed cluster"), "tryClosedCluster");
    trial->setProperty("kind", u"primary"_s);
    card->addControls({trial});
    card->addText(tr("To keep them"), u"strong"_s);
    card->addText(tr("A cluster that the window makes on servers is closed from the start."), u"body"_s);
    QPushButton* servers = card->makeButton(tr("Make a cluster on servers…"), "makeClosedCluster");
    QPushButton* manual = card->makeButton(tr("Read about security"), "readAboutSecurity");
    card->addControls({servers, manual});
    connect(trial, &QPushButton::clicked, this, &OpenClusterPage::trialAsked);
    connect(servers, &QPushButton::clicked, this, &OpenClusterPage::serversAsked);
    connect(manual, &QPushButton::clicked, this,
            [open = context.openPage] { open(u"manual"_s, u"operating/security.md"_s); });
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins(16, 8, 16, 16);
    layout->addWidget(card);
    layout->addStretch(1);
    fillWithScrolling(this, content);
    forwardFocus(this, trial);
}

} // namespace ringmaster
