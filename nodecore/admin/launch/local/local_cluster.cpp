// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/local_cluster.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/launch/local/new_nodes.h"
#include "nodecore/admin/launch/local/node_log.h"
#include "nodecore/admin/launch/local/node_program.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/node_client.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/protocol/route.h"

#include <QDateTime>
#include <QDir>
#include <QSet>
#include <QTimer>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds startTimeout{60}; // a node may have a lot to recover
// Used when some node has failed and the others wait for it. They continue without it within 5 s, or never:
// see NodeHealth::awaited().
constexpr std::chrono::seconds timeoutAfterFailure{10};

QStringList withOwnArguments(QStringList arguments, const QStringList& own)
{
    // A node that replaces a member takes that member's tokens, and refuses a number of them.
    const qsizetype tokens = arguments.indexOf(u"--tokens");
    if (own.contains(u"--replace") && tokens >= 0 && tokens + 1 < arguments.size())
        arguments.remove(tokens, 2);
    return arguments + own;
}

// The nodes of the known clusters that do not run now may start later.
QList<RunningNode> possibleNodes()
{
    QList<RunningNode> nodes = runningNodes();
    for (const QString& folder : knownClusterFolders(nodes)) {
        const ClusterFile file = ClusterFile::read(folder).value_or(std::nullopt).value_or(ClusterFile());
        for (const ClusterFile::Node& node : file.nodes)
            nodes.append({.pid = 0,
                          .name = node.name,
                          .cluster = file.cluster,
                          .httpAddress = node.http,
                          .dataFolder = dataFolderIn(QDir(folder).filePath(node.name)),
                          .peerAddress = node.peer});
    }
    return nodes;
}

} // namespace

class LocalCluster::Impl {
public:
    Impl(LocalClusterSpec clusterSpec, ClusterFile clusterFile)
        : spec(std::move(clusterSpec))
        , file(std::move(clusterFile))
        , program(findNodeProgram(spec.program))
    {
        startTimer.setSingleShot(true);
    }

    void attach(LocalCluster* self);
    void startAll();
    void stopAll();
    Result<NodeProcess*> addNode(const QStringList& arguments);
    void rereadFile();
    void followOthers();
    int nextNumber() const;
    bool anyRunning() const;
    bool isRemoved(const NodeProcess& node) const;
    void learnMembers(const std::function<void()>& done);

    LocalClusterSpec spec;
    ClusterFile file;
    QString program;
    QList<NodeProcess*> nodes;

private:
    NodeProcess* addNextProcess(const QStringList& arguments = {});
    void nodeChanged(NodeProcess* node);
    void updateSpec(qsizetype index);
    void startNextNodes(bool all);
    void updateStart(bool isTimeOver);
    void finishStart();
    bool isReady(const NodeProcess& node) const;
    void keepInFile(const ClusterSnapshot& members);
    bool isDone(const NodeProcess& node) const;
    bool startForgotten();
    void reportStopped();

    LocalCluster* q = nullptr;
    std::unique_ptr<NodeClient> client;
    QTimer startTimer;
    bool starting = false;
    bool isFounding = false;                    // the first start of a new cluster
    qsizetype startedCount = 0;                 // nodes started so far, in this start
    qsizetype fewestWaiting = 0;                // nodes that were neither ready nor failed, in this start
    QMap<const NodeProcess*, QString> failures; // in this start
    QMap<const NodeProcess*, QStringList> ownArguments; // of addNode(), which the file does not keep
    bool stopping = false;
    QDateTime fileTime;    // of cluster.json, when followOthers() last read it
    QSet<QString> removed; // names, as the cluster last said
};

void LocalCluster::Impl::attach(LocalCluster* self)
{
    q = self;
    QObject::connect(&startTimer, &QTimer::timeout, q, [this] { updateStart(true); });
    while (nodes.size() < file.nodes.size())
        addNextProcess(spec.ownArguments.value(nodes.size()));
}

NodeProcess* LocalCluster::Impl::addNextProcess(const QStringList& arguments)
{
    NodeProcessSpec process = processSpecOf(file, nodes.size(), spec.folder);
    process.extraArguments = withOwnArguments(process.extraArguments, arguments);
    auto* made = new NodeProcess(process, program, q);
    ownArguments.insert(made, arguments);
    nodes.append(made);
    QObject::connect(made, &NodeProcess::stateChanged, q, [this, made] { nodeChanged(made); });
    return made;
}

