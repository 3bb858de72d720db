// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/cluster_finder.h"

#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/client/access/access_calls.h"
#include "nodecore/client/node_client.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/route.h"
#include "ui/flows/clusters/cluster_memory.h"

#include <QPromise>
#include <QThreadPool>

#include <algorithm>

namespace ringmaster {
namespace {

using State = KnownCluster::State;

constexpr std::chrono::seconds findEvery{3};

QFuture<QList<LocalClusterFacts>> lookAside()
{
    auto promise = std::make_shared<QPromise<QList<LocalClusterFacts>>>();
    promise->start();
    QThreadPool::globalInstance()->start([promise] {
        promise->addResult(findLocalClusters());
        promise->finish();
    });
    return promise->future();
}

KnownCluster known(const LocalClusterFacts& facts)
{
    KnownCluster cluster;
    cluster.place = facts.folder;
    cluster.name = facts.name;
    cluster.isLocal = facts.servers.isEmpty();
    cluster.servers = facts.servers;
    cluster.unfinished = facts.unfinished;
    cluster.urls = facts.urls;
    cluster.problem = facts.problem;
    cluster.state = !facts.problem.isEmpty() ? State::Unusable
                    : !cluster.isLocal       ? State::Asking
                    : facts.running > 0      ? State::Starting
                                             : State::Stopped;
    return cluster;
}

KnownCluster known(const AttachedCluster& attached)
{
    KnownCluster cluster;
    cluster.place = attached.url.toString();
    cluster.name = attached.name.isEmpty() ? attached.url.host() : attached.name;
    cluster.urls = QList<QUrl>{attached.url} + attached.others;
    cluster.launch = cluster_memory::launchOf(cluster.place);
    return cluster;
}

// A cluster that is known under several addresses is shown once.
bool isAmong(const QList<KnownCluster>& clusters, const AttachedCluster& attached)
{
    return std::any_of(clusters.begin(), clusters.end(), [&](const KnownCluster& cluster) {
        return cluster.name == attached.name && cluster.urls.contains(attached.url);
    });
}

bool isAskable(const KnownCluster& cluster)
{
    return cluster.state != State::Stopped && cluster.state != State::Unusable;
}

} // namespace

ClusterFinder::ClusterFinder(QObject* parent)
    : QObject(parent)
{
    m_timer.setInterval(findEvery);
    connect(&m_timer, &QTimer::timeout, this, &ClusterFinder::refresh);
    connect(&m_local, &QFutureWatcherBase::finished, this, &ClusterFinder::takeLocal);
}

ClusterFinder::~ClusterFinder() = default;

void ClusterFinder::start()
{
    m_timer.start();
    refresh();
}

void ClusterFinder::pause()
{
    m_timer.stop();
}

void ClusterFinder::refresh()
{
    if (!m_local.isRunning())
        m_local.setFuture(lookAside());
}

const KnownCluster* ClusterFinder::clusterAt(const QString& place) const
{
    const auto at = std::find_if(m_clusters.begin(), m_clusters.end(),
                                 [&](const KnownCluster& cluster) { return cluster.place == place; });
    return at == m_clusters.end() ? nullptr : &*at;
}

void ClusterFinder::takeLocal()
{
    QList<KnownCluster> clusters;
    for (const LocalClusterFacts& facts : m_local.result())
        clusters.append(known(facts));
    for (const AttachedCluster& attached : cluster_memory::attachedClusters()) {
        if (!isAmong(clusters, attached))
            clusters.append(known(attached));
    }
    for (KnownCluster& cluster : clusters) {
        cluster.mark = cluster_memory::markOf(cluster.place, cluster.isLocal ? QList<QUrl>() : cluster.urls)
                           .value_or(ClusterMark());
        if (cluster.mark.name.isEmpty())
            cluster.mark.name = cluster.name;
        // Until the nodes answer again, their last answer stands.
        const KnownCluster* before = clusterAt(cluster.place);
        if (before == nullptr)
            continue;
        cluster.snapshot = before->snapshot;
        cluster.availability = before->availability;
        if (isAskable(cluster) && isAskable(*before)) {
            cluster.state = before->state;
            cluster.problem = before->problem;
        }
    }
    m_hasLooked = true;
    update(clusters);
    for (const KnownCluster& cluster : std::as_const(clusters)) {
        if (isAskable(cluster))
            ask(cluster);
    }
}

void ClusterFinder::update(const QList<KnownCluster>& clusters)
{
    const bool isNews = clusters != m_clusters || clusters.isEmpty();
    m_clusters = clusters;
    if (isNews)
        Q_EMIT changed();
}

void ClusterFinder::ask(const KnownCluster& cluster)
{
    std::unique_ptr<NodeClient>& client = m_asked[cluster.place];
    if (client)
        return;
    client = std::make_unique<NodeClient>(cluster.urls);
    if (cluster.isOnServers()) {
        // Without ssh, which may ask for passwords.
        const Result<SharedCredentials> credentials = Credentials::load(loginFilesIn(cluster.place), {});
        if (!credentials)
            return takeAnswer(cluster.place, {}, credentials.error().message);
        client->setCredentials(*credentials);
        askForMembers(cluster.place);
    } else if (usesTls(cluster.urls.value(0))) {
        signIn(cluster.place);
    } else {
        askForMembers(cluster.place);
    }
}

// The key store is read only after a login has changed, because it may ask the user each time.
void ClusterFinder::signIn(const QString& place)
{
    const auto proceed = [this, place] {
        const SharedCredentials credentials = m_access.value(place).credentials;
        if (!credentials)
            return takeRefusal(place);
        m_asked.at(place)->setCredentials(credentials);
        askForMembers(place);
    };
    const Login login = login_store::find(place);
    if (m_access.contains(place) && m_access.value(place).login == login)
        return proceed();
    login_store::loadCredentials(login, this, [=, this](const Result<SharedCredentials>& credentials) {
        m_access.insert(place, {login, credentials.value_or(nullptr)});
        proceed();
    });
}

void ClusterFinder::takeRefusal(QString place)
{
    m_asked.erase(place);
    m_access[place].credentials = nullptr;
    QList<KnownCluster> clusters = m_clusters;
    for (KnownCluster& cluster : clusters) {
        if (cluster.place == place)
            cluster.state = cluster.isOnServers() ? State::Unreachable : State::Closed;
    }
    update(clusters);
}

void ClusterFinder::askForMembers(const QString& place)
{
    m_asked.at(place)->json(route::members, this, [this, place](const ClientResult<QJsonObject>& answer) {
        if (!answer && needsSignIn(answer.error()))
            return takeRefusal(place);
        const Parsed<ClusterSnapshot> members =
            answer ? membersFrom(*answer) : std::unexpected(answer.error().message);
        if (members)
            askForRing(place, *members);
        else
            takeAnswer(place, {}, members.error());
    });
}

void ClusterFinder::askForRing(const QString& place, const ClusterSnapshot& members)
{
    const QUrl node = m_asked.at(place)->nodes().first();
    m_asked.at(place)->json(route::ring, this,
                            [this, place, node, members](const ClientResult<QJsonObject>& answer) {
                                SnapshotBuilder picture;
                                picture.setMembers(node, members);
                                if (auto ring = answer ? ringFrom(*answer) : Parsed<ClientRing>())
                                    picture.setRing(std::move(*ring));
                                takeAnswer(place, picture.snapshot(), {});
                            });
}

void ClusterFinder::takeAnswer(QString place, const ClusterSnapshot& snapshot, const QString& problem)
{
    m_asked.erase(place);
    QList<KnownCluster> clusters = m_clusters;
    for (KnownCluster& cluster : clusters) {
        if (cluster.place != place || !isAskable(cluster))
            continue;
        cluster.problem = problem;
        if (problem.isEmpty()) {
            cluster.state = State::Running;
            cluster.snapshot = snapshot;
            cluster.availability = availabilityOf(snapshot);
        } else {
            cluster.state = cluster.isLocal ? State::Starting : State::Unreachable;
        }
    }
    update(clusters);
}

} // namespace ringmaster
