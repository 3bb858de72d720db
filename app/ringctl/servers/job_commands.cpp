// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/job_commands.h"

#include "app/ringctl/backup/schedule_command.h"
#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/job_command.h"
#include "app/ringctl/servers/server_options.h"
#include "nodecore/admin/bundle/bundle.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/base/typed_text.h"

#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

using JobOptions = QList<QCommandLineOption>;

ExitCode retire(const Invocation& in)
{
    return runJob(in, JobRequest{.kind = JobKind::Retire,
                                 .nodes = typedList(in.arguments.first()),
                                 .isForced = in.isSet(u"force"_s)});
}

ExitCode destroy(const Invocation& in)
{
    return runJob(in, JobRequest{.kind = JobKind::Destroy,
                                 .cluster = in.arguments.first(),
                                 .isForced = in.isSet(u"force"_s)});
}

ExitCode upgrade(const Invocation& in)
{
    const bool goesBack = in.isSet(u"back"_s);
    if (goesBack && (in.isSet(u"bundle"_s) || in.isSet(u"programs"_s) || in.isSet(u"installed"_s)))
        return fail(ExitCode::Usage, u"usage"_s,
                    u"--back takes the build that the servers have kept, and no other."_s, in.json);
    return runJob(in, requestFrom(in, goesBack ? JobKind::GoBack : JobKind::Upgrade));
}

ExitCode mend(const Invocation& in)
{
    Result<JobRequest> request = requestFrom(in, JobKind::Mend);
    if (request)
        request->nodes = typedList(in.arguments.join(u','));
    return runJob(in, request);
}

ExitCode maintain(const Invocation& in)
{
    if (!in.isSet(u"reboot"_s) && !in.isSet(u"run"_s))
        return fail(ExitCode::Usage, u"usage"_s, u"Give --reboot, --run COMMAND, or both."_s, in.json);
    return runJob(in, JobRequest{.kind = JobKind::Maintain,
                                 .servers = typedList(in.arguments.join(u',')),
                                 .command = in.value(u"run"_s),
                                 .reboots = in.isSet(u"reboot"_s),
                                 .isForced = in.isSet(u"force"_s)});
}

ExitCode renew(const Invocation& in)
{
    return runJob(in,
                  JobRequest{.kind = in.isSet(u"new-authority"_s) ? JobKind::NewAuthority : JobKind::Renew,
                             .isForced = in.isSet(u"force"_s)});
}

ExitCode adopt(const Invocation& in)
{
    if (!in.isSet(u"on"_s))
        return fail(ExitCode::Usage, u"usage"_s, u"Name a server of the cluster with --on."_s, in.json);
    return createOnServers(in, requestFrom(in, JobKind::Adopt));
}

ExitCode saveClusterAuthority(const Invocation& in)
{
    const QString& target = in.arguments.first();
    const Result<void> saved =
        folderFrom(in).and_then([&](const QString& folder) { return saveAuthority(folder, target); });
    if (!saved)
        return failJob(saved.error(), in.json);
    if (in.json)
        printJson({{u"authority"_s, target}});
    else
        print(
            u"Saved the authority in %1. Its key gives full control of the cluster: keep it safe, and off the servers."_s
                .arg(target));
    return ExitCode::Ok;
}

ExitCode writeBundle(const Invocation& in)
{
    const QString& target = in.arguments.first();
    const Result<Bundle> bundle = makeBundle(in.isSet(u"programs"_s) ? in.value(u"programs"_s) : QString());
    if (!bundle)
        return fail(bundle.error(), in.json);
    if (QFile file(bundle->file); !file.copy(target))
        return fail(ExitCode::Failed, u"failed"_s,
                    u"%1 cannot be written: %2."_s.arg(target, file.errorString()), in.json);
    if (in.json)
        printJson({{u"file"_s, target},
                   {u"build"_s, bundle->id},
                   {u"architecture"_s, bundle->architecture},
                   {u"bytes"_s, bundle->bytes}});
    else
        print(u"Wrote the build %1 for %2 to %3."_s.arg(bundle->id, bundle->architecture, target));
    return ExitCode::Ok;
}

Command asJob(Command command)
{
    command.options = JobOptions{folderOption()} + command.options + jobOptions();
    command.asksNodes = false;
    command.repeatable = {u"bundle"_s, u"address"_s, u"peer-address"_s};
    return command;
}

Command mendCommand()
{
    return {
        .name = u"cluster mend"_s,
        .arguments = u"[SERVER...]"_s,
        .summary = u"Make everything on servers anew, except their data."_s,
        .help =
            u"Restores programs, keys, certificates, scripts, settings, units and modes from the cluster's record, on all servers if none is named. Nodes that have ended start again. A node that runs restarts only if files of its store were deleted under it. The options for programs count only if no server has the cluster's build any more."_s,
        .options = programOptions() + JobOptions{rollingForceOption()},
        .run = mend,
        .optionalCount = ClusterRecord::maxNodes};
}

