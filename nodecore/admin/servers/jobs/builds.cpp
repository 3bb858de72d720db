// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/builds.h"

#include "nodecore/admin/bundle/published_bundles.h"

#include <QCryptographicHash>
#include <QTemporaryFile>
#include <QVersionNumber>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds unpackTimeout{300};
constexpr qint64 usualBuildBytes = 150'000'000;

// Nothing if the server has no ringnode that runs.
std::optional<Build> installedBuildOf(const ServerFindings& server)
{
    const QString version = server.installedVersion.section(u' ', 1, 1);
    if (!server.installedVersion.startsWith("ringnode "_L1))
        return std::nullopt;
    const QByteArray facts = QString(server.installed + server.installedVersion).toUtf8();
    const QByteArray digest = QCryptographicHash::hash(facts, QCryptographicHash::Sha256).toHex().left(12);
    return Build{.id = u"installed-"_s + QString::fromLatin1(digest),
                 .version = version,
                 .installed = server.installed};
}

Build buildOfBundle(const Bundle& bundle)
{
    return {.id = bundle.id, .version = bundle.version, .bundle = bundle};
}

// An upgrade that names no programs takes those of this machine, which may be older than the cluster's.
Result<void> checkNotOlder(const ManagedCluster& cluster, const Bundle& own)
{
    const JobRequest& request = cluster.job.request;
    if (request.kind != JobKind::Upgrade || !request.programFolder.isEmpty())
        return {};
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        if (isOlderThanBuildOf(node, cluster.processOf(node).version, own))
            return failure(
                ErrorCode::Conflict,
                u"This machine has the build %1, which is older than the %2 of %3. Update this machine. To go back on purpose, use --back, or name the programs with --programs."_s
                    .arg(own.id, node.build, node.name));
    }
    return {};
}

// The first node of another architecture gets a bundle that was found on this machine, whose release may
// differ.
Result<void> checkVersionOfMembers(const ManagedCluster& cluster, const QString& server, const Build& build)
{
    const QString architecture = cluster.found.value(server).architecture;
    QStringList versions;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        const QString version = cluster.processOf(node).version;
        if (node.phase == NodeRecord::Phase::Member && !version.isEmpty())
            versions.append(version);
    }
    // A replacement must not wait for an upgrade, which needs all servers.
    if (cluster.job.request.kind != JobKind::Add || !build.isSister || versions.isEmpty() ||
        versions.contains(build.version))
        return {};
    return failure(
        ErrorCode::Conflict,
        u"%1 would get Ringmaster %2, but the cluster runs %3. Run \"ringctl cluster upgrade\" first, "
        "or name a bundle for %4 with --bundle."_s.arg(server, build.version, versions.first(),
                                                       architecture));
}

Result<void> uploadBundle(const ServerAgent& server, const QString& id, const QString& file,
                          const QString& checksum)
{
    return server.call({u"unpack_build"_s, id, checksum}, {.inputFile = file, .timeout = unpackTimeout});
}

// The servers need no login at each other, so the build travels through this machine.
Result<void> copyBuild(const ServerAgent& from, const ServerAgent& to, const QString& id)
{
    QTemporaryFile archive;
    if (!archive.open())
        return failure(ErrorCode::Unavailable,
                       u"No temporary file can be made: %1."_s.arg(archive.errorString()));
    return from.call({u"pack_build"_s, id}, {.outputFile = archive.fileName(), .timeout = unpackTimeout})
        .and_then([&] {
            QFile packed(archive.fileName());
            QCryptographicHash checksum(QCryptographicHash::Sha256);
            if (packed.open(QIODevice::ReadOnly))
                checksum.addData(&packed);
            return uploadBundle(to, id, archive.fileName(), QString::fromLatin1(checksum.result().toHex()));
        });
}

Job::Task uploadTask(const ManagedCluster& cluster, const QString& server, const Build& build)
{
    if (build.bundle)
        return {server,
                u"Upload Ringmaster %1 (%2 MB)"_s.arg(build.version).arg(build.bundle->bytes / 1'000'000),
                [&cluster, server, build](const Step&) {
                    return uploadBundle(cluster.agent(server), build.id, build.bundle->file,
                                        build.bundle->checksum);
                }};
    if (!build.installed.isEmpty())
        return {server, u"Use the installed %1 (%2)"_s.arg(build.installed, build.version),
                [&cluster, server, build](const Step&) {
                    return cluster.agent(server).call(
                        {u"link_build"_s, build.id, build.installed, build.version});
                }};
    return {server, u"Copy the build %1 from %2"_s.arg(build.id, build.holder),
            [&cluster, server, build](const Step&) {
                return copyBuild(cluster.agent(build.holder), cluster.agent(server), build.id);
            }};
}

} // namespace

qint64 Build::neededBytes() const
{
    if (bundle)
        return bundle->bytes + bundle->unpackedBytes;
    return holder.isEmpty() ? 0 : usualBuildBytes;
}

