// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/routing/router.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/http/content_fields.h"
#include "nodecore/server/http/fields.h"
#include "nodecore/server/http/listener.h"
#include "nodecore/server/http/routing/route_access.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::array<QByteArrayView, 4> methodNames{"GET", "PUT", "DELETE", "POST"}; // by HttpMethod

// Returns true if the client accepts plain text but not JSON.
bool prefersText(const HttpRequest& request)
{
    const QByteArrayView accepted = request.field("Accept").value_or(QByteArrayView());
    return namesMediaType(accepted, "text/plain") && !namesMediaType(accepted, "application/json");
}

Result<void> checkBodyFor(const Route& route, const HttpRequest& request)
{
    if (!request.isWrite())
        return {};
    const Result<void> whole = checkWholeBody(request);
    return !whole || route.takesCodedBody ? whole : checkPlainBody(request);
}

} // namespace

Router::Router(quint64 idBase)
    : m_lastId(idBase)
{}

void Router::add(RouteFamily family, Taken taken)
{
    m_families.push_back({std::move(family.root), family.errors});
    for (Route& route : family.routes) {
        Path& path = pathFor(route.path, m_families.size() - 1);
        Entry& entry = path.entries[static_cast<size_t>(route.method)];
        if (entry.route.handler && taken == Taken::KeepsFirst)
            continue;
        if (entry.route.handler)
            qFatal("Two routes take the same requests for %s.", route.path);
        entry = {std::move(route), &m_meters.emplace_back()};
    }
}

Router::Path& Router::pathFor(const QByteArray& text, size_t family)
{
    const auto same = std::find_if(m_paths.begin(), m_paths.end(),
                                   [&text](const Path& path) { return path.pattern.text() == text; });
    if (same != m_paths.end())
        return *same;
    PathValues unused;
    const auto before = std::find_if(m_paths.begin(), m_paths.end(), [&text, &unused](const Path& path) {
        return path.pattern.matches(text, unused);
    });
    return *m_paths.insert(before, {PathPattern(text), family, {}});
}

const Router::Path* Router::find(QByteArrayView path, PathValues& values) const
{
    for (const Path& each : m_paths) {
        if (each.pattern.matches(path, values))
            return &each;
    }
    return nullptr;
}

// Returns the family with the longest matching root, or the first one if no root matches.
const Router::Family& Router::familyOf(QByteArrayView path) const
{
    const Family* found = &m_families.front();
    qsizetype fitting = 0;
    for (const Family& each : m_families) {
        if (path.startsWith(each.root) && each.root.size() > fitting) {
            found = &each;
            fitting = each.root.size();
        }
    }
    return *found;
}

ErrorShape Router::errorsOf(QByteArrayView path) const
{
    PathValues unused;
    const Path* found = find(path, unused);
    return found ? m_families[found->family].errors : familyOf(path).errors;
}

const Router::Entry* Router::entryOf(const Path& path, QByteArrayView method)
{
    const QByteArrayView name = method == "HEAD" ? QByteArrayView("GET") : method;
    for (size_t i = 0; i < methodNames.size(); ++i) {
        if (name == methodNames[i])
            return path.entries[i].route.handler ? &path.entries[i] : nullptr;
    }
    return nullptr;
}

QByteArray Router::methodsOf(const Path& path)
{
    QByteArrayList methods;
    for (size_t i = 0; i < methodNames.size(); ++i) {
        if (!path.entries[i].route.handler)
            continue;
        methods.append(methodNames[i].toByteArray());
        if (i == static_cast<size_t>(HttpMethod::Get))
            methods.append("HEAD");
    }
    methods.append("OPTIONS");
    return methods.join(", ");
}

void Router::answerWithMethods(const Path& path, QByteArrayView method, const HttpReply& reply,
                               ErrorShape errors)
{
    const QByteArray methods = methodsOf(path);
    HttpAnswer answer{.contentType = {}};
    if (method != "OPTIONS") {
        answer = errors(
            {ErrorWord::MethodNotAllowed, QStringLiteral("This path does not support %1, only %2.")
                                              .arg(QString::fromUtf8(method), QString::fromUtf8(methods))});
    }
    answer.allow = methods;
    reply.send(answer);
}

