// SPDX-License-Identifier: GPL-3.0-or-later
// The card that lists the backups of a folder, and describes the chosen one.
#pragma once

#include "ui/pages/backups/backup_texts.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace ringmaster {

void showBackupOutcome(QLabel* label, const BackupOutcome& outcome);

class BackupList : public QFrame {
    Q_OBJECT
public:
    BackupList(const Theme& theme, QWidget* parent);

    // Keeps the choice if the listing has that backup, and otherwise chooses the first row.
    void setListing(const QString& folder, const Result<BackupListing>& listing);
    // Chooses a backup that the next listing will have.
    void choose(int number) { m_table->choose(QByteArray::number(number)); }
    ListedBackup chosen() const; // has the number 0 if none is chosen
    bool isNewestChosen() const { return chosen().number == m_listing.backups.value(0).number; }
    QWidget* table() const { return m_table; }
    QPushButton* verifyButton() const { return m_verify; }

Q_SIGNALS:
    void choiceChanged();
    void opened(); // by Return or a double click

private:
    void showChosen();

    QString m_folder;
    BackupListing m_listing;
    TextTable* m_table = nullptr;
    QLabel* m_details = nullptr;
    QPushButton* m_verify = nullptr;
};

} // namespace ringmaster
