// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/supervisor.h"

#include "nodecore/admin/servers/borrowed_login.h"
#include "nodecore/admin/servers/leftovers.h"
#include "nodecore/admin/servers/node_routes.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/admin/servers/server_agent.h"

#include <QDeadlineTimer>
#include <QPointer>
#include <QThreadPool>
#include <QTimer>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds lookInterval{3};
constexpr std::chrono::seconds formerServerInterval{30}; // it may be gone for good

// The way to a node is chosen anew for each of its processes, and after its server was away.
struct ChosenRoute {
    NodeRoute route = NodeRoute::Tunnel;
    qint64 pid = -1;
};
using ChosenRoutes = QMap<QString, ChosenRoute>; // by node

ChosenRoutes keepRoutesOpen(ServerShell& shell, const ClusterRecord& record, const ServerFindings& found,
                            const ChosenRoutes& before, const std::stop_token& stop)
{
    ChosenRoutes routes;
    for (const NodeRecord& node : record.nodesOn(found.status.server)) {
        const ProcessStatus process = found.processOf(node.name, record.id);
        const ChosenRoute was = before.value(node.name);
        // A process that has just started may not listen yet.
        const bool isSettled = was.pid == process.pid && (process.pid == 0 || process.uptimeSeconds > 10);
        if (!found.status.answers) {
            if (isReachedDirectly(node))
                shell.closeTunnel(node.url());
        } else if (!isSettled) {
            if (const Result<NodeRoute> route = openRoute(shell, record, node, stop))
                routes.insert(node.name, {.route = *route, .pid = process.pid});
        } else if (was.route == NodeRoute::Direct ||
                   shell.openTunnel(record.sshNameOf(node.server), node.url(), stop)) {
            routes.insert(node.name, was);
        }
    }
    return routes;
}

ProcessState stateDuring(NodeAct act, const ProcessStatus& process)
{
    if (!process.isSeen() || process.state == ProcessState::Paused)
        return process.state;
    if (act == NodeAct::Start || act == NodeAct::Restart)
        return ProcessState::Starting;
    const bool isEnding = process.isAlive() && (act == NodeAct::Stop || act == NodeAct::Kill);
    return isEnding ? ProcessState::Stopping : process.state;
}

} // namespace

QList<ProcessStatus> processesOn(const ClusterRecord& record, const QList<ServerStatus>& servers,
                                 const QHash<QString, NodeAct>& pending)
{
    QList<ProcessStatus> processes;
    for (const NodeRecord& node : record.activeNodes()) {
        const auto server = std::ranges::find(servers, node.server, &ServerStatus::server);
        if (server == servers.end())
            continue;
        const auto found = std::ranges::find(server->nodes, node.name, &ProcessStatus::node);
        ProcessStatus process = found != server->nodes.end() ? *found : ProcessStatus{.node = node.name};
        if (process.state == ProcessState::Unknown && server->problem.isEmpty())
            continue;
        if (process.state == ProcessState::Missing && node.phase == NodeRecord::Phase::New)
            continue; // its job has not installed it yet
        if (pending.contains(node.name))
            process.state = stateDuring(pending.value(node.name), process);
        if (server->hasNewHostKey)
            process.problem = server->problem;
        else if (process.state == ProcessState::Unknown)
            process.problem = u"Its server %1 does not answer.\n%2"_s.arg(node.server, server->problem);
        else if (process.state != ProcessState::Missing && process.state != ProcessState::Died)
            process.problem.clear();
        process.httpAddress = node.url().authority();
        processes.append(process);
    }
    return processes;
}

class Supervisor::Impl {
public:
    struct Server {
        std::optional<ServerFindings> found;
        ChosenRoutes routes;
        bool isLooking = false;
        int acts = 0; // that have ended; a look that began before one of them is outdated
    };

    ~Impl()
    {
        stop.request_stop();
        pool.waitForDone();
    }
    Impl() = default;
    Q_DISABLE_COPY_MOVE(Impl)

    // Runs `work` on another thread, then `done` with its result on the supervisor's.
    template <class Work, class Done>
    void inBackground(Work work, Done done)
    {
        pool.start([this, work, done] {
            QMetaObject::invokeMethod(
                q, [done, result = work()] { done(result); }, Qt::QueuedConnection);
        });
    }

    Result<ServerAgent> agentOf(const QString& node) const
    {
        const NodeRecord* known = std::as_const(record).node(node);
        if (known == nullptr)
            return failure(ErrorCode::Absent, u"The cluster has no node %1 on its servers."_s.arg(node));
        return ServerAgent::of(*shell, record, known->server, stop.get_token());
    }

    void look(const QString& server);
    void take(const ServerFindings& found);

    Supervisor* q = nullptr;
    QString folder;
    ClusterRecord record;
    std::shared_ptr<ServerShell> shell;
    QMap<QString, Server> servers;
    QHash<QString, NodeAct> pending; // by node
    QTimer timer;
    QDeadlineTimer nextFormerLook;
    std::stop_source stop;
    QThreadPool pool;
};

