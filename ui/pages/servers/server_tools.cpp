// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/server_tools.h"

#include "ui/flows/servers/authority_dialog.h"
#include "ui/session/access/permissions.h"
#include "ui/session/servers/server_facts.h"
#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QMenu>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

ServerTools::ServerTools(const PageContext& context, Page* page)
    : QWidget(page)
    , m_context(context)
    , m_page(page)
    , m_row(bareRow(this, 8))
{
    const ClusterSource& source = context.session.source();
    if (!source.managesProcesses()) {
        addButton(tr("Restart all…"), "restartAllNodesButton", [this] { m_context.restartAll(); });
        return;
    }
    const auto addJobButton = [this](const QString& text, const char* name, QAction* action) {
        action->setProperty("clusterMenu", true);
        addButton(text, name, [action] { action->trigger(); });
    };
    if (source.isOnServers()) {
        addButton(tr("Add server…"), "addServerButton", [this] { m_context.askJob({.kind = JobKind::Add}); });
        addJobButton(tr("Upgrade…"), "upgradeButton",
                     addJob(tr("Upgrade the nodes…"), "upgradeNodes", JobKind::Upgrade));
    } else {
        addButton(tr("Add node"), "addNodeButton", [this] { m_context.openPage(u"live"_s, u":add"_s); });
    }
    addJobButton(tr("Settings…"), "configureButton",
                 addJob(tr("Change the settings of all nodes…"), "configureNodes", JobKind::Configure));
    QPushButton* more = makeButton(tr("More"), this, "moreJobs");
    more->setMenu(new QMenu(more));
    fillMenu(*more->menu());
    m_row->addWidget(more);
    connect(&context.session, &Session::factsChanged, this, &ServerTools::follow);
    follow();
}

void ServerTools::prepend(QWidget* control)
{
    m_row->insertWidget(0, control);
}

QAction* ServerTools::addAct(const QString& text, const char* name, const std::function<void()>& run)
{
    auto* action = new QAction(text, m_page);
    action->setObjectName(QLatin1String(name));
    connect(action, &QAction::triggered, this, run);
    m_page->addAction(action);
    return action;
}

QAction* ServerTools::addJob(const QString& text, const char* name, JobKind kind)
{
    return addAct(text, name, [this, kind] { m_context.askJob({.kind = kind}); });
}

void ServerTools::addButton(const QString& text, const char* name, const std::function<void()>& run)
{
    auto* button = new QPushButton(text, this);
    button->setObjectName(QLatin1String(name));
    connect(button, &QPushButton::clicked, this, run);
    m_row->addWidget(button);
}

// The window's menu Cluster has its own actions to start and to restart all nodes.
void ServerTools::fillMenu(QMenu& menu)
{
    const bool isOnServers = m_context.session.source().isOnServers();
    menu.setToolTipsVisible(true);
    m_startAll = menu.addAction(isOnServers ? tr("Start all nodes…") : tr("Start all nodes"), this,
                                [this] { m_context.startAll(); });
    menu.addAction(tr("Restart all nodes, one at a time…"), this, [this] { m_context.restartAll(); });
    if (isOnServers) {
        menu.addAction(addAct(tr("Reboot or maintain the servers…"), "maintainServers",
                              [this] { m_context.askJob({.kind = JobKind::Maintain, .reboots = true}); }));
        menu.addAction(addJob(tr("Stop all nodes…"), "stopAllNodes", JobKind::Stop));
        menu.addAction(addJob(tr("Mend the servers…"), "mendServers", JobKind::Mend));
        m_goBack = addJob(tr("Go back to the earlier program…"), "goBackToEarlier", JobKind::GoBack);
        menu.addAction(m_goBack);
        menu.addSeparator();
        m_needAuthority = {
            addJob(tr("Renew the certificates…"), "renewCertificates", JobKind::Renew),
            addAct(tr("Save the authority…"), "saveTheAuthority", [this] { saveAuthority(); })};
        menu.addActions(m_needAuthority);
        menu.addAction(addJob(tr("Move to a new authority…"), "newAuthority", JobKind::NewAuthority));
    }
    menu.addSeparator();
    menu.addAction(addJob(tr("Destroy the cluster…"), "destroyCluster", JobKind::Destroy));
}

void ServerTools::saveAuthority()
{
    const ClusterSource& source = m_context.session.source();
    auto* dialog = new AuthorityDialog(source.place(), source.serverFacts()->record.name, m_page);
    connect(dialog, &AuthorityDialog::saved, this, [this](const QString& target) {
        m_context.say(tr("The authority is saved in %1.").arg(visibleText(target)));
    });
    dialog->open();
}

void ServerTools::follow()
{
    const ServerFacts* servers = m_context.session.source().serverFacts();
    const auto isStopped = [](const NodeRow& row) { return canStart(row) && !row.isFormer; };
    m_startAll->setEnabled(servers != nullptr ||
                           std::ranges::any_of(m_context.session.facts().nodes, isStopped));
    if (servers == nullptr)
        return;
    m_goBack->setEnabled(std::ranges::any_of(
        servers->record.activeNodes(), [](const NodeRecord& node) { return !node.previousBuild.isEmpty(); }));
    for (QAction* action : std::as_const(m_needAuthority))
        setAllowed(action, servers->holdsAuthority
                               ? QString()
                               : tr("This machine does not hold the cluster's authority."));
}

} // namespace ringmaster
