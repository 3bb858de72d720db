// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/certificate_jobs.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/node_addresses.h"
#include "nodecore/client/access/access_json.h"
#include "nodecore/protocol/route.h"

#include <QDeadlineTimer>
#include <QHostAddress>
#include <QTemporaryFile>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds reloadTimeout{30};

// Returns the nodes whose servers take files now, and notes the others. Fails if there is none.
Result<QStringList> nodesWithinReach(ManagedCluster& cluster)
{
    QStringList names;
    QStringList problems;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        const QString problem = cluster.whyUnchangeable(node);
        problems.append(problem);
        if (problem.isEmpty())
            names.append(node.name);
        else if (cluster.processOf(node).state == ProcessState::Missing)
            cluster.job.addNote(problem);
        else
            cluster.job.addNote(
                u"%1 When that has changed, \"ringctl cluster start\" brings the certificates to %2."_s.arg(
                    problem, node.server));
    }
    return names.isEmpty() ? allOf(problems).transform([] { return QStringList(); }) : names;
}

CertificateState stateNow(const QString& certificate, const ClusterRecord& record)
{
    return stateOfCertificate(certificate, record, QDateTime::currentDateTimeUtc());
}

CertificateState stateOfLogin(const ManagedCluster& cluster)
{
    const Result<QByteArray> login = readPemFile(loginFilesIn(cluster.folder).certificate);
    return stateNow(QString::fromLatin1(login.value_or(QByteArray())), cluster.record);
}

// The DNS names that the request gives for the node's server.
QStringList requestedNamesOf(const ManagedCluster& cluster, const NodeRecord& node)
{
    QStringList names;
    for (const auto* addresses : {&cluster.job.request.addresses, &cluster.job.request.peerAddresses}) {
        for (const auto& [server, typed] : addresses->asKeyValueRange()) {
            if (cluster.record.isOn(node, server) && isHostName(typed))
                names.append(typed);
        }
    }
    return names;
}

bool isCertificateDue(const ManagedCluster& cluster, const NodeRecord& node)
{
    if (!cluster.whyUnchangeable(node).isEmpty())
        return false;
    const QString present = cluster.processOf(node).certificate;
    return present != node.certificate || stateNow(present, cluster.record) != CertificateState::Good ||
           lacksHostOf(cluster, node);
}

bool mayKeepKey(const QByteArray& certificate, const ClusterRecord& record)
{
    return certificatesIn(certificate).value(0).issuer ==
               certificatesIn(record.authority.toUtf8()).value(0).name &&
           stateNow(QString::fromLatin1(certificate), record) != CertificateState::Foreign;
}

Result<CertifiedKey> certifyNode(ManagedCluster& cluster, NodeRecord& node, const ToldFacts& identity,
                                 NodeKeys keys)
{
    const QByteArray key = identity.file(u"node.key"_s);
    if (key.isEmpty() && node.phase != NodeRecord::Phase::New && cluster.job.request.kind != JobKind::Mend)
        return failure(ErrorCode::Foreign, u"%1 does not hold the key of %2."_s.arg(node.server, node.name));
    if (key.isEmpty()) { // The record has the certificate of an earlier run, or of the node's former place.
        cluster.authority().revoke(node.certificate);
        node.certificate.clear();
    }
    QStringList names = requestedNamesOf(cluster, node);
    if (const QString dialled = cluster.hostNameOf(node.server); isHostName(dialled))
        names.append(dialled);
    const bool keepsKey = keys == NodeKeys::Keep && mayKeepKey(identity.file(u"node.crt"_s), cluster.record);
    return cluster.authority().certify(node, keepsKey ? key : QByteArray(), names);
}

// Waits until the node answers a client with these files, and has the record's certificate.
Result<void> awaitCertificate(const Step& step, const NodeRecord& node, const CredentialFiles& files)
{
    const Result<SharedCredentials> credentials = Credentials::load(files);
    if (!credentials)
        return std::unexpected(credentials.error());
    const QDeadlineTimer deadline(reloadTimeout);
    do {
        NodeClient client({node.url()}); // a new connection, with a new handshake
        client.setCredentials(*credentials);
        const auto stats = step.job().await<QJsonObject>(
            [&](QObject* context, auto done) { client.json(route::stats, context, done); });
        const qint64 expires =
            stats ? securityInStats(*stats).value_or(NodeSecurity()).certificateExpires : 0;
        if (expires == node.certificateExpires().toSecsSinceEpoch() || (stats && node.certificate.isEmpty()))
            return {};
        if (deadline.hasExpired())
            return failure(ErrorCode::Unavailable,
                           u"%1 on %2 has not loaded its certificates. See its log. %3"_s
                               .arg(node.name, node.server, stats ? QString() : stats.error().message)
                               .trimmed());
    } while (step.pause(std::chrono::milliseconds(250)));
    return jobInterrupted();
}

using NodeWork = std::function<Result<void>(const Step&, const NodeRecord&)>;

