// SPDX-License-Identifier: GPL-3.0-or-later
// MainWindow: the questions before it closes.
#include "ui/shell/leave_prompt.h"
#include "ui/shell/main_window.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_deck.h"

#include <QCloseEvent>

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

using PageQuestion = bool (Page::*)(const std::function<void()>& proceed);

// Asks each page once, from the index `first` on. Returns true if all agree at once. Otherwise calls `agreed`
// when the last page has agreed, or never.
bool askPages(const PageDeck* pages, PageQuestion question, const std::function<void()>& agreed,
              int first = 0)
{
    for (int index = first; index < pages->entries().size(); ++index) {
        const auto askTheRest = [=] {
            if (askPages(pages, question, agreed, index + 1))
                agreed();
        };
        if (!std::invoke(question, pages->entries().at(index).page, askTheRest))
            return false;
    }
    return true;
}

} // namespace

void MainWindow::closeEvent(QCloseEvent* event)
{
    const QStringList running = runningNames(m_source.processes());
    if (m_mayClose || m_source.phase() == ClusterSource::Phase::Stopped)
        return event->accept();
    if (running.isEmpty() || !m_source.managesProcesses())
        return event->setAccepted(askPages(m_deck, &Page::mayClose, [this] { closeNow(); }));
    event->ignore();
    if (m_source.phase() == ClusterSource::Phase::Stopping || findChild<LeavePrompt*>())
        return;
    auto* prompt = new LeavePrompt(running, this);
    connect(prompt, &LeavePrompt::stayAsked, this, &MainWindow::leaveNodes);
    connect(prompt, &LeavePrompt::stopAsked, this,
            [this] { m_acts->interrupt(tr("Stop all nodes"), [this] { stopNodes(); }); });
    prompt->open();
}

void MainWindow::leaveNodes()
{
    if (askPages(m_deck, &Page::mayClose, [this] { closeNow(); }))
        closeNow();
}

// The window closes when the nodes have stopped.
void MainWindow::stopNodes()
{
    if (askPages(m_deck, &Page::mayStopNodes, [this] { m_source.stopAll(); }))
        m_source.stopAll();
}

void MainWindow::closeNow()
{
    m_mayClose = true;
    close();
}

} // namespace ringmaster
