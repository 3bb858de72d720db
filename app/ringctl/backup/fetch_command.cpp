// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl cluster fetch-backups.
#include "app/ringctl/backup/backup_parts.h"
#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/job_command.h"
#include "app/ringctl/servers/ssh_prompt.h"
#include "nodecore/admin/health/server_survey.h"
#include "nodecore/admin/servers/backup_duty.h"
#include "nodecore/admin/servers/backup_fetch.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// A retired server still has its backups.
Result<QString> serverNamed(const ClusterRecord& record, const QString& name)
{
    for (const NodeRecord& node : record.nodes) {
        if (node.server == name || record.sshNameOf(node.server) == name)
            return node.server;
    }
    return failure(ErrorCode::Absent, u"%1 has no server \"%2\". It has %3."_s.arg(
                                          record.name, name, record.servers().join(u", "_s)));
}

Result<QString> serverToFetchFrom(const Invocation& in, ServerShell& shell, const QString& folder,
                                  ClusterRecord& record)
{
    if (in.isSet(u"on"_s)) {
        if (!serverNamed(record, in.value(u"on"_s)))
            lookAtServers(shell, folder, record, Look::ForRecord);
        return serverNamed(record, in.value(u"on"_s));
    }
    QList<ServerStatus> servers;
    QStringList words{u"No server that answers has a good backup."_s};
    for (const ServerFindings& found : lookAtServers(shell, folder, record)) {
        servers.append(found.status);
        words.append(found.status.problem);
    }
    if (const QString server = serverWithNewestBackup(servers); !server.isEmpty())
        return server;
    words.removeAll(QString());
    return failure(ErrorCode::Absent, words.join(u' '));
}

void reportFetch(const Invocation& in, const QString& server, const FetchReport& report)
{
    if (in.json) {
        printJson({{u"server"_s, server},
                   {u"fetched_backups"_s, report.fetched},
                   {u"older_backups"_s, report.leftOut},
                   {u"fetched_bytes"_s, report.bytes},
                   {u"newest"_s, report.newest.summary()}});
        return;
    }
    print(u"Fetched %1 from %2, with %3 of new data."_s.arg(counted(report.fetched, u"backup"_s), server,
                                                            bytesText(report.bytes)));
    if (report.leftOut > 0)
        print(u"Left out %1 from before the folder's newest. A new folder gets all."_s.arg(
            counted(report.leftOut, u"backup"_s)));
    print(backupText(report.newest));
}

Result<void> removeOldBackups(const QString& folder, int keep)
{
    return BackupFolder::open(folder, BackupFolder::Access::Write)
        .and_then([keep](BackupFolder opened) { return opened.prune(keep); })
        .transform([](int) {});
}

ExitCode fetchFromServer(const Invocation& in)
{
    const Result<int> keep =
        in.isSet(u"keep"_s) ? in.intValue(u"keep"_s, 1, BackupSchedule::mostKept) : Result<int>(0);
    const Result<QString> folder = folderFrom(in);
    if (!keep || !folder)
        return fail(keep ? folder.error() : keep.error(), in.json);
    Result<ClusterRecord> record = ClusterRecord::read(*folder);
    if (!record)
        return failJob({record.error().code, record.error().message + hintOfClustersOnServers()}, in.json);
    const std::shared_ptr<ServerShell> shell = terminalShell(record->sshConfig);
    const Result<QString> server = serverToFetchFrom(in, *shell, *folder, *record);
    if (!server)
        return failJob(server.error(), in.json);
    const auto showProgress = [](qint64 bytes, qint64 total) {
        if (bytes < total)
            note(u"%1 of %2"_s.arg(bytesText(bytes), bytesText(total)));
    };
    const QString& target = in.arguments.first();
    const Result<FetchReport> report =
        fetchBackups(ServerAgent::of(*shell, *record, *server), target, showProgress);
    if (!report)
        return failJob(report.error(), in.json);
    if (const Result<void> removed = *keep > 0 ? removeOldBackups(target, *keep) : Result<void>(); !removed)
        return fail(removed.error(), in.json);
    reportFetch(in, *server, *report);
    return ExitCode::Ok;
}

} // namespace

Command fetchCommand()
{
    return {
        .name = u"cluster fetch-backups"_s,
        .arguments = u"DIR"_s,
        .argumentCount = 1,
        .summary = u"Copy the backups of a server into a folder of this machine."_s,
        .help =
            u"It needs only ssh, and copies only what the folder lacks. The folder can collect the backups "
            "of several servers of one cluster, and numbers them by itself."_s,
        .options = {folderOption(),
                    {u"on"_s, u"The server (default: the one with the newest good backup)."_s, u"SERVER"_s},
                    {u"keep"_s, u"Afterwards remove all backups of the folder but the newest N."_s, u"N"_s}},
        .run = fetchFromServer,
        .asksNodes = false};
}

} // namespace ringmaster::ctl
