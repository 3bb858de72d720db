// SPDX-License-Identifier: GPL-3.0-or-later
// cluster restart, cluster configure, cluster finalize.
#include "app/common/interrupt.h"
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/cluster/version_report.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "app/ringctl/servers/job_command.h"
#include "app/ringctl/servers/server_options.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/rolling/finalize.h"
#include "nodecore/admin/rolling/restart_run.h"
#include "nodecore/protocol/words/upgrade_words.h"

#include <QDeadlineTimer>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr int longestRestartSeconds = 24 * 3600;
constexpr std::chrono::seconds finalizeTimeout{30};
constexpr std::chrono::milliseconds upgradePollInterval{100};

Result<RollingRestart::Time> restartTimeout(const Invocation& in)
{
    if (!in.isSet(u"timeout"_s))
        return RollingRestart::defaultTimeout;
    return in.intValue(u"timeout"_s, 1, longestRestartSeconds).transform([](int seconds) {
        return RollingRestart::Time(std::chrono::seconds(seconds));
    });
}

void followRestart(const Invocation& in, RestartRun& run)
{
    const cli::Interrupt interrupt;
    QEventLoop loop;
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &run, &RestartRun::cancel);
    QObject::connect(&run, &RestartRun::changed, &loop, [&] {
        const RollingRestart& state = run.state();
        if (state.isOver())
            loop.quit();
        else if (!in.json)
            note(u"[%1/%2] %3"_s.arg(state.completed() + 1).arg(state.nodes().size()).arg(state.status()));
    });
    run.start();
    if (!run.state().isOver())
        loop.exec();
}

ExitCode reportRestart(const Invocation& in, const RollingRestart& state)
{
    using Stage = RollingRestart::Stage;
    const bool isDone = state.stage() == Stage::Done;
    if (in.json) {
        const QString unfinished = state.stage() == Stage::Stopped ? u"stopped"_s : u"cancelled"_s;
        QJsonObject report{
            {u"outcome"_s, isDone ? u"done"_s : unfinished},
            {u"restarted"_s, QJsonArray::fromStringList(state.nodes().first(state.completed()))},
            {u"message"_s, state.status()}};
        if (!isDone)
            report.insert(u"node"_s, state.node());
        printJson(report);
    } else if (isDone) {
        print(state.status());
    } else {
        note(state.status());
    }
    return isDone ? ExitCode::Ok : ExitCode::Failed;
}

ExitCode restartNodes(const Invocation& in)
{
    if (in.isSet(u"rolling"_s) != in.arguments.isEmpty())
        return fail(ExitCode::Usage, u"usage"_s, u"Give either --rolling, for all nodes, or one NODE."_s,
                    in.json);
    const auto timeout = restartTimeout(in);
    if (!timeout)
        return fail(timeout.error(), in.json);
    if (const auto refused = refuseRoleBelow(in, UserRole::Admin))
        return *refused;
    const auto members = membersOf(in);
    if (!members)
        return fail(members.error(), in.json);
    const QStringList all = membersToRestart(*members);
    if (!in.arguments.isEmpty() && !all.contains(in.arguments.first()))
        return fail(noSuchMember(in.arguments.first()).error(), in.json);
    const QStringList nodes = in.arguments.isEmpty() ? all : in.arguments;
    if (!in.json)
        print(u"To restart%1: %2."_s.arg(nodes.size() > 1 ? u", one at a time"_s : QString(),
                                         nodes.join(u", "_s)));
    if (const auto declined = confirm(in))
        return *declined;
    RestartRun run(*members, RollingRestart(nodes, *timeout));
    followRestart(in, run);
    return reportRestart(in, run.state());
}

// --redis and --change-log are two more settings.
Result<JobRequest> configurationFrom(const Invocation& in)
{
    return requestFrom(in, JobKind::Configure).and_then([&](JobRequest request) -> Result<JobRequest> {
        const QString redis = in.value(u"redis"_s);
        if (redis == u"off")
            request.unset.append(u"redis"_s);
        else if (redis == u"on")
            request.settings.insert(u"redis"_s, request.settings.value(u"redis"_s, usualRedisPort));
        else if (in.isSet(u"redis"_s))
            return failure(ErrorCode::Malformed, u"--redis is on or off. Nothing was changed."_s);
        if (!in.isSet(u"change-log"_s))
            return request;
        return changeLogSizeFrom(in).transform([&](const QString& size) {
            request.settings.insert(u"change-log"_s, size);
            return request;
        });
    });
}

// A folder of a cluster on servers has no such nodes; "cluster status" shows its settings.
JobReport servicesReport(const QString& folder)
{
    QJsonArray nodes;
    QList<QStringList> rows;
    const ClusterFile file = ClusterFile::read(folder).value_or(std::nullopt).value_or(ClusterFile());
    const QString changeLog = servicesIn(file.arguments).changeLog;
    for (const ClusterFile::Node& node : file.nodes) {
        if (node.isDone)
            continue;
        nodes.append(
            QJsonObject{{u"name"_s, node.name}, {u"redis"_s, node.redis}, {u"change_log"_s, changeLog}});
        rows.append({node.name, changeLog.isEmpty() ? u"off"_s : changeLog,
                     node.redis.isEmpty() ? u"off"_s : redisCliLine(node.redis)});
    }
    if (file.nodes.isEmpty())
        return {};
    return {.json = {{u"nodes"_s, nodes}}, .text = table({u"NODE"_s, u"CHANGE LOG"_s, u"REDIS"_s}, rows)};
}