// A node that is down reads its files when it starts.
void addForRunningNodes(ManagedCluster& cluster, const QString& text, const NodeWork& work)
{
    QList<Job::Task> tasks;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        if (cluster.processOf(node).state == ProcessState::Running &&
            cluster.whyUnchangeable(node).isEmpty() &&
            !hasLostAddress(node, cluster.found.value(node.server).status) &&
            !listensElsewhere(node, cluster.processOf(node)))
            tasks.append({node.name, text, [&cluster, work, name = node.name](const Step& step) {
                              return work(step, *std::as_const(cluster.record).node(name));
                          }});
    }
    cluster.job.addTogether(tasks);
}

// A node that misses the new authority is cut off. That is a loss only if it serves now.
Result<void> checkNoneIsCutOff(const ManagedCluster& cluster, const QStringList& withinReach)
{
    QList<NodeRecord> skipped = cluster.record.activeNodes();
    skipped.removeIf([&](const NodeRecord& node) {
        return withinReach.contains(node.name) || cluster.found.value(node.server).status.answers;
    });
    if (skipped.isEmpty() || cluster.job.request.isForced || !cluster.connectToNodes())
        return {};
    const MemberList members =
        membersAt(cluster.job, cluster.memberUrls()).value_or(ClusterSnapshot()).members;
    QStringList problems;
    for (const NodeRecord& node : std::as_const(skipped)) {
        if (const MemberSnapshot* member = findMember(members, node.name);
            member != nullptr && member->reachable)
            problems.append(
                u"%1 serves, but ssh does not reach %2, so a new authority would cut it off. Try again, or accept that with --force."_s
                    .arg(node.name, node.server));
    }
    return allOf(problems);
}

Result<void> awaitNewAuthority(const Step& step, const ManagedCluster& cluster, const NodeRecord& node)
{
    ClusterRecord next = cluster.record;
    ClusterAuthority(cluster.folder, next).dropOlder();
    QTemporaryFile authority;
    if (!authority.open() || authority.write(next.authority.toUtf8()) < 0 || !authority.flush())
        return failure(ErrorCode::Unavailable,
                       u"No temporary file can be made: %1."_s.arg(authority.errorString()));
    CredentialFiles files = loginFilesIn(cluster.folder);
    files.authority = authority.fileName();
    return awaitCertificate(step, node, files);
}

} // namespace

bool lacksHostOf(const ManagedCluster& cluster, const NodeRecord& node)
{
    const QStringList hosts = certificatesIn(cluster.processOf(node).certificate.toUtf8()).value(0).hosts;
    QStringList wanted = requestedNamesOf(cluster, node);
    wanted << node.address.section(u'%', 0, 0) << node.peerHost.section(u'%', 0, 0);
    wanted.removeAll(QString());
    return std::ranges::any_of(wanted, [&hosts](const QString& host) {
        return std::ranges::none_of(hosts, [&host](const QString& named) {
            return isHostName(host) ? named == host : QHostAddress(named) == QHostAddress(host);
        });
    });
}

void addDueCertificates(ManagedCluster& cluster)
{
    QList<NodeRecord> due = cluster.record.activeNodes();
    due.removeIf([&cluster](const NodeRecord& node) { return !isCertificateDue(cluster, node); });
    QStringList owners;
    for (const NodeRecord& node : std::as_const(due))
        owners.append(node.name);
    if (const Result<void> hasKey = cluster.authority().checkKey(); !hasKey) {
        if (!due.isEmpty())
            cluster.job.addNote(
                u"The certificates of %1 are due, and this machine lacks the authority's key to renew them."_s
                    .arg(owners.join(u", "_s)));
        return;
    }
    const bool isRootDue = stateOfLogin(cluster) != CertificateState::Good;
    if (isRootDue)
        owners.append(u"root"_s);
    if (owners.isEmpty())
        return;
    const auto renew = [&cluster, due, isRootDue](const Step&) {
        QStringList names;
        for (const NodeRecord& planned : due) {
            // The job may have given the node another place.
            if (const NodeRecord& node = *cluster.record.node(planned.name);
                node.phase == planned.phase && node.server == planned.server)
                names.append(node.name);
        }
        return certifyNodes(cluster, names, NodeKeys::Keep)
            .and_then([&] { return isRootDue ? cluster.authority().certifyRoot() : Result<void>(); })
            .and_then([&] { return cluster.connectToNodes(); });
    };
    cluster.job.add({{}, u"Renew the certificates of %1"_s.arg(owners.join(u", "_s)), renew});
}

Result<void> checkCertificatesValid(const ManagedCluster& cluster)
{
    const bool hasExpired =
        std::ranges::any_of(cluster.record.activeNodes(), [&cluster](const NodeRecord& node) {
            return cluster.whyUnchangeable(node).isEmpty() &&
                   stateNow(cluster.processOf(node).certificate, cluster.record) == CertificateState::Expired;
        });
    if (!hasExpired && isAccepted(stateOfLogin(cluster)))
        return {};
    return failure(
        ErrorCode::Conflict,
        u"Certificates of the cluster are no longer valid. Run \"ringctl cluster renew\" first."_s);
}

