// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/record_copies.h"

#include "nodecore/admin/servers/cluster_authority.h"
#include "nodecore/admin/servers/leftovers.h"
#include "nodecore/admin/servers/server_agent.h"
#include "nodecore/admin/servers/ssh/ssh.h"

#include <mutex>
#include <thread>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// awaited: the others are given up soon after the first answer.
std::vector<ServerFindings> lookAtEach(ServerShell& shell, const ClusterRecord& record,
                                       const QStringList& servers, const QStringList& awaited)
{
    constexpr std::chrono::seconds waitForOthers{3};
    std::vector<ServerFindings> told(servers.size());
    std::stop_source tooLate;
    std::once_flag firstAnswer;
    std::jthread timer;
    const auto giveUpSoon = [&](const std::stop_token& ended) {
        if (pauseUnlessStopped(waitForOthers, ended))
            tooLate.request_stop();
    };
    inParallel(servers.size(), [&](qsizetype index) {
        const QString& server = servers.at(index);
        const std::stop_token stop = awaited.contains(server) ? std::stop_token() : tooLate.get_token();
        told[index] = ServerAgent::of(shell, record, server, stop).look(record.revision);
        if (told[index].clusterId == record.id)
            std::call_once(firstAnswer, [&] { timer = std::jthread(giveUpSoon); });
    });
    return told;
}

} // namespace

Result<void> takeNewerCopy(ClusterRecord& record, const ServerFindings& found)
{
    if (found.clusterId != record.id || found.record.isEmpty())
        return {};
    Result<ClusterRecord> copy =
        ClusterRecord::fromCopy(found.record, u"The record on "_s + found.status.server);
    if (!copy && copy.error().code == ErrorCode::Newer)
        return std::unexpected(copy.error());
    if (!copy || copy->id != record.id)
        return {};
    // Changes of this machine that no server has seen do not count against those of another machine.
    if (copy->revision > record.sharedRevision) {
        copy->sharedRevision = copy->revision;
        copy->sshConfig = record.sshConfig;
        copy->aliases = record.aliases;
        std::swap(record, *copy);
    }
    ClusterAuthority({}, record).addRevocationsOf(copy->authority);
    return {};
}

ClusterRecord keepNewerCopy(const QString& folder, ClusterRecord record, const ServerFindings& found)
{
    ClusterRecord newer = record;
    if (!takeNewerCopy(newer, found) || newer == record)
        return record;
    const auto lock = lockClusterFolder(folder);
    if (!lock || ClusterRecord::read(folder) != record)
        return record;
    ClusterAuthority authority(folder, newer);
    authority.learnRevocations();
    return newer.write(folder).and_then([&] { return authority.store(); }) ? newer : record;
}

QMap<QString, ServerFindings> lookAtServers(ServerShell& shell, const QString& folder, ClusterRecord& record,
                                            Look look)
{
    QMap<QString, ServerFindings> found;
    for (;;) { // A newer record may name further servers.
        QStringList unseen = record.servers();
        if (look == Look::AlsoFormerServers)
            unseen += serversWithLeftovers(record);
        unseen.removeDuplicates();
        unseen.removeIf([&found](const QString& server) { return found.contains(server); });
        if (unseen.isEmpty())
            return found;
        for (const ServerFindings& server :
             lookAtEach(shell, record, unseen, look == Look::ForRecord ? QStringList() : record.servers())) {
            found.insert(server.status.server, server);
            record = keepNewerCopy(folder, record, server);
            std::ignore = takeNewerCopy(record, server); // also while another program holds the folder
        }
    }
}

Result<std::unique_ptr<StoreLock>> lockClusterFolder(const QString& folder)
{
    return StoreLock::take(folder + u"/job.lock"_s).transform_error([&folder](const Error& error) {
        return error.code != ErrorCode::Conflict
                   ? error
                   : Error{ErrorCode::Conflict,
                           u"Another job runs on the cluster in %1. Nothing was changed. Wait for it, or "
                           "interrupt it."_s.arg(folder)};
    });
}

} // namespace ringmaster
