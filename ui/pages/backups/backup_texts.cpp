// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/backups/backup_texts.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostKeysInQuestion = 3;

Health healthOfEffect(RestoreEffect effect)
{
    if (effect == RestoreEffect::Added)
        return Health::Good;
    if (effect == RestoreEffect::Pruned || effect == RestoreEffect::Refused)
        return Health::Bad;
    return changesKey(effect) || effect == RestoreEffect::LeftDeleted ? Health::Warning : Health::Unknown;
}

} // namespace

QString BackupTexts::keys(qint64 count)
{
    return counted(count, tr("key"), tr("keys"));
}

QString BackupTexts::time(const QDateTime& time)
{
    return time.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

QString BackupTexts::progress(const BackupProgress& progress)
{
    switch (progress.stage) {
    case BackupStage::Copying:
        return tr("Backing up: %1 so far").arg(keys(progress.keys));
    case BackupStage::Verifying:
        return tr("Verifying the backup: %1 so far").arg(keys(progress.keys));
    case BackupStage::Comparing:
        return tr("Comparing the backup with the cluster: %1 so far").arg(keys(progress.keys));
    case BackupStage::Restoring:
        return tr("Restoring: %1 checked so far").arg(keys(progress.keys));
    case BackupStage::Fetching:
        return tr("Fetching the backups…");
    case BackupStage::Pruning:
        break;
    }
    return tr("Deleting what the backup does not have: %1 so far").arg(keys(progress.keys));
}

BackupOutcome BackupTexts::fetched(const QString& server, const FetchReport& report)
{
    QString words = report.fetched == 0 ? tr("%1 has no newer backup.").arg(visibleText(server))
                                        : tr("Fetched from %1. The newest is backup %2, as of %3.")
                                              .arg(visibleText(server), QString::number(report.newest.number),
                                                   time(report.newest.began));
    if (report.leftOut > 0)
        words += tr(" Its backups from before this folder's newest were left out; a new folder gets all.");
    return {words};
}

TextRow BackupTexts::row(const ListedBackup& backup)
{
    const QByteArray id = QByteArray::number(backup.number);
    const TextCell number{QString::number(backup.number), FontRole::Strong};
    if (!backup.problem.isEmpty())
        return {id, {number, {tr("Cannot be read"), FontRole::Body, Health::Bad}, {}, {}}};
    const auto health = backup.missing.isEmpty() ? std::nullopt : std::optional(Health::Warning);
    return {id,
            {number,
             {.text = time(backup.began), .health = health, .number = backup.began.toMSecsSinceEpoch()},
             {.text = grouped(backup.counts.keys), .number = backup.counts.keys},
             {.text = sizeWords(backup.bytes), .font = FontRole::Secondary, .number = backup.bytes}}};
}

QStringList BackupTexts::reserved(const ListedBackup& backup)
{
    QStringList names;
    if (backup.hasUsers)
        names.append(tr("the users"));
    if (backup.hasAlerts)
        names.append(tr("the alerts' settings"));
    return names;
}

QString BackupTexts::reservedChoice(const ListedBackup& backup)
{
    if (!backup.hasAlerts)
        return tr("Also users and access tokens");
    return backup.hasUsers ? tr("Also users, access tokens and alerts") : tr("Also the alerts' settings");
}

BackupOutcome BackupTexts::details(const ListedBackup& backup)
{
    if (!backup.problem.isEmpty())
        return {visibleText(backup.problem), Health::Bad};
    const QString contents = listed(QStringList{keys(backup.counts.keys)} + reserved(backup), tr("and"));
    const QString words = tr("Backup %1 has %2 of the cluster %3.")
                              .arg(QString::number(backup.number), contents, visibleText(backup.cluster));
    if (backup.missing.isEmpty())
        return {words, Health::Unknown};
    return {tr("%1 It was made without %2.").arg(words, visibleText(listed(backup.missing, tr("and")))),
            Health::Warning};
}

BackupOutcome BackupTexts::made(const BackupReport& report)
{
    const QString words = tr("Made backup %1 with %2. It needed %3 of new data.")
                              .arg(QString::number(report.manifest.number),
                                   keys(report.manifest.counts().keys), sizeWords(report.writtenBytes));
    return {visibleText((QStringList{words} + report.warnings).join(u' ')),
            report.warnings.isEmpty() ? Health::Good : Health::Warning};
}

QString BackupTexts::forecast(const RestoreEffects& effects)
{
    const std::map<RestoreEffect, QString> acts{
        {RestoreEffect::Added, tr("brings back %1")}, {RestoreEffect::AddedBeside, tr("adds siblings to %1")},
        {RestoreEffect::Replaced, tr("replaces %1")}, {RestoreEffect::Pruned, tr("deletes %1")},
        {RestoreEffect::Refused, tr("refuses %1")},   {RestoreEffect::LeftDeleted, tr("leaves %1 deleted")}};
    QStringList parts;
    for (const auto& [effect, sample] : effects) {
        if (acts.contains(effect))
            parts.append(acts.at(effect).arg(keys(sample.count)));
    }
    return parts.isEmpty() ? tr("changes no key") : parts.join(u", "_s);
}

qint64 BackupTexts::changedKeys(const RestoreEffects& effects)
{
    qint64 count = 0;
    for (const auto& [effect, sample] : effects)
        count += changesKey(effect) ? sample.count : 0;
    return count;
}

QString BackupTexts::meaning(RestoreEffect effect)
{
    switch (effect) {
    case RestoreEffect::Added:
        return tr("Brought back: absent in the cluster");
    case RestoreEffect::AddedBeside:
        return tr("Saved versions added as siblings: a conflict");
    case RestoreEffect::Replaced:
        return tr("Replaced: the later values are lost");
    case RestoreEffect::Pruned:
        return tr("Deleted: not in the backup");
    case RestoreEffect::Refused:
        return tr("Refused: strict only in the backup, strict here and saved with siblings, or a counter, "
                  "set or map that does not fit");
    case RestoreEffect::LeftDeleted:
        return tr("Left deleted: choose \"Bring back deleted keys\" to get them");
    case RestoreEffect::LeftChanged:
        return tr("Left: overwritten since the backup");
    case RestoreEffect::LeftNew:
        return tr("Left: not in the backup");
    case RestoreEffect::LeftExpired:
        return tr("Left: the saved value has expired");
    case RestoreEffect::Unchanged:
        break;
    }
    return tr("Left: holds all saved values already");
}

QList<TextRow> BackupTexts::rows(const RestoreEffects& effects)
{
    QList<TextRow> all;
    for (const auto& [effect, sample] : effects) {
        const FontRole font = changesKey(effect) ? FontRole::Strong : FontRole::Body;
        all.append({QByteArray::number(int(effect)),
                    {{grouped(sample.count), font}, {meaning(effect), font, healthOfEffect(effect)}}});
    }
    return all;
}

QStringList BackupTexts::missingPrefixes(const StrictGap& strict, const IndexGap& indexes, RestoreMode mode)
{
    QStringList sentences = strict.warnings(mode) + indexes.warnings(mode);
    sentences << strict.additionText(mode) << indexes.additionText(mode);
    sentences.removeAll(QString());
    for (QString& sentence : sentences)
        sentence = visibleText(sentence);
    return sentences;
}

Danger BackupTexts::question(const ListedBackup& backup, const RestoreOptions& options,
                             const RestorePreview& preview)
{
    const RestoreEffects effects = preview.effectsOf(options);
    QStringList parts{tr("The backup was made at %1.").arg(time(backup.began))};
    if (preview.isForeign)
        parts.append(
            tr("It is a backup of another cluster, so keys that were deleted here get its values too."));
    if (!options.prefix.isEmpty())
        parts.append(tr("Only keys that begin with %1 are concerned.").arg(visibleBytes(options.prefix)));
    parts += missingPrefixes(preview.strict, preview.indexes, options.mode);
    if (!preview.noteOnRedisDatabases.isEmpty())
        parts.append(preview.noteOnRedisDatabases);
    for (const auto& [effect, sample] : effects) {
        if (effect > RestoreEffect::LeftDeleted)
            continue;
        QStringList names;
        for (const QByteArray& key : sample.first.mid(0, mostKeysInQuestion))
            names.append(visibleBytes(key.left(60)));
        if (sample.count > names.size())
            names.append(tr("%1 more").arg(grouped(sample.count - names.size())));
        parts.append(tr("The restore %1: %2.").arg(forecast({{effect, sample}}), listed(names, tr("and"))));
    }
    if (options.includesUsers && backup.hasUsers)
        parts.append(
            tr("Users, grants and access tokens become those of the backup: later ones are removed, and "
               "revoked ones become valid again. You may have to sign in again."));
    if (options.includesUsers && backup.hasAlerts)
        parts.append(tr("This cluster then sends its alerts to the receivers that the backup names."));
    const QString since =
        options.prunes ? tr("A value written since is replaced too, and a key created since is deleted.")
        : options.mode == RestoreMode::Replace
            ? tr("A value written since to a key of the backup is replaced too.")
            : tr("Your choice also applies to keys that have been written or deleted since.");
    parts.append(tr("The numbers are those of the preview. %1").arg(since));
    const qint64 changed = changedKeys(effects);
    const QString actWithoutKeys = options.includesUsers
                                       ? tr("Restore %1").arg(listed(reserved(backup), tr("and")))
                                       : tr("Add the prefixes");
    return {.question = tr("Restore backup %1?").arg(backup.number),
            .consequence = parts.join(u"\n\n"_s),
            .act = changed > 0 ? tr("Change %1").arg(keys(changed)) : actWithoutKeys};
}

BackupOutcome BackupTexts::restored(const ListedBackup& backup, const RestoreSummary& summary,
                                    bool isCancelled)
{
    const RestoreReport& report = summary.report;
    QStringList parts{tr("Restored %1.").arg(keys(report.count(RestoreOutcome::Written)))};
    const auto add = [&parts](qint64 count, const QString& sentence) {
        if (count > 0)
            parts.append(sentence.arg(keys(count)));
    };
    add(summary.pruned, tr("Deleted %1 that the backup does not have."));
    add(report.count(RestoreOutcome::Deleted), tr("Left %1 deleted."));
    add(report.expired, tr("Left out %1 whose values have expired."));
    add(report.count(RestoreOutcome::Newer), tr("Kept the later values of %1."));
    if (summary.users == UsersOutcome::Restored)
        parts.append(tr("Restored %1.").arg(listed(reserved(backup), tr("and"))));
    if (summary.alerts == UsersOutcome::Restored)
        parts.append(tr("The alerts' settings are those of the backup."));
    if (summary.users == UsersOutcome::Failed)
        parts.append(tr("Could not restore %1.").arg(listed(reserved(backup), tr("and"))));
    parts += missingPrefixes(report.strict, report.indexes, report.mode);
    add(report.refused, tr("The cluster refused %1."));
    for (const auto& [key, why] : report.firstRefused)
        parts.append(visibleBytes(key) + u": "_s + why);
    if (report.stoppedBy) {
        parts.prepend(isCancelled ? tr("Cancelled.") : report.stoppedBy->message);
        parts.append(tr("The restore is incomplete. Restore again to finish it; nothing is written twice."));
    }
    const bool hasFailed = report.refused > 0 || (!report.isComplete() && !isCancelled);
    const bool isPartial = report.stoppedBy || report.count(RestoreOutcome::Deleted) > 0 ||
                           !report.strict.warnings(report.mode).isEmpty();
    const Health unlessFailed = isPartial ? Health::Warning : Health::Good;
    return {visibleText(parts.join(u' ')), hasFailed ? Health::Bad : unlessFailed};
}

QStringList BackupTexts::restoreArguments(const BackupChoice& choice, const RestoreOptions& options)
{
    QStringList arguments{u"restore"_s, choice.folder};
    if (choice.number > 0)
        arguments << u"--number"_s << QString::number(choice.number);
    if (options.mode != RestoreMode::Merge)
        arguments << (options.mode == RestoreMode::Replace ? u"--replace"_s : u"--undelete"_s);
    if (options.prunes)
        arguments << u"--prune"_s;
    if (!options.prefix.isEmpty())
        arguments << u"--prefix"_s << textFromUtf8(options.prefix);
    if (options.includesUsers)
        arguments << u"--users"_s;
    return arguments;
}

} // namespace ringmaster
