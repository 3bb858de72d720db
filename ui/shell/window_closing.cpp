// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_closing.h"

#include "ui/pages/faults/final_healing.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/status_line.h"
#include "ui/shell/window_frame.h"
#include "ui/widgets/confirm/draft_guard.h"

#include <QPointer>

#include <algorithm>

namespace ringmaster {

namespace {

QStringList runningNames(const QList<ProcessStatus>& processes)
{
    QStringList names;
    for (const ProcessStatus& process : processes) {
        if (process.isAlive())
            names.append(process.node);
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

WindowClosing::WindowClosing(Session& session, NodeActs& acts, WindowFrame& frame)
    : QObject(frame.window())
    , m_session(session)
    , m_source(session.source())
    , m_acts(acts)
    , m_frame(frame)
    , m_window(*frame.window())
{
    connect(&session, &Session::factsChanged, this, [this] {
        if (m_source.phase() == ClusterSource::Phase::Stopped)
            closeNow();
    });
}

bool WindowClosing::mayClose()
{
    if (m_mayClose || m_source.phase() == ClusterSource::Phase::Stopped)
        return true;
    if (m_source.phase() == ClusterSource::Phase::Stopping || m_isCheckingFaults)
        return false;
    const auto leaveCluster = [this] {
        if (mayLeaveCluster())
            closeNow();
    };
    return DraftGuard::askToSave(m_window, leaveCluster) && mayLeaveCluster();
}

bool WindowClosing::mayLeaveCluster()
{
    if (m_session.faults().anyMemberHas(Injection::Enabled))
        checkFaultsAndAsk();
    else if (!looseEnds().isEmpty())
        askToLeave();
    else
        return askPages(&m_frame.area().deck(), [this] { closeNow(); });
    return false;
}

// Another program may have injected a fault since the members were last asked.
void WindowClosing::checkFaultsAndAsk()
{
    m_isCheckingFaults = true;
    m_frame.status().say(tr("Asking the nodes for their faults before closing…"));
    m_session.faults().refresh([this, alive = QPointer(this)] {
        if (!alive) // the cluster was reset
            return;
        m_isCheckingFaults = false;
        m_frame.status().say({});
        askToLeave();
    });
}

LooseEnds WindowClosing::looseEnds() const
{
    const auto* faults = m_window.findChild<FinalHealing*>();
    return {.runningNodes = m_source.isLocal() ? runningNames(m_source.processes()) : QStringList(),
            .faults = faults != nullptr ? faults->brokenWords() : QStringList(),
            .drafts = DraftGuard::namesWithoutSave(m_window)};
}

void WindowClosing::askToLeave()
{
    if (m_mayClose || std::ranges::any_of(m_window.findChildren<LeavePrompt*>(), &QWidget::isVisible))
        return;
    const LooseEnds ends = looseEnds();
    if (ends.isEmpty())
        return leave(Leaving::AsItIs);
    auto* prompt = new LeavePrompt(ends, &m_window);
    connect(prompt, &LeavePrompt::chosen, this, [this](Leaving leaving) {
        if (leaving == Leaving::Stopped)
            m_acts.interrupt(tr("Stop all nodes"), [this] { leave(Leaving::Stopped); });
        else
            leave(leaving);
    });
    prompt->open();
}

// Faults end with the processes. They are healed first all the same, so that the pages can remove their keys.
void WindowClosing::leave(Leaving leaving)
{
    const bool stops = leaving == Leaving::Stopped;
    const auto finish = [this, stops] { stops ? m_source.stopAll() : closeNow(); };
    const auto endPages = [this, finish] {
        if (askPages(&m_frame.area().deck(), finish))
            finish();
    };
    auto* faults = m_window.findChild<FinalHealing*>();
    if (faults == nullptr || leaving == Leaving::AsItIs)
        return endPages();
    using Nodes = FinalHealing::NodesAfterClosing;
    faults->healBeforeClosing(stops ? Nodes::Stopped : Nodes::Running, endPages);
}

void WindowClosing::closeNow()
{
    m_mayClose = true;
    m_window.close();
}

} // namespace ringmaster