void LocalCluster::Impl::startAll()
{
    stopping = false;
    if (starting)
        return;
    rereadFile();
    for (NodeProcess* node : std::as_const(nodes))
        node->adoptRunning();
    startedCount = 0;
    fewestWaiting = nodes.size();
    isFounding = !file.hasServed;
    startNextNodes(!isFounding);
    starting = true;
    failures.clear();
    startTimer.start(startTimeout);
    updateStart(false);
}

namespace {

// Explains in the node's own words, or with the last line of its log, why it does not serve.
QString whyNotServing(const NodeProcess& node)
{
    QString why = node.whyNotServing();
    if (why.isEmpty())
        why = u"the last line of its log is: "_s + lastLogLines(node.logFile(), 1).value(0);
    return u"%1 runs, but does not serve: %2 Its log is %3."_s.arg(node.spec().name, why, node.logFile());
}

} // namespace

// Starts all nodes at once. But the nodes of a new cluster start one after the other, each when the one
// before it is on the ring: nodes that choose their tokens at the same time do not see each other's, and get
// uneven shares.
void LocalCluster::Impl::startNextNodes(bool all)
{
    while (startedCount < nodes.size()) {
        const NodeProcess* before = startedCount > 0 ? nodes.at(startedCount - 1) : nullptr;
        if (!all && before != nullptr && before->state() != ProcessState::Serving &&
            before->state() != ProcessState::Died && !before->isOutsideRing())
            return;
        NodeProcess* next = nodes.at(startedCount++);
        if (isFounding && next->pid() == 0)
            next->markAsNew();
        if (!isDone(*next))
            next->start();
    }
}

bool LocalCluster::Impl::isRemoved(const NodeProcess& node) const
{
    return isDone(node) || (node.pid() == 0 && removed.contains(node.spec().name));
}

bool LocalCluster::Impl::isDone(const NodeProcess& node) const
{
    return node.pid() == 0 &&
           std::any_of(file.nodes.begin(), file.nodes.end(), [&node](const ClusterFile::Node& entry) {
               return entry.name == node.spec().name && entry.isDone;
           });
}

bool LocalCluster::Impl::isReady(const NodeProcess& node) const
{
    return node.state() == ProcessState::Serving || node.isOutsideRing() || isDone(node);
}

// The start ends when each node is ready or has failed.
void LocalCluster::Impl::updateStart(bool isTimeOver)
{
    const auto fail = [this](const NodeProcess* node, const QString& why) {
        if (!failures.contains(node)) {
            failures.insert(node, why);
            Q_EMIT q->nodeFailed(why);
        }
    };
    if (isTimeOver && startedCount < nodes.size()) { // a slow node must not keep the others from starting
        startTimer.start(startTimeout);
        return startNextNodes(true);
    }
    startNextNodes(!isFounding);
    if (!starting) // the nodes have died at once, and a nested call has ended the start
        return;
    QList<const NodeProcess*> waiting;
    for (const NodeProcess* node : std::as_const(nodes)) {
        if (isReady(*node))
            failures.remove(node); // it may have failed before and been started again
        else if (node->state() == ProcessState::Died)
            fail(node, node->lastProblem());
        else
            waiting << node;
    }
    if (!waiting.isEmpty() && !isTimeOver) {
        // New nodes join one at a time, so the timeout counts from the last progress.
        if (waiting.size() < fewestWaiting) {
            fewestWaiting = waiting.size();
            startTimer.start(startTimeout);
        }
        const bool allAnswer = std::all_of(waiting.begin(), waiting.end(), [](const NodeProcess* node) {
            return !node->whyNotServing().isEmpty();
        });
        if (!failures.isEmpty() && allAnswer && startTimer.remainingTimeAsDuration() > timeoutAfterFailure)
            startTimer.start(timeoutAfterFailure);
        return;
    }
    for (const NodeProcess* node : waiting)
        fail(node, whyNotServing(*node));
    starting = false;
    startTimer.stop();
    learnMembers([this] { finishStart(); });
}

