// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/maintenance_job.h"

#include "nodecore/admin/servers/jobs/rolling_steps.h"

#include <QDeadlineTimer>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QStringList nodeNamesOn(const ClusterRecord& record, const QString& server)
{
    QStringList names;
    for (const NodeRecord& node : record.nodesOn(server))
        names.append(node.name);
    return names;
}

// One server's turn, from wherever an earlier run has left it.
class MaintenanceTurn {
public:
    MaintenanceTurn(ManagedCluster& cluster, const Step& step, QString server)
        : m_cluster(cluster)
        , m_step(step)
        , m_request(cluster.job.request)
        , m_server(std::move(server))
    {}

    Result<void> run();

private:
    Result<void> awaitWork();
    Result<QString> advance(const ToldFacts& told);
    Result<QString> reboot();
    Error failureOfCommand(const ToldFacts& told);
    Result<QList<ProcessStatus>> processes() const;
    Result<void> haltNodes();
    Result<void> startNodes() const;
    Result<void> awaitBackups() const;
    Result<void> save(const MaintenanceProgress& progress);
    ServerAgent agent() const { return m_cluster.agent(m_server); }

    ManagedCluster& m_cluster;
    const Step& m_step;
    JobRequest& m_request;
    QString m_server;
    bool m_hasAskedForReboot = false;
    bool m_isCommandLost = false; // it has failed, so the next run needs a new turn
};

// Work that has failed leaves no node down.
Result<void> MaintenanceTurn::run()
{
    const Result<void> worked = awaitWork();
    if (!worked && worked.error().code != ErrorCode::PreconditionFailed)
        return worked;
    const Result<void> ended =
        m_cluster.claim(m_server).and_then([this] { return startNodes(); }).and_then([&] {
            if (worked)
                return awaitBackups().and_then(
                    [this] { return save({.done = m_request.progress.done + QStringList{m_server}}); });
            return m_isCommandLost ? save({.done = m_request.progress.done}) : Result<void>();
        });
    if (worked)
        return ended;
    return allOf({worked.error().message,
                  ended ? u"The nodes of %1 serve again."_s.arg(m_server) : ended.error().message});
}

// Fails with PreconditionFailed if the server answers, and its command or its reboot has failed.
Result<void> MaintenanceTurn::awaitWork()
{
    const std::chrono::seconds longest = m_cluster.job.waits.serverReturn;
    QDeadlineTimer giveUp(longest);
    do {
        const Result<ToldFacts> told =
            agent().ask({u"look_at_turn"_s, QString::number(m_request.progress.turn),
                         m_request.reboots ? u"reboot"_s : QString()});
        if (told && told->has(u"failed"_s))
            return std::unexpected(failureOfCommand(*told));
        if (told && !told->has(u"next"_s))
            return {};
        if (!told)
            m_cluster.release(m_server); // its silence would delay the renewal of the other locks
        const bool isSilent = !told && told.error().code == ErrorCode::Unavailable;
        const Result<QString> awaited = told       ? advance(*told)
                                        : isSilent ? u"Waiting for %1 to return."_s.arg(m_server)
                                                   : told.error().message;
        if (!awaited) // a script fails with Conflict
            return failure(awaited.error().code == ErrorCode::Conflict ? ErrorCode::PreconditionFailed
                                                                       : awaited.error().code,
                           awaited.error().message);
        m_step.report(*awaited);
        if (told && !m_hasAskedForReboot && told->line(u"next"_s) != u"boot")
            giveUp.setRemainingTime(longest);
        if (giveUp.hasExpired())
            return failure(ErrorCode::Unavailable,
                           told ? u"%1 has not rebooted. Its nodes stay down."_s.arg(m_server)
                                : u"%1 has not returned. %2"_s.arg(m_server, told.error().message));
    } while (m_step.pause(std::chrono::seconds(1)));
    return jobInterrupted();
}

// Returns what the turn waits for now.
Result<QString> MaintenanceTurn::advance(const ToldFacts& told)
{
    const QString next = told.line(u"next"_s);
    if (next == u"running")
        return u"The command runs. %1"_s.arg(told.lines(u"output"_s).join(u'\n').section(u'\n', -1))
            .trimmed();
    if (next == u"boot" || m_hasAskedForReboot)
        return u"Waiting for %1 to reboot."_s.arg(m_server);
    if (told.has(u"backup"_s))
        return u"Waiting for the end of the backup on %1."_s.arg(m_server);
    return haltNodes().and_then([&]() -> Result<QString> {
        if (next == u"reboot")
            return reboot();
        return agent()
            .call({u"begin_command"_s, QString::number(m_request.progress.turn), m_request.command})
            .transform([] { return u"The nodes have stopped."_s; });
    });
}

