// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/backups/backups_page.h"

#include "ui/pages/backups/backup_list.h"
#include "ui/pages/backups/restore_card.h"
#include "ui/pages/backups/server_backups_card.h"
#include "ui/session/access/permissions.h"
#include "ui/session/backup_folders.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QAction>
#include <QBoxLayout>
#include <QFileDialog>
#include <QHideEvent>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>

namespace ringmaster {

using namespace Qt::StringLiterals;

PageSpec backupsPage()
{
    return {
        .id = u"backups"_s,
        .name = BackupsPage::tr("Backups"),
        .shortcut = QKeySequence(BackupsPage::tr("Ctrl+Shift+B")),
        .width = PageWidth::Whole,
        .make = makePage<BackupsPage>,
    };
}

BackupsPage::BackupsPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 8, 16, 12);
    layout->setSpacing(4);
    m_servers = new ServerBackupsCard(context, this);
    layout->addWidget(m_servers);
    layout->addSpacing(4);
    layout->addLayout(buildFolderRow());
    layout->addLayout(buildStatusRow());
    auto* columns = new QHBoxLayout;
    columns->setSpacing(12);
    m_list = new BackupList(context.theme, this);
    columns->addWidget(m_list, 1);
    auto* scroll = new QScrollArea(this);
    m_card = new RestoreCard(context, scroll);
    auto* holder = new QWidget(scroll); // the style sheet makes the widget of a scroll area transparent
    (new QVBoxLayout(holder))->addWidget(m_card);
    holder->layout()->setContentsMargins(0, 0, 0, 0);
    scroll->setWidget(holder);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    columns->addWidget(scroll, 2);
    layout->addLayout(columns, 1);
    forwardFocus(this, m_list->table());

    connect(m_servers->fetchButton(), &QPushButton::clicked, this, &BackupsPage::fetch);
    connect(m_servers, &ServerBackupsCard::rebuildAsked, this, &BackupsPage::askToRebuild);
    connect(m_card->previewButton(), &QPushButton::clicked, this, &BackupsPage::preview);
    connect(m_card->restoreButton(), &QPushButton::clicked, this, &BackupsPage::askToRestore);
    connect(m_list->verifyButton(), &QPushButton::clicked, this, &BackupsPage::verify);
    connect(m_list, &BackupList::choiceChanged, this, &BackupsPage::showChosen);
    connect(m_list, &BackupList::opened, m_card->previewButton(), &QPushButton::click);
    connect(&m_worker, &BackupWorker::progressed, this, &BackupsPage::showProgress);
    connect(&context.session, &Session::factsChanged, this, &BackupsPage::showAllowed);
    addActionFor(m_backUp, tr("Back up the cluster now"));
    showChosen();
}

QLayout* BackupsPage::buildFolderRow()
{
    m_folderField = new QLineEdit(this);
    m_folderField->setObjectName(u"backupFolder"_s);
    m_folderField->setProperty("data", true);
    m_folderField->setAccessibleName(tr("The folder of the backups"));
    m_browse = new QPushButton(tr("Choose…"), this);
    m_backUp = makeButton(tr("Back up now"), this, "backUp");
    m_backUp->setProperty("kind", u"primary"_s);
    connect(m_folderField, &QLineEdit::editingFinished, this, &BackupsPage::takeTypedFolder);
    connect(m_browse, &QPushButton::clicked, this, &BackupsPage::browse);
    connect(m_backUp, &QPushButton::clicked, this, &BackupsPage::backUp);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(makeLabel(tr("Folder"), u"secondary"_s, this));
    row->addWidget(m_folderField, 1);
    row->addWidget(m_browse);
    row->addWidget(m_backUp);
    const auto arguments = [this] { return QStringList{u"backup"_s, m_folder}; };
    auto* link = new CommandLink(m_context.session.source(), arguments, this);
    link->gatherFrom(this, tr("Back up"));
    row->addWidget(link);
    return row;
}