// A node that could not start because it was removed has not failed. Emits the outcome last, because the
// program may end then.
void LocalCluster::Impl::finishStart()
{
    if (stopping || starting || startForgotten())
        return;
    failures.removeIf([this](const auto& failure) { return isRemoved(*failure.key()); });
    if (failures.isEmpty())
        Q_EMIT q->allServing();
    else
        Q_EMIT q->startFailed(QStringList(failures.values()).join(u"\n\n"_s));
}

// Starts nodes that were thought to be done, but have joined the ring again. Returns false if there are none.
bool LocalCluster::Impl::startForgotten()
{
    for (NodeProcess* node : std::as_const(nodes)) {
        if (node->state() != ProcessState::Stopped || isDone(*node))
            continue;
        starting = true;
        node->start();
    }
    if (starting)
        startTimer.start(startTimeout);
    return starting;
}

void LocalCluster::Impl::learnMembers(const std::function<void()>& done)
{
    if (!client)
        client = std::make_unique<NodeClient>(q->urls());
    client->setNodes(q->urls());
    client->json(route::members, q, [this, done](const ClientResult<QJsonObject>& answer) {
        const auto members = answer ? membersFrom(*answer) : Parsed<ClusterSnapshot>();
        if (answer && members)
            keepInFile(*members);
        done();
    });
}

// Keeps the cluster's N, R and W, and which nodes are done. If the file cannot be written, the next start
// tries again.
void LocalCluster::Impl::keepInFile(const ClusterSnapshot& members)
{
    rereadFile();
    ClusterFile next = file;
    if (members.replicas > 0)
        next.updateReplication({members.replicas, members.readQuorum, members.writeQuorum});
    for (ClusterFile::Node& node : next.nodes) {
        // A node that joined again is a new member of the same name.
        bool isListed = false;
        bool isMember = false;
        bool isAwaited = false;
        for (const MemberSnapshot& member : members.members) {
            if (member.name != node.name)
                continue;
            isListed = true;
            const bool isRetired = node.isDone && member.state == MemberState::Left;
            isMember |= member.state != MemberState::Removed && !isRetired;
            isAwaited |= member.mayGiveBack;
        }
        if (!isListed)
            continue;
        node.isDone = !isMember && !isAwaited;
        if (isMember)
            removed.remove(node.name);
        else
            removed.insert(node.name);
    }
    if (next == file || !next.write(spec.folder))
        return;
    file = next;
    spec.extraArguments = file.arguments;
}

// Lets the next start of a node that does not run use the addresses and settings in the file.
void LocalCluster::Impl::updateSpec(qsizetype index)
{
    NodeProcess* node = nodes.at(index);
    if (node->pid() != 0)
        return;
    NodeProcessSpec next = node->spec();
    const NodeProcessSpec present = processSpecOf(file, index, spec.folder);
    if (present.httpAddress != next.httpAddress || present.peerAddress != next.peerAddress)
        next = present;
    next.extraArguments = withOwnArguments(present.extraArguments, ownArguments.value(node));
    node->setSpec(std::move(next));
}

void LocalCluster::Impl::nodeChanged(NodeProcess* node)
{
    if (node->pid() == 0) { // a restart may follow at once
        rereadFile();
        updateSpec(nodes.indexOf(node));
    }
    if (node->state() == ProcessState::Serving && !file.hasServed) {
        rereadFile();
        ClusterFile next = file;
        next.hasServed = true;
        if (next.write(spec.folder))
            file = next;
    }
    // An adopted process was still stopping, or another program has stopped the node: start it again.
    if (starting && node->state() == ProcessState::Stopped && !isDone(*node))
        node->start();
    else if (starting)
        updateStart(false);
    if (stopping && !anyRunning())
        reportStopped();
}

void LocalCluster::Impl::stopAll()
{
    rereadFile();
    stopping = true;
    starting = false;
    startTimer.stop();
    for (NodeProcess* node : std::as_const(nodes)) {
        node->adoptRunning();
        node->terminate();
    }
    if (!anyRunning())
        reportStopped();
}

void LocalCluster::Impl::reportStopped()
{
    stopping = false;
    QMetaObject::invokeMethod(q, &LocalCluster::stopped, Qt::QueuedConnection);
}

bool LocalCluster::Impl::anyRunning() const
{
    return std::any_of(nodes.begin(), nodes.end(), [](const NodeProcess* node) { return node->pid() != 0; });
}

