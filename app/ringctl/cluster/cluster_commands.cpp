// SPDX-License-Identifier: GPL-3.0-or-later
// cluster start, stop, kill, status: ringnode processes on this machine.
#include "app/common/strict_option.h"
#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/cluster/node_states.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/interrupt.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/launch/local/base_ports.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/base/typed_text.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/storage/version_history.h"

#include <QEventLoop>
#include <QJsonArray>
#include <QTimer>

#include <algorithm>
#include <cstdio>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds killTimeout{10};

QString stateName(NodeProcess::State state)
{
    switch (state) {
    case NodeProcess::State::Stopped:
        return u"stopped"_s;
    case NodeProcess::State::Starting:
        return u"starting"_s;
    case NodeProcess::State::Serving:
        return u"serving"_s;
    case NodeProcess::State::Stopping:
        return u"stopping"_s;
    case NodeProcess::State::Died:
        break;
    }
    return u"died"_s;
}

QString stateName(const LocalCluster& cluster, const NodeProcess& node)
{
    if (cluster.isRemoved(node))
        return u"removed"_s;
    return node.isOutsideRing() ? u"outside the ring"_s : stateName(node.state());
}

// Empty if the node has no Redis port.
QString redisAddressOf(const NodeProcess& node)
{
    const qsizetype option = node.spec().extraArguments.indexOf(u"--redis"_s);
    return option < 0 ? QString() : node.spec().extraArguments.value(option + 1);
}

QJsonObject clusterJson(const LocalCluster& cluster)
{
    QJsonArray nodes;
    for (const NodeProcess* node : cluster.nodes()) {
        QJsonObject object{{u"name"_s, node->spec().name},
                           {u"url"_s, u"http://"_s + node->spec().httpAddress},
                           {u"state"_s, stateName(cluster, *node)},
                           {u"pid"_s, node->pid()},
                           {u"log"_s, node->logFile()}};
        if (!node->lastProblem().isEmpty())
            object.insert(u"problem"_s, node->lastProblem());
        if (const QString redis = redisAddressOf(*node); !redis.isEmpty())
            object.insert(u"redis"_s, redis);
        nodes.append(object);
    }
    return {{u"dir"_s, cluster.spec().folder}, {u"cluster"_s, cluster.spec().cluster}, {u"nodes"_s, nodes}};
}

void printCluster(const LocalCluster& cluster)
{
    QList<QStringList> rows;
    for (const NodeProcess* node : cluster.nodes())
        rows.append({node->spec().name, stateName(cluster, *node), u"http://"_s + node->spec().httpAddress,
                     node->pid() == 0 ? u"-"_s : QString::number(node->pid()), node->logFile()});
    print(table({u"NODE"_s, u"STATE"_s, u"ADDRESS"_s, u"PID"_s, u"LOG"_s}, rows, {3}));
    for (const NodeProcess* node : cluster.nodes()) {
        if (const QString redis = redisAddressOf(*node); !redis.isEmpty())
            print(u"%1 serves Redis clients at redis://%2"_s.arg(node->spec().name, redis));
    }
}

void printHints(const LocalCluster& cluster, bool detached)
{
    QStringList serving;
    for (const NodeProcess* node : cluster.nodes()) {
        if (node->state() == NodeProcess::State::Serving)
            serving << node->spec().httpAddress;
    }
    const QString first = serving.first();
    const QString last = serving.last();
    print(u"\nTry these commands:\n"
          "  curl -X PUT --data-binary hello %1/api/v1/kv/greeting\n"
          "  curl %2/api/v1/kv/greeting\n"
          "  ringctl --url http://%1 status\n"_s.arg(first, last));
    if (detached)
        print(u"The nodes keep running. To stop them: ringctl cluster stop --dir \"%1\""_s.arg(
            cluster.spec().folder));
    else
        print(u"Press Ctrl-C to stop the nodes."_s);
}