QLayout* BackupsPage::buildStatusRow()
{
    m_status = makeParagraph({}, u"secondary"_s, this, "backupStatus");
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_progress = new QProgressBar(this);
    m_progress->setRange(0, segmentCount);
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(240);
    m_cancel = makeButton(tr("Cancel"), this, "cancelBackup");
    m_progress->hide();
    m_cancel->hide();
    connect(m_cancel, &QPushButton::clicked, this, &BackupsPage::cancel);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addStrut(36); // two lines, so that a message moves nothing
    row->addWidget(m_status, 1);
    row->addWidget(m_progress);
    row->addWidget(m_cancel);
    return row;
}

void BackupsPage::addActionFor(QPushButton* button, const QString& text)
{
    auto* action = new QAction(text, this);
    connect(action, &QAction::triggered, this, [this, button] {
        m_context.openPage(u"backups"_s, {});
        button->click();
    });
    addAction(action);
}

void BackupsPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    if (m_act != Act::None)
        return;
    setBadge({});
    const ClusterSource& source = m_context.session.source();
    m_folder = backupFolderOf(source.place(), source.snapshot().cluster);
    m_folderField->setText(m_folder);
    list();
}

// On other pages the user changes keys, so the preview would be wrong.
void BackupsPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    if (event->spontaneous() || !m_card->preview())
        return;
    m_card->setPreview({});
    if (m_act == Act::None)
        showStatus({tr("Preview again: the keys may have changed."), Health::Unknown});
}

void BackupsPage::browse()
{
    auto* dialog = new QFileDialog(window(), m_folderField->accessibleName(), m_folder);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& folder) {
        m_folderField->setText(folder);
        takeTypedFolder();
    });
    dialog->open();
}

void BackupsPage::takeTypedFolder()
{
    if (m_act != Act::None || m_folderField->text() == m_folder)
        return;
    const ClusterSource& source = m_context.session.source();
    const QString typed = typedFolder(m_folderField->text());
    setBackupFolder(source.place(), typed);
    m_folder = typed.isEmpty() ? backupFolderOf(source.place(), source.snapshot().cluster) : typed;
    m_folderField->setText(m_folder);
    showStatus({});
    m_list->setListing(m_folder, {});
    list();
}

void BackupsPage::leaveFolderOfLostCluster()
{
    const ClusterSource& source = m_context.session.source();
    const ServerFacts* servers = source.serverFacts();
    const QString next =
        servers != nullptr ? folderForNextBackup(m_folder, source.place(), servers->record) : m_folder;
    if (next == m_folder)
        return;
    m_context.say(
        tr("The backups of the lost cluster stay in %1. New ones go to a folder beside it.").arg(m_folder));
    m_folderField->setText(next);
    takeTypedFolder();
}

void BackupsPage::list()
{
    const auto take = [this, folder = m_folder](const Result<BackupListing>& listing) {
        if (folder == m_folder)
            m_list->setListing(folder, listing);
    };
    m_worker.run<BackupListing>(
        [folder = m_folder](const ReportProgress&) { return backup_jobs::list(folder); }, take);
}

void BackupsPage::showChosen()
{
    m_card->setBackup(m_folder, m_list->chosen());
    showAllowed();
}

void BackupsPage::showAllowed()
{
    const QString reason = whyNot(m_context.session.source(), UserRole::Admin);
    const bool isIdle = m_act == Act::None;
    const QString noBackup = whyNot(m_context.session.source(), UserRole::Operator);
    setAllowed(m_backUp, noBackup, isIdle);
    for (QAction* action : actions())
        setAllowed(action, noBackup, isIdle);
    m_list->verifyButton()->setEnabled(isIdle && m_list->chosen().number > 0);
    m_servers->setBusy(!isIdle);
    m_browse->setEnabled(isIdle);
    m_folderField->setReadOnly(!isIdle);
    m_card->setState(reason, !isIdle);
    const QString notice = tr("A backup needs an operator, and a restore an admin. Verifying needs no role.");
    if (m_status->text().isEmpty() || m_status->text() == notice)
        showStatus({reason.isEmpty() ? QString() : notice, Health::Unknown});
}

