// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/routing/route_access.h"

#include "nodecore/server/access/audit_log.h"
#include "nodecore/server/access/login_watch.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString auditedText(QByteArrayView bytes)
{
    constexpr qsizetype longest = 8192;
    return QString::fromUtf8(bytes.first(std::min(bytes.size(), longest)));
}

} // namespace

const PrincipalPtr& principalOf(const HttpRequest& request)
{
    return request.principal ? request.principal : strangerPrincipal();
}

std::optional<HttpRefusal> refusalOfClient(const HttpRequest& request, const Route* route,
                                           const CorrelationId& correlation)
{
    const Principal& client = *principalOf(request);
    // Not even an open route takes a stranger's body.
    const bool hasBody = request.contentLength > 0 || request.isChunked;
    const Permission least = route && !hasBody ? Permission::None : Permission::Identified;
    const std::optional<AccessRefusal> refusal =
        client.refusalOf(route ? std::max(route->permission, least) : least);
    if (!refusal)
        return std::nullopt;
    // Browsers and scanners ask for pages; only an application asks for keys.
    const bool isForKeys =
        route && (route->permission == Permission::ReadKeys || route->permission == Permission::WriteKeys);
    if (client.logins && isForKeys)
        client.logins->noteMissingRights(client);
    if (client.audit && route && !client.name.isEmpty()) {
        const QJsonObject details{{"method"_L1, auditedText(request.method)},
                                  {"path"_L1, QLatin1StringView(route->path)}};
        client.audit->recordRefusal(client, {"refused", correlation, details});
    }
    return HttpRefusal{refusal->word, refusal->message};
}

bool isAudited(const Route& route, const Principal& client)
{
    if (!client.audit)
        return false;
    switch (route.audit) {
    case RouteAudit::IfPrivileged:
        return route.permission >= Permission::Operate;
    case RouteAudit::WithKeys:
        return client.audit->recordsKeys();
    case RouteAudit::Never:
        return false;
    case RouteAudit::WithBody:
        break;
    }
    return true;
}

std::function<void(int status)> auditRequest(const Route& route, const ApiRequest& request)
{
    const HttpRequest& http = request.http;
    const auto record =
        route.audit == RouteAudit::WithKeys ? &AuditLog::recordKeyUse : &AuditLog::recordChange;
    QJsonObject details{{"method"_L1, auditedText(http.method)}, {"path"_L1, auditedText(http.path)}};
    if (!http.query.isEmpty())
        details.insert("query"_L1, auditedText(http.query));
    if (route.audit == RouteAudit::WithBody && !http.body.isEmpty())
        details.insert("body"_L1, auditedText(http.body));
    (request.principal->audit->*record)(*request.principal, {"request", request.correlation, details});
    return [record, client = request.principal, correlation = request.correlation](int status) {
        (client->audit->*record)(*client, {"answer", correlation, {{field::status, status}}});
    };
}

} // namespace ringmaster