// The options that every node gets.
Result<QStringList> nodeArguments(const Invocation& in)
{
    QStringList arguments;
    struct Number {
        QString name;
        int least;
        int most;
    };
    const QList<Number> numbers{{u"replicas"_s, 1, 100},
                                {u"read-quorum"_s, 1, 100},
                                {u"write-quorum"_s, 1, 100},
                                {u"history"_s, 0, HistoryLimits::mostVersions},
                                {u"transfer-limit"_s, 0, 1024 * 1024}};
    for (const auto& [name, least, most] : numbers) {
        if (!in.isSet(name))
            continue;
        const auto value = in.intValue(name, least, most);
        if (!value)
            return tl::make_unexpected(value.error());
        arguments << u"--"_s + name << QString::number(*value);
    }
    const int replicas = in.intValue(u"replicas"_s, 1, 100).value_or(Replication().replicas);
    for (const QString& quorum : {u"read-quorum"_s, u"write-quorum"_s}) {
        if (in.isSet(quorum) && in.intValue(quorum, 1, 100).value_or(1) > replicas)
            return failure(ErrorCode::Malformed,
                           u"--%1 is %2, but each key has only %3 replicas. Nothing was created."_s.arg(
                               quorum, in.value(quorum), QString::number(replicas)));
    }
    if (in.isSet(u"change-log"_s)) {
        const Result<QString> size = changeLogSizeFrom(in);
        if (!size)
            return tl::make_unexpected(size.error());
        arguments << u"--change-log"_s << *size;
    }
    if (in.isSet(u"strict"_s)) {
        const QString prefixes = in.options->values(u"strict"_s).join(u',');
        const Result<StrictPrefixes> valid = cli::strictPrefixesIn(prefixes);
        if (!valid)
            return tl::make_unexpected(valid.error());
        if (const QString spaces = cli::warningOnSpaces(*valid); !spaces.isEmpty())
            note(u"ringctl: warning: %1."_s.arg(spaces));
        arguments << u"--strict="_s + prefixes;
    }
    if (in.isSet(u"redis-multi"_s) &&
        !QStringList{u"one-key"_s, u"key-by-key"_s}.contains(in.value(u"redis-multi"_s)))
        return failure(ErrorCode::Malformed,
                       u"--redis-multi is one-key or key-by-key. Nothing was created."_s);
    for (const QString& name : {u"partitioner"_s, u"redis-multi"_s}) {
        if (in.isSet(name))
            arguments << u"--"_s + name << in.value(name);
    }
    return arguments;
}

Result<LocalClusterSpec> specFrom(const Invocation& in)
{
    const auto nodes = in.intValue(u"nodes"_s, 1, ClusterFile::maxNodes);
    const auto basePort = in.intValue(u"base-port"_s, 0, highestBasePort);
    if (!nodes || !basePort)
        return tl::make_unexpected(nodes ? basePort.error() : nodes.error());
    const auto avroBasePort = in.isSet(u"avro"_s) ? in.intValue(u"avro"_s, 1, 65000) : Result<int>(0);
    if (!avroBasePort)
        return tl::make_unexpected(avroBasePort.error());
    auto arguments = nodeArguments(in);
    if (!arguments)
        return tl::make_unexpected(arguments.error());
    const auto folder = folderFrom(in);
    if (!folder)
        return tl::make_unexpected(folder.error());
    LocalClusterSpec spec;
    spec.folder = *folder;
    spec.nodes = *nodes;
    spec.basePort = *basePort;
    spec.peerBasePort = peerBasePortFor(*basePort);
    spec.avroBasePort = *avroBasePort;
    spec.zones = typedList(in.value(u"zones"_s));
    for (const QString& zone : std::as_const(spec.zones)) {
        if (!isValidNodeName(zone))
            return failure(
                ErrorCode::Malformed,
                u"\"%1\" is no name for a zone: use letters, digits, dots, dashes and underscores. "
                "Nothing was created."_s.arg(zone));
    }
    spec.extraArguments = *arguments;
    spec.program = in.value(u"program"_s);
    return spec;
}

// Fails with Conflict if the options contradict the cluster that the folder already holds.
Result<void> checkAgainst(const Invocation& in, const LocalClusterSpec& wanted, const ClusterFile& there)
{
    const bool differs = (in.isSet(u"nodes"_s) && wanted.nodes != there.nodes.size()) ||
                         (in.isSet(u"base-port"_s) && wanted.basePort != there.basePort) ||
                         (in.isSet(u"avro"_s) && wanted.avroBasePort != there.avroBasePort) ||
                         (in.isSet(u"zones"_s) && wanted.zones != there.zones) ||
                         (!wanted.extraArguments.isEmpty() && wanted.extraArguments != there.arguments);
    if (!differs)
        return {};
    return failure(
        ErrorCode::Conflict,
        u"%1 already holds a cluster of %2 on base port %3 with other settings. Start it without these "
        "options, or choose another folder with --dir. Nothing was changed."_s
            .arg(wanted.folder, counted(there.nodes.size(), u"node"_s))
            .arg(there.basePort));
}

