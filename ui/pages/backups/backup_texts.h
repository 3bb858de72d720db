// SPDX-License-Identifier: GPL-3.0-or-later
// What the page Backups says, and the arguments of ringctl for its acts. Needs no widget.
#pragma once

#include "ui/pages/backups/backup_jobs.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QCoreApplication>

namespace ringmaster {

struct BackupOutcome {
    QString words;
    Health health = Health::Good;
};

class BackupTexts {
    Q_DECLARE_TR_FUNCTIONS(BackupTexts)
public:
    static QString keys(qint64 count);
    static QString time(const QDateTime& time);
    static QString progress(const BackupProgress& progress);
    static TextRow row(const ListedBackup& backup);
    static BackupOutcome details(const ListedBackup& backup);
    // Of the choice that restores the users and the alerts' settings, as far as the backup has them.
    static QString reservedChoice(const ListedBackup& backup);
    static BackupOutcome fetched(const QString& server, const FetchReport& report);
    static BackupOutcome made(const BackupReport& report);

    // "brings back 12 keys, replaces 3 keys", "changes no key".
    static QString forecast(const RestoreEffects& effects);
    static qint64 changedKeys(const RestoreEffects& effects);
    // A row for each effect; the id is the effect's number.
    static QList<TextRow> rows(const RestoreEffects& effects);
    // Sentences about the prefixes that are strict or indexed in the backup, but not in the cluster; warnings
    // first.
    static QStringList missingPrefixes(const StrictGap& strict, const IndexGap& indexes, RestoreMode mode);
    static Danger question(const ListedBackup& backup, const RestoreOptions& options,
                           const RestorePreview& preview);
    static BackupOutcome restored(const ListedBackup& backup, const RestoreSummary& summary,
                                  bool isCancelled);

    static QStringList restoreArguments(const BackupChoice& choice, const RestoreOptions& options);

private:
    static QString meaning(RestoreEffect effect);
    static QStringList reserved(const ListedBackup& backup); // "the users", "the alerts' settings"
};

} // namespace ringmaster