void Supervisor::Impl::look(const QString& server)
{
    Server& state = servers[server];
    if (std::exchange(state.isLooking, true))
        return;
    ServerAgent agent = ServerAgent::of(*shell, record, server, stop.get_token());
    agent.isPoll = true;
    const auto work = [agent, folder = folder, record = record, routes = state.routes] {
        const ServerFindings found = agent.look(record.revision);
        mendLogin(*agent.shell, folder, record, found, agent.stop);
        return std::pair(found, keepRoutesOpen(*agent.shell, record, found, routes, agent.stop));
    };
    inBackground(work,
                 [this, server, acts = state.acts](const std::pair<ServerFindings, ChosenRoutes>& result) {
                     Server& now = servers[server];
                     now.isLooking = false;
                     now.routes = result.second;
                     if (now.acts == acts)
                         take(result.first);
                 });
}

void Supervisor::Impl::take(const ServerFindings& found)
{
    servers[found.status.server].found = found;
    record = keepNewerCopy(folder, record, found);
    Q_EMIT q->changed();
}

Supervisor::Supervisor(QString folder, ClusterRecord record, std::shared_ptr<ServerShell> shell,
                       QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>())
{
    m_impl->q = this;
    m_impl->folder = std::move(folder);
    m_impl->record = std::move(record);
    m_impl->shell = std::move(shell);
    m_impl->pool.setMaxThreadCount(3 * ClusterRecord::maxNodes); // the threads only wait
    m_impl->timer.setTimerType(Qt::VeryCoarseTimer);
    connect(&m_impl->timer, &QTimer::timeout, this, &Supervisor::refresh);
    m_impl->timer.start(lookInterval);
    refresh();
}

Supervisor::~Supervisor() = default;

const ClusterRecord& Supervisor::record() const
{
    return m_impl->record;
}

QList<ServerStatus> Supervisor::servers() const
{
    QList<ServerStatus> all;
    for (const QString& server : record().servers())
        all.append(
            statusOf(m_impl->servers.value(server).found.value_or(silentServer(server, {})), record()));
    return all;
}

QMap<QString, QStringList> Supervisor::leftovers() const
{
    QMap<QString, ServerFindings> found;
    for (const QString& server : serversWithLeftovers(record()))
        found.insert(server, m_impl->servers.value(server).found.value_or(ServerFindings()));
    return runningLeftovers(record(), found);
}

ProcessStatus Supervisor::processOf(const QString& node) const
{
    const NodeRecord* known = record().node(node);
    const std::optional<ServerFindings> found =
        known != nullptr ? m_impl->servers.value(known->server).found : std::nullopt;
    return found ? found->processOf(node, record().id) : ProcessStatus{.node = node};
}

void Supervisor::refresh()
{
    const Result<ClusterRecord> stored = ClusterRecord::read(m_impl->folder);
    const bool isNews = stored && stored->id == record().id && *stored != record();
    if (isNews)
        m_impl->record = *stored;
    for (const QString& server : record().servers())
        m_impl->look(server);
    if (m_impl->nextFormerLook.hasExpired()) {
        m_impl->nextFormerLook.setRemainingTime(formerServerInterval);
        for (const QString& server : serversWithLeftovers(record()))
            m_impl->look(server);
    }
    if (isNews)
        Q_EMIT changed();
}

void Supervisor::act(const QString& node, NodeAct act)
{
    if (act == NodeAct::Restart && !processOf(node).isAlive())
        act = NodeAct::Start;
    using Outcome = std::pair<Result<void>, std::optional<ServerFindings>>;
    const auto work = [agent = m_impl->agentOf(node), node, act, revision = record().revision]() -> Outcome {
        const Result<void> acted = agent.and_then([&](const ServerAgent& on) { return on.act(node, act); });
        return {acted, acted ? std::optional(agent->look(revision)) : std::nullopt};
    };
    m_impl->pending.insert(node, act);
    m_impl->inBackground(work, [this, node, act](const Outcome& outcome) {
        if (outcome.second) {
            ++m_impl->servers[outcome.second->status.server].acts;
            m_impl->take(*outcome.second);
        }
        if (m_impl->pending.value(node) == act)
            m_impl->pending.remove(node);
        Q_EMIT changed();
        if (!outcome.first)
            Q_EMIT actFailed(outcome.first.error().message);
    });
    Q_EMIT changed();
}

QList<ProcessStatus> Supervisor::status() const
{
    return processesOn(record(), servers(), m_impl->pending);
}

void Supervisor::readLog(const QString& node, int lines, QObject* context,
                         std::function<void(Result<QStringList>)> done)
{
    const auto work = [agent = m_impl->agentOf(node), node, lines] {
        return agent.and_then([&](ServerAgent on) {
            on.isPoll = true; // the window reads again and again
            return on.readLog(node, lines);
        });
    };
    m_impl->inBackground(work, [context = QPointer(context), done](const Result<QStringList>& log) {
        if (context)
            done(log);
    });
}

} // namespace ringmaster
