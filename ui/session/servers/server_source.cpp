// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/servers/server_source.h"

#include "nodecore/admin/health/health_check.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/io/tls/certificate.h"
#include "ui/session/access/cluster_access.h"

#include <QFileInfo>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int serverLogLines = 400;
constexpr qint64 firstAnswerMs = 8000; // then the window shows the servers, although no node answers

bool isAwake(const ProcessStatus* process)
{
    return process != nullptr && process->isAwake();
}

} // namespace

ServerSource::ServerSource(QString folder, const ClusterRecord& record, std::shared_ptr<ServerShell> shell,
                           QObject* parent)
    : ClusterSource(parent)
    , m_folder(std::move(folder))
    , m_shell(std::move(shell))
    , m_facts{.record = record, .servers = {}, .holdsAuthority = holdsAuthority(m_folder)}
    , m_access(std::make_unique<ClusterAccess>(record.urls().value(0)))
    , m_survey(record.urls())
    , m_client(record.urls())
    , m_port(m_client)
{
    m_access->setNodes(record.urls());
    connect(m_access.get(), &ClusterAccess::changed, this, &ServerSource::followAccess);
    connect(&m_survey, &LiveSurvey::addressesChanged, m_access.get(), &ClusterAccess::setNodes);
    connect(&m_survey, &LiveSurvey::eventReceived, this, &ClusterSource::eventReceived);
    connect(&m_survey, &LiveSurvey::changed, this, [this] {
        noteNewSnapshot();
        m_client.setNodes(m_survey.nodeUrls());
        publish();
    });
    connect(&m_second, &QTimer::timeout, this, [this] {
        followLoginFiles();
        if (m_phase == Phase::Starting)
            publish();
    });
}

ServerSource::~ServerSource() = default;

void ServerSource::start()
{
    if (m_supervisor)
        return m_supervisor->refresh();
    m_supervisor = std::make_unique<Supervisor>(m_folder, m_facts.record, m_shell);
    connect(m_supervisor.get(), &Supervisor::changed, this, &ServerSource::takeServers);
    connect(m_supervisor.get(), &Supervisor::actFailed, this, &ClusterSource::refused);
    m_facts.servers = m_supervisor->servers();
    publish();
    followLoginFiles();
    m_second.start(std::chrono::seconds(1));
}

// Jobs renew the certificates and the list of revoked keys, also jobs of other programs.
void ServerSource::followLoginFiles()
{
    const CredentialFiles files = loginFilesIn(m_folder);
    const QList<QDateTime> times{QFileInfo(files.authority).lastModified(),
                                 QFileInfo(files.certificate).lastModified()};
    const bool isFirst = m_loginTimes.isEmpty();
    if (std::exchange(m_loginTimes, times) == times)
        return;
    m_facts.holdsAuthority = holdsAuthority(m_folder);
    if (isFirst || m_access->usesOwnFiles())
        m_access->startWith(files);
}

void ServerSource::followAccess()
{
    const bool wasSignedIn = std::exchange(m_isSignedIn, m_access->state() == ClusterAccess::State::SignedIn);
    if (m_isSignedIn && !wasSignedIn)
        m_survey.start();
    else if (m_access->state() == ClusterAccess::State::Asking)
        m_survey.stop(tr("You are not signed in."));
    Q_EMIT changed();
}

// The window knows of a process that has ended before the other nodes notice.
void ServerSource::takeServers()
{
    const ServerFacts before = m_facts;
    m_facts.record = m_supervisor->record();
    m_facts.servers = m_supervisor->servers();
    if (const QList<QUrl> urls = m_facts.record.urls(); urls != before.record.urls()) {
        m_access->setNodes(urls);
        m_survey.addSeeds(urls);
    }
    const bool hasFirstAnswer =
        !m_sinceAnswer.isValid() && std::ranges::any_of(m_facts.servers, &ServerStatus::answers);
    if (hasFirstAnswer)
        m_sinceAnswer.start();
    // A request that was sent before the tunnels stood may wait long for an address that nothing routes.
    if (!m_isSignedIn && m_access->usesOwnFiles() && m_facts.isAnyAlive() && !before.isAnyAlive())
        m_access->startWith(loginFilesIn(m_folder));
    for (const NodeRecord& node : m_facts.record.activeNodes()) {
        const ProcessStatus* process = m_facts.process(node.name);
        if (!m_isSignedIn || process == nullptr || isAwake(process) == isAwake(before.process(node.name)))
            continue;
        if (isAwake(process))
            m_survey.refresh(node.name);
        else
            m_survey.forget(node.name);
    }
    publish();
}

void ServerSource::publish()
{
    m_snapshot = withProcesses(m_survey.snapshot(), processes());
    if (m_snapshot.cluster.isEmpty())
        m_snapshot.cluster = m_facts.record.name;
    const bool isHopeless = m_facts.areAllSeen() && !m_facts.isAnyAlive();
    const bool isOverdue = m_sinceAnswer.isValid() && m_sinceAnswer.hasExpired(firstAnswerMs);
    if (m_snapshot.connected || isHopeless || isOverdue)
        m_phase = Phase::Running;
    Q_EMIT changed();
}

QString ServerSource::redisAddressOf(const QString& node) const
{
    const NodeRecord* record = m_facts.record.node(node);
    return record != nullptr ? record->redisAddress() : QString();
}

QString ServerSource::problem() const
{
    return m_isSignedIn ? m_snapshot.problem : m_access->problem();
}

void ServerSource::checkHealth(const QList<Finding>& earlier, QObject* context,
                               std::function<void(ClusterHealth)> done)
{
    const QList<CertificateInfo> login =
        certificatesInFile(loginFilesIn(m_folder).certificate).value_or(QList<CertificateInfo>());
    const ManagerView view{.record = m_facts.record,
                           .servers = m_facts.servers,
                           .leftovers =
                               m_supervisor ? m_supervisor->leftovers() : QMap<QString, QStringList>(),
                           .holdsAuthority = m_facts.holdsAuthority,
                           .isAuthoritySaved = isAuthoritySaved(m_folder),
                           .loginExpires = login.value(0).expires};
    ringmaster::checkHealth(m_client, view, earlier, context, std::move(done));
}

void ServerSource::readLog(const QString& name, QObject* context,
                           const std::function<void(Result<QStringList>)>& done)
{
    if (m_supervisor)
        m_supervisor->readLog(name, serverLogLines, context, done);
}

void ServerSource::refreshServers()
{
    if (m_supervisor)
        m_supervisor->refresh();
}

} // namespace ringmaster