Result<std::unique_ptr<LocalCluster>> openForStart(const Invocation& in)
{
    auto spec = specFrom(in);
    if (!spec)
        return tl::make_unexpected(spec.error());
    const auto there = ClusterFile::read(spec->folder);
    if (!there)
        return tl::make_unexpected(there.error());
    if (*there) {
        if (auto fits = checkAgainst(in, *spec, **there); !fits)
            return tl::make_unexpected(fits.error());
    }
    auto cluster = LocalCluster::open(*spec);
    if (!cluster || !in.isSet(u"redis"_s) || (*there && !(*there)->nodes.first().redis.isEmpty()))
        return cluster;
    if (std::ranges::any_of((*cluster)->nodes(), &NodeProcess::adoptRunning))
        return failure(ErrorCode::Conflict,
                       u"The cluster runs without Redis ports. Stop it, and start it again with --redis."_s);
    cluster->reset();
    return changeServices(spec->folder, {.hasRedis = true, .changeLog = {}}).and_then([&] {
        return LocalCluster::open(*spec);
    });
}

void stopAndWait(LocalCluster& cluster)
{
    QEventLoop loop;
    QObject::connect(&cluster, &LocalCluster::stopped, &loop, &QEventLoop::quit);
    cluster.stopAll();
    loop.exec();
}

qsizetype servingNodes(const LocalCluster& cluster)
{
    return std::count_if(cluster.nodes().begin(), cluster.nodes().end(), [](const NodeProcess* node) {
        return node->state() == NodeProcess::State::Serving;
    });
}

enum class StartOutcome { Serving, Failed, Interrupted };

// printsProblems: report a failed node as soon as its failure is known. problem: why no node serves.
StartOutcome startAndWait(LocalCluster& cluster, Interrupt& interrupt, bool printsProblems, QString* problem)
{
    QEventLoop loop;
    auto outcome = StartOutcome::Interrupted;
    QObject::connect(&cluster, &LocalCluster::allServing, &loop, [&] {
        outcome = StartOutcome::Serving;
        loop.quit();
    });
    QObject::connect(&cluster, &LocalCluster::nodeFailed, &loop, [&](const QString& message) {
        if (printsProblems)
            note(message);
    });
    QObject::connect(&cluster, &LocalCluster::startFailed, &loop, [&](const QString& message) {
        outcome = StartOutcome::Failed;
        *problem = printsProblems ? u"No node serves."_s : message;
        loop.quit();
    });
    QObject::connect(&interrupt, &Interrupt::interrupted, &loop, &QEventLoop::quit);
    cluster.startAll();
    loop.exec();
    return outcome;
}

// Reports changes of the nodes' states until Ctrl-C. Does not restart nodes.
void watchUntilInterrupted(LocalCluster& cluster, Interrupt& interrupt)
{
    QEventLoop loop;
    for (NodeProcess* node : cluster.nodes()) {
        QObject::connect(
            node, &NodeProcess::stateChanged, &loop,
            [&cluster, node, last = u"%1 is %2"_s.arg(node->spec().name, stateName(cluster, *node))](
                NodeProcess::State state) mutable {
                const QString news = state == NodeProcess::State::Died
                                         ? node->lastProblem()
                                         : u"%1 is %2"_s.arg(node->spec().name, stateName(cluster, *node));
                if (news != std::exchange(last, news))
                    note(news);
            });
    }
    QObject::connect(&interrupt, &Interrupt::interrupted, &loop, &QEventLoop::quit);
    loop.exec();
}