int LocalCluster::Impl::nextNumber() const
{
    int number = static_cast<int>(nodes.size()) + 1;
    while (q->node(u"n%1"_s.arg(number)) != nullptr)
        ++number;
    return number;
}

// Nodes are only ever appended to the file. Any other file is not this cluster's, and is ignored.
void LocalCluster::Impl::rereadFile()
{
    const std::optional<ClusterFile> stored = ClusterFile::read(spec.folder).value_or(std::nullopt);
    const auto isSameNode = [](const auto& a, const auto& b) { return a.name == b.name; };
    if (!stored || *stored == file || stored->nodes.size() < file.nodes.size() ||
        !std::equal(file.nodes.cbegin(), file.nodes.cend(), stored->nodes.cbegin(), isSameNode))
        return;
    file = *stored;
    spec.nodes = static_cast<int>(file.nodes.size());
    spec.extraArguments = file.arguments;
    for (qsizetype i = 0; i < nodes.size(); ++i)
        updateSpec(i);
    while (nodes.size() < file.nodes.size())
        Q_EMIT q->nodeAdded(addNextProcess());
}

void LocalCluster::Impl::followOthers()
{
    const QDateTime time = QFileInfo(ClusterFile::pathIn(spec.folder)).lastModified();
    if (std::exchange(fileTime, time) != time)
        rereadFile();
    // A process that is adopted while all nodes stop would never be asked to stop.
    if (stopping)
        return;
    for (NodeProcess* node : QList(nodes))
        node->followOthers();
}

Result<NodeProcess*> LocalCluster::Impl::addNode(const QStringList& arguments)
{
    if (const Result<void> fits = checkBesideRunningNodes(program, spec.folder); !fits)
        return std::unexpected(fits.error());
    rereadFile();
    auto added = additionalNode(file, nextNumber());
    if (!added)
        return std::unexpected(added.error());
    ClusterFile next = file;
    next.nodes.append(*added);
    const Result<ClusterFile> complete = file.nodes.first().redis.isEmpty() ? next : withRedisPorts(next);
    if (!complete)
        return std::unexpected(complete.error());
    if (auto written = q->replaceFile(*complete); !written)
        return std::unexpected(written.error());
    spec.nodes = static_cast<int>(file.nodes.size());
    NodeProcess* node = addNextProcess(arguments);
    Q_EMIT q->nodeAdded(node);
    node->start();
    return node;
}

LocalCluster::LocalCluster(std::unique_ptr<Impl> impl)
    : m_impl(std::move(impl))
{
    m_impl->attach(this);
}

LocalCluster::~LocalCluster() = default;

Result<std::unique_ptr<LocalCluster>> LocalCluster::open(LocalClusterSpec spec)
{
    spec.folder = QDir::cleanPath(QDir(spec.folder).absolutePath());
    auto existing = ClusterFile::read(spec.folder);
    if (!existing)
        return std::unexpected(existing.error());
    ClusterFile file;
    if (*existing) {
        file = **existing;
    } else {
        if (auto made = makeFolder(spec.folder); !made)
            return std::unexpected(made.error());
        if (!QDir(spec.folder).isEmpty())
            return failure(
                ErrorCode::Foreign,
                u"The folder %1 contains other files and no cluster. Nothing was changed. Choose an empty "
                "or a new folder."_s.arg(spec.folder));
        auto made = newClusterFile(spec);
        if (!made)
            return std::unexpected(made.error());
        file = *made;
        if (auto written = file.write(spec.folder); !written)
            return std::unexpected(written.error());
    }
    spec.cluster = file.cluster;
    spec.nodes = static_cast<int>(file.nodes.size());
    spec.basePort = file.basePort;
    spec.peerBasePort = file.peerBasePort;
    spec.avroBasePort = file.avroBasePort;
    spec.zones = file.zones;
    spec.extraArguments = file.arguments;
    return std::unique_ptr<LocalCluster>(
        new LocalCluster(std::make_unique<Impl>(std::move(spec), std::move(file))));
}

const LocalClusterSpec& LocalCluster::spec() const
{
    return m_impl->spec;
}

QString LocalCluster::program() const
{
    return m_impl->program;
}

const QList<NodeProcess*>& LocalCluster::nodes() const
{
    return m_impl->nodes;
}

