// SPDX-License-Identifier: GPL-3.0-or-later
// What the window knows of its cluster's mark, and the way to the other clusters.
#include "nodecore/client/snapshot_builder.h"
#include "ui/clusters/cluster_memory.h"
#include "ui/clusters/mark_prompt.h"
#include "ui/shell/main_window.h"
#include "ui/shell/top_bar.h"

#include <QEvent>

namespace ringmaster {

// Another window may have changed the mark.
void MainWindow::changeEvent(QEvent* event)
{
    QMainWindow::changeEvent(event);
    if (event->type() == QEvent::ActivationChange && isActiveWindow())
        readMark();
}

void MainWindow::readMark()
{
    QList<QUrl> nodes;
    if (!m_source.managesProcesses()) {
        for (const MemberSnapshot& member : m_session.facts().snapshot.members)
            nodes.append(urlOfAddress(member.httpAddress));
    }
    m_session.setMark(cluster_memory::markOf(m_source.place(), nodes).value_or(ClusterMark()));
}

void MainWindow::showName()
{
    const ClusterMark mark = m_session.mark();
    m_top->setFacts(m_session.facts(), mark, m_source.place());
    setWindowTitle(mark.name.isEmpty() ? tr("Ringmaster") : tr("%1 – Ringmaster").arg(mark.name));
}

void MainWindow::changeMark()
{
    MarkPrompt::ask(m_session.mark(), m_theme, this, [this](const ClusterMark& mark) {
        cluster_memory::setMark(m_source.place(), mark);
        m_session.setMark(mark);
    });
}

void MainWindow::askForClusters()
{
    const bool isLost = !m_source.managesProcesses() && !m_session.facts().snapshot.connected;
    Q_EMIT clustersAsked(isLost ? m_source.place() : QString());
}

} // namespace ringmaster
