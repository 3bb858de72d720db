// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/health/health_check.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/node_addresses.h"
#include "nodecore/admin/servers/server_findings.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/io/httpclient/node_pool.h"
#include "nodecore/io/tls/certificate.h"
#include "nodecore/protocol/health/diagnosis.h"
#include "nodecore/protocol/health/health_json.h"
#include "nodecore/protocol/route.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

ManagedNode::State managedStateOf(const ProcessStatus& process)
{
    using enum ManagedNode::State;
    switch (process.state) {
    case ProcessState::Unknown:
        break;
    case ProcessState::Missing:
        return Missing;
    case ProcessState::Running:
    case ProcessState::Starting:
    case ProcessState::Serving:
    case ProcessState::Stopping:
        return Running;
    case ProcessState::Paused:
        return Paused;
    case ProcessState::Stopped:
    case ProcessState::Killed:
        return Stopped;
    case ProcessState::Died:
        return process.needsRejoin ? Damaged : Ended;
    }
    return Unknown;
}

ManagedNode managedNodeOf(const ProcessStatus& process)
{
    return {.name = process.node,
            .state = managedStateOf(process),
            .problem = process.problem,
            .uptimeSeconds = process.uptimeSeconds};
}

ManagedNode managedNodeOf(const NodeRecord& node, const ServerStatus& server, const ClusterRecord& record)
{
    const auto process = std::ranges::find(server.nodes, node.name, &ProcessStatus::node);
    ManagedNode managed =
        managedNodeOf(process == server.nodes.end() ? ProcessStatus{.node = node.name} : *process);
    managed.server = node.server;
    managed.hasNewHostKey = server.hasNewHostKey;
    managed.isMember = node.phase == NodeRecord::Phase::Member;
    if (managed.state == ManagedNode::State::Unknown || managed.state == ManagedNode::State::Missing)
        return managed;
    managed.isServerFull = server.freeBytes < fullDiskFreeBytes;
    managed.hasLostAddress = hasLostAddress(node, server);
    managed.certificateExpires = certificatesIn(process->certificate.toUtf8()).value(0).expires;
    managed.needsNewKey = stateOfCertificate(process->certificate, record, QDateTime::currentDateTimeUtc()) ==
                          CertificateState::Foreign;
    const bool isOutdated =
        server.revision < record.revision || managed.needsNewKey || listensElsewhere(node, *process);
    managed.isServerBehind = isOutdated && !record.unfinished && !server.isLocked;
    managed.rebootRemedy = process->rebootRemedy;
    // A job that runs may be writing the files. Other findings would only repeat the flaws.
    if (const QList<FileFlaw> flaws = flawsOf(server, node.name); !flaws.isEmpty() && !server.isLocked) {
        managed.flaws = textOfFlaws(node.server, server.flaws);
        managed.needsOnlyRestart = std::ranges::all_of(flaws, needsRestart);
        managed.needsNewKey = std::ranges::any_of(flaws, needsNewKey);
        managed.isServerBehind = false;
        managed.rebootRemedy.clear();
    }
    return managed;
}

// Turns what a manager knows of servers and processes into the facts that diagnose() takes.
// Returns nothing for an empty view.
std::optional<ManagerFacts> managerFactsOf(const ManagerView& view)
{
    ManagerFacts facts;
    if (!view.record) {
        for (const ProcessStatus& process : view.localProcesses)
            facts.nodes.append(managedNodeOf(process));
        return facts.nodes.isEmpty() ? std::nullopt : std::optional(facts);
    }
    const ClusterRecord& record = *view.record;
    for (const NodeRecord& node : record.activeNodes()) {
        const auto server = std::ranges::find(view.servers, node.server, &ServerStatus::server);
        facts.nodes.append(
            managedNodeOf(node, server == view.servers.end() ? ServerStatus() : *server, record));
    }
    facts.leftovers = view.leftovers;
    facts.isOnServers = true;
    facts.holdsAuthority = view.holdsAuthority;
    facts.isAuthoritySaved = view.isAuthoritySaved;
    facts.loginExpires = view.loginExpires;
    facts.isJobRunning = std::ranges::any_of(view.servers, &ServerStatus::isLocked);
    facts.maintainedServer = record.unfinished ? record.unfinished->progress.server : QString();
    facts.unfinishedJob = record.unfinished ? titleOf(*record.unfinished) : QString();
    facts.isIncomplete = record.unfinished && record.unfinished->kind == JobKind::Create;
    return facts;
}

constexpr std::chrono::seconds healthAnswerTimeout{4};

// One call of checkHealth(). It deletes itself at its end.
class HealthCheck : public QObject {
public:
    HealthCheck(NodeClient& client, HealthSnapshot snapshot, QObject* context,
                std::function<void(ClusterHealth)> done);

    void askForReports(const QMap<QString, QUrl>& nodes);
    void askForList();

private:
    void ask(const QUrl& node, const QByteArray& target, const std::function<void(const NodeResult&)>& take);
    void answered();
    void finish();
    void finish(const ClusterHealth& health);

