// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/local_processes.h"

#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/cluster/node_states.h"
#include "app/ringctl/health/verdict.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/client/snapshot_builder.h"

#include <QEventLoop>
#include <QFile>
#include <QJsonArray>
#include <QTimer>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds killTimeout{10};
constexpr std::chrono::seconds nodeActTimeout{60};
constexpr qint64 logTailBytes = 2'000'000;

// Empty if the node has no Redis port.
QString redisAddressOf(const NodeProcess& node)
{
    return servicesIn(node.spec().extraArguments).redisAddress;
}

// Returns false if the time has run out.
bool awaitProcess(const NodeProcess& node, std::chrono::seconds timeout, const std::function<bool()>& isThere)
{
    QEventLoop loop;
    QObject::connect(&node, &NodeProcess::stateChanged, &loop, [&] {
        if (isThere())
            loop.quit();
    });
    QTimer::singleShot(timeout, &loop, &QEventLoop::quit);
    if (!isThere())
        loop.exec();
    return isThere();
}

QString noSuchNode(const LocalCluster& cluster, const QString& name)
{
    QStringList names;
    for (const NodeProcess* node : cluster.nodes())
        names << node->spec().name;
    return u"The cluster in %1 has no node \"%2\". Its nodes are: %3."_s.arg(cluster.spec().folder, name,
                                                                             names.join(u", "_s));
}

ExitCode killLocalNode(const Invocation& in, LocalCluster& cluster, NodeProcess& node)
{
    const QString& name = node.spec().name;
    const QString& folder = cluster.spec().folder;
    const qint64 pid = node.pid();
    // Queued behind the first check of the ProcessWatch. That check would take the end of the main thread for
    // the end of the process, while other threads still hold the ports and the store's lock.
    QMetaObject::invokeMethod(&node, &NodeProcess::kill, Qt::QueuedConnection);
    if (!awaitProcess(node, killTimeout, [&node] { return node.pid() == 0; }))
        return fail(
            ExitCode::Failed, u"failed"_s,
            u"%1 (pid %2) still runs after %3 s. It belongs to another user, or waits for a disk."_s.arg(
                name, QString::number(pid), QString::number(killTimeout.count())),
            in.json);
    if (!in.json) {
        const QString start = in.isOnTerminal ? in.nextCommand(u"cluster start "_s + name)
                                              : u"ringctl cluster start --detach --dir \"%1\""_s.arg(folder);
        print(u"killed %1 (pid %2). Its data is kept.\nTo start it again: %3"_s.arg(
            name, QString::number(pid), start));
        return ExitCode::Ok;
    }
    QList<NodeProcess*> others = cluster.nodes();
    others.removeOne(&node);
    awaitNodeStates(others);
    QJsonObject result = clusterJson(cluster);
    result.insert(u"killed"_s, QJsonObject{{u"name"_s, name}, {u"pid"_s, pid}});
    printJson(result);
    return ExitCode::Ok;
}

bool carryOutLocally(NodeProcess& node, NodeAct act)
{
    node.act(act);
    if (act == NodeAct::Pause || act == NodeAct::Resume)
        return node.isSuspended() == (act == NodeAct::Pause);
    if (act == NodeAct::Stop)
        return awaitProcess(node, nodeActTimeout, [&node] { return node.pid() == 0; });
    const auto isUp = [&node] { return node.state() == ProcessState::Serving || node.isOutsideRing(); };
    return awaitProcess(node, nodeActTimeout, [&] { return isUp() || node.state() == ProcessState::Died; }) &&
           isUp();
}

} // namespace

QString stateName(const LocalCluster& cluster, const NodeProcess& node)
{
    if (cluster.isRemoved(node))
        return u"removed"_s;
    if (node.isOutsideRing() && !node.isSuspended() && node.state() != ProcessState::Stopping)
        return u"outside the ring"_s;
    return stateWordOf(node.status().state);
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
        if (const QString redis = redisAddressOf(*node); !redis.isEmpty() && node->pid() != 0)
            print(u"%1 serves Redis clients at redis://%2"_s.arg(node->spec().name, redis));
    }
}

void stopAndWait(LocalCluster& cluster)
{
    QEventLoop loop;
    QObject::connect(&cluster, &LocalCluster::stopped, &loop, &QEventLoop::quit);
    cluster.stopAll();
    loop.exec();
}

