// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/backup/rebuild_options.h"

#include "app/ringctl/backup/backup_parts.h"
#include "nodecore/admin/servers/lost_cluster.h"

#include <QFileInfo>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

QList<QCommandLineOption> rebuildOptions()
{
    return {{u"from-backup"_s,
             u"Rebuild a lost cluster from this folder of backups: its keys, users, settings and schedule."_s,
             u"DIR"_s},
            backupNumberOption(),
            {u"unset"_s, u"An option of the lost cluster that the new one does not get. May be repeated."_s,
             u"OPTION"_s},
            {u"authority"_s,
             u"Take the authority in this folder of \"ringctl cluster save-authority\", so that clients keep "
             u"their "
             "ca.crt and certificates."_s,
             u"DIR"_s}};
}

Result<JobRequest> withBackup(const Invocation& in, Result<JobRequest> creation)
{
    if (!in.isSet(u"from-backup"_s) && (in.isSet(u"number"_s) || in.isSet(u"unset"_s)))
        return failure(ErrorCode::Malformed, u"--number and --unset need --from-backup DIR."_s);
    if (!creation || !in.isSet(u"from-backup"_s))
        return creation;
    const Result<std::optional<int>> number = backupNumberOf(in);
    if (!number)
        return std::unexpected(number.error());
    creation->rebuilds = true;
    // The record keeps the request, and a later command may run in another folder.
    creation->backupFolder = QFileInfo(in.value(u"from-backup"_s)).absoluteFilePath();
    creation->backupNumber = *number;
    if (!creation->cluster.isEmpty() || in.isSet(u"dir"_s))
        return creation;
    // The name chooses the record's folder, so it must be known before the job.
    return LostCluster::read(*creation).transform([&creation](const LostCluster& lost) {
        creation->cluster = lost.manifest.cluster;
        return *creation;
    });
}

} // namespace ringmaster::ctl
