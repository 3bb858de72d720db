// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/index_restore.h"

#include "nodecore/base/key_interval.h"
#include "nodecore/client/client_json.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/protocol/route.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString obstacleToIndexes(ClusterPort& port, const SourceSurvey& target)
{
    const Result<int> inUse = askForProtocol(port, target);
    if (!inUse)
        return inUse.error().message;
    if (*inUse >= firstVersionWithIndexes)
        return {};
    return u"Upgrade all nodes, and run \"ringctl cluster finalize --yes\" first."_s;
}

} // namespace

IndexGap findIndexGap(ClusterPort& port, const SourceSurvey& target, const Manifest& saved,
                      const RestoreOptions& options)
{
    IndexGap gap{.isForeign = !saved.isOfCluster(target.clusterIds)};
    for (const QByteArray& prefix : saved.indexed) {
        const KeyInterval restored =
            KeyInterval::withPrefix(prefix).intersected(KeyInterval::withPrefix(options.prefix));
        if (!restored.isEmpty() && !startsWithAny(restored.start, target.members.indexed))
            gap.missing.push_back({prefix});
    }
    const QString obstacle = gap.missing.empty() ? QString() : obstacleToIndexes(port, target);
    for (IndexGap::Prefix& prefix : gap.missing)
        prefix.obstacle = obstacle;
    return gap;
}

IndexGap restoreIndexes(ClusterPort& port, const SourceSurvey& target, const Manifest& saved,
                        const RestoreOptions& options)
{
    IndexGap gap = findIndexGap(port, target, saved, options);
    for (IndexGap::Prefix& prefix : gap.missing) {
        if (!gap.adds(prefix, options.mode))
            continue;
        const QByteArray path = route::indexes.data() + ("?prefix=" + prefix.bytes.toPercentEncoding());
        if (const Result<QByteArray> added = askAnySource(port, target, {"PUT", path, {}, {}}); !added)
            prefix.obstacle = added.error().message;
    }
    return gap;
}

} // namespace ringmaster
