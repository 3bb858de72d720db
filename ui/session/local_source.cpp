// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/local_source.h"

#include "nodecore/admin/health/health_check.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/fresh_start.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/servers/local_settings.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/io/os/process_table.h"
#include "ui/session/crash_restarts.h"
#include "ui/session/free_ports.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds followOthersEvery{400};
constexpr std::chrono::milliseconds followOthersWhileAllServe{2000};

} // namespace

LocalSource::LocalSource(LocalClusterSpec spec, QObject* parent)
    : ClusterSource(parent)
    , m_spec(std::move(spec))
    , m_client({})
    , m_port(m_client)
{}

LocalSource::~LocalSource() = default;

// In a split, client() has only the nodes of one side, so the check asks all nodes.
void LocalSource::checkHealth(const QList<Finding>& earlier, QObject* context,
                              std::function<void(ClusterHealth)> done)
{
    QList<QUrl> urls;
    for (const ProcessStatus& process : processes())
        urls.append(QUrl(QStringLiteral("http://") + process.httpAddress));
    m_allNodes.setNodes(urls);
    ringmaster::checkHealth(m_allNodes, {.localProcesses = localProcessesIn(place())}, earlier, context,
                            std::move(done));
}

NodeSettings LocalSource::settings() const
{
    return settingsOf(ClusterFile::read(m_spec.folder).value_or(std::nullopt).value_or(ClusterFile()));
}

QString LocalSource::redisAddressOf(const QString& node) const
{
    const NodeProcess* process = nodeNamed(node);
    return process != nullptr ? servicesIn(argumentsOfProcess(process->pid())).redisAddress : QString();
}

void LocalSource::start()
{
    if (!m_cluster && !open())
        return;
    setPhase(Phase::Starting);
    m_cluster->startAll();
}

bool LocalSource::open()
{
    const bool fresh = !QFileInfo::exists(QDir(m_spec.folder).filePath(QStringLiteral("cluster.json")));
    if (fresh && m_spec.basePort > 0 && !portsAreFree({m_spec.basePort, m_spec.peerBasePort}, m_spec.nodes)) {
        m_spec.basePort = 0;
        m_spec.peerBasePort = 0;
    }
    Result<std::unique_ptr<LocalCluster>> opened = LocalCluster::open(m_spec);
    if (!opened) {
        setPhase(Phase::Failed, opened.error().message);
        return false;
    }
    m_cluster = std::move(*opened);
    m_spec = m_cluster->spec();
    m_isNew = !ClusterFile::read(m_spec.folder).value_or(std::nullopt).value_or(ClusterFile()).hasServed;
    for (NodeProcess* node : m_cluster->nodes())
        watch(node);
    connect(m_cluster.get(), &LocalCluster::nodeAdded, this, &LocalSource::watch);
    connect(m_cluster.get(), &LocalCluster::allServing, this, [this] { setPhase(Phase::Running); });
    connect(m_cluster.get(), &LocalCluster::startFailed, this, [this](const QString& message) {
        const QList<NodeProcess*>& nodes = m_cluster->nodes();
        const bool anyServes = std::any_of(nodes.begin(), nodes.end(), [](const NodeProcess* node) {
            return node->state() == ProcessState::Serving;
        });
        // If some nodes serve, show the cluster. The rows and the status line explain the problems of the
        // others.
        setPhase(anyServes ? Phase::Running : Phase::Failed, message);
    });
    connect(m_cluster.get(), &LocalCluster::stopped, this, [this] {
        if (m_phase == Phase::Stopping)
            setPhase(Phase::Stopped);
    });
    connect(&m_followOthers, &QTimer::timeout, this, [this] {
        m_cluster->followOthers();
        const bool allServe = std::ranges::all_of(m_cluster->nodes(), [](const NodeProcess* node) {
            return node->state() == ProcessState::Serving && !node->isSuspended();
        });
        m_followOthers.setInterval(allServe ? followOthersWhileAllServe : followOthersEvery);
    });
    m_followOthers.start(followOthersEvery);
    follow();
    return true;
}

void LocalSource::watch(NodeProcess* node)
{
    connect(node, &NodeProcess::stateChanged, this, [this, node] {
        if (m_followOthers.intervalAsDuration() > followOthersEvery)
            m_followOthers.start(followOthersEvery);
        takeProcess(*node);
    });
    connect(new CrashRestarts(*node, [this, node] { return mayRestart(*node); }), &CrashRestarts::said, this,
            &LocalSource::crashTold);
    if (m_survey)
        m_survey->addSeeds(m_cluster->urls());
    Q_EMIT changed();
}

// False also while a job works on the cluster.
bool LocalSource::mayRestart(const NodeProcess& node) const
{
    return m_phase != Phase::Stopping && m_phase != Phase::Stopped && !m_cluster->isRemoved(node) &&
           lockClusterFolder(m_spec.folder).has_value();
}

