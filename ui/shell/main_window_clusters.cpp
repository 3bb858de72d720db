// SPDX-License-Identifier: GPL-3.0-or-later
// What the window knows of its cluster's mark and of who the user is there, its jobs, and the way to the
// other clusters.
#include "ui/flows/access/access_badge.h"
#include "ui/flows/access/sign_in_page.h"
#include "ui/flows/bulk/job_bar.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/clusters/mark_prompt.h"
#include "ui/flows/servers/ask_job.h"
#include "ui/pages/backups/backups_page.h"
#include "ui/pages/users/open_cluster_page.h"
#include "ui/session/local_source.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/servers/server_facts.h"
#include "ui/session/trial_source.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/main_window.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/status_line.h"
#include "ui/shell/top_bar.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAction>
#include <QEvent>
#include <QStackedWidget>

#include <algorithm>

namespace ringmaster {

// Another window may have changed the mark.
void MainWindow::changeEvent(QEvent* event)
{
    QMainWindow::changeEvent(event);
    if (event->type() == QEvent::ActivationChange && isActiveWindow())
        readMark();
}

QList<QUrl> MainWindow::nodeUrls() const
{
    QList<QUrl> nodes;
    if (const ServerFacts* servers = m_source.serverFacts()) {
        nodes = servers->record.urls(); // it may have been marked while it was only attached
    } else if (!m_source.managesProcesses()) {
        for (const MemberSnapshot& member : m_session.facts().snapshot.members)
            nodes.append(member.url());
    }
    return nodes;
}

void MainWindow::readMark()
{
    m_session.setMark(cluster_memory::markOf(m_source.place(), nodeUrls()).value_or(ClusterMark()));
}

void MainWindow::addAccess()
{
    auto* badge = new AccessBadge(m_session, m_top);
    m_top->addBadge(badge);
    if (const auto* users = findChild<OpenClusterPage*>()) {
        connect(users, &OpenClusterPage::trialAsked, this, &MainWindow::openTrial);
        connect(users, &OpenClusterPage::serversAsked, this, [this] { Q_EMIT clustersAsked({}); });
    }
    ClusterAccess* access = m_source.access();
    if (access == nullptr)
        return;
    addAction(badge->signOutAction());
    m_signIn = new SignInPage(*access, m_theme, m_whole);
    m_whole->addWidget(m_signIn);
    connect(m_signIn, &SignInPage::clustersAsked, this, [this] { Q_EMIT clustersAsked({}); });
    connect(access, &ClusterAccess::said, m_status, &StatusLine::say);
}

void MainWindow::openTrial()
{
    if (m_trial)
        return m_trial->activateWindow();
    auto* source = new TrialSource;
    m_trial = new MainWindow(*source, m_theme);
    source->setParent(m_trial);
    m_trial->setAttribute(Qt::WA_DeleteOnClose);
    connect(m_trial, &MainWindow::clustersAsked, this, &MainWindow::clustersAsked);
    connect(m_trial, &MainWindow::recordingAsked, this, &MainWindow::recordingAsked);
    connect(m_trial, &MainWindow::recordingDropped, this, &MainWindow::recordingDropped);
    m_trial->openPage(QStringLiteral("users"));
    m_trial->show();
}

bool MainWindow::showSignIn()
{
    if (m_signIn == nullptr || m_source.access()->state() != ClusterAccess::State::Asking)
        return false;
    setUsable(false);
    if (m_whole->currentWidget() != m_signIn) {
        m_whole->setCurrentWidget(m_signIn);
        m_signIn->begin();
        m_session.writer().forgetUndos();
        m_session.clearSelection(); // the next user may not be allowed to read the selected key
    }
    return true;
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
        cluster_memory::setMark(m_source.place(), mark, nodeUrls());
        m_session.setMark(mark);
    });
}

void MainWindow::openJob(const JobRequest& request)
{
    if (const Result<void> opened = askJob(request, m_session, m_theme, this); !opened)
        m_status->refuse(opened.error().message);
}

