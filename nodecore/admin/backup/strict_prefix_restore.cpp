// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/strict_prefix_restore.h"

#include "nodecore/client/client_json.h"
#include "nodecore/engine/strict/register.h"
#include "nodecore/protocol/route.h"

#include <chrono>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Result<void> findUnlistedKeys(const VerifiedBackup& backup, const QByteArray& prefix, StrictGap& gap)
{
    return backup.folder().forEachRecordWithValue(backup.manifest().segments, [&](const SetRecord& record) {
        const QByteArray& key = record.key.bytes();
        if (key.startsWith(prefix) && !gap.present.covers(key) && strict::versionIn(record.set) != 0)
            gap.unlisted.add(key);
    });
}

Result<void> askToAddPrefix(ClusterPort& port, const SourceSurvey::Source& node, const QByteArray& prefix)
{
    constexpr std::chrono::minutes timeout{6}; // the members may look through their keys for five
    const QByteArray target = route::strict.data() + ("?prefix=" + prefix.toPercentEncoding());
    const NodeResult result = port.exchange({{node.url, {"PUT", target, {}, {}}}}, timeout)[0];
    if (result && result->status != 200) {
        const ClientError error = errorFrom(result->status, result->body);
        if (error.word == ErrorWord::Conflict || error.word == ErrorWord::TooLarge)
            return failure(ErrorCode::Conflict, error.message);
    }
    return answeredBody(result, node.name).transform([](const QByteArray&) {});
}

} // namespace

Result<StrictGap> findStrictGap(const SourceSurvey& target, const VerifiedBackup& backup,
                                const RestoreOptions& options)
{
    const Manifest& saved = backup.manifest();
    StrictGap gap{.present = target.members.strict,
                  .isForeign = !saved.isOfCluster(target.clusterIds),
                  .isWaived = !options.addsStrictPrefixes};
    if (!saved.strict && saved.strictVersion > 0)
        return findUnlistedKeys(backup, options.prefix, gap).transform([&gap] { return gap; });
    const StrictPrefixes prefixes = saved.strict.value_or(StrictPrefixes());
    for (const QByteArray& prefix : prefixes.all()) {
        const bool isConcerned = prefix.startsWith(options.prefix) || options.prefix.startsWith(prefix);
        const QByteArray& restored = prefix.size() > options.prefix.size() ? prefix : options.prefix;
        if (isConcerned && !gap.present.covers(restored))
            gap.missing.push_back({prefix});
    }
    return gap;
}

void addMissingPrefixes(ClusterPort& port, const SourceSurvey& target, const RestoreOptions& options,
                        StrictGap& gap)
{
    size_t turn = 0;
    Attempts attempts(port, options.patience);
    for (StrictGap::Prefix& prefix : gap.missing) {
        if (gap.kindOf(prefix, options.mode) != RestoredKind::Strict)
            continue;
        Result<void> added = askToAddPrefix(port, target.sources[turn], prefix.bytes);
        while (!added && added.error().code != ErrorCode::Conflict &&
               attempts.mayRepeatAfter(added.error())) {
            turn = (turn + 1) % target.sources.size();
            added = askToAddPrefix(port, target.sources[turn], prefix.bytes);
        }
        if (!added)
            prefix.obstacle = added.error();
    }
}

} // namespace ringmaster