ExitCode start(const Invocation& in)
{
    auto cluster = openForStart(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    LocalCluster& local = **cluster;
    rememberClusterFolder(local.spec().folder);
    for (NodeProcess* node : local.nodes())
        node->adoptRunning();
    const bool wasRunning = local.anyRunning();
    Interrupt interrupt;
    QString problem;
    const StartOutcome outcome = startAndWait(local, interrupt, !in.json, &problem);
    if (outcome == StartOutcome::Interrupted || servingNodes(local) == 0) {
        if (outcome == StartOutcome::Interrupted)
            problem = u"Interrupted before all nodes served."_s;
        // Nodes that ran before this command keep running: others may use them.
        problem += wasRunning ? u"\nThe other nodes keep running."_s : u"\nAll nodes were stopped."_s;
        if (!wasRunning)
            stopAndWait(local);
        return fail(ExitCode::Failed, u"failed"_s, problem, in.json);
    }
    const ExitCode code = outcome == StartOutcome::Serving ? ExitCode::Ok : ExitCode::Failed;
    const bool detach = in.isSet(u"detach"_s);
    if (in.json) {
        printJson(clusterJson(local));
    } else {
        for (const NodeProcess* node : local.nodes()) {
            if (node->state() == NodeProcess::State::Serving && !node->lastProblem().isEmpty())
                note(u"%1 serves, but: %2"_s.arg(node->spec().name, node->lastProblem()));
        }
        const qsizetype serving = servingNodes(local);
        const qsizetype members =
            std::count_if(local.nodes().begin(), local.nodes().end(),
                          [&local](const auto* node) { return !local.isRemoved(*node); });
        print(serving == members
                  ? u"%1 serving in %2"_s.arg(counted(serving, u"node"_s), local.spec().folder)
                  : u"%1 of %2 nodes serving in %3"_s.arg(serving).arg(members).arg(local.spec().folder));
        printCluster(local);
        printHints(local, detach);
    }
    std::fflush(stdout);
    if (detach)
        return code;
    watchUntilInterrupted(local, interrupt);
    note(u"stopping the nodes"_s);
    stopAndWait(local);
    return code;
}

ExitCode stop(const Invocation& in)
{
    auto cluster = openExisting(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    qsizetype running = 0;
    for (NodeProcess* node : (*cluster)->nodes())
        running += node->adoptRunning() ? 1 : 0;
    stopAndWait(**cluster);
    const QString& folder = (*cluster)->spec().folder;
    if (in.json)
        printJson(clusterJson(**cluster));
    else
        print(running > 0 ? u"stopped %1 in %2"_s.arg(counted(running, u"node"_s), folder)
                          : u"no node was running in %1"_s.arg(folder));
    return ExitCode::Ok;
}

// Returns false if the process still runs after killTimeout.
bool killAndWait(NodeProcess& node)
{
    QEventLoop loop;
    QObject::connect(&node, &NodeProcess::stateChanged, &loop, [&] {
        if (node.pid() == 0)
            loop.quit();
    });
    QTimer::singleShot(killTimeout, &loop, &QEventLoop::quit);
    // Queued behind the first check of the ProcessWatch. That check would take the end of the main thread for
    // the end of the process, while other threads still hold the ports and the store's lock.
    QMetaObject::invokeMethod(&node, &NodeProcess::kill, Qt::QueuedConnection);
    loop.exec();
    return node.pid() == 0;
}

QString noSuchNode(const LocalCluster& cluster, const QString& name)
{
    QStringList names;
    for (const NodeProcess* node : cluster.nodes())
        names << node->spec().name;
    return u"The cluster in %1 has no node \"%2\". Its nodes are: %3."_s.arg(cluster.spec().folder, name,
                                                                             names.join(u", "_s));
}

ExitCode killNode(const Invocation& in)
{
    auto cluster = openExisting(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    const QString& name = in.arguments.first();
    NodeProcess* node = (*cluster)->node(name);
    if (node == nullptr)
        return fail(ExitCode::Absent, u"absent"_s, noSuchNode(**cluster, name), in.json);
    const QString& folder = (*cluster)->spec().folder;
    if (!node->adoptRunning())
        return fail(
            Error{ErrorCode::Conflict, u"%1 is not running in %2. Nothing was killed."_s.arg(name, folder)},
            in.json);
    const qint64 pid = node->pid();
    if (!killAndWait(*node))
        return fail(
            ExitCode::Failed, u"failed"_s,
            u"%1 (pid %2) still runs after %3 s. It belongs to another user, or waits for a disk."_s.arg(
                name, QString::number(pid), QString::number(killTimeout.count())),
            in.json);
    if (!in.json) {
        print(u"killed %1 (pid %2). Its data is kept.\n"
              "To start it again: ringctl cluster start --detach --dir \"%3\""_s.arg(
                  name, QString::number(pid), folder));
        return ExitCode::Ok;
    }
    QList<NodeProcess*> others = (*cluster)->nodes();
    others.removeOne(node);
    awaitNodeStates(others);
    QJsonObject result = clusterJson(**cluster);
    result.insert(u"killed"_s, QJsonObject{{u"name"_s, name}, {u"pid"_s, pid}});
    printJson(result);
    return ExitCode::Ok;
}

ExitCode clusterStatus(const Invocation& in)
{
    auto cluster = openExisting(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    awaitNodeStates((*cluster)->nodes());
    if (servingNodes(**cluster) > 0) {
        QEventLoop loop;
        (*cluster)->learnMembers([&loop] { loop.quit(); });
        loop.exec();
    }
    if (in.json)
        printJson(clusterJson(**cluster));
    else
        printCluster(**cluster);
    const auto& nodes = (*cluster)->nodes();
    const bool allServe = std::all_of(nodes.begin(), nodes.end(), [&cluster](const NodeProcess* node) {
        return node->state() == NodeProcess::State::Serving || node->isOutsideRing() ||
               (*cluster)->isRemoved(*node);
    });
    return allServe ? ExitCode::Ok : ExitCode::Failed;
}

QList<QCommandLineOption> startOptions(const QCommandLineOption& dir)
{
    return {
        dir,
        {u"nodes"_s, u"Number of nodes (default 3)."_s, u"N"_s, u"3"_s},
        {u"base-port"_s,
         u"The HTTP ports are P+1, P+2, ...; each peer port is 1000 lower (default 8100; 0 picks "
         "free ports)."_s,
         u"P"_s, u"8100"_s},
        {u"replicas"_s, u"N: nodes that hold each key (default 3)."_s, u"N"_s},
        {u"read-quorum"_s, u"R: replicas that must answer a read (default: a majority of N)."_s, u"R"_s},
        {u"write-quorum"_s, u"W: replicas that must store a write (default: a majority of N)."_s, u"W"_s},
        {u"strict"_s, u"Make the keys with this prefix strict; '' means all keys. May be repeated."_s,
         u"PREFIX"_s},
        {u"history"_s,
         u"Superseded versions of each key that the nodes keep, for \"ringctl history\" (default 0)."_s,
         u"VERSIONS"_s},
        {u"change-log"_s,
         u"Size of each node's log of the latest changes, such as 64M, for \"ringctl watch\" (default: no "
         "log)."_s,
         u"SIZE"_s},
        {u"transfer-limit"_s,
         u"Limit for data that repair copies to and from each node, in MiB per second (default 0: no "
         "limit)."_s,
         u"MIB"_s},
        {u"zones"_s,
         u"Zones of the nodes, in turn, such as A,B,C. The replicas of a key are in different zones."_s,
         u"ZONES"_s},
        {u"partitioner"_s, u"Maps keys to positions on the ring (default md5)."_s, u"md5|md5-mod-10000"_s},
        {u"redis"_s,
         u"Open a Redis port on each node: 6379 and up, or with --base-port P from P-1721 on, where these are free."_s},
        {u"redis-multi"_s, u"With key-by-key, a MULTI with several keys runs, but not atomically."_s,
         u"one-key|key-by-key"_s},
        {u"avro"_s, u"Serve the Avro protocol of Bitacora on the ports P+1, P+2, ..."_s, u"P"_s},
        {u"program"_s, u"The ringnode program (default: the one next to ringctl, or in PATH)."_s, u"FILE"_s},
        {u"detach"_s, u"Return when the nodes serve, and keep them running."_s}};
}

} // namespace

QList<Command> clusterCommands()
{
    const QCommandLineOption dir = folderOption();
    return {
        {u"cluster start"_s,
         {},
         0,
         u"Start a cluster on this machine, or restart an existing one."_s,
         u"Runs in the foreground until Ctrl-C, which stops the nodes; with --detach they keep running. Node "
         "i serves HTTP on port P+i. If the folder already holds a cluster, that cluster starts with its "
         "data and settings. If some nodes cannot start, ringctl names them, the others keep running, and "
         "the exit code is 1."_s,
         startOptions(dir),
         start,
         0,
         false,
         {u"strict"_s}},
        {u"cluster stop"_s,
         {},
         0,
         u"Stop the nodes of a cluster on this machine."_s,
         u"Nodes that do not stop within 10 s are killed. No acknowledged write is lost."_s,
         {dir},
         stop,
         0,
         false},
        {u"cluster kill"_s,
         u"NODE"_s,
         1,
         u"Kill one node of a cluster on this machine, as a crash would."_s,
         u"Sends SIGKILL to the node's process and waits until it has ended. The node keeps its data, and "
         u"stays "
         "down until \"ringctl cluster start --detach\" starts it again. Exit code 6 if the node is not "
         "running."_s,
         {dir},
         killNode,
         0,
         false},
        {u"cluster status"_s,
         {},
         0,
         u"Show the node processes of a cluster on this machine."_s,
         u"Exit code 1 if a node does not serve, except nodes that have left the ring."_s,
         {dir},
         clusterStatus,
         0,
         false}};
}

} // namespace ringmaster::ctl
