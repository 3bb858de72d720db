// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/single_value.h"

#include "nodecore/base/utf8.h"
#include "nodecore/engine/version/crdt/past.h"

namespace ringmaster {

void replaceValue(const ClientKeys& keys, Key key, SiblingSet::Content content, RequestOptions options,
                  PutCallback done, Ttl ttl)
{
    if (!keys.traitsOf(key).hasSiblings)
        return keys.put({.key = std::move(key),
                         .content = std::move(content),
                         .context = {},
                         .options = options,
                         .ttl = ttl},
                        std::move(done));
    GetRequest read{.key = key, .options = options, .decidesWrite = true};
    keys.get(std::move(read), [keys, key = std::move(key), content = std::move(content), options, ttl,
                               done = std::move(done)](const RequestResult<GetResponse>& seen) {
        if (!seen)
            return done(std::unexpected(seen.error()));
        keys.put({.key = key,
                  .content = content,
                  .context = contextOfAll(seen->siblings),
                  .options = options,
                  .replacesAll = crdt::showsJoined(seen->siblings),
                  .ttl = ttl},
                 done);
    });
}

Error notText(const Key& key)
{
    return {ErrorCode::Conflict,
            QStringLiteral("The value of %1 is not text. Read it with GET /api/v1/kv/%2.")
                .arg(textFromUtf8(key.bytes()), QString::fromLatin1(key.bytes().toPercentEncoding()))};
}

} // namespace ringmaster
