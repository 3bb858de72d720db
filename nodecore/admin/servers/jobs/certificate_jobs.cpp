// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/certificate_jobs.h"

#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/client/access/access_json.h"
#include "nodecore/protocol/route.h"

#include <QDeadlineTimer>
#include <QTemporaryFile>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds reloadTimeout{30};

QStringList activeNamesOf(const ClusterRecord& record)
{
    QStringList names;
    for (const NodeRecord& node : record.activeNodes())
        names.append(node.name);
    return names;
}

// Waits until the node answers a client with these files, and has the record's certificate.
Result<void> awaitCertificate(const Step& step, const NodeRecord& node, const CredentialFiles& files)
{
    const Result<SharedCredentials> credentials = Credentials::load(files);
    if (!credentials)
        return tl::make_unexpected(credentials.error());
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
        if (cluster.processOf(node).state == ProcessStatus::State::Running)
            tasks.append({node.name, text, [&cluster, work, name = node.name](const Step& step) {
                              return work(step, *std::as_const(cluster.record).node(name));
                          }});
    }
    cluster.job.addTogether(tasks);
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

const QString allServersRemedy = u"Certificates need all servers. Replace or retire one that is lost."_s;

} // namespace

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
        const Result<CertifiedKey> certified =
            identities[index].and_then([&](const ToldFacts& told) -> Result<CertifiedKey> {
                const QByteArray key = told.file(u"node.key"_s);
                if (key.isEmpty() && node.phase != NodeRecord::Phase::New)
                    return failure(ErrorCode::Foreign,
                                   u"%1 does not hold the key of %2."_s.arg(node.server, node.name));
                if (key.isEmpty())
                    cluster.authority().revoke(node.certificate); // of an earlier run, if there was one
                return cluster.authority().certify(node, keys == NodeKeys::Keep ? key : QByteArray());
            });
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
    const auto checked =
        cluster.authority().checkKey().and_then([&] { return cluster.checkAllPresent(allServersRemedy); });
    if (!checked)
        return checked;
    cluster.job.add(
        {{}, u"Renew the certificates of the nodes and of root for a year"_s, [&cluster](const Step&) {
             return cluster.authority()
                 .certifyRoot()
                 .and_then(
                     [&] { return certifyNodes(cluster, activeNamesOf(cluster.record), NodeKeys::Keep); })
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
    if (const Result<void> present = cluster.checkAllPresent(allServersRemedy); !present)
        return present;
    Job& job = cluster.job;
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
        node.certificate.clear(); // any will do
        return awaitCertificate(step, node, loginFilesIn(cluster.folder));
    });
    job.add({{}, u"Give each node a new key and certificate"_s, [&cluster](const Step&) {
                 return certifyNodes(cluster, activeNamesOf(cluster.record), NodeKeys::Replace);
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
    job.addNote(u"Other machines that manage the cluster must adopt it again."_s);
    return {};
}

} // namespace ringmaster
