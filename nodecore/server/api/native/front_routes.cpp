// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for browsers and for the event stream.
#include "nodecore/protocol/route.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/http/fields.h"
#include "nodecore/server/web/web_gui.h"

namespace ringmaster {

namespace {

HttpRefusal badHandshake()
{
    return {
        ErrorWord::Malformed,
        QStringLiteral("This is not a WebSocket handshake of version 13. It needs the headers Connection: "
                       "Upgrade, Upgrade: websocket, Sec-WebSocket-Version and Sec-WebSocket-Key.")};
}

// Returns the web page, which says nothing about the node, to browsers, and some lines of text to all other
// clients.
void answerFrontPage(WebGui& gui, const NodeNames& names, HostPolicy::Scheme scheme,
                     const ApiRequest& request, const HttpReply& reply)
{
    if (namesMediaType(request.http.field("Accept").value_or(QByteArrayView()), "text/html"))
        return gui.answer(request.http, reply);
    if (const auto refusal = request.principal->refusalOf(Permission::Identified))
        return reply.fail({refusal->word, refusal->message});
    const NodeConfig& config = names.config();
    QString text = QStringLiteral("Ringmaster node %1 of the cluster %2.\n\n"
                                  "Write:  curl -X PUT --data-binary hello %3/api/v1/kv/greeting\n"
                                  "Read:   curl %3/api/v1/kv/greeting\n"
                                  "Look:   curl %3/api/v1/members\n")
                       .arg(config.name, config.cluster, urlOfNode(config, scheme));
    if (scheme == HostPolicy::Scheme::Https)
        text += QStringLiteral("Add to each: --cacert ca.crt, and --user NAME or --oauth2-bearer TOKEN\n");
    reply.send({.contentType = "text/plain; charset=utf-8",
                .body = text.toUtf8(),
                .moreFields = "Vary: Accept\r\n"});
}

} // namespace

QString urlOfNode(const NodeConfig& config, HostPolicy::Scheme scheme)
{
    return QLatin1StringView(scheme == HostPolicy::Scheme::Https ? "https://" : "http://") +
           config.httpAddress;
}

std::optional<HttpRefusal> judgeEventHandshake(const HttpRequest& request)
{
    const auto version = request.onlyField("Sec-WebSocket-Version");
    const auto key = request.onlyField("Sec-WebSocket-Key");
    constexpr qsizetype keyBytes = 16;
    const bool isWhole = request.method == "GET" && version && *version == QByteArrayView("13") && key &&
                         *key && QByteArray::fromBase64((*key)->toByteArray()).size() == keyBytes;
    return isWhole ? std::nullopt : std::optional(badHandshake());
}

Routes frontRoutes(WebGui& gui, const NodeNames& names, HostPolicy::Scheme scheme)
{
    return {
        {.path = route::events.data(),
         .permission = Permission::Read,
         .handler = [](const ApiRequest&, const HttpReply& reply) { reply.fail(badHandshake()); },
         .takesWebSocket = true},
        {.path = "/",
         .permission = Permission::None,
         .handler = [&gui, &names,
                     scheme](const ApiRequest& request,
                             const HttpReply& reply) { answerFrontPage(gui, names, scheme, request, reply); },
         .speaksToStrangers = true},
        {.path = "/web/{file}",
         .permission = Permission::None,
         .handler = [&gui](const ApiRequest& request,
                           const HttpReply& reply) { gui.answer(request.http, reply); },
         .speaksToStrangers = true},
    };
}

} // namespace ringmaster