void stopAndWait(const QList<NodeProcess*>& nodes)
{
    QEventLoop loop;
    for (NodeProcess* node : nodes) {
        QObject::connect(node, &NodeProcess::stateChanged, &loop, &QEventLoop::quit, Qt::QueuedConnection);
        node->terminate();
    }
    while (std::ranges::any_of(nodes, &NodeProcess::pid))
        loop.exec();
}

qsizetype servingNodes(const LocalCluster& cluster)
{
    return std::count_if(cluster.nodes().begin(), cluster.nodes().end(),
                         [](const NodeProcess* node) { return node->state() == ProcessState::Serving; });
}

ExitCode stopLocalCluster(const Invocation& in)
{
    if (in.isSet(u"dry-run"_s))
        return fail(ExitCode::Usage, u"usage"_s, u"--dry-run is for a cluster on servers."_s, in.json);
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

ExitCode showLocalCluster(const Invocation& in)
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
    QList<QUrl> urls;
    for (const NodeProcess* node : (*cluster)->nodes())
        urls.append(urlOfAddress(node->spec().httpAddress));
    const ClusterHealth health =
        awaitHealth(urls, {.localProcesses = localProcessesIn((*cluster)->spec().folder)});
    if (in.json) {
        QJsonObject object = clusterJson(**cluster);
        object.insert(u"health"_s, toJson(health));
        printJson(object);
    } else {
        printCluster(**cluster);
        print(verdictText(health));
    }
    const auto& nodes = (*cluster)->nodes();
    const bool allServe = std::all_of(nodes.begin(), nodes.end(), [&cluster](const NodeProcess* node) {
        return node->state() == ProcessState::Serving || node->isOutsideRing() ||
               (*cluster)->isRemoved(*node);
    });
    return allServe && !health.keepsClientsOut() ? ExitCode::Ok : ExitCode::Failed;
}

ExitCode actOnLocalNode(const Invocation& in, NodeAct act)
{
    auto cluster = openExisting(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    const QString& name = in.arguments.first();
    NodeProcess* node = (*cluster)->node(name);
    if (node == nullptr)
        return fail(ExitCode::Absent, u"absent"_s, noSuchNode(**cluster, name), in.json);
    if (!node->adoptRunning() && act != NodeAct::Start && act != NodeAct::Stop)
        return fail(Error{ErrorCode::Conflict, u"%1 is not running in %2. Nothing was %3."_s.arg(
                                                   name, (*cluster)->spec().folder, participleOf(act))},
                    in.json);
    if (takesNodeDown(act) && node->status().isAwake()) {
        NodeClient own({urlOfAddress(node->spec().httpAddress)});
        warnIfQuorumEnds(own, name, localProcessesIn((*cluster)->spec().folder));
    }
    if (act == NodeAct::Kill)
        return killLocalNode(in, **cluster, *node);
    if (!carryOutLocally(*node, act))
        return fail(
            ExitCode::Failed, u"failed"_s,
            u"%1 was not %2. %3"_s.arg(name, participleOf(act), node->lastProblem() + node->whyNotServing())
                .trimmed(),
            in.json);
    if (in.json) {
        awaitNodeStates((*cluster)->nodes());
        printJson(clusterJson(**cluster));
    } else {
        print(u"%1 %2 in %3"_s.arg(participleOf(act), name, (*cluster)->spec().folder));
        if (in.isOnTerminal && act == NodeAct::Stop)
            print(u"To start it again: "_s + in.nextCommand(u"cluster start "_s + name));
        if (in.isOnTerminal && act == NodeAct::Pause)
            print(u"To let it go on: "_s + in.nextCommand(u"cluster resume "_s + name));
    }
    return ExitCode::Ok;
}

Result<QStringList> localLogOf(const Invocation& in, int lines)
{
    return openExisting(in).and_then(
        [&](const std::unique_ptr<LocalCluster>& cluster) -> Result<QStringList> {
            const NodeProcess* node = cluster->node(in.arguments.first());
            if (node == nullptr)
                return failure(ErrorCode::Absent, noSuchNode(*cluster, in.arguments.first()));
            QFile log(node->logFile());
            if (!log.open(QIODevice::ReadOnly) || !log.seek(std::max<qint64>(0, log.size() - logTailBytes)))
                return QStringList();
            const QStringList all = QString::fromUtf8(log.readAll()).split(u'\n', Qt::SkipEmptyParts);
            return all.last(std::min<qsizetype>(lines, all.size()));
        });
}

} // namespace ringmaster::ctl