Result<QString> MaintenanceTurn::reboot()
{
    m_cluster.release(m_server);
    m_hasAskedForReboot = true;
    const Result<ToldFacts> told = agent().ask({u"begin_reboot"_s}); // the reboot may cut the answer off
    if (!told && told.error().code == ErrorCode::Conflict)
        return std::unexpected(told.error());
    if (told && told->has(u"refused"_s))
        return failure(ErrorCode::PreconditionFailed,
                       u"%1 refuses to reboot: %2"_s.arg(m_server, told->line(u"refused"_s)));
    return u"Waiting for %1 to reboot."_s.arg(m_server);
}

Error MaintenanceTurn::failureOfCommand(const ToldFacts& told)
{
    m_isCommandLost = true;
    const QString code = told.line(u"failed"_s);
    QStringList lines{code.isEmpty() ? u"The command on %1 was cut off, as by a reboot."_s.arg(m_server)
                                     : u"The command on %1 has ended with code %2."_s.arg(m_server, code)};
    for (const QString& line : told.lines(u"output"_s))
        lines.append(u"  "_s + line);
    if (!lines.filter(u"sudo: "_s).isEmpty())
        lines.append(u"The command has no terminal, so sudo must not need a password."_s);
    lines.append(
        u"Its whole output is in %1/maintenance.log. If you continue the job, the command runs there "
        "again. A job with another command takes the place of this one."_s.arg(agent().folder));
    return {ErrorCode::PreconditionFailed, lines.join(u'\n')};
}

// Leaves out the nodes that somebody has stopped on purpose.
Result<QList<ProcessStatus>> MaintenanceTurn::processes() const
{
    const ServerFindings found = agent().look(m_cluster.record.revision);
    if (!found.status.answers)
        return failure(ErrorCode::Unavailable, found.status.problem);
    QList<ProcessStatus> nodes = statusOf(found, m_cluster.record).nodes;
    nodes.removeIf(staysDown);
    return nodes;
}

Result<void> MaintenanceTurn::haltNodes()
{
    const Result<QList<ProcessStatus>> nodes = processes();
    if (!nodes)
        return std::unexpected(nodes.error());
    Result<void> halted;
    const bool isNew = m_request.progress.server != m_server;
    if (isNew || std::ranges::any_of(*nodes, &ProcessStatus::isAlive))
        halted = awaitQuorumsWithout(m_step, m_cluster.memberUrls(), nodeNamesOn(m_cluster.record, m_server));
    // No earlier turn has had this revision.
    if (halted && isNew)
        halted =
            save({.done = m_request.progress.done, .server = m_server, .turn = m_cluster.record.revision});
    for (const ProcessStatus& process : *nodes) {
        halted = halted.and_then([&] {
            m_step.report(u"Stopping %1."_s.arg(process.node));
            return agent().call({u"halt_node"_s, process.node}, {.timeout = ServerAgent::nodeActTimeout});
        });
    }
    return halted;
}

Result<void> MaintenanceTurn::startNodes() const
{
    return processes().and_then([this](const QList<ProcessStatus>& nodes) {
        Result<void> started;
        for (const ProcessStatus& process : nodes)
            started = started.and_then([&] { return agent().act(process.node, NodeAct::Start); });
        for (const ProcessStatus& process : nodes) {
            const QString& name = process.node;
            started = started.and_then([&] {
                return awaitReturn(m_step, m_cluster.memberUrls(), name, m_cluster.record.node(name)->url(),
                                   m_cluster.checkOf(name));
            });
        }
        return started;
    });
}

