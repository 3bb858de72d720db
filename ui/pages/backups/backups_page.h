// SPDX-License-Identifier: GPL-3.0-or-later
// The page Backups: makes, fetches, lists, verifies and restores the backups in a folder, one act at a time.
// An act continues while another page is shown.
#pragma once

#include "ui/pages/backups/backup_texts.h"
#include "ui/pages/backups/backup_worker.h"
#include "ui/pages/page.h"

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace ringmaster {

class BackupList;
class RestoreCard;
class ServerBackupsCard;

PageSpec backupsPage();

class BackupsPage : public Page {
    Q_OBJECT
public:
    BackupsPage(const PageContext& context, QWidget* parent);

    bool isCopying() const { return m_act == Act::Backup || m_act == Act::Restore; }
    bool mayClose(const std::function<void()>& proceed) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    enum class Act : quint8 { None, Backup, Fetch, Verify, Preview, Restore };

    QLayout* buildFolderRow();
    QLayout* buildStatusRow();
    void addActionFor(QPushButton* button, const QString& text);

    void browse();
    void takeTypedFolder();
    void leaveFolderOfLostCluster();
    void list();
    void showChosen();
    void showAllowed();
    void showStatus(const BackupOutcome& outcome);

    void backUp();
    void fetch();
    void askToRebuild();
    void verify();
    void preview();
    void askToRestore();
    void restore(const BackupChoice& choice, const RestoreOptions& options);
    void begin(Act act, const QString& words);
    void showProgress(const BackupProgress& progress);
    void cancel();
    // cancelled: what to say if the user has caused the error.
    BackupOutcome outcomeOf(const Error& error, const QString& cancelled) const;
    void end(const BackupOutcome& outcome, QWidget* nextFocus);

    PageContext m_context;
    QString m_folder;
    Act m_act = Act::None;
    bool m_isCancelled = false;
    std::function<void()> m_closeWindow; // waits for the end of the act

    ServerBackupsCard* m_servers = nullptr;
    QLineEdit* m_folderField = nullptr;
    QPushButton* m_browse = nullptr;
    QPushButton* m_backUp = nullptr;
    QLabel* m_status = nullptr;
    QProgressBar* m_progress = nullptr;
    QPushButton* m_cancel = nullptr;
    BackupList* m_list = nullptr;
    RestoreCard* m_card = nullptr;
    BackupWorker m_worker;
};

} // namespace ringmaster