void BackupsPage::showStatus(const BackupOutcome& outcome)
{
    showBackupOutcome(m_status, outcome);
}

void BackupsPage::backUp()
{
    takeTypedFolder();
    leaveFolderOfLostCluster();
    begin(Act::Backup, tr("Backing up…"));
    ClusterSource& source = m_context.session.source();
    const ServerFacts* servers = source.serverFacts();
    m_worker.run<BackupReport>(
        std::bind_front(backup_jobs::make, m_folder, source.client().nodes(),
                        servers != nullptr ? std::optional(servers->record) : std::nullopt),
        [this](const Result<BackupReport>& report) {
            if (report)
                m_list->choose(report->manifest.number);
            list();
            end(report
                    ? BackupTexts::made(*report)
                    : outcomeOf(report.error(), tr("Cancelled. Earlier backups are unchanged, and the next "
                                                   "backup continues where this one stopped.")),
                m_backUp);
        });
}

void BackupsPage::fetch()
{
    takeTypedFolder();
    leaveFolderOfLostCluster();
    const ClusterSource& source = m_context.session.source();
    const QString server = m_servers->chosenServer();
    const ServerAgent agent =
        ServerAgent::of(*source.shell(), source.serverFacts()->record, server, m_worker.stopToken());
    begin(Act::Fetch, BackupTexts::progress({.stage = BackupStage::Fetching}));
    const auto take = [this, server](const Result<FetchReport>& report) {
        if (report)
            m_list->choose(report->newest.number);
        list();
        end(report ? BackupTexts::fetched(server, *report)
                   : outcomeOf(report.error(),
                               tr("Cancelled. The next fetch continues where this one stopped.")),
            m_servers->fetchButton());
    };
    m_worker.run<FetchReport>(std::bind_front(backup_jobs::fetch, m_folder, agent, source.shell()), take);
}

void BackupsPage::askToRebuild()
{
    const int number = m_list->chosen().number;
    m_context.askJob(
        {.kind = JobKind::Create,
         .rebuilds = true,
         .backupNumber = number > 0 && !m_list->isNewestChosen() ? std::optional(number) : std::nullopt});
}

void BackupsPage::verify()
{
    const BackupChoice choice{m_folder, m_list->chosen().number};
    begin(Act::Verify, tr("Verifying the backup…"));
    m_worker.run<void>(std::bind_front(backup_jobs::verify, choice), [this,
                                                                      choice](const Result<void>& done) {
        const QString sound = tr("Backup %1 is complete, and all checksums are correct.").arg(choice.number);
        end(done ? BackupOutcome{sound} : outcomeOf(done.error(), tr("The verification was cancelled.")),
            m_list->verifyButton());
    });
}

void BackupsPage::preview()
{
    const BackupChoice choice{m_folder, m_list->chosen().number};
    m_card->setPreview({});
    begin(Act::Preview, tr("Verifying the backup…"));
    const auto take = [this, choice](const Result<RestorePreview>& found) {
        if (!found)
            return end(outcomeOf(found.error(), tr("The preview was cancelled.")), m_card->previewButton());
        if (m_list->chosen().number != choice.number || !isVisible())
            return end(
                {tr("The preview was dropped, because you left its page or its backup."), Health::Unknown},
                m_card->previewButton());
        m_card->setPreview(*found);
        end({tr("Backup %1 is sound. Compared with the cluster at %2; nothing was written.")
                 .arg(QString::number(choice.number), QTime::currentTime().toString(u"HH:mm:ss"_s)),
             Health::Unknown},
            m_card->previewButton());
    };
    m_worker.run<RestorePreview>(std::bind_front(backup_jobs::preview, choice,
                                                 m_context.session.source().client().nodes(),
                                                 m_card->options()),
                                 take);
}

