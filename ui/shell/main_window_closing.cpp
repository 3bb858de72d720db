// SPDX-License-Identifier: GPL-3.0-or-later
// MainWindow: the questions before it closes.
#include "ui/shell/leave_prompt.h"
#include "ui/shell/main_window.h"

#include <QCloseEvent>

#include <algorithm>

namespace ringmaster {

namespace {

QStringList runningNames(const QList<ProcessFacts>& processes)
{
    QStringList names;
    for (const ProcessFacts& process : processes) {
        if (isRunning(process.state))
            names.append(process.name);
    }
    return names;
}

} // namespace

void MainWindow::closeEvent(QCloseEvent* event)
{
    const QStringList running = runningNames(m_source.processes());
    if (m_mayClose || running.isEmpty() || !m_source.managesProcesses())
        return event->setAccepted(m_source.phase() == ClusterSource::Phase::Stopped || mayPagesClose());
    event->ignore();
    if (m_source.phase() == ClusterSource::Phase::Stopping || findChild<LeavePrompt*>())
        return;
    auto* prompt = new LeavePrompt(running, this);
    connect(prompt, &LeavePrompt::stayAsked, this, &MainWindow::closeNow);
    connect(prompt, &LeavePrompt::stopAsked, this,
            [this] { interruptNodes(tr("Stop all nodes"), [this] { m_source.stopAll(); }); });
    prompt->open();
}

bool MainWindow::mayPagesClose()
{
    m_mayClose = std::all_of(m_places.begin(), m_places.end(), [this](const Place& place) {
        return place.page->mayClose([this] { closeNow(); });
    });
    return m_mayClose;
}

void MainWindow::closeNow()
{
    m_mayClose = true;
    close();
}

} // namespace ringmaster
