// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that switch the databases of the Redis port on and off.
#include "nodecore/protocol/route.h"
#include "nodecore/server/api/native/routes.h"

namespace ringmaster {

Routes redisRoutes(RingChangeService& changes)
{
    const auto switching = [&changes](HttpMethod method) {
        const auto handler = [&changes, method](ApiRequest&, const HttpReply& reply) {
            if (const Result<void> begun = changes.switchRedisDatabases(method == HttpMethod::Put))
                reply.send({.body = "{}"});
            else
                reply.fail(begun.error());
        };
        return Route{.method = method,
                     .path = route::redisDatabases.data(),
                     .permission = Permission::Administer,
                     .handler = handler};
    };
    return {switching(HttpMethod::Put), switching(HttpMethod::Delete)};
}

} // namespace ringmaster