void MainWindow::followWrites()
{
    const KeyWriter* writer = &m_session.writer();
    const auto ask = [this](const WriteQuestion& question, const std::function<void(bool)>& answer) {
        // A question stands above the dialog that writes, and beside any other question.
        QWidget* parent = this;
        for (QDialog* dialog : findChildren<QDialog*>()) {
            if (dialog->isVisible() && qobject_cast<DangerPrompt*>(dialog) == nullptr)
                parent = dialog;
        }
        const Danger danger{question.question, question.losses.join(u' '), question.act};
        DangerPrompt::ask(danger, m_session.mark(), parent, std::bind_front(answer, true),
                          std::bind_front(answer, false));
    };
    connect(writer, &KeyWriter::consentNeeded, this, ask);
    connect(writer, &KeyWriter::wrote, this, [this](const QString& report, bool canUndo) {
        canUndo ? m_status->sayWithUndo(report) : m_status->say(report);
    });
    connect(writer, &KeyWriter::undoFailed, m_status, &StatusLine::refuse);
    connect(m_status, &StatusLine::undoAsked, writer, &KeyWriter::undo);
}

void MainWindow::followJobs()
{
    const JobKeeper* jobs = &m_session.jobs();
    connect(m_acts, &NodeActs::jobAsked, this, &MainWindow::openJob);
    connect(jobs, &JobKeeper::started, this, [this] { enterPage(QStringLiteral("servers")); });
    connect(jobs, &JobKeeper::succeeded, this, [this](JobKind kind) {
        if (kind == JobKind::Create) {
            Q_EMIT clusterRebuilt(m_source.place());
            closeNow();
        }
        if (kind != JobKind::Destroy)
            return;
        cluster_memory::forget(m_source.place());
        Q_EMIT clustersAsked({});
        closeNow();
    });
}

void MainWindow::addReset(QMenu& menu)
{
    auto* local = qobject_cast<LocalSource*>(&m_source);
    if (local == nullptr)
        return;
    QAction* reset = act(menu, tr("R&eset the cluster…"), {}, [this, local] {
        if (!mayReset())
            return;
        const Danger danger{
            tr("Delete all keys of %1 and start anew?").arg(m_session.mark().name),
            tr("The keys, logs and faults of the cluster in %1 are deleted, and unfinished work in this "
               "window is discarded. This cannot be undone.\n\nThe cluster starts again with %2, on the same "
               "ports.")
                .arg(local->place(), counted(local->processes().size(), tr("empty node"), tr("empty nodes"))),
            tr("Delete all and reset")};
        // The reset deletes the prompt, so it waits until the prompt's signal has returned.
        DangerPrompt::ask(danger, {}, this, [this, local] {
            QTimer::singleShot(0, this, [this, local] { resetCluster(*local); });
        });
    });
    reset->setObjectName(QStringLiteral("resetCluster"));
    connect(&m_session, &Session::factsChanged, reset,
            [this, reset] { reset->setVisible(!m_session.mark().production); });
}

bool MainWindow::mayReset()
{
    readMark(); // another window may have changed it
    QString reason;
    if (m_session.mark().production)
        reason = tr("The cluster is marked as production.");
    else if (std::ranges::any_of(findChildren<BackupsPage*>(), &BackupsPage::isCopying))
        reason = tr("A backup or restore is running. Wait for it, or cancel it on the page Backups.");
    else if (std::ranges::any_of(findChildren<JobBar*>(), &JobBar::isBusy))
        reason = tr("An export, import or deletion is running. Wait for it, or cancel it on the page Keys.");
    if (!reason.isEmpty())
        m_status->refuse(tr("Nothing was reset. %1").arg(reason));
    return reason.isEmpty();
}

// New parts show no key, event or chart of the former cluster, and continue none of its work.
void MainWindow::resetCluster(LocalSource& source)
{
    if (!mayReset())
        return;
    if (const Result<void> begun = source.reset(); !begun)
        return m_status->refuse(tr("Nothing was reset. %1").arg(begun.error().message));
    m_everRan = false;
    showPhase();
    m_session.clearSelection();
    m_session.port().setThrough({});
    m_session.jobs().dismiss();
    m_session.writer().forgetUndos();
    deleteParts();
    makeParts();
}

void MainWindow::askForClusters()
{
    const bool isLost = !m_source.managesProcesses() && !m_session.facts().snapshot.connected;
    Q_EMIT clustersAsked(isLost ? m_source.place() : QString());
}

} // namespace ringmaster
