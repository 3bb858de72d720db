// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/index_restore.h"

#include "nodecore/base/key_interval.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"

namespace ringmaster {

IndexGap findIndexGap(const SourceSurvey& target, const Manifest& saved, const RestoreOptions& options)
{
    IndexGap gap{.isForeign = !saved.isOfCluster(target.clusterIds)};
    for (const QByteArray& prefix : saved.indexed) {
        const KeyInterval restored =
            KeyInterval::withPrefix(prefix).intersected(KeyInterval::withPrefix(options.prefix));
        if (!restored.isEmpty() && !startsWithAny(restored.start, target.members.indexed))
            gap.missing.push_back({prefix});
    }
    return gap;
}

IndexGap restoreIndexes(ClusterPort& port, const SourceSurvey& target, const Manifest& saved,
                        const RestoreOptions& options)
{
    IndexGap gap = findIndexGap(target, saved, options);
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
