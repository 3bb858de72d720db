// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for browsers and for the event stream.
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/http/fields.h"

#include <QCryptographicHash>
#include <QFile>

// The linker includes a resource of a static library only if something refers to it. The macro does not work
// inside a namespace.
static void linkWebPage()
{
    Q_INIT_RESOURCE(web);
}

namespace ringmaster {

namespace {

HttpRefusal badHandshake()
{
    return {
        ErrorWord::Malformed,
        QStringLiteral("This is not a WebSocket handshake of version 13. It needs the headers Connection: "
                       "Upgrade, Upgrade: websocket, Sec-WebSocket-Version and Sec-WebSocket-Key.")};
}

// Returns the source expression of a Content-Security-Policy that permits this element of the page alone.
QByteArray sourceOfElement(const QByteArray& page, const QByteArray& tag)
{
    const qsizetype begin = page.indexOf('<' + tag + '>') + tag.size() + 2;
    const QByteArray content = page.mid(begin, page.indexOf("</" + tag + '>') - begin);
    return "'sha256-" + QCryptographicHash::hash(content, QCryptographicHash::Sha256).toBase64() + '\'';
}

// The page is one file with its own style and script, and uses only this node.
HttpAnswer webPage()
{
    static const QByteArray page = [] {
        linkWebPage();
        QFile file(QStringLiteral(":/ringmaster/web/index.html"));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }();
    static const QByteArray fields = "Vary: Accept\r\n"
                                     "Cache-Control: no-cache\r\n"
                                     "X-Content-Type-Options: nosniff\r\n"
                                     "Referrer-Policy: same-origin\r\n"
                                     "Cross-Origin-Opener-Policy: same-origin\r\n"
                                     "Content-Security-Policy: default-src 'none'; script-src " +
                                     sourceOfElement(page, "script") + "; style-src " +
                                     sourceOfElement(page, "style") +
                                     "; img-src data:; connect-src 'self'; base-uri 'none'; form-action "
                                     "'none'; frame-ancestors 'none'\r\n";
    return {.contentType = "text/html; charset=utf-8", .body = page, .moreFields = fields};
}

// Returns the web page, which says nothing about the node, to browsers, and some lines of text to all other
// clients.
void answerFrontPage(const NodeNames& names, HostPolicy::Scheme scheme, const ApiRequest& request,
                     const HttpReply& reply)
{
    if (namesMediaType(request.http.field("Accept").value_or(QByteArrayView()), "text/html"))
        return reply.send(webPage());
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

Routes frontRoutes(const NodeNames& names, HostPolicy::Scheme scheme)
{
    return {
        {.path = "/api/v1/events",
         .permission = Permission::Read,
         .handler = [](const ApiRequest&, const HttpReply& reply) { reply.fail(badHandshake()); },
         .takesWebSocket = true},
        {.path = "/",
         .permission = Permission::None,
         .handler = [&names,
                     scheme](const ApiRequest& request,
                             const HttpReply& reply) { answerFrontPage(names, scheme, request, reply); },
         .speaksToStrangers = true},
    };
}

} // namespace ringmaster