HttpRefusal Router::noSuchPath(QByteArrayView path) const
{
    constexpr qsizetype shown = 200;
    const Family& family = familyOf(path);
    QStringList paths;
    for (const Path& each : m_paths) {
        if (&m_families[each.family] == &family)
            paths.append(QString::fromUtf8(each.pattern.text()));
    }
    return {ErrorWord::Absent, QStringLiteral("There is no path \"%1\". This node serves: %2.")
                                   .arg(QString::fromUtf8(path.first(std::min(path.size(), shown))),
                                        paths.join(QStringLiteral(", ")))};
}

CorrelationId Router::correlationOf(const HttpRequest& request)
{
    for (const QByteArrayView name : {"X-Correlation-Id", "Correlation-Id"}) {
        const auto given = request.field(name);
        if (const auto id = given ? CorrelationId::parse(*given) : std::nullopt)
            return *id;
    }
    return CorrelationId::fromNumber(++m_lastId);
}

Result<void> Router::resolve(const Route& route, ApiRequest& request)
{
    Result<Parameters> parameters = Parameters::judge(request.http.query, route.parameters);
    if (!parameters)
        return std::unexpected(parameters.error());
    request.parameters = *std::move(parameters);
    request.timeout = request.parameters.deadline().value_or(request.timeout);
    for (const PathValue& value : request.path) {
        if (value.name != "key")
            continue;
        Result<Key> key = keyFromPath(value.encoded);
        if (!key)
            return std::unexpected(key.error());
        if (isReservedKey(key->bytes()))
            return std::unexpected(reservedKeyRefusal());
        request.key = *std::move(key);
    }
    return checkBodyFor(route, request.http);
}

void Router::handle(HttpRequest& http, const HttpReply& reply)
{
    ApiRequest request{.http = http, .principal = principalOf(http), .correlation = correlationOf(http)};
    const Path* path = find(http.path, request.path);
    ReplyStyle style{path ? m_families[path->family].errors : familyOf(http.path).errors,
                     request.correlation};
    const Entry* entry = path ? entryOf(*path, http.method) : nullptr;
    const Route* route = entry ? &entry->route : nullptr;
    if (entry) {
        style.meter = entry->meter;
        style.began = HttpListener::now();
    }
    if (route && route->speaksText && prefersText(http)) {
        request.wantsText = true;
        style.errors = textError;
    }
    const auto refusal = refusalOfClient(http, route, request.correlation);
    style.isStatusOnly = !refusal && request.principal->isStranger() && !route->speaksToStrangers;
    reply.setStyle(style);
    if (refusal)
        return reply.fail(*refusal);
    if (!path)
        return reply.fail(noSuchPath(http.path));
    if (!route)
        return answerWithMethods(*path, http.method, reply, style.errors);
    if (const Result<void> resolved = resolve(*route, request); !resolved)
        return reply.fail(resolved.error());
    if (isAudited(*route, *request.principal)) {
        style.answered = auditRequest(*route, request);
        reply.setStyle(style);
    }
    route->handler(request, reply);
}

std::vector<RouteFigures> Router::figures() const
{
    std::vector<RouteFigures> figures;
    for (const Path& path : m_paths) {
        for (size_t i = 0; i < methodNames.size(); ++i) {
            if (const RouteMeter* meter = path.entries[i].meter)
                figures.push_back(
                    {methodNames[i], path.pattern.text(), *meter, path.entries[i].route.permission});
        }
    }
    return figures;
}

std::vector<const Route*> Router::routes() const
{
    std::vector<const Route*> routes;
    for (const Path& path : m_paths) {
        for (const Entry& entry : path.entries) {
            if (entry.route.handler)
                routes.push_back(&entry.route);
        }
    }
    return routes;
}

const Route* Router::routeOf(const HttpRequest& request) const
{
    PathValues unused;
    const Path* path = find(request.path, unused);
    const Entry* entry = path ? entryOf(*path, request.method) : nullptr;
    return entry ? &entry->route : nullptr;
}

std::optional<HttpRefusal> Router::judgeHead(const HttpRequest& request)
{
    return refusalOfClient(request, routeOf(request), correlationOf(request));
}

std::optional<HttpRefusal> Router::judgeWebSocket(const HttpRequest& request)
{
    if (auto refusal = refusalOfClient(request, nullptr, {}))
        return refusal;
    HttpRequest asGet = request;
    asGet.method = "GET";
    const Route* route = routeOf(asGet);
    return route && route->takesWebSocket ? judgeHead(asGet) : noSuchPath(request.path);
}

} // namespace ringmaster
