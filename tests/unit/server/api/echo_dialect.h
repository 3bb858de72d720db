// SPDX-License-Identifier: GPL-3.0-or-later
// The smallest dialect: "echo". It shows what a dialect needs: routes, an error shape, and the services that
// it translates onto.
//
//     GET  /echo/{key}         the values, a line each
//     POST /echo/{key}?say=V   stores V in place of what is there
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/server/http/routing/route.h"

namespace ringmaster {

inline HttpAnswer echoError(const HttpRefusal& error)
{
    return {.status = error.word == ErrorWord::QuorumNotMet ? 500 : error.status(),
            .contentType = "text/plain",
            .body = "echo: " + error.message.toUtf8()};
}

inline void echoRead(KeyService& keys, const ApiRequest& request, const HttpReply& reply)
{
    keys.get({request.key, {.timeout = request.timeout, .correlation = request.correlation}},
             [reply](const RequestResult<GetResponse>& result) {
                 if (!result)
                     return reply.fail(result.error().error);
                 QByteArray lines;
                 for (const Sibling& sibling : result->siblings.siblings())
                     lines += sibling.value + '\n';
                 reply.send({.contentType = "text/plain", .body = lines});
             });
}

inline void echoSay(KeyService& keys, const ApiRequest& request, const HttpReply& reply)
{
    const RequestOptions options{.timeout = request.timeout, .correlation = request.correlation};
    const QByteArray value = request.parameters.bytes(QLatin1StringView("say"));
    keys.get({request.key, options},
             [&keys, reply, options, value, key = request.key](const RequestResult<GetResponse>& seen) {
                 if (!seen)
                     return reply.fail(seen.error().error);
                 keys.put({key, value, seen->siblings.context(), options},
                          [reply](const RequestResult<PutResponse>& result) {
                              if (!result)
                                  return reply.fail(result.error().error);
                              reply.send({.contentType = "text/plain", .body = "said\n"});
                          });
             });
}

inline RouteFamily echoDialect(KeyService& keys)
{
    const auto with = [&keys](auto* handle) {
        return [&keys, handle](const ApiRequest& request, const HttpReply& reply) {
            handle(keys, request, reply);
        };
    };
    return {.root = "/echo/",
            .errors = echoError,
            .routes = {{HttpMethod::Get, "/echo/{key}", Permission::Read, with(echoRead)},
                       {HttpMethod::Post,
                        "/echo/{key}",
                        Permission::Write,
                        with(echoSay),
                        {bytesParameter(QLatin1StringView("say"))}}}};
}

} // namespace ringmaster