BuildChooser::BuildChooser(const ManagedCluster& cluster)
    : m_cluster(cluster)
{}

const Result<Bundle>& BuildChooser::own()
{
    if (!m_own)
        m_own = makeBundle(m_cluster.job.request.programFolder, m_cluster.job.stop);
    return *m_own;
}

// REQUIRES: own() has succeeded.
const Result<Bundle>& BuildChooser::ownFor(const QString& architecture)
{
    if (own()->architecture == architecture)
        return own();
    if (!m_sisters.contains(architecture))
        m_sisters.insert(architecture, findSisterBundle(*own(), architecture));
    return m_sisters[architecture];
}

Result<Build> BuildChooser::requested(const QString& server)
{
    const JobRequest& request = m_cluster.job.request;
    const ServerFindings found = m_cluster.found.value(server);
    const std::optional<Build> installed = installedBuildOf(found);
    if (!request.installed.isEmpty()) {
        if (installed)
            return *installed;
        return failure(ErrorCode::Unavailable,
                       u"%1 has no ringnode that runs at %2. Correct the path, or leave it out to have the "
                       "program uploaded."_s.arg(server, request.installed));
    }
    for (const QString& file : request.bundles) {
        const Result<Bundle> named = readBundle(file);
        if (!named || named->architecture == found.architecture)
            return named.transform(buildOfBundle);
    }
    if (!own())
        return std::unexpected(own().error());
    const Result<Bundle>& bundle = ownFor(found.architecture);
    if (bundle)
        return checkNotOlder(m_cluster, *bundle).transform([&] {
            Build build = buildOfBundle(*bundle);
            build.isSister = bundle->architecture != own()->architecture;
            return build;
        });
    const bool isAbsent = bundle.error().code == ErrorCode::Absent;
    if (installed && isAbsent)
        return *installed;
    return failure(ErrorCode::Unavailable,
                   u"%1 has the architecture %2, and this machine has %3. %4%5"_s.arg(
                       server, found.architecture, own()->architecture, bundle.error().message,
                       isAbsent ? u" Or install the package ringnode-core there."_s : QString()));
}

Result<Build> BuildChooser::installedOrRequested(const QString& server)
{
    const std::optional<Build> installed = installedBuildOf(m_cluster.found.value(server));
    return installed ? *installed : requested(server);
}

Result<Build> BuildChooser::known(const QString& server, const QString& id)
{
    const ServerFindings found = m_cluster.found.value(server);
    const QString version = id.section(u'-', 0, 0);
    if (found.builds.contains(id))
        return Build{.id = id, .version = version};
    if (id.startsWith("installed-"_L1))
        return requested(server);
    if (own() && own()->id == id)
        return buildOfBundle(*own());
    for (const QString& other : m_cluster.record.servers()) {
        if (m_cluster.holdsCluster(other) && m_cluster.found.value(other).builds.contains(id))
            return Build{.id = id, .version = version, .holder = other};
    }
    return requested(server).and_then([&](const Build& build) -> Result<Build> {
        if (build.id == id)
            return build;
        return failure(ErrorCode::Unavailable,
                       u"%1 needs the build %2, and no server that answers has it."_s.arg(server, id));
    });
}

Result<Build> BuildChooser::forNewNode(const QString& server)
{
    const JobRequest& request = m_cluster.job.request;
    if (!request.installed.isEmpty() || !request.bundles.isEmpty() || !request.programFolder.isEmpty())
        return requested(server);
    for (const NodeRecord& node : m_cluster.record.activeNodes()) {
        const ServerFindings other = m_cluster.found.value(node.server);
        if (node.phase != NodeRecord::Phase::Member || !other.builds.contains(node.build) ||
            other.architecture != m_cluster.found.value(server).architecture)
            continue;
        const std::optional<Build> installed = installedBuildOf(m_cluster.found.value(server));
        return installed && installed->id == node.build ? *installed : known(server, node.build);
    }
    return requested(server).and_then([&](const Build& build) {
        return checkVersionOfMembers(m_cluster, server, build).transform([&build] { return Build(build); });
    });
}

bool isOlderThanBuildOf(const NodeRecord& node, const QString& nodeVersion, const Bundle& bundle)
{
    if (bundle.version == nodeVersion)
        return bundle.id == node.previousBuild && bundle.id != node.build;
    return QVersionNumber::fromString(bundle.version) < QVersionNumber::fromString(nodeVersion);
}

void addUploads(ManagedCluster& cluster, const QMap<QString, Build>& builds)
{
    QList<Job::Task> uploads;
    for (const auto& [server, build] : builds.asKeyValueRange()) {
        if (!cluster.found.value(server).builds.contains(build.id))
            uploads.append(uploadTask(cluster, server, build));
    }
    cluster.job.addTogether(uploads);
}

} // namespace ringmaster
