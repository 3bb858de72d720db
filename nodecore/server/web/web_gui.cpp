// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/web/web_gui.h"

#include <QCryptographicHash>
#include <QFile>
#include <QHttpServerResponse>

// The linker includes a resource of a static library only if something refers to it. The macro does not work
// inside a namespace.
static void linkWebFiles()
{
    Q_INIT_RESOURCE(web);
}

namespace ringmaster {

namespace {

QByteArray webFile(const char* name)
{
    linkWebFiles();
    QFile file(QStringLiteral(":/ringmaster/web/") + QLatin1StringView(name));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("resources/web/web.qrc does not list %s.", name);
    return file.readAll();
}

// Always with a type, because Qt would otherwise guess one from the content.
void serve(QHttpServer& server, const char* path, const QByteArray& type, const QByteArray& content)
{
    server.route(QString::fromLatin1(path), QHttpServerRequest::Method::Get,
                 [type, content] { return QHttpServerResponse(type, content); });
}

} // namespace

WebGui::WebGui(QtRouter& router)
    : m_router(router)
{
    // The policy permits this one script by its hash; 'self' would also permit values that clients have
    // stored. The script is part of the page, because a load balancer may pass a second request to a node of
    // another version.
    const QByteArray script = webFile("page.js") + webFile("results.js") + webFile("forms.js");
    const QByteArray hash =
        "sha256-" + QCryptographicHash::hash(script, QCryptographicHash::Sha256).toBase64();
    m_fields =
        "Vary: Accept\r\n"
        "Cache-Control: no-cache\r\n"
        "X-Content-Type-Options: nosniff\r\n"
        "Referrer-Policy: same-origin\r\n"
        "Cross-Origin-Opener-Policy: same-origin\r\n"
        "Content-Security-Policy: default-src 'none'; script-src '" +
        hash +
        "'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; "
        "frame-ancestors 'none'\r\n";

    QHttpServer& server = router.server();
    serve(server, "/", "text/html; charset=utf-8", webFile("index.html").replace("{page.js}", script));
    serve(server, "/web/page.css", "text/css; charset=utf-8", webFile("page.css"));
    serve(server, "/web/icon.svg", "image/svg+xml", webFile("icon.svg"));
}

void WebGui::answer(const HttpRequest& request, const HttpReply& reply)
{
    const Result<QtAnswer> answer = m_router.answer(request);
    if (!answer)
        return reply.fail(answer.error());
    if (answer->status == httpStatusOf(ErrorWord::Absent))
        return reply.fail(
            {ErrorWord::Absent, QStringLiteral("The web page has no such file. The page is at /.")});
    reply.send({.status = answer->status,
                .contentType = answer->contentType,
                .body = answer->body,
                .moreFields = m_fields});
}

} // namespace ringmaster
