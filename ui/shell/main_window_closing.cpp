// SPDX-License-Identifier: GPL-3.0-or-later
// MainWindow: the questions before it closes.
#include "ui/session/words.h"
#include "ui/shell/leave_prompt.h"
#include "ui/shell/main_window.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_deck.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/forms/forms_panel.h"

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

Danger unsentInputQuestion(const QStringList& keys)
{
    constexpr int mostNamed = 5;
    constexpr int mostLetters = 60;
    QStringList names;
    for (const QString& key : keys.mid(0, mostNamed))
        names.append(key.isEmpty() ? MainWindow::tr("a key without a name")
                                   : visibleText(key.left(mostLetters)));
    if (keys.size() > mostNamed)
        names.append(MainWindow::tr("%1 more").arg(keys.size() - mostNamed));
    return {.question = MainWindow::tr("Close without writing?"),
            .consequence = MainWindow::tr("What you typed into the Write form for %1 was not sent.")
                               .arg(listed(names, MainWindow::tr("and"))),
            .act = MainWindow::tr("Discard and close")};
}

// Like askPages(), but begins with the Write form, because a page may end its work when it is asked.
bool askFormAndPages(const FormsPanel* forms, const PageDeck* pages, PageQuestion question,
                     const std::function<void()>& agreed)
{
    const QStringList unsent = forms->writeForm()->unsentKeys();
    if (unsent.isEmpty())
        return askPages(pages, question, agreed);
    DangerPrompt::ask(unsentInputQuestion(unsent), {}, forms->window(), [=] {
        if (askPages(pages, question, agreed))
            agreed();
    });
    return false;
}

} // namespace

void MainWindow::closeEvent(QCloseEvent* event)
{
    const QStringList running = runningNames(m_source.processes());
    if (m_mayClose || m_source.phase() == ClusterSource::Phase::Stopped)
        return event->accept();
    if (running.isEmpty() || !m_source.isLocal())
        return event->setAccepted(askFormAndPages(m_forms, m_deck, &Page::mayClose, [this] { closeNow(); }));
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
    if (askFormAndPages(m_forms, m_deck, &Page::mayClose, [this] { closeNow(); }))
        closeNow();
}

// The window closes when the nodes have stopped.
void MainWindow::stopNodes()
{
    if (askFormAndPages(m_forms, m_deck, &Page::mayStopNodes, [this] { m_source.stopAll(); }))
        m_source.stopAll();
}

void MainWindow::closeNow()
{
    m_mayClose = true;
    close();
}

} // namespace ringmaster