Result<void> certifyNodes(ManagedCluster& cluster, const QStringList& nodes, NodeKeys keys)
{
    const ManagedCluster& fixed = cluster;
    std::vector<Result<ToldFacts>> identities(nodes.size());
    inParallel(nodes.size(), [&](qsizetype index) {
        const NodeRecord& node = *fixed.record.node(nodes.at(index));
        if (fixed.found.value(node.server).nodes.value(node.name).hasKey)
            identities[index] = fixed.agent(node.server).ask({u"read_identity"_s, node.name});
    });
    QList<CertifiedKey> made;
    for (qsizetype index = 0; index < nodes.size(); ++index) {
        NodeRecord& node = *cluster.record.node(nodes.at(index));
        const Result<CertifiedKey> certified = identities[index].and_then(
            [&](const ToldFacts& told) { return certifyNode(cluster, node, told, keys); });
        if (!certified)
            return failure(ErrorCode::Unavailable, certified.error().message);
        node.certificate = QString::fromLatin1(certified->certificate);
        made.append(*certified);
    }
    return cluster.save().and_then([&] {
        std::vector<QString> problems(nodes.size());
        inParallel(nodes.size(), [&](qsizetype index) {
            const NodeRecord& node = *fixed.record.node(nodes.at(index));
            const auto sent = fixed.agent(node.server)
                                  .call({u"put_key"_s, node.name, QString::fromLatin1(made.at(index).key),
                                         node.certificate});
            problems[index] = sent ? QString() : sent.error().message;
        });
        return allOf(QStringList(problems.begin(), problems.end()));
    });
}

Result<void> planRenewal(ManagedCluster& cluster)
{
    const Result<QStringList> nodes =
        cluster.authority().checkKey().and_then([&] { return nodesWithinReach(cluster); });
    if (!nodes)
        return std::unexpected(nodes.error());
    cluster.job.add({{},
                     u"Renew the certificates of the nodes and of root for two years"_s,
                     [&cluster, nodes](const Step&) {
                         return cluster.authority()
                             .certifyRoot()
                             .and_then([&] { return certifyNodes(cluster, *nodes, NodeKeys::Keep); })
                             .and_then([&] { return cluster.connectToNodes(); });
                     }});
    addForRunningNodes(cluster, u"Load the new certificate"_s,
                       [&cluster](const Step& step, const NodeRecord& node) {
                           return awaitCertificate(step, node, loginFilesIn(cluster.folder));
                       });
    cluster.job.addNote(u"No node restarts, and clients need no change."_s);
    return {};
}

Result<void> planNewAuthority(ManagedCluster& cluster)
{
    const Result<QStringList> nodes = nodesWithinReach(cluster);
    if (!nodes)
        return std::unexpected(nodes.error());
    if (const Result<void> isHarmless = checkNoneIsCutOff(cluster, *nodes); !isHarmless)
        return isHarmless;
    Job& job = cluster.job;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        if (!nodes->contains(node.name) && cluster.processOf(node).isAlive())
            job.addNote(u"%1 runs, and is cut off from the others until then."_s.arg(node.name));
    }
    job.add({{}, u"Make a new authority, and add it to the old one"_s, [&cluster](const Step&) {
                 ClusterAuthority authority = cluster.authority();
                 const bool isMade =
                     certificatesIn(cluster.record.authority.toUtf8()).size() > 1 && authority.checkKey();
                 return (isMade ? Result<void>() : authority.create())
                     .and_then([&] { return cluster.save(); })
                     .and_then([&] { return authority.certifyRoot(); })
                     .and_then([&] { return cluster.connectToNodes(); });
             }});
    addForRunningNodes(cluster, u"Trust both authorities"_s, [&cluster](const Step& step, NodeRecord node) {
        if (!isAccepted(stateNow(cluster.processOf(node).certificate, cluster.record)))
            return Result<void>(); // nobody talks to this node, so no link can break
        node.certificate.clear();  // any will do
        return awaitCertificate(step, node, loginFilesIn(cluster.folder));
    });
    job.add({{}, u"Give each node a new key and certificate"_s, [&cluster, nodes](const Step&) {
                 return certifyNodes(cluster, *nodes, NodeKeys::Replace);
             }});
    addForRunningNodes(cluster, u"Load the new certificate"_s,
                       [&cluster](const Step& step, const NodeRecord& node) {
                           return awaitNewAuthority(step, cluster, node);
                       });
    job.add({{}, u"Stop trusting the old authority"_s, [&cluster](const Step&) {
                 cluster.authority().dropOlder();
                 return cluster.save().and_then([&] { return cluster.connectToNodes(); });
             }});
    job.addNote(u"Clients refuse the nodes until they have the new %1. Passwords and tokens stay valid; "
                "certificates of users must be issued again."_s.arg(loginFilesIn(cluster.folder).authority));
    job.addNote(
        u"Other machines that manage the cluster lose the authority's key, until they adopt it again with a saved copy of the new one."_s);
    return {};
}

} // namespace ringmaster
