// SPDX-License-Identifier: GPL-3.0-or-later
// MainWindow: the questions before it closes.
#include "ui/pages/faults/faults_page.h"
#include "ui/shell/leave_prompt.h"
#include "ui/shell/main_window.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/status_line.h"
#include "ui/widgets/confirm/draft_guard.h"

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

// Asks each page once, from the index `first` on. Returns true if all agree at once. Otherwise calls `agreed`
// when the last page has agreed, or never.
bool askPages(const PageDeck* pages, const std::function<void()>& agreed, int first = 0)
{
    for (int index = first; index < pages->entries().size(); ++index) {
        const auto askTheRest = [=] {
            if (askPages(pages, agreed, index + 1))
                agreed();
        };
        if (!pages->entries().at(index).page->mayClose(askTheRest))
            return false;
    }
    return true;
}

} // namespace

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (m_mayClose || m_source.phase() == ClusterSource::Phase::Stopped)
        return event->accept();
    event->ignore();
    if (m_source.phase() == ClusterSource::Phase::Stopping || m_isCheckingFaults)
        return;
    const auto leaveCluster = [this] {
        if (mayLeaveCluster())
            closeNow();
    };
    event->setAccepted(DraftGuard::askToSave(*this, leaveCluster) && mayLeaveCluster());
}

bool MainWindow::mayLeaveCluster()
{
    if (m_session.faults().anyMemberHas(Injection::Enabled))
        checkFaultsAndAsk();
    else if (!looseEnds().isEmpty())
        askToLeave();
    else
        return askPages(m_deck, [this] { closeNow(); });
    return false;
}

// Another program may have injected a fault since the members were last asked.
void MainWindow::checkFaultsAndAsk()
{
    m_isCheckingFaults = true;
    m_status->say(tr("Asking the nodes for their faults before closing…"));
    m_session.faults().refresh([this] {
        m_isCheckingFaults = false;
        m_status->say({});
        askToLeave();
    });
}

LooseEnds MainWindow::looseEnds() const
{
    const auto* faults = findChild<FaultsPage*>();
    return {.runningNodes = m_source.isLocal() ? runningNames(m_source.processes()) : QStringList(),
            .faults = faults != nullptr ? faults->brokenWords() : QStringList(),
            .drafts = DraftGuard::namesWithoutSave(*this)};
}

void MainWindow::askToLeave()
{
    if (m_mayClose || std::ranges::any_of(findChildren<LeavePrompt*>(), &QWidget::isVisible))
        return;
    const LooseEnds ends = looseEnds();
    if (ends.isEmpty())
        return leave(Leaving::AsItIs);
    auto* prompt = new LeavePrompt(ends, this);
    connect(prompt, &LeavePrompt::chosen, this, [this](Leaving leaving) {
        if (leaving == Leaving::Stopped)
            m_acts->interrupt(tr("Stop all nodes"), [this] { leave(Leaving::Stopped); });
        else
            leave(leaving);
    });
    prompt->open();
}

// Faults end with the processes. They are healed first all the same, so that the pages can remove their keys.
void MainWindow::leave(Leaving leaving)
{
    const bool stops = leaving == Leaving::Stopped;
    const auto finish = [this, stops] { stops ? m_source.stopAll() : closeNow(); }; // see showFacts()
    const auto endPages = [this, finish] {
        if (askPages(m_deck, finish))
            finish();
    };
    auto* faults = findChild<FaultsPage*>();
    if (faults == nullptr || leaving == Leaving::AsItIs)
        return endPages();
    using Nodes = FaultsPage::NodesAfterClosing;
    faults->healBeforeClosing(stops ? Nodes::Stopped : Nodes::Running, endPages);
}

void MainWindow::closeNow()
{
    m_mayClose = true;
    close();
}

} // namespace ringmaster