ExitCode configureNodes(const Invocation& in)
{
    return runJob(in, configurationFrom(in), servicesReport);
}

ExitCode reportFinalized(const Invocation& in, const ClusterVersions& versions, const QString& message)
{
    if (in.json)
        printJson({{field::protocolInUse, versions.inUse}, {field::message, message}});
    else
        print(message);
    return ExitCode::Ok;
}

// The other members store the version when they learn it over their links.
ExitCode awaitFinalized(const Invocation& in, NodeClient& client)
{
    for (const QDeadlineTimer deadline(finalizeTimeout); !deadline.hasExpired();
         pauseFor(upgradePollInterval)) {
        if (const auto versions = versionsOf(client); versions && versions->isFinalized())
            return reportFinalized(in, *versions,
                                   u"All members now use peer protocol %1."_s.arg(versions->inUse));
    }
    return fail(ExitCode::Failed, u"unavailable"_s,
                u"The upgrade is final, but not all members have confirmed it. They follow when they are "
                "reachable; see \"ringctl status\"."_s,
                in.json);
}

ExitCode finalizeUpgrade(const Invocation& in)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Admin))
        return *refused;
    NodeClient client(in.nodes);
    const auto versions = versionsOf(client);
    if (!versions)
        return fail(versions.error(), in.json);
    if (!versions->cannotFinalize.isEmpty())
        return fail(ExitCode::Conflict, u"conflict"_s, u"Nothing was changed. "_s + versions->cannotFinalize,
                    in.json);
    // A node that has never had a peer has not settled on its protocol yet.
    if (!isUpgrading(*versions) && (versions->isFinalized() || !in.isSet(u"yes"_s)))
        return reportFinalized(
            in, *versions,
            u"The cluster already uses peer protocol %1, the newest one of its members."_s.arg(
                versions->inUse));
    if (!in.json && isUpgrading(*versions))
        print(u"The cluster will use peer protocol %1 instead of %2. This cannot be undone: afterwards no "
              u"node can "
              "go back to the older ringnode."_s.arg(versions->newestProtocol())
                  .arg(versions->inUse));
    if (const auto declined = confirm(in))
        return *declined;
    const auto begun =
        await<QJsonObject>([&](QObject* context, auto done) { askToFinalize(client, context, done); });
    return begun ? awaitFinalized(in, client) : fail(begun.error(), in.json);
}

} // namespace

QList<Command> upgradeCommands()
{
    return {
        {.name = u"cluster restart"_s,
         .arguments = u"[NODE]"_s,
         .summary = u"Restart one node, or all nodes one at a time, while the cluster serves."_s,
         .help =
             u"A node answers its requests in progress and then runs the ringnode that is installed at its "
             "path, so this also upgrades it. Before each node ringctl checks that every key keeps its "
             "quorums "
             "without it and that the ring does not change. Afterwards it waits until the node serves, has "
             "its "
             "links and has received its hints.\nExit code 1 if it stops at a node, and after Ctrl-C; the "
             "remaining nodes are not restarted."_s,
         .options = {{u"rolling"_s, u"Restart all nodes, in the order of their names."_s},
                     {u"timeout"_s, u"How long to wait for a node to come back. Default: 120."_s,
                      u"SECONDS"_s},
                     yesOption()},
         .run = restartNodes,
         .optionalCount = 1},
        {.name = u"cluster configure"_s,
         .arguments = {},
         .summary = u"Change options of ringnode on all nodes, one node at a time."_s,
         .help =
             u"--set and --unset take any option of ringnode. It is checked first, and taken back on all nodes if one does not return.\nThe running nodes restart one at a time, like with \"ringctl cluster restart --rolling\"; a stopped node takes the settings at its next start. On this machine each node gets a free Redis port. Without any option it restarts only nodes that still run with earlier settings.\nExit code 6 if keys would lose their quorum during a restart, unless --force accepts that. Exit code 1 if the restart stops at a node."_s,
         .options = {folderOption(),
                     {u"redis"_s, u"Whether the nodes serve clients of Redis."_s, u"on|off"_s},
                     {u"change-log"_s,
                      u"Size of each node's log of the latest changes, such as 64M; 0 deletes the log."_s,
                      u"SIZE"_s},
                     setOption(),
                     {u"unset"_s, u"Give an option its default again. May be repeated."_s, u"OPTION"_s},
                     rollingForceOption(),
                     dryRunOption(),
                     yesOption()},
         .run = configureNodes,
         .asksNodes = false,
         .repeatable = {u"set"_s, u"unset"_s},
         .signpost = u"For N, R and W, use \"ringctl cluster set\"."_s},
        {.name = u"cluster finalize"_s,
         .arguments = {},
         .summary = u"End an upgrade: use the newest peer protocol, and refuse older nodes."_s,
         .help =
             u"Until then upgraded nodes speak the cluster's previous protocol, and each can go back to the "
             "older ringnode. Exit code 6 while a member is older or unreachable."_s,
         .options = {yesOption()},
         .run = finalizeUpgrade}};
}

} // namespace ringmaster::ctl
