// SPDX-License-Identifier: GPL-3.0-or-later
// The routes of a server. Finds the route of a request, checks the request by the route's rules, and calls
// its handler. HEAD, OPTIONS, Allow and the list of paths in a 404 are derived from the table.
//
// Finding a route allocates no memory. Paths are compared in the order in which they were added, so add
// frequent ones first. A path that an existing pattern would match, too, is inserted before that pattern.
#pragma once

#include "nodecore/server/http/routing/route.h"

#include <array>
#include <deque>

namespace ringmaster {

struct RouteFigures {
    QByteArrayView method;
    QByteArray path; // the path pattern
    RouteMeter answered;
    Permission permission = Permission::Administer;
};

class Router {
public:
    // idBase: a random number, so that nodes create different correlation ids (idBase + 1, + 2, ...).
    explicit Router(quint64 idBase);

    // What to do with a route whose method and path already exist.
    enum class Taken : quint8 {
        IsMistake,  // end the program, because this is a programming error
        KeepsFirst, // ignore the new route
    };
    void add(RouteFamily family, Taken taken = Taken::IsMistake);

    // Answers the request, or calls its handler.
    void handle(HttpRequest& request, const HttpReply& reply);

    // Returns why the client may not send this request, whatever its body is; nothing if the client may.
    std::optional<HttpRefusal> judgeHead(const HttpRequest& request);
    // Returns why this request may not open a WebSocket; nothing if it may.
    std::optional<HttpRefusal> judgeWebSocket(const HttpRequest& request);
    // Returns the error format for this path.
    ErrorShape errorsOf(QByteArrayView path) const;
    // Statistics of all routes.
    std::vector<RouteFigures> figures() const;
    // Valid until the next add().
    std::vector<const Route*> routes() const;

private:
    struct Family {
        QByteArray root;
        ErrorShape errors;
    };
    struct Entry {
        Route route;                 // without a handler if the path does not support the method
        RouteMeter* meter = nullptr; // points into m_meters
    };
    struct Path {
        PathPattern pattern;
        size_t family;                // index in m_families
        std::array<Entry, 4> entries; // by HttpMethod
    };

    const Path* find(QByteArrayView path, PathValues& values) const;
    const Route* routeOf(const HttpRequest& request) const;
    const Family& familyOf(QByteArrayView path) const;
    Path& pathFor(const QByteArray& text, size_t family);
    HttpRefusal noSuchPath(QByteArrayView path) const;
    CorrelationId correlationOf(const HttpRequest& request);
    static const Entry* entryOf(const Path& path, QByteArrayView method);
    static QByteArray methodsOf(const Path& path);
    static void answerWithMethods(const Path& path, QByteArrayView method, const HttpReply& reply,
                                  ErrorShape errors);
    static Result<void> resolve(const Route& route, ApiRequest& request);

    std::vector<Family> m_families;
    std::vector<Path> m_paths;
    std::deque<RouteMeter> m_meters; // a deque, because addresses must not change when routes are added
    quint64 m_lastId;
};

} // namespace ringmaster
