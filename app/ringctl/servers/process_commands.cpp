// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/process_commands.h"

#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/cluster/local_processes.h"
#include "app/ringctl/cluster/node_states.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/job_command.h"
#include "app/ringctl/servers/server_options.h"
#include "app/ringctl/servers/server_report.h"
#include "app/ringctl/servers/ssh_prompt.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/node_routes.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/admin/servers/server_agent.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Calls work(record, agent) with the server of the node in the first argument.
template <class Work>
auto onServerOfNode(const Invocation& in, Work work)
{
    using Outcome = std::invoke_result_t<Work, const ClusterRecord&, const ServerAgent&>;
    return folderFrom(in).and_then(ClusterRecord::read).and_then([&](ClusterRecord record) -> Outcome {
        const std::shared_ptr<ServerShell> shell = terminalShell(record.sshConfig);
        lookAtServers(*shell, folderFrom(in).value_or(QString()), record, Look::ForRecord);
        const NodeRecord* node = record.node(in.arguments.first());
        if (node == nullptr || node->phase == NodeRecord::Phase::Retired)
            return std::unexpected(record.noSuchNode(in.arguments.first()));
        return work(record, ServerAgent::of(*shell, record, node->server));
    });
}

void warnOnServer(const Invocation& in, const ClusterRecord& record, const ServerAgent& agent)
{
    const NodeRecord& node = *record.node(in.arguments.first());
    const ServerFindings found = agent.look(record.revision);
    const Result<SharedCredentials> login =
        Credentials::load(loginFilesIn(folderFrom(in).value_or(QString())));
    if (found.processOf(node.name, record.id).state != ProcessState::Running || !login ||
        !openRoute(*agent.shell, record, node, {}))
        return;
    NodeClient own({node.url()});
    own.setCredentials(*login);
    warnIfQuorumEnds(own, node.name, statusOf(found, record).nodes);
}

ExitCode actOnServerNode(const Invocation& in, NodeAct act)
{
    const QString& name = in.arguments.first();
    const Result<QString> server =
        onServerOfNode(in, [&](const ClusterRecord& record, const ServerAgent& agent) {
            if (takesNodeDown(act))
                warnOnServer(in, record, agent);
            return agent.act(name, act).and_then([&]() -> Result<QString> {
                const ProcessStatus process = agent.look(0).processOf(name, agent.clusterId);
                if (act == NodeAct::Start && !process.isAlive())
                    return failure(ErrorCode::Unavailable, process.problem);
                return agent.server;
            });
        });
    if (!server)
        return failJob(server.error(), in.json);
    const bool staysDown = act == NodeAct::Kill || act == NodeAct::Stop;
    if (in.json)
        printJson({{participleOf(act), QJsonObject{{u"name"_s, name}, {u"server"_s, *server}}}});
    else
        print(u"%1 %2 on %3%4"_s.arg(
            participleOf(act), name, *server,
            staysDown ? u". Its data is kept, and it stays down until \"ringctl cluster start %1 %2\"."_s.arg(
                            name, dirArgument(folderFrom(in).value_or(QString())))
                      : QString()));
    return ExitCode::Ok;
}

ExitCode stopServerNodes(const Invocation& in)
{
    return runJob(in, JobRequest{.kind = JobKind::Stop});
}

Result<QStringList> serverLogOf(const Invocation& in, int lines)
{
    return onServerOfNode(in, [&](const ClusterRecord&, const ServerAgent& server) {
        return server.readLog(in.arguments.first(), lines);
    });
}

// All that differs between this machine and servers.
struct ClusterProcesses {
    ExitCode (*show)(const Invocation&);
    ExitCode (*act)(const Invocation&, NodeAct);
    ExitCode (*stopAll)(const Invocation&);
    Result<QStringList> (*log)(const Invocation&, int lines);
};

ClusterProcesses processesOf(const Invocation& in)
{
    if (isOnServers(in))
        return {.show = showServers, .act = actOnServerNode, .stopAll = stopServerNodes, .log = serverLogOf};
    return {.show = showLocalCluster, .act = actOnLocalNode, .stopAll = stopLocalCluster, .log = localLogOf};
}

ExitCode stop(const Invocation& in)
{
    return in.arguments.isEmpty() ? processesOf(in).stopAll(in) : actOnNode(in, NodeAct::Stop);
}

ExitCode showLog(const Invocation& in)
{
    const Result<QStringList> log =
        in.intValue(u"lines"_s, 1, ServerAgent::maxLogLines).and_then([&](int lines) {
            return processesOf(in).log(in, lines);
        });
    if (!log)
        return failJob(log.error(), in.json);
    if (in.json)
        printJson({{u"node"_s, in.arguments.first()}, {u"lines"_s, QJsonArray::fromStringList(*log)}});
    else if (!log->isEmpty())
        print(log->join(u'\n'));
    return ExitCode::Ok;
}

Command onProcesses(Command command)
{
    command.options.prepend(folderOption());
    command.asksNodes = false;
    return command;
}

Command actCommand(const QString& name, NodeAct act, const QString& summary, const QString& help)
{
    return onProcesses({.name = name,
                        .arguments = u"NODE"_s,
                        .argumentCount = 1,
                        .summary = summary,
                        .help = help,
                        .options = {},
                        .run = [act](const Invocation& in) { return actOnNode(in, act); }});
}

} // namespace

ExitCode actOnNode(const Invocation& in, NodeAct act)
{
    if (in.isSet(u"dry-run"_s) || in.isSet(u"on"_s) || in.isSet(u"set"_s))
        return fail(ExitCode::Usage, u"usage"_s,
                    u"--dry-run, --on and --set are for the whole cluster. Leave NODE out."_s, in.json);
    return processesOf(in).act(in, act);
}

QList<Command> processCommands()
{
    return {
        onProcesses(
            {.name = u"cluster stop"_s,
             .arguments = u"[NODE]"_s,
             .summary = u"Stop the nodes of a cluster, or one of them."_s,
             .help =
                 u"Nodes that do not stop within 10 s, or 75 s on a server, are killed. No acknowledged write is lost. They stay down, also after a reboot.\nLike kill and pause, it warns on standard error if requests will fail without NODE, and still stops it."_s,
             .options = jobOptions(),
             .run = stop,
             .optionalCount = 1}),
        actCommand(
            u"cluster kill"_s, NodeAct::Kill, u"Kill one node, as a crash would."_s,
            u"Sends SIGKILL to the node's process and waits until it has ended. The node keeps its data, and stays down until \"ringctl cluster start NODE\". Exit code 6 if the node is not running."_s),
        actCommand(u"cluster pause"_s, NodeAct::Pause,
                   u"Freeze one node's process, so that it seems to hang."_s,
                   u"Sends SIGSTOP. Exit code 6 if the node is not running."_s),
        actCommand(u"cluster resume"_s, NodeAct::Resume, u"Let a paused node go on."_s, {}),
        onProcesses({.name = u"cluster status"_s,
                     .arguments = {},
                     .summary = u"Show the node processes of a cluster, and their servers."_s,
                     .help = u"Exit code 1 if a node does not serve, except nodes that have left the ring."_s,
                     .options = {},
                     .run = [](const Invocation& in) { return processesOf(in).show(in); }}),
        onProcesses(
            {.name = u"cluster logs"_s,
             .arguments = u"NODE"_s,
             .argumentCount = 1,
             .summary = u"Print the end of a node's log, also while the node is down."_s,
             .help = {},
             .options = {{u"lines"_s, u"How many lines (default 50; at most 10000)."_s, u"N"_s, u"50"_s}},
             .run = showLog})};
}

} // namespace ringmaster::ctl
