// SPDX-License-Identifier: GPL-3.0-or-later
// MainWindow: the actions on nodes.
#include "ui/flows/restart/restart_dialog.h"
#include "ui/session/remedy.h"
#include "ui/shell/main_window.h"
#include "ui/shell/status_line.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/inspector/inspector_panel.h"
#include "ui/widgets/nodes/node_panel.h"

namespace ringmaster {

void MainWindow::connectNodes()
{
    connect(m_nodes, &NodePanel::nodeAsked, this,
            [this](const QString& name) { m_session.select(SelectedNode{name}); });
    connectProcesses();
    m_inspector->offerNodeActions(m_nodes->actionsWithoutButton());
    m_inspector->offerNodeRemedy(m_nodes->remedyAction());
    connect(m_nodes, &NodePanel::remedyAsked, this, &MainWindow::applyRemedy);
    connect(m_nodes, &NodePanel::addAsked, this, &MainWindow::addNode);
    const auto planner = [this](const char* kind) {
        return
            [this, kind](const QString& name) { planChange(QLatin1String(kind) + QLatin1Char(' ') + name); };
    };
    connect(m_nodes, &NodePanel::leaveAsked, this, planner("leave"));
    connect(m_nodes, &NodePanel::moveAsked, this, planner("move"));
    connect(m_nodes, &NodePanel::removeAsked, this, planner("remove"));
    connect(m_nodes, &NodePanel::replaceAsked, this, planner("replace"));
    const auto showLog = [this](const QString& node) { openPage(QStringLiteral("logs"), node); };
    connect(m_nodes, &NodePanel::logAsked, this, showLog);
    connect(m_inspector, &InspectorPanel::logAsked, this, showLog);
}

void MainWindow::connectProcesses()
{
    connect(m_nodes, &NodePanel::stopAsked, this, [this](const QString& name) {
        interruptNodes(tr("Stop %1").arg(name), [this, name] { m_source.stopNode(name); });
    });
    connect(m_nodes, &NodePanel::killAsked, this, [this](const QString& name) {
        interruptNodes(tr("Kill %1").arg(name), [this, name] { m_source.killNode(name); });
    });
    connect(m_nodes, &NodePanel::restartAsked, this, [this](const QString& name) {
        const NodeRow* row = m_session.facts().node(name);
        if (row && canStart(*row))
            return m_source.restartNode(name);
        interruptNodes(tr("Restart %1").arg(name), [this, name] { m_source.restartNode(name); });
    });
    connect(m_nodes, &NodePanel::restartAllAsked, this,
            [this] { RestartDialog::showFor(m_session, m_theme, this); });
    connect(m_nodes, &NodePanel::pauseAsked, this, [this](const QString& name, bool isPaused) {
        if (!isPaused)
            return m_source.setPaused(name, false);
        interruptNodes(tr("Pause %1").arg(name), [this, name] { m_source.setPaused(name, true); });
    });
}

void MainWindow::applyRemedy(const QString& name)
{
    const NodeRow* row = m_session.facts().node(name);
    switch (row ? remedyFor(*row) : Remedy::None) {
    case Remedy::FreePorts:
        return m_source.moveToFreePorts();
    case Remedy::SetDataAside:
        if (!canBeRefilled(m_session.facts(), name))
            return m_status->refuse(
                tr("Some keys of %1 have no other complete replica that is up, so they would "
                   "be lost. Nothing was changed. Start the other nodes, or restore the folder of %1.")
                    .arg(name));
        return DangerPrompt::ask({tr("Refill %1 from the other replicas?").arg(name),
                                  tr("The store of %1 moves into a folder \"set-aside\" inside its data "
                                     "folder; nothing is deleted. "
                                     "%1 then starts empty. Writes that only %1 had taken stay in the old "
                                     "store and are not served.")
                                      .arg(name),
                                  tr("Set the data aside and start %1").arg(name)},
                                 m_session.mark(), this, [this, name] { m_source.setDataAside(name); });
    case Remedy::Readmit:
        return m_source.readmitNode(name);
    case Remedy::Join:
        return planChange(QStringLiteral("join ") + name);
    case Remedy::None:
        break;
    }
}

void MainWindow::interruptNodes(const QString& what, const std::function<void()>& run)
{
    if (!m_session.mark().production)
        return run();
    DangerPrompt::ask(
        {tr("%1?").arg(what), tr("Requests of clients may fail. The data stays on disk."), what},
        m_session.mark(), this, run);
}

} // namespace ringmaster
