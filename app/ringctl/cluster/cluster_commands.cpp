// SPDX-License-Identifier: GPL-3.0-or-later
// cluster start, on this machine or on servers.
#include "app/common/interrupt.h"
#include "app/common/prefix_options.h"
#include "app/ringctl/backup/rebuild_options.h"
#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/cluster/local_processes.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/job_command.h"
#include "app/ringctl/servers/process_commands.h"
#include "app/ringctl/servers/server_options.h"
#include "nodecore/admin/launch/local/base_ports.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/servers/local_settings.h"
#include "nodecore/base/typed_text.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/storage/version_history.h"

#include <QEventLoop>

#include <algorithm>
#include <cstdio>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

void printHints(const LocalCluster& cluster, bool detached)
{
    QStringList serving;
    for (const NodeProcess* node : cluster.nodes()) {
        if (node->state() == ProcessState::Serving)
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
        print(u"Press Ctrl-C to stop the nodes that this command has started."_s);
}

Result<QStringList> prefixArguments(const Invocation& in)
{
    QStringList arguments;
    for (const QString& option : {u"strict"_s, u"index"_s}) {
        if (!in.isSet(option))
            continue;
        const bool isIndex = option == u"index";
        const QString text = in.options->values(option).join(u',');
        const Result<QByteArrayList> prefixes =
            isIndex ? cli::indexedPrefixesIn(text)
                    : cli::strictPrefixesIn(text).transform(
                          [](const StrictPrefixes& strict) { return strict.all(); });
        const auto check = std::bind_back(cli::checkIsNoList, option);
        if (const Result<void> meant = prefixes.and_then(check); !meant)
            return std::unexpected(meant.error());
        arguments << u"--%1=%2"_s.arg(option, text);
    }
    return arguments;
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
            return std::unexpected(value.error());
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
            return std::unexpected(size.error());
        arguments << u"--change-log"_s << *size;
    }
    const Result<QStringList> prefixes = prefixArguments(in);
    if (!prefixes)
        return prefixes;
    arguments << *prefixes;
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
        return std::unexpected(nodes ? basePort.error() : nodes.error());
    const auto avroBasePort = in.isSet(u"avro"_s) ? in.intValue(u"avro"_s, 1, 65000) : Result<int>(0);
    if (!avroBasePort)
        return std::unexpected(avroBasePort.error());
    auto arguments = nodeArguments(in);
    if (!arguments)
        return std::unexpected(arguments.error());
    const auto folder = folderFrom(in);
    if (!folder)
        return std::unexpected(folder.error());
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
    const JobRequest further{.kind = JobKind::Create, .settings = settingsFrom(in)};
    if (const Result<void> valid = checkLocalSettings(further); !valid)
        return std::unexpected(valid.error());
    spec.extraArguments = withSettings(*arguments, further);
    spec.program = in.value(u"program"_s);
    return spec;
}

// Fails with Conflict if the options contradict the cluster that the folder already holds.
Result<void> checkAgainst(const Invocation& in, const LocalClusterSpec& wanted, const ClusterFile& there)
{
    const bool differs =
        (in.isSet(u"nodes"_s) && wanted.nodes != there.nodes.size()) ||
        (in.isSet(u"base-port"_s) && wanted.basePort != there.basePort) ||
        (in.isSet(u"avro"_s) && wanted.avroBasePort != there.avroBasePort) ||
        (in.isSet(u"zones"_s) && wanted.zones != there.zones) ||
        (!wanted.extraArguments.isEmpty() && wanted.extraArguments != there.chosenArguments());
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
        return std::unexpected(spec.error());
    const auto there = ClusterFile::read(spec->folder);
    if (!there)
        return std::unexpected(there.error());
    if (*there) {
        if (auto fits = checkAgainst(in, *spec, **there); !fits)
            return std::unexpected(fits.error());
    }
    auto cluster = LocalCluster::open(*spec);
    const QString redis =
        settingsFrom(in).value(u"redis"_s, in.isSet(u"redis"_s) ? usualRedisPort : QString());
    if (!cluster || redis.isEmpty() || (*there && !(*there)->nodes.first().redis.isEmpty()))
        return cluster;
    if (std::ranges::any_of((*cluster)->nodes(), &NodeProcess::adoptRunning))
        return failure(
            ErrorCode::Conflict,
            u"The cluster runs without Redis ports. Open them with \"ringctl cluster configure --redis on\"."_s);
    cluster->reset();
    return storeSettings(spec->folder, {.settings = {{u"redis"_s, redis}}}).and_then([&] {
        return LocalCluster::open(*spec);
    });
}

