// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/main_window.h"

#include "ui/flows/bulk/bulk_acts.h"
#include "ui/flows/bulk/file_drops.h"
#include "ui/flows/bulk/job_bar.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/manual/manual_window.h"
#include "ui/pages/backups/backups_page.h"
#include "ui/pages/settings/users/open_cluster_card.h"
#include "ui/session/journal.h"
#include "ui/session/local_source.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/trial_source.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/status_line.h"
#include "ui/shell/window_closing.h"
#include "ui/shell/window_commands.h"
#include "ui/shell/window_frame.h"
#include "ui/shell/window_layout.h"
#include "ui/theme/window_size.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QCloseEvent>
#include <QIcon>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

MainWindow::MainWindow(ClusterSource& source, Theme& theme, const QList<PageSpec>& pages, QWidget* parent)
    : QMainWindow(parent)
    , m_source(source)
    , m_theme(theme)
    , m_pages(pages)
    , m_session(source)
{
    setWindowIcon(QIcon(u":/ringmaster/icon.png"_s));
    setOpeningSize(this);
    takeDrops();
    makeParts();
    connect(&m_theme, &Theme::changed, this, [this] { m_theme.applyTo(this); });
    m_source.start();
}

// The parts use the session when they are hidden or destroyed. ~QWidget would do both after the session's
// end.
MainWindow::~MainWindow()
{
    hide();
    delete m_trial;
    deleteParts();
}

void MainWindow::makeParts()
{
    m_acts = new NodeActs(m_session, m_theme, this);
    m_frame = new WindowFrame(m_session, m_theme, *m_acts, m_pages, this);
    setCentralWidget(m_frame);
    m_commands = new WindowCommands(m_session, m_theme, *m_acts, *m_frame);
    m_closing = new WindowClosing(m_session, *m_acts, *m_frame);
    connect(m_frame, &WindowFrame::clustersAsked, this, &MainWindow::clustersAsked);
    connect(m_commands, &WindowCommands::recordingAsked, this, &MainWindow::recordingAsked);
    connect(m_commands, &WindowCommands::resetAsked, this, &MainWindow::askToReset);
    if (const auto* users = findChild<OpenClusterCard*>()) {
        connect(users, &OpenClusterCard::trialAsked, this, &MainWindow::openTrial);
        connect(users, &OpenClusterCard::serversAsked, this, [this] { Q_EMIT clustersAsked({}); });
    }
    followWrites();
    followJobs();
    m_theme.applyTo(this);
}

void MainWindow::deleteParts()
{
    m_session.jobs().disconnect(this);
    m_session.writer().disconnect(this);
    qDeleteAll(findChildren<QDialog*>(Qt::FindDirectChildrenOnly));
    delete m_closing;
    delete m_commands;
    m_frame->hide();
    delete m_frame; // takeCentralWidget() would first restyle every widget
    delete m_acts;
}

bool MainWindow::hasPage(const QString& id) const
{
    return id == ManualWindow::pageId || m_frame->area().deck().entryOf(id) != nullptr;
}

void MainWindow::openPage(const QString& id, const QString& subject)
{
    m_frame->area().openPage(id, subject);
}

void MainWindow::saveLayout(QSettings& settings) const
{
    saveWindowLayout(m_frame->area(), m_source, settings);
}

void MainWindow::restoreLayout(const QSettings& settings)
{
    restoreWindowLayout(m_frame->area(), m_source, settings);
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    event->setAccepted(m_closing->mayClose());
    if (auto* manual = findChild<ManualWindow*>(); manual != nullptr && event->isAccepted())
        manual->close();
}

void MainWindow::changeEvent(QEvent* event)
{
    QMainWindow::changeEvent(event);
    if (event->type() == QEvent::ActivationChange && isActiveWindow())
        m_frame->readMark();
}

void MainWindow::takeDrops()
{
    auto* drops = new FileDrops(this);
    connect(drops, &FileDrops::recordingDropped, this, &MainWindow::recordingDropped);
    connect(drops, &FileDrops::refused, this, [this](const QString& why) { m_frame->status().refuse(why); });
    connect(drops, &FileDrops::recordsDropped, this, [this](const QString& path) {
        auto* bulk = findChild<BulkActs*>();
        if (bulk == nullptr || !m_frame->showsPageArea())
            return m_frame->status().refuse(tr("Nothing was imported: the cluster is not open."));
        openPage(u"keys"_s);
        bulk->askImport(path);
    });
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
        canUndo ? m_frame->status().sayWithUndo(report) : m_frame->status().say(report);
    });
    connect(writer, &KeyWriter::undoWithdrawn, &m_frame->status(), &StatusLine::withdrawUndo);
    connect(writer, &KeyWriter::undoFailed, &m_frame->status(), &StatusLine::refuse);
    connect(&m_frame->status(), &StatusLine::undoAsked, writer, &KeyWriter::undo);
}

void MainWindow::followJobs()
{
    connect(&m_session.jobs(), &JobKeeper::succeeded, this, [this](JobKind kind) {
        if (kind == JobKind::Create) {
            Q_EMIT clusterRebuilt(m_source.place());
            m_closing->closeNow();
        }
        if (kind != JobKind::Destroy)
            return;
        cluster_memory::forget(m_source.place());
        Q_EMIT clustersAsked({});
        m_closing->closeNow();
    });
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
    m_trial->openPage(u"users"_s);
    m_trial->show();
}

void MainWindow::askToReset()
{
    auto* local = qobject_cast<LocalSource*>(&m_source);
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
}

bool MainWindow::mayReset()
{
    m_frame->readMark();
    QString reason;
    if (m_session.mark().production)
        reason = tr("The cluster is marked as production.");
    else if (std::ranges::any_of(findChildren<BackupsPage*>(), &BackupsPage::isCopying))
        reason = tr("A backup or restore is running. Wait for it, or cancel it on the page Backups.");
    else if (std::ranges::any_of(findChildren<JobBar*>(), &JobBar::isBusy))
        reason = tr("An export, import or deletion is running. Wait for it, or cancel it on the page Keys.");
    if (!reason.isEmpty())
        m_frame->status().refuse(tr("Nothing was reset. %1").arg(reason));
    return reason.isEmpty();
}

// New parts show no key, event or chart of the former cluster, and continue none of its work.
void MainWindow::resetCluster(LocalSource& source)
{
    if (!mayReset())
        return;
    if (const Result<void> begun = source.reset(); !begun)
        return m_frame->status().refuse(tr("Nothing was reset. %1").arg(begun.error().message));
    const int columnWidth = m_frame->area().columnWidth();
    m_frame->hide();
    m_session.clearSelection();
    m_session.clients().removeSecond();
    m_session.port().setThrough({});
    m_session.journal() = {};
    m_session.jobs().dismiss();
    m_session.writer().forgetUndos();
    deleteParts();
    makeParts();
    m_frame->area().setColumnWidth(columnWidth);
}

} // namespace ringmaster