void LocalCluster::act(const QString& name, NodeAct act)
{
    if (NodeProcess* process = node(name))
        process->act(act);
}

QList<ProcessStatus> LocalCluster::status() const
{
    QList<ProcessStatus> processes;
    for (const NodeProcess* process : nodes())
        processes.append(process->status());
    return processes;
}

NodeProcess* LocalCluster::node(const QString& name) const
{
    for (NodeProcess* node : m_impl->nodes) {
        if (node->spec().name == name)
            return node;
    }
    return nullptr;
}

QList<QUrl> LocalCluster::urls() const
{
    QList<QUrl> urls;
    for (const NodeProcess* node : m_impl->nodes)
        urls.append(urlOfAddress(node->spec().httpAddress));
    return urls;
}

bool LocalCluster::isRemoved(const NodeProcess& node) const
{
    return m_impl->isRemoved(node);
}

void LocalCluster::learnMembers(std::function<void()> done)
{
    m_impl->learnMembers(done);
}

void LocalCluster::startAll()
{
    m_impl->startAll();
}

void LocalCluster::stopAll()
{
    m_impl->stopAll();
}

Result<NodeProcess*> LocalCluster::addNode(const QStringList& arguments)
{
    return m_impl->addNode(arguments);
}

void LocalCluster::followOthers()
{
    m_impl->followOthers();
}

void LocalCluster::rereadFile()
{
    m_impl->rereadFile();
}

QString LocalCluster::nextName() const
{
    return u"n%1"_s.arg(m_impl->nextNumber());
}

bool LocalCluster::anyRunning() const
{
    return m_impl->anyRunning();
}

const ClusterFile& LocalCluster::file() const
{
    return m_impl->file;
}

Result<void> LocalCluster::replaceFile(const ClusterFile& next)
{
    return next.write(spec().folder).transform([&] { m_impl->file = next; });
}

QList<ProcessStatus> localProcessesIn(const QString& folder)
{
    const ClusterFile file = ClusterFile::read(folder).value_or(std::nullopt).value_or(ClusterFile());
    QList<ProcessStatus> processes;
    for (qsizetype index = 0; index < file.nodes.size(); ++index) {
        if (file.nodes.at(index).isDone)
            continue;
        NodeProcess node(processSpecOf(file, index, folder), {});
        node.adoptRunning();
        processes.append(node.status());
    }
    return processes;
}

Result<void> LocalCluster::moveToFreePorts()
{
    QStringList blocked;
    for (const NodeProcess* each : nodes()) {
        if (each->obstacle() == NodeObstacle::PortInUse)
            blocked.append(each->spec().name);
    }
    const Result<void> moved = withFreePorts(file(), blocked, spec().folder, possibleNodes())
                                   .and_then([this](const ClusterFile& next) { return replaceFile(next); });
    if (!moved)
        return moved;
    for (const QString& name : std::as_const(blocked))
        startWithPresentSpec(*node(name));
    return {};
}

Result<QString> LocalCluster::setDataAside(NodeProcess& node)
{
    const bool canBeFilled = std::any_of(nodes().begin(), nodes().end(), [&node](const NodeProcess* other) {
        return other != &node && other->state() == ProcessState::Serving;
    });
    if (!canBeFilled)
        return failure(ErrorCode::Unavailable,
                       u"No other node serves, so none could fill %1 again. Nothing was "
                       "changed. Start the other nodes first."_s.arg(node.spec().name));
    const Result<QString> folder = setStoreAside(dataFolderIn(node.spec().folder));
    if (folder)
        startWithPresentSpec(node);
    return folder;
}

void LocalCluster::readmit(NodeProcess& node)
{
    startWithPresentSpec(node, {u"--rejoin"_s, u"--standby"_s});
}

// The spec may be out of date: the node that founded the cluster, for example, was given nobody to join.
void LocalCluster::startWithPresentSpec(NodeProcess& node, const QStringList& onceArguments)
{
    if (node.pid() != 0)
        return;
    NodeProcessSpec present = processSpecOf(file(), nodes().indexOf(&node), spec().folder);
    // The node's own arguments may have --standby or --replace.
    present.extraArguments = withServices(node.spec().extraArguments, servicesIn(present.extraArguments));
    node.setSpec(std::move(present));
    node.start(onceArguments);
}

} // namespace ringmaster
