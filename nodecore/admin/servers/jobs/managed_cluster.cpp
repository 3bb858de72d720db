// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/managed_cluster.h"

#include "nodecore/admin/servers/borrowed_login.h"
#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/node_routes.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/io/httpclient/keyring.h"

#include <QCryptographicHash>
#include <QDir>

#include <atomic>
#include <condition_variable>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// A server drops a lock that was not renewed for 45 s: see scripts/look.sh.
constexpr std::chrono::seconds lockRenewalInterval{10};
constexpr int mostCrashesWhileAwaited = 3;

// The folder's own lock keeps two jobs of one owner apart, so a job may take over the lock of an earlier one.
QString lockOwnerOf(const QString& folder)
{
    const QByteArray place = QSysInfo::machineUniqueId() + QSysInfo::machineHostName().toUtf8() +
                             QDir(folder).absolutePath().toUtf8();
    return QString::fromLatin1(QCryptographicHash::hash(place, QCryptographicHash::Sha256).toHex().left(16)) +
           u' ' + QSysInfo::machineHostName().simplified();
}

Result<void> onEachServer(const QStringList& servers, const std::function<Result<void>(const QString&)>& work)
{
    std::vector<QString> problems(servers.size());
    inParallel(servers.size(), [&](qsizetype index) {
        if (const Result<void> done = work(servers.at(index)); !done)
            problems[index] = done.error().message;
    });
    return allOf(QStringList(problems.begin(), problems.end()));
}

QString programToFind(const JobRequest& request)
{
    return request.installed.isEmpty() ? u"ringnode"_s : request.installed;
}

} // namespace

ManagedCluster::ManagedCluster(QString clusterFolder, ServerShell& shell, Job& itsJob)
    : folder(std::move(clusterFolder))
    , job(itsJob)
    , m_shell(shell)
    , m_lockOwner(lockOwnerOf(folder))
{}

ManagedCluster::~ManagedCluster()
{
    m_stopRenewing.request_stop();
    if (m_renewer)
        m_renewer->wait();
    const QList<ServerAgent> held = m_held.values();
    inParallel(held.size(), [&held](qsizetype index) {
        ServerAgent server = held.at(index);
        server.stop = {}; // also after an interruption
        std::ignore = server.call({u"drop_lock"_s}, {.timeout = std::chrono::seconds(3)});
    });
}

Result<void> ManagedCluster::open()
{
    const Result<ClusterRecord> stored = ClusterRecord::read(folder);
    if (!stored)
        return std::unexpected(stored.error());
    record = *stored;
    // A newer copy may name further servers.
    for (qsizetype seen = -1; std::exchange(seen, found.size()) != found.size();) {
        examineKnown(record.servers());
        for (const ServerFindings& server : std::as_const(found)) {
            if (const Result<void> taken = takeNewerCopy(record, server); !taken)
                return taken;
        }
    }
    authority().learnRevocations();
    for (const ServerFindings& server : std::as_const(found))
        mendLogin(m_shell, folder, record, server, job.stop);
    return {};
}

void ManagedCluster::examineKnown(QStringList servers)
{
    servers.removeIf([this](const QString& server) { return found.contains(server); });
    std::vector<ServerFindings> told(servers.size());
    inParallel(servers.size(), [&](qsizetype index) {
        told[index] = agent(servers.at(index)).examine(programToFind(job.request));
    });
    for (const ServerFindings& server : told)
        found.insert(server.status.server, server);
}

void ManagedCluster::examineAgain()
{
    found.removeIf(
        [](const std::pair<const QString&, ServerFindings&>& each) { return each.second.status.answers; });
    examineKnown(record.servers());
}

void ManagedCluster::examine(const QStringList& servers, const QString& serverFolder)
{
    std::vector<ServerFindings> told(servers.size());
    inParallel(servers.size(), [&](qsizetype index) {
        const ServerAgent server{.shell = &m_shell,
                                 .server = servers.at(index),
                                 .sshName = servers.at(index),
                                 .folder = serverFolder,
                                 .clusterId = record.id,
                                 .stop = job.stop};
        told[index] = server.examine(programToFind(job.request));
    });
    for (const ServerFindings& server : told)
        found.insert(server.status.server, server);
}

