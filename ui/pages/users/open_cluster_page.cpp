// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/users/open_cluster_page.h"

#include "ui/pages/users/account_words.h"
#include "ui/theme/focus.h"
#include "ui/widgets/cards/titled_card.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QPlainTextEdit>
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
    card->addText(tr("On servers"), u"strong"_s);
    card->addText(tr("The start screen launches a cluster over ssh, which is closed from the start."),
                  u"body"_s);
    card->addText(tr("On this machine"), u"strong"_s);
    card->addText(
        tr("Run these commands in an empty folder. In the new window, choose pki/ca.crt as the authority, "
           "and sign in with the certificate pki/root.crt. This page then adds the first user."),
        u"body"_s);
    auto* script = new QPlainTextEdit(closedClusterScript(), card);
    script->setAccessibleName(tr("Commands that start a closed cluster"));
    script->setReadOnly(true);
    script->setTabChangesFocus(true);
    script->setFixedHeight(112);
    card->body()->addWidget(script);
    QPushButton* copy = card->makeButton(tr("Copy the commands"), "copyClosedCluster");
    QPushButton* manual = card->makeButton(tr("Read about security"), "readAboutSecurity");
    card->addControls({copy, manual});
    connect(copy, &QPushButton::clicked, this, [say = context.say] {
        QGuiApplication::clipboard()->setText(closedClusterScript() + u'\n');
        say(tr("The commands are copied."));
    });
    connect(manual, &QPushButton::clicked, this,
            [open = context.openPage] { open(u"manual"_s, u"operating/security.md"_s); });
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins(16, 8, 16, 16);
    layout->addWidget(card);
    layout->addStretch(1);
    fillWithScrolling(this, content);
    forwardFocus(this, copy);
}

} // namespace ringmaster