QList<Command> upkeepCommands()
{
    return {
        asJob(mendCommand()),
        asJob(
            {.name = u"cluster retire"_s,
             .arguments = u"NODE"_s,
             .argumentCount = 1,
             .summary = u"Take a running or dead node, or a whole server, out of the cluster for good."_s,
             .help =
                 u"NODE may name several nodes or servers, separated by commas. A running node hands its data over first. A dead one is removed, and the others restore its replicas. On a server, the node's key is then revoked and its files are removed; data that it has not handed over stays.\nSERVER/NODE stops and removes only what a replaced or retired node has left on that server."_s,
             .options = {{u"force"_s, u"Retire even if keys lose a quorum or a replica."_s}},
             .run = retire,
             .signpost =
                 u"This is for a cluster that ringctl or the window has started. If you start the nodes yourself, use \"ringctl cluster leave\" for a running node, and \"ringctl cluster remove\" for a dead one."_s}),
        asJob(
            {.name = u"cluster upgrade"_s,
             .arguments = {},
             .summary = u"Upload this release to the servers, and restart one node at a time."_s,
             .help =
                 u"Each server keeps the previous build, and --back returns to it until \"ringctl cluster finalize\". A node that does not return gets its previous build again, and the job stops."_s,
             .options =
                 programOptions() + JobOptions{{u"back"_s, u"Return to the build before the last upgrade."_s},
                                               rollingForceOption()},
             .run = upgrade}),
        asJob(
            {.name = u"cluster maintain"_s,
             .arguments = u"[SERVER...]"_s,
             .summary = u"Reboot servers or run a command there, one at a time and without an alert."_s,
             .help =
                 u"Each server stops its nodes, runs the command, reboots, and starts its nodes. The next one begins when they serve and have their hints. Without SERVER, all servers take their turns. If the command fails, the nodes start again and the job stops."_s,
             .options = {{u"reboot"_s,
                          u"Reboot each server. The account must be allowed to, without a password."_s},
                         {u"run"_s, u"Run this with sh, in the account's home and without a terminal."_s,
                          u"COMMAND"_s},
                         rollingForceOption()},
             .run = maintain,
             .optionalCount = ClusterRecord::maxNodes}),
        asJob(
            {.name = u"cluster renew"_s,
             .arguments = {},
             .summary = u"Renew the certificates of a cluster on servers, without a restart."_s,
             .help =
                 u"It needs only ssh, so it also works when certificates have expired. A server that does not answer gets its certificates from the first job after its return. With --new-authority, all nodes get new keys of a new authority, which helps when the authority's key is lost or stolen. All clients then need the new ca.crt."_s,
             .options = {{u"new-authority"_s, u"Move the cluster to a new authority."_s},
                         {u"force"_s, u"Also if that cuts off nodes that ssh does not reach."_s}},
             .run = renew}),
        asJob(scheduleCommand()),
        asJob(
            {.name = u"cluster destroy"_s,
             .arguments = u"NAME"_s,
             .argumentCount = 1,
             .summary = u"Stop a cluster, and delete its data, programs and keys."_s,
             .help =
                 u"NAME is the cluster's name, as a confirmation; that of a local cluster is usually \"local\". Backups and files that Ringmaster has not made stay. This cannot be undone."_s,
             .options = {{u"force"_s, u"Go on without servers that do not answer."_s}},
             .run = destroy})};
}

QList<Command> handOverCommands()
{
    JobOptions ofLaunch = placementOptions();
    ofLaunch.removeIf([](const QCommandLineOption& option) {
        return option.names().first() == u"zones" || option.names().first() == u"peer-address" ||
               option.names().first() == u"per-server";
    });
    const auto runKind = [](JobKind kind) {
        return [kind](const Invocation& in) { return runJob(in, JobRequest{.kind = kind}); };
    };
    return {
        asJob(
            {.name = u"cluster continue"_s,
             .arguments = {},
             .summary = u"Finish a job that was interrupted or has failed."_s,
             .help =
                 u"Any machine that manages the cluster can do this. Repeating the job's own command does the same."_s,
             .options = {},
             .run = runKind(JobKind::Continue)}),
        asJob({.name = u"cluster abandon"_s,
               .arguments = {},
               .summary = u"Give up an unfinished job, so that another one can run."_s,
               .help = u"What the job has done stays."_s,
               .options = {},
               .run = runKind(JobKind::Abandon)}),
        asJob(
            {.name = u"cluster adopt"_s,
             .arguments = {},
             .summary = u"Manage a cluster on servers from this machine too."_s,
             .help =
                 u"Fetches the cluster's record over ssh; one server is enough. No node restarts. Without the authority's key, this machine can do all but add and retire servers and renew certificates. For a cluster that the window of release 0.1.0 has launched, name all its servers."_s,
             .options =
                 JobOptions{clusterNameOption(),
                            {u"authority"_s, u"A folder of \"ringctl cluster save-authority\"."_s, u"DIR"_s},
                            sshConfigOption(),
                            programOptions().last()} +
                 ofLaunch,
             .run = adopt}),
        {.name = u"cluster save-authority"_s,
         .arguments = u"DIR"_s,
         .argumentCount = 1,
         .summary = u"Copy the authority of a cluster on servers into a new folder."_s,
         .help =
             u"The authority's key is on no server. \"ringctl cluster adopt --authority\" takes the copy."_s,
         .options = {folderOption()},
         .run = saveClusterAuthority,
         .asksNodes = false},
        {.name = u"cluster bundle"_s,
         .arguments = u"FILE"_s,
         .argumentCount = 1,
         .summary = u"Pack ringnode and ringctl with their libraries, for --bundle."_s,
         .help =
             u"The .tar.gz runs on any Linux of this machine's architecture. Jobs make it by themselves; this is for servers of another architecture than the machine that manages them."_s,
         .options = {programOptions().at(1)},
         .run = writeBundle,
         .asksNodes = false}};
}

} // namespace

QList<Command> jobCommands()
{
    return upkeepCommands() + handOverCommands();
}

} // namespace ringmaster::ctl
