// SPDX-License-Identifier: GPL-3.0-or-later
// The options of a restore in plain words, and the preview of what each would change. Restore is offered only
// after a preview for the shown backup and prefix. The card asks no node and reads no file.
#pragma once

#include "ui/pages/backups/backup_jobs.h"
#include "ui/pages/page.h"

#include <QFrame>

class QButtonGroup;
class QCheckBox;
class QLabel;
class QLayout;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class ElidedLabel;
class TextTable;

class RestoreCard : public QFrame {
    Q_OBJECT
public:
    RestoreCard(const PageContext& context, QWidget* parent);

    // Drops the preview if the backup is another one. number 0: none is chosen.
    void setBackup(const QString& folder, const ListedBackup& backup);
    void setPreview(const std::optional<RestorePreview>& preview);
    // whyNot: why the user may not restore; empty if the user may.
    void setState(const QString& whyNot, bool isBusy);

    RestoreOptions options() const;
    const std::optional<RestorePreview>& preview() const { return m_preview; }
    QPushButton* previewButton() const { return m_compare; }
    QPushButton* restoreButton() const { return m_restore; }

private:
    QLayout* buildModes();
    QLayout* buildScope();
    QLayout* buildTables();
    QLayout* buildActs();
    RestoreOptions optionsFor(RestoreMode mode) const;
    void refresh();
    void showActs();
    void showKeys();

    PageContext m_context;
    BackupChoice m_choice;
    ListedBackup m_backup;
    std::optional<RestorePreview> m_preview;
    QString m_whyNot;
    bool m_isBusy = false;

    ElidedLabel* m_title;
    QButtonGroup* m_modes; // the ids are RestoreModes
    std::map<RestoreMode, ElidedLabel*> m_forecasts;
    QCheckBox* m_prunes = nullptr;
    QCheckBox* m_users = nullptr;
    QLineEdit* m_prefix = nullptr;
    TextTable* m_effects = nullptr;
    TextTable* m_keys = nullptr;
    ElidedLabel* m_caveat = nullptr;
    QPushButton* m_compare = nullptr;
    QPushButton* m_restore = nullptr;
};

} // namespace ringmaster