void BackupsPage::askToRestore()
{
    const std::optional<RestorePreview>& found = m_card->preview();
    if (!found)
        return;
    const RestoreOptions options = m_card->options();
    DangerPrompt::ask(BackupTexts::question(m_list->chosen(), options, *found), m_context.session.mark(),
                      this, [this, options, choice = BackupChoice{m_folder, m_list->chosen().number}] {
                          restore(choice, options);
                      });
}

void BackupsPage::restore(const BackupChoice& choice, const RestoreOptions& options)
{
    begin(Act::Restore, tr("Verifying the backup…"));
    m_worker.run<RestoreSummary>(
        std::bind_front(backup_jobs::restore, choice, m_context.session.source().client().nodes(), options),
        [this, backup = m_list->chosen()](const Result<RestoreSummary>& summary) {
            m_card->setPreview({});
            BackupOutcome outcome = summary ? BackupTexts::restored(backup, *summary, m_isCancelled)
                                            : outcomeOf(summary.error(), tr("Cancelled."));
            if (!summary)
                outcome.words = tr("%1 Nothing was written.").arg(outcome.words);
            end(outcome, m_card->previewButton());
        });
}

void BackupsPage::begin(Act act, const QString& words)
{
    m_act = act;
    m_isCancelled = false;
    showStatus({words, Health::Unknown});
    m_progress->setValue(0);
    m_progress->show();
    m_cancel->show();
    m_cancel->setFocus();
    setBadge({u"…"_s});
    showAllowed();
}

void BackupsPage::showProgress(const BackupProgress& progress)
{
    m_progress->setValue(progress.segments);
    if (!m_isCancelled)
        m_status->setText(BackupTexts::progress(progress));
}

void BackupsPage::cancel()
{
    m_isCancelled = true;
    m_status->setText(tr("Cancelling…"));
    m_worker.cancel(m_act == Act::Restore ? BackupWorker::Stop::AfterAnswers : BackupWorker::Stop::AtOnce);
}

BackupOutcome BackupsPage::outcomeOf(const Error& error, const QString& cancelled) const
{
    return m_isCancelled ? BackupOutcome{cancelled, Health::Warning}
                         : BackupOutcome{visibleText(error.message), Health::Bad};
}

void BackupsPage::end(const BackupOutcome& outcome, QWidget* nextFocus)
{
    m_act = Act::None;
    showStatus(outcome);
    showAllowed();
    if (window()->focusWidget() == m_cancel)
        nextFocus->setFocus();
    m_progress->hide();
    m_cancel->hide();
    setBadge(outcome.health == Health::Bad && !isVisible() ? PageBadge{u"!"_s, Health::Bad} : PageBadge());
    if (!isVisible() && !outcome.words.isEmpty())
        m_context.say(outcome.words);
    if (const auto closeWindow = std::exchange(m_closeWindow, {}))
        closeWindow();
}

// A verification or a preview changes nothing, so the worker ends it without a question.
bool BackupsPage::mayClose(const std::function<void()>& proceed)
{
    if (!isCopying())
        return true;
    const Danger backup{tr("Stop the backup and close?"),
                        tr("A backup is running. Earlier backups stay as they are, and the next backup "
                           "continues where this one stops."),
                        tr("Stop the backup")};
    const Danger restoring{tr("Stop the restore and close?"),
                           tr("A restore is running. The keys that it has restored stay, and the others are "
                              "not restored. You can repeat it later; nothing is written twice."),
                           tr("Stop the restore")};
    DangerPrompt::ask(m_act == Act::Backup ? backup : restoring, {}, this, [this, proceed] {
        if (m_act == Act::None)
            return proceed();
        m_closeWindow = proceed;
        cancel();
    });
    return false;
}

} // namespace ringmaster
