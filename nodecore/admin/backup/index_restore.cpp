// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/index_restore.h"

#include "nodecore/base/key_interval.h"
#include "nodecore/client/client_json.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/upgrade_words.h"

#include <chrono>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Asks the members in turn, until one succeeds.
Result<QByteArray> askAnySource(ClusterPort& port, const SourceSurvey& target, const NodeRequest& request)
{
    constexpr std::chrono::seconds timeout{30};
    Result<QByteArray> body;
    for (const SourceSurvey::Source& node : target.sources) {
        body = answeredBody(port.exchange({{node.url, request}}, timeout)[0], node.name);
        if (body || port.isInterrupted())
            break;
    }
    return body;
}

QString obstacleToIndexes(ClusterPort& port, const SourceSurvey& target)
{
    const Result<QByteArray> body = askAnySource(port, target, {"GET", route::versions.data(), {}, {}});
    if (!body)
        return body.error().message;
    if (objectFrom(*body).value_or(QJsonObject()).value(field::protocolInUse).toInt() >=
        firstVersionWithIndexes)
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