Result<void> ManagedCluster::connectToNodes() const
{
    const QList<NodeRecord> nodes = record.activeNodes();
    inParallel(nodes.size(), [&](qsizetype index) {
        // A node without a route fails its requests, and the step that needs the node says so.
        if (found.value(nodes.at(index).server).status.answers)
            std::ignore = openRoute(m_shell, record, nodes.at(index), job.stop);
    });
    return Credentials::load(loginFilesIn(folder)).transform([this](const SharedCredentials& credentials) {
        keyring::assign(record.urls(), credentials);
    });
}

Result<void> ManagedCluster::checkAnyPresent() const
{
    const bool isHeld =
        std::ranges::any_of(record.servers(), [this](const QString& server) { return holdsCluster(server); });
    return isHeld ? Result<void>() : checkAllPresent({});
}

Result<void> ManagedCluster::checkLocks() const
{
    for (const ServerFindings& server : found) {
        if (server.clusterId == record.id && !server.lockHolder.isEmpty() && server.lockHolder != m_lockOwner)
            return failure(ErrorCode::Conflict,
                           u"Another job runs on this cluster, from %1. Nothing was changed. Wait for it; if "
                           "that machine is lost, its lock ends within a minute."_s.arg(
                               server.lockHolder.section(u' ', 1)));
    }
    return {};
}

Result<void> ManagedCluster::checkAllPresent(const QString& remedy) const
{
    QStringList problems;
    for (const NodeRecord& node : record.activeNodes()) {
        const ProcessStatus process = processOf(node);
        const bool isMissing =
            process.state == ProcessState::Missing && node.phase == NodeRecord::Phase::Member;
        if (isMissing || process.state == ProcessState::Unknown)
            problems.append(QString(process.problem + u' ' + remedy).trimmed());
        else
            problems.append(process.isSeen() ? whyUnchangeable(node)
                                             : found.value(node.server).problemOfDisk());
    }
    return allOf(problems);
}

Result<void> ManagedCluster::lock()
{
    m_renewer.reset(QThread::create([this] { renewLocks(m_stopRenewing.get_token()); }));
    m_renewer->start();
    QStringList servers = record.servers();
    servers.removeIf([this](const QString& server) {
        // Such a server gets no record, like one that is away. Its nodes can still be stopped and retired.
        const QString problem = holdsCluster(server) ? found.value(server).problemOfDisk() : QString();
        if (!problem.isEmpty())
            job.addNote(problem + u" Its copy of the record and its revocations stay as they are."_s);
        return !holdsCluster(server) || !problem.isEmpty();
    });
    return onEachServer(servers, [this](const QString& server) {
        return agent(server).call({u"take_lock"_s}).transform([&] {
            const std::lock_guard guard(m_mutex);
            m_held.insert(server, agent(server));
        });
    });
}

void ManagedCluster::renewLocks(const std::stop_token& stop) const
{
    std::condition_variable_any never;
    std::unique_lock guard(m_mutex);
    while (!never.wait_for(guard, stop, lockRenewalInterval, [&stop] { return stop.stop_requested(); })) {
        const QList<ServerAgent> held = m_held.values();
        guard.unlock();
        inParallel(held.size(), [&](qsizetype index) {
            ServerAgent server = held.at(index);
            server.stop = stop;
            // If another job has taken the lock, this job's next change there fails.
            std::ignore = server.call({u"renew_lock"_s}, {.timeout = lockRenewalInterval});
        });
        guard.lock();
    }
}

Result<void> ManagedCluster::claim(const QString& server) const
{
    return agent(server).call({u"claim"_s}).transform([&] {
        const std::lock_guard guard(m_mutex);
        m_held.insert(server, agent(server));
    });
}

void ManagedCluster::release(const QString& server) const
{
    const std::lock_guard guard(m_mutex);
    m_held.remove(server);
}

QStringList ManagedCluster::heldServers() const
{
    const std::lock_guard guard(m_mutex);
    return m_held.keys();
}