    NodeClient& m_client;
    HealthSnapshot m_snapshot;
    QPointer<QObject> m_context;
    std::function<void(ClusterHealth)> m_done; // empty after the end
    int m_awaited = 0;
    QTimer m_deadline;
};

HealthCheck::HealthCheck(NodeClient& client, HealthSnapshot snapshot, QObject* context,
                         std::function<void(ClusterHealth)> done)
    : QObject(&client)
    , m_client(client)
    , m_snapshot(std::move(snapshot))
    , m_context(context)
    , m_done(std::move(done))
{
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, [this] { finish(); });
}

// The connections outlive the check, because a window checks every few seconds.
void HealthCheck::ask(const QUrl& node, const QByteArray& target,
                      const std::function<void(const NodeResult&)>& take)
{
    auto* pool = m_client.findChild<NodePool*>(u"health"_s, Qt::FindDirectChildrenOnly);
    if (pool == nullptr) {
        pool = new NodePool(&m_client);
        pool->setObjectName(u"health"_s);
    }
    ++m_awaited;
    pool->send(node, {.method = "GET", .target = target, .headers = {}, .body = {}}, 2 * healthAnswerTimeout,
               [self = QPointer(this), take](const NodeResult& result) {
                   if (!self || !self->m_done)
                       return;
                   take(result);
                   self->answered();
               });
}

void HealthCheck::askForReports(const QMap<QString, QUrl>& nodes)
{
    const QDateTime asked = QDateTime::currentDateTimeUtc();
    m_deadline.start(nodes.isEmpty() ? std::chrono::seconds(0) : healthAnswerTimeout);
    for (const auto& [key, value] : nodes.asKeyValueRange()) {
        const QString name = key;
        const QUrl url = value;
        m_snapshot.unheard.insert(name, u"%1 does not answer in time."_s.arg(url.authority()));
        ask(url, route::report.data(), [this, name, url, asked](const NodeResult& result) {
            m_snapshot.take(name,
                            result ? health_json::answerOf(url, result->status, result->body)
                                   : health_json::silenceOf(url, result.error().detail),
                            asked);
        });
    }
    // The nodes know since when a finding holds, also if this manager has only just looked.
    if (m_snapshot.earlier.isEmpty() && !nodes.isEmpty()) {
        m_client.json(route::findings + u"?cached=true"_s, this,
                      [this](const ClientResult<QJsonObject>& list) {
                          m_snapshot.earlier =
                              healthFrom(list.value_or(QJsonObject())).value_or(ClusterHealth()).findings;
                          answered();
                      });
        ++m_awaited;
    }
}

void HealthCheck::askForList()
{
    m_client.json(route::findings, this, [this](const ClientResult<QJsonObject>& list) {
        if (const std::optional<ClusterHealth> health = healthFrom(list.value_or(QJsonObject()))) {
            finish(*health);
        } else {
            m_snapshot.unheard.insert({},
                                      list ? u"The answer is no list of findings."_s : list.error().message);
            finish();
        }
    });
}

void HealthCheck::answered()
{
    if (--m_awaited > 0) {
        // A server that is off refuses nothing, so its node would take the whole time.
        const auto isMissed = [this](const QString& node) {
            return std::ranges::all_of(m_snapshot.reports, [&node](const NodeReport& report) {
                return report.silentMs.contains(node);
            });
        };
        if (!m_snapshot.reports.isEmpty() && std::ranges::all_of(m_snapshot.unheard.keys(), isMissed))
            m_deadline.start(std::min(m_deadline.remainingTimeAsDuration(), waitForUnreachable));
        return;
    }
    finish();
}

void HealthCheck::finish()
{
    m_snapshot.now = QDateTime::currentDateTimeUtc();
    finish(diagnose(m_snapshot));
}

void HealthCheck::finish(const ClusterHealth& health)
{
    deleteLater();
    if (const auto done = std::exchange(m_done, {}); done && m_context)
        done(health);
}

} // namespace

void checkHealth(NodeClient& client, const ManagerView& view, const QList<Finding>& earlier, QObject* context,
                 std::function<void(ClusterHealth)> done)
{
    const HealthSnapshot snapshot{.cluster = view.record ? view.record->name : QString(),
                                  .manager = managerFactsOf(view),
                                  .earlier = earlier};
    auto* check = new HealthCheck(client, snapshot, context, std::move(done));
    if (!snapshot.manager) {
        check->askForList();
        return;
    }
    // A manager reaches both sides of a split, and asks each node itself.
    QMap<QString, QUrl> nodes;
    if (view.record) {
        for (const NodeRecord& node : view.record->activeNodes())
            nodes.insert(node.name, node.url());
    } else {
        for (const QUrl& url : client.nodes())
            nodes.insert(url.authority(), url);
    }
    check->askForReports(nodes);
}

void setDismissal(NodeClient& client, const QString& code, Dismissal wanted, QObject* context,
                  ClientCallback<QJsonObject> done)
{
    const QByteArray path = route::filled(route::dismissedFinding, QUrl::toPercentEncoding(code));
    client.send(wanted == Dismissal::Dismiss ? "PUT" : "DELETE", QString::fromLatin1(path), {}, context,
                std::move(done));
}

} // namespace ringmaster