enum class StartOutcome { Serving, Failed, Interrupted };

// printsProblems: report a failed node as soon as its failure is known. problem: why no node serves.
StartOutcome startAndWait(LocalCluster& cluster, cli::Interrupt& interrupt, bool printsProblems,
                          QString* problem)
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
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &loop, &QEventLoop::quit);
    cluster.startAll();
    loop.exec();
    return outcome;
}

// Reports changes of the nodes' states until Ctrl-C. Does not restart nodes.
void watchUntilInterrupted(LocalCluster& cluster, cli::Interrupt& interrupt)
{
    QEventLoop loop;
    for (NodeProcess* node : cluster.nodes()) {
        QObject::connect(
            node, &NodeProcess::stateChanged, &loop,
            [&cluster, node, last = u"%1 is %2"_s.arg(node->spec().name, stateName(cluster, *node))](
                ProcessState state) mutable {
                const QString news = state == ProcessState::Died
                                         ? node->lastProblem()
                                         : u"%1 is %2"_s.arg(node->spec().name, stateName(cluster, *node));
                if (news != std::exchange(last, news))
                    note(news);
            });
    }
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &loop, &QEventLoop::quit);
    loop.exec();
}

ExitCode startLocally(const Invocation& in)
{
    auto cluster = openForStart(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    LocalCluster& local = **cluster;
    rememberClusterFolder(local.spec().folder);
    // Nodes that ran before this command keep running: others may use them.
    QList<NodeProcess*> own = local.nodes();
    own.removeIf([](NodeProcess* node) { return node->adoptRunning(); });
    const bool wasRunning = local.anyRunning();
    const auto stopOwn = [&] { wasRunning ? stopAndWait(own) : stopAndWait(local); };
    cli::Interrupt interrupt;
    QString problem;
    const StartOutcome outcome = startAndWait(local, interrupt, !in.json, &problem);
    if (outcome == StartOutcome::Interrupted || servingNodes(local) == 0) {
        if (outcome == StartOutcome::Interrupted)
            problem = u"Interrupted before all nodes served."_s;
        problem += wasRunning ? u"\nThe other nodes keep running."_s : u"\nAll nodes were stopped."_s;
        stopOwn();
        return fail(ExitCode::Failed, u"failed"_s, problem, in.json);
    }
    const ExitCode code = outcome == StartOutcome::Serving ? ExitCode::Ok : ExitCode::Failed;
    const bool detach = in.isSet(u"detach"_s);
    if (in.json) {
        printJson(clusterJson(local));
    } else {
        for (const NodeProcess* node : local.nodes()) {
            if (node->state() == ProcessState::Serving && !node->lastProblem().isEmpty())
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
    note(wasRunning ? u"The nodes that ran before this command keep running."_s : u"stopping the nodes"_s);
    stopOwn();
    return code;
}

// The options that a local cluster has too become settings.
Result<JobRequest> creationFrom(const Invocation& in)
{
    for (const QString& option : {u"nodes"_s, u"program"_s}) {
        if (in.isSet(option))
            return failure(ErrorCode::Malformed,
                           u"--%1 is for a cluster on this machine. With --on, use --%2."_s.arg(
                               option, option == u"nodes" ? u"per-server"_s : u"installed"_s));
    }
    const Result<QStringList> arguments = nodeArguments(in);
    const Result<int> avro =
        in.isSet(u"avro"_s) ? in.intValue(u"avro"_s, 1, highestBasePort) : Result<int>(0);
    if (!arguments || !avro)
        return std::unexpected(arguments ? avro.error() : arguments.error());
    return requestFrom(in, JobKind::Create).transform([&](JobRequest request) {
        request.settings.insert(settingsOfArguments(*arguments));
        if (in.isSet(u"redis"_s) && !request.settings.contains(u"redis"_s))
            request.settings.insert(u"redis"_s, usualRedisPort);
        if (*avro != 0)
            request.settings.insert(u"avro"_s, QString::number(*avro + 1));
        return request;
    });
}

ExitCode start(const Invocation& in)
{
    if (const std::optional<Result<JobRequest>> rejoin = rejoinRequestFrom(in))
        return runJob(in, *rejoin);
    if (!in.arguments.isEmpty())
        return actOnNode(in, NodeAct::Start);
    if (in.isSet(u"on"_s))
        return createOnServers(in, withBackup(in, creationFrom(in)));
    for (const QCommandLineOption& option : placementOptions() + programOptions() + rebuildOptions() +
                                                QList{clusterNameOption(), sshConfigOption()}) {
        const QString name = option.names().first();
        const bool movesNodes = name.endsWith(u"address") && isOnServers(in);
        if (in.isSet(name) && name != u"zones" && name != u"base-port" && !movesNodes)
            return fail(ExitCode::Usage, u"usage"_s,
                        u"--%1 needs --on SERVERS."_s.arg(option.names().first()), in.json);
    }
    if (isOnServers(in))
        return runJob(in, creationFrom(in).and_then([](const JobRequest& request) -> Result<JobRequest> {
            if (request.settings.isEmpty())
                return JobRequest{.kind = JobKind::Start,
                                  .addresses = request.addresses,
                                  .peerAddresses = request.peerAddresses};
            return failure(
                ErrorCode::Conflict,
                u"This cluster has its settings. Change them with \"ringctl cluster configure\"."_s);
        }));
    if (in.isSet(u"dry-run"_s))
        return fail(ExitCode::Usage, u"usage"_s, u"--dry-run is for a cluster on servers."_s, in.json);
    return startLocally(in);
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
        {u"replicas"_s,
         u"N: nodes that hold each key (default 3; a single node begins with 1, which grows as nodes join)."_s,
         u"N"_s},
        {u"read-quorum"_s, u"R: replicas that must answer a read (default: a majority of N)."_s, u"R"_s},
        {u"write-quorum"_s, u"W: replicas that must store a write (default: a majority of N)."_s, u"W"_s},
        {u"strict"_s, u"Make the keys with this prefix strict; '' means all keys. May be repeated."_s,
         u"PREFIX"_s},
        {u"index"_s,
         u"Keep the keys with this prefix in order, for ranges; '' means all keys. May be repeated."_s,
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
    QList<QCommandLineOption> placement = placementOptions();
    placement.removeIf([](const QCommandLineOption& option) {
        return option.names().first() == u"zones" || option.names().first() == u"base-port";
    });
    return {
        {.name = u"cluster start"_s,
         .arguments = u"[NODE]"_s,
         .summary = u"Start a cluster on this machine or on servers, or start its nodes again."_s,
         .help =
             u"On this machine it runs in the foreground until Ctrl-C, which stops the nodes that it has "
             u"started; with --detach "
             u"they keep running. Node "
             "i serves HTTP on port P+i. If the folder already holds a cluster, that cluster starts with its "
             "data and settings. If some nodes cannot start, ringctl names them, the others keep running, "
             "and "
             "the exit code is 1.\nWith --on it checks the servers over ssh, uploads the program, makes the certificates, and starts supervised nodes. The servers need no root and no package. The folder is then ringmaster/servers/NAME in your data folder, and \"--dir NAME\" finds it. Without --on it starts the nodes on all servers that answer, brings their files and certificates up to date, and moves nodes whose servers have new addresses.\nWith NODE it starts only that node, and leaves it running."_s,
         .options = startOptions(folderOption()) + QList{setOption(), clusterNameOption()} + placement +
                    programOptions() + rebuildOptions() + QList{sshConfigOption()} + storeRemedyOptions() +
                    jobOptions(),
         .run = start,
         .optionalCount = 1,
         .asksNodes = false,
         .repeatable = {u"strict"_s, u"index"_s, u"set"_s, u"unset"_s, u"on"_s, u"address"_s,
                        u"peer-address"_s, u"bundle"_s}}};
}

} // namespace ringmaster::ctl