Result<void> ManagedCluster::save()
{
    ++record.revision;
    std::atomic<bool> isShared = false;
    const auto putOn = [&](const QString& server) {
        QList<NodeRecord> nodes = record.nodesOn(server);
        // A member that its server has lost gets nothing: somebody else may own that server now.
        nodes.removeIf([&](const NodeRecord& node) {
            return node.phase == NodeRecord::Phase::Member && processOf(node).state == ProcessState::Missing;
        });
        return agent(server).put(record, nodes).transform([&] { isShared = true; });
    };
    const Result<void> saved =
        record.write(folder).and_then([this] { return authority().store(); }).and_then([&] {
            return onEachServer(heldServers(), putOn);
        });
    if (isShared)
        record.sharedRevision = record.revision;
    return saved;
}

ServerAgent ManagedCluster::agent(const QString& server) const
{
    ServerAgent agent = ServerAgent::of(m_shell, record, server, job.stop);
    agent.members = ServerAgent::membersOn(record, server);
    agent.lockOwner = m_lockOwner;
    return agent;
}

ProcessStatus ManagedCluster::processOf(const NodeRecord& node) const
{
    return found.value(node.server).processOf(node.name, record.id);
}

bool ManagedCluster::holdsCluster(const QString& server) const
{
    // A wiped server may have got a replacement under another name. The folder is then that one's.
    QString holder = server;
    const NodeRecord own = record.nodesOn(server).value(0);
    for (const NodeRecord& node : record.activeNodes()) {
        if (node.address == own.address && node.folder == own.folder)
            holder = node.server;
    }
    return holder == server && found.value(server).clusterId == record.id;
}

QString ManagedCluster::whyUnchangeable(const NodeRecord& node) const
{
    const ProcessStatus process = processOf(node);
    if (!process.isSeen())
        return process.problem;
    const ServerFindings server = found.value(node.server);
    const bool isUsable = server.clusterId == record.id && server.nodes.value(node.name).hasKey;
    const QString ofFiles = isUsable ? QString() : server.problemOfFiles(node.name);
    return ofFiles.isEmpty() ? server.problemOfDisk() : ofFiles;
}

bool ManagedCluster::holdsNode(const ServerFindings& server, const NodeRecord& node) const
{
    if (server.clusterId != record.id || !server.nodes.contains(node.name))
        return false;
    const QByteArray key = keyDigestOf(server.nodes.value(node.name).process.certificate);
    return std::ranges::none_of(record.formerPlaces, [&](const NodeRecord& former) {
        return former.name == node.name && !key.isEmpty() && keyDigestOf(former.certificate) == key;
    });
}

QString ManagedCluster::hostNameOf(const QString& server) const
{
    return m_shell.hostNameOf(record.sshNameOf(server), job.stop);
}

bool ManagedCluster::hasOutdatedCopy() const
{
    return std::ranges::any_of(record.servers(), [this](const QString& server) {
        return holdsCluster(server) && found.value(server).record != record.copy();
    });
}

QList<QUrl> ManagedCluster::memberUrls() const
{
    QList<QUrl> urls;
    for (const NodeRecord& node : record.activeNodes()) {
        // Those that are known to run come first.
        if (node.phase == NodeRecord::Phase::Member)
            urls.insert(processOf(node).state == ProcessState::Running ? 0 : urls.size(), node.url());
    }
    return urls;
}

ProcessCheck ManagedCluster::checkOf(const QString& node) const
{
    struct Seen {
        qint64 pid = 0;
        int crashes = 0;
    };
    return [this, node, seen = std::make_shared<Seen>()]() -> Result<void> {
        const NodeRecord& known = *record.node(node);
        const ProcessStatus process = agent(known.server).look(record.revision).processOf(node, record.id);
        if (process.state == ProcessState::Unknown)
            return failure(ErrorCode::Unavailable, process.problem);
        if (process.state == ProcessState::Stopped || process.state == ProcessState::Killed)
            return failure(ErrorCode::Unavailable, u"Somebody has ended %1 during the job."_s.arg(node));
        if (!process.isAlive())
            return failure(ErrorCode::PreconditionFailed, u"On %1, %2"_s.arg(known.server, process.problem));
        if (std::exchange(seen->pid, process.pid) != process.pid && ++seen->crashes > mostCrashesWhileAwaited)
            return failure(ErrorCode::PreconditionFailed,
                           u"%1 on %2 keeps crashing."_s.arg(node, known.server));
        // A server may forbid tunnels, and the node may be reached directly now that it listens.
        std::ignore = openRoute(m_shell, record, known, job.stop);
        return {};
    };
}

} // namespace ringmaster
