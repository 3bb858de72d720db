// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/record_copies.h"

#include "nodecore/admin/servers/cluster_authority.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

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
