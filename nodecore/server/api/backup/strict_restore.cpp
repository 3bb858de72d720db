// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/backup/strict_restore.h"

#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/metadata.h"

#include <QDateTime>

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

void restoreStrictKey(const RestorePorts& ports, const Key& key, SiblingSet saved, RestoreRules rules,
                      std::function<void(Result<RestoreOutcome>)> done)
{
    ports.keys.get({key, {}}, [ports, key, saved = std::move(saved), rules,
                               done = std::move(done)](const RequestResult<GetResponse>& read) mutable {
        if (!read)
            return done(std::unexpected(read.error().error));
        const SiblingSet& live = read->siblings;
        const WallTime now = live.shownAt().value_or(WallTime{QDateTime::currentMSecsSinceEpoch()});
        saved.hideExpired(now);
        if (!fitsStrictKey(saved))
            return done(
                failure(ErrorCode::Conflict,
                        u"The key was saved with siblings, but is strict now and holds one value."_s));
        const auto step = planStrictRestore(saved, live, rules);
        const Edit* edit = std::get_if<Edit>(&step);
        if (edit == nullptr)
            return done(std::get<RestoreOutcome>(step));
        const Ttl ttl = ttlIn(edit->metadata);
        const WallTime end{now.msSinceEpoch + ttl.count()};
        ports.keys.put({.key = key,
                        .content = edit->content,
                        .context = edit->context,
                        .options = {},
                        .ttl = ttl,
                        .contentType = crdt::asCopy(contentTypeIn(edit->metadata)),
                        .endsAt = ttl == noTtl ? std::nullopt : std::optional(end)},
                       [done](const RequestResult<PutResponse>& written) {
                           if (written)
                               done(RestoreOutcome::Written);
                           else
                               done(std::unexpected(written.error().error));
                       });
    });
}

} // namespace ringmaster