// This program knows it before the other nodes notice.
void LocalSource::takeProcess(const NodeProcess& node)
{
    const QString name = node.spec().name;
    if (m_survey) {
        if (node.status().isAwake())
            m_survey->refresh(name);
        else
            m_survey->forget(name);
        m_snapshot = withProcesses(m_survey->snapshot(), processes());
    }
    // Another program has started the node.
    if (node.state() == ProcessState::Serving && (m_phase == Phase::Failed || m_phase == Phase::Stopped))
        return setPhase(Phase::Running);
    Q_EMIT changed();
}

void LocalSource::follow()
{
    m_survey = std::make_unique<LiveSurvey>(m_cluster->urls());
    m_client.setNodes(m_cluster->urls());
    connect(m_survey.get(), &LiveSurvey::changed, this, [this](const ClusterSnapshot& snapshot) {
        noteNewSnapshot();
        m_snapshot = withProcesses(snapshot, processes());
        m_client.setNodes(m_survey->nodeUrls());
        Q_EMIT changed();
    });
    connect(m_survey.get(), &LiveSurvey::eventReceived, this, &ClusterSource::eventReceived);
    m_survey->start();
}

QUrl LocalSource::addressOf(const QString& member) const
{
    return m_survey ? m_survey->urlOf(member) : QUrl();
}

void LocalSource::moveToFreePorts()
{
    if (!m_cluster)
        return;
    const Result<void> moved = m_cluster->moveToFreePorts();
    if (!moved && m_phase == Phase::Failed)
        return setPhase(Phase::Failed, moved.error().message);
    if (!moved)
        return Q_EMIT refused(moved.error().message);
    follow(); // forgets the old addresses, at which other programs answer
    if (m_phase == Phase::Failed)
        start();
}

void LocalSource::setDataAside(const QString& name)
{
    NodeProcess* node = nodeNamed(name);
    if (!node)
        return;
    if (const Result<QString> folder = m_cluster->setDataAside(*node); !folder)
        Q_EMIT refused(folder.error().message);
}

void LocalSource::readmitNode(const QString& name)
{
    if (NodeProcess* node = nodeNamed(name))
        m_cluster->readmit(*node);
}

QString LocalSource::nextNodeName() const
{
    return m_cluster ? m_cluster->nextName() : QString();
}

void LocalSource::startNewNode(const QStringList& arguments)
{
    if (!m_cluster)
        return;
    const Result<NodeProcess*> added = m_cluster->addNode(arguments);
    if (!added)
        Q_EMIT refused(added.error().message);
}

void LocalSource::stopAll()
{
    if (!m_cluster || !m_cluster->anyRunning())
        return setPhase(Phase::Stopped);
    setPhase(Phase::Stopping);
    m_cluster->stopAll();
}

Result<void> LocalSource::reset()
{
    if (!m_cluster)
        return failure(ErrorCode::Conflict, tr("The cluster is not open."));
    auto lock = lockClusterFolder(m_spec.folder);
    if (!lock)
        return std::unexpected(lock.error());
    if (Result<void> checked = checkNodeFolders(m_spec.folder); !checked)
        return checked;
    m_followOthers.stop();
    m_followOthers.disconnect(this);
    m_survey.reset();
    m_snapshot = {};
    m_cluster.reset(); // with the restarts that it still means to make
    auto opened = LocalCluster::open(m_spec);
    if (!opened) {
        setPhase(Phase::Failed, opened.error().message);
        return {};
    }
    LocalCluster* ending = opened->release();
    ending->setParent(this);
    const auto startAnew = [this, ending, held = std::shared_ptr(std::move(*lock))] {
        ending->deleteLater();
        const Result<QStringList> leftovers = prepareFreshStart(m_spec.folder);
        if (!leftovers)
            return setPhase(Phase::Failed, tr("Nothing was reset, and the nodes are stopped. \"Try again\" "
                                              "starts them with their data.\n\n%1")
                                               .arg(leftovers.error().message));
        if (!leftovers->isEmpty())
            Q_EMIT refused(tr("The cluster is reset, but old data could not be deleted: %1.")
                               .arg(leftovers->join(u", ")));
        start();
    };
    connect(ending, &LocalCluster::stopped, this, startAnew, Qt::SingleShotConnection);
    ending->stopAll();
    for (NodeProcess* node : ending->nodes())
        node->kill();
    setPhase(Phase::Starting);
    return {};
}

void LocalSource::setPhase(Phase phase, const QString& problem)
{
    m_phase = phase;
    m_problem = problem;
    Q_EMIT changed();
}

NodeProcess* LocalSource::nodeNamed(const QString& name) const
{
    return m_cluster ? m_cluster->node(name) : nullptr;
}

} // namespace ringmaster
