// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_routes.h"

#include "nodecore/protocol/words/parameter.h"
#include "nodecore/server/alerts/alert_service.h"

#include <QJsonDocument>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct AlertPorts {
    AlertService* alerts = nullptr;
    bool showsUrls = false;

    AlertPorts forClient(const PrincipalPtr& client) const
    {
        return {.alerts = alerts, .showsUrls = client->rights.permits(Permission::Administer)};
    }
};

void sendAlertStatus(const AlertPorts& ports, const HttpReply& reply)
{
    AlertStatus status = ports.alerts->sender().status(ports.alerts->time());
    for (std::optional<AlertChannel>* channel : {&status.webhook, &status.heartbeat}) {
        if (*channel && !ports.showsUrls)
            (*channel)->url.clear();
    }
    reply.send({.body = QJsonDocument(toJson(status)).toJson(QJsonDocument::Compact)});
}

void storeAlertChange(const AlertPorts& ports, const HttpReply& reply, AlertSettingsCache::Change change)
{
    ports.alerts->settings().change(std::move(change), [ports, reply](const Result<void>& stored) {
        if (stored)
            sendAlertStatus(ports, reply);
        else
            reply.fail(stored.error());
    });
}

void storeQuietTime(const AlertPorts& ports, const HttpReply& reply, const QDateTime& until)
{
    storeAlertChange(ports, reply, [until](AlertSettings& settings) -> Result<void> {
        settings.quietUntil = until;
        return {};
    });
}

void showAlerts(const AlertPorts& ports, ApiRequest& /*request*/, const HttpReply& reply)
{
    sendAlertStatus(ports, reply);
}

void setAlerts(const AlertPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<AlertChange> change = alertChangeFrom(request.http.body);
    if (!change) {
        reply.fail(change.error());
        return;
    }
    storeAlertChange(ports, reply, [wanted = *change](AlertSettings& settings) {
        return changedTargets(settings.targets, wanted).transform([&settings](const AlertTargets& targets) {
            settings.targets = targets;
        });
    });
}

void beginQuiet(const AlertPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const std::optional<int> seconds = request.parameters.number(parameter::ttlS))
        storeQuietTime(ports, reply, ports.alerts->time().addSecs(*seconds));
    else
        reply.fail(
            Error{ErrorCode::Malformed, u"Give the seconds of the silence as the parameter \"ttl_s\"."_s});
}

void endQuiet(const AlertPorts& ports, ApiRequest& /*request*/, const HttpReply& reply)
{
    storeQuietTime(ports, reply, {});
}

// Another node may just have changed the URL. If the read fails, the copy is what real alerts use too.
void testAlerts(const AlertPorts& ports, ApiRequest& /*request*/, const HttpReply& reply)
{
    ports.alerts->settings().refresh([ports, reply](const Result<void>&) {
        ports.alerts->sender().test([reply](const Result<AlertTestResult>& result) {
            if (result)
                reply.send({.body = QJsonDocument(toJson(*result)).toJson(QJsonDocument::Compact)});
            else
                reply.fail(result.error());
        });
    });
}

} // namespace

RouteFamily alertRoutes(AlertService& alerts)
{
    const AlertPorts ports{.alerts = &alerts};
    const auto routeOf = [&ports](HttpMethod method, QLatin1StringView path, Permission permission,
                                  auto handle) {
        return Route{.method = method,
                     .path = path.data(),
                     .permission = permission,
                     .handler = handledBy(handle, ports)};
    };
    Route quiet = routeOf(HttpMethod::Put, route::alertsQuiet, Permission::Operate, beginQuiet);
    quiet.parameters = {numberParameter(parameter::ttlS, 1, longestQuiet / std::chrono::seconds(1))};
    return {.routes = {routeOf(HttpMethod::Get, route::alerts, Permission::Read, showAlerts),
                       routeOf(HttpMethod::Put, route::alerts, Permission::Administer, setAlerts), quiet,
                       routeOf(HttpMethod::Delete, route::alertsQuiet, Permission::Operate, endQuiet),
                       routeOf(HttpMethod::Post, route::alertsTest, Permission::Operate, testAlerts)}};
}

} // namespace ringmaster