// A backup that was due during the turn may have waited for these nodes. The next turn would delay it again.
Result<void> MaintenanceTurn::awaitBackups() const
{
    const auto backsUp = [this](const QString& server) {
        return m_cluster.agent(server).ask({u"look_at_timer"_s}).value_or(ToldFacts()).has(u"backup"_s);
    };
    QStringList servers = m_cluster.record.backup.value_or(BackupSchedule()).servers;
    servers.removeIf([this](const QString& server) { return m_cluster.record.nodesOn(server).isEmpty(); });
    const QDeadlineTimer goOn(m_cluster.job.waits.serverReturn);
    while (std::ranges::any_of(servers, backsUp) && !goOn.hasExpired()) {
        m_step.report(u"Waiting for the end of a backup."_s);
        if (!m_step.pause(std::chrono::seconds(1)))
            return jobInterrupted();
    }
    return {};
}

Result<void> MaintenanceTurn::save(const MaintenanceProgress& progress)
{
    m_request.progress = progress;
    m_cluster.record.unfinished = m_request;
    return m_cluster.save();
}

// In the order of their turns.
Result<QStringList> serversToMaintain(const ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    const ClusterRecord& record = cluster.record;
    const QList<NodeRecord> nodes = record.activeNodes();
    QStringList servers = request.servers.isEmpty() ? record.servers() : QStringList();
    for (const QString& name : request.servers) {
        const auto node =
            std::ranges::find_if(nodes, [&](const auto& each) { return record.isOn(each, name); });
        if (node != nodes.end())
            servers.append(node->server);
        else if (request.progress == MaintenanceProgress()) // otherwise it was replaced meanwhile
            return failure(ErrorCode::Absent, u"%1 has no server \"%2\". It has %3."_s.arg(
                                                  record.name, name, record.servers().join(u", "_s)));
    }
    servers.removeDuplicates();
    servers.removeIf([&request](const QString& server) { return request.progress.done.contains(server); });
    return servers;
}

// A server whose turn has begun may be on its way back.
Result<void> checkMaintenance(const ManagedCluster& cluster, const QStringList& servers)
{
    const JobRequest& request = cluster.job.request;
    QStringList problems;
    QStringList stopped;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        const ProcessStatus process = cluster.processOf(node);
        if (process.state == ProcessState::Paused)
            problems.append(u"%1 is paused. Resume it first."_s.arg(node.name));
        if (node.server == request.progress.server)
            continue;
        if (const QString why = cluster.whyUnchangeable(node); !why.isEmpty())
            problems.append(why + u" This job needs all servers."_s);
        else if (servers.contains(node.server)) // the node may be unable to start again
            problems.append(cluster.found.value(node.server).problemOfFiles(node.name));
        if (!process.isAlive())
            stopped.append(node.name);
    }
    QList<QStringList> absences;
    for (const QString& server : servers) {
        absences.append(nodeNamesOn(cluster.record, server));
        if (!request.reboots || server == request.progress.server || !cluster.holdsCluster(server))
            continue;
        if (const Result<void> may = cluster.agent(server).call({u"check_reboot"_s}); !may)
            problems.append(may.error().message);
    }
    return allOf(problems).and_then([&] { return cluster.connectToNodes(); }).and_then([&] {
        return checkAbsences(cluster.job, cluster.memberUrls(), absences, stopped);
    });
}

} // namespace

Result<void> planMaintenance(ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    constexpr qsizetype longestCommand = 10'000;
    if (request.command.trimmed().isEmpty() && !request.reboots)
        return failure(ErrorCode::Malformed, u"Ask for a reboot, for a command, or for both."_s);
    if (request.command.size() > longestCommand)
        return failure(ErrorCode::Malformed, u"A command has at most 10 000 characters."_s);
    const Result<QStringList> servers = serversToMaintain(cluster);
    if (const auto checked = servers.and_then(std::bind_front(checkMaintenance, std::cref(cluster)));
        !checked)
        return checked;
    const QString work = request.command.isEmpty() ? u"reboot"_s
                         : request.reboots         ? u"run the command, reboot"_s
                                                   : u"run the command"_s;
    for (const QString& server : *servers) {
        const QString nodes = nodeNamesOn(cluster.record, server).join(u", "_s);
        cluster.job.add({.subject = server,
                         .text = server == request.progress.server
                                     ? u"Finish its turn, and start %1"_s.arg(nodes)
                                     : u"Stop %1, %2, and start %1"_s.arg(nodes, work),
                         .work = [&cluster, server](const Step& step) {
                             return MaintenanceTurn(cluster, step, server).run();
                         }});
    }
    if (!request.command.isEmpty())
        cluster.job.addNote(u"The command: "_s + request.command);
    return {};
}

} // namespace ringmaster
