// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/open_api.h"

#include "nodecore/base/json_document.h"
#include "nodecore/protocol/route.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <array>

// Q_INIT_RESOURCE must stand outside of any namespace.
static void initApiResources()
{
    Q_INIT_RESOURCE(api);
}

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QJsonObject parameterSchema(const ParameterRule& rule)
{
    switch (rule.kind) {
    case ParameterRule::Kind::Number:
    case ParameterRule::Kind::Deadline:
        return {{u"type"_s, u"integer"_s}, {u"minimum"_s, rule.least}, {u"maximum"_s, rule.most()}};
    case ParameterRule::Kind::Flag:
        return {{u"type"_s, u"boolean"_s}};
    case ParameterRule::Kind::Word:
        return {{u"type"_s, u"string"_s}, {u"enum"_s, QJsonArray{rule.onlyWord}}};
    default:
        return {{u"type"_s, u"string"_s}};
    }
}

QJsonArray parametersOf(const Route& route, const QJsonValue& meanings)
{
    QJsonArray parameters;
    const auto add = [&](const QString& name, const QString& place, const ParameterRule& rule) {
        parameters.append(QJsonObject{{u"name"_s, name},
                                      {u"in"_s, place},
                                      {u"required"_s, place == u"path"},
                                      {u"description"_s, meanings[name].toString()},
                                      {u"schema"_s, parameterSchema(rule)}});
    };
    for (const QString& segment : QString::fromLatin1(route.path).split(u'/')) {
        if (segment.startsWith(u'{'))
            add(segment.sliced(1).chopped(1), u"path"_s, {});
    }
    for (const ParameterRule& rule : route.parameters)
        add(rule.name, u"query"_s, rule);
    return parameters;
}

QJsonObject operationOf(const Route& route, QJsonObject described, const QJsonValue& meanings)
{
    static constexpr std::array roles{
        "none"_L1,   "any user"_L1, "reader, or a grant"_L1, "writer, or a grant"_L1,
        "reader"_L1, "writer"_L1,   "operator"_L1,           "admin"_L1};
    QJsonArray parameters = parametersOf(route, meanings);
    for (const auto& header : described.value(u"parameters").toArray())
        parameters.append(header);
    QJsonObject responses = described.value(u"responses").toObject();
    responses.insert(u"default", QJsonObject{{u"$ref"_s, u"#/components/responses/Error"_s}});
    described.insert(u"parameters", parameters);
    described.insert(u"responses", responses);
    described.insert(u"x-role", roles.at(static_cast<size_t>(route.permission)));
    return described;
}

QJsonObject openApiDocument(const Router& router)
{
    static constexpr std::array methods{"get"_L1, "put"_L1, "delete"_L1, "post"_L1};
    QFile file(u":/api/descriptions.json"_s);
    QJsonObject document =
        documentFrom(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray()).object();
    const QJsonValue meanings = document.take(u"x-parameters");
    const QJsonValue described = document.take(u"paths");
    QJsonObject paths;
    for (const Route* route : router.routes()) {
        const QLatin1StringView path(route->path);
        if (!path.startsWith("/api/v1/"_L1) && described[path].isUndefined())
            continue;
        const QLatin1StringView method = methods.at(static_cast<size_t>(route->method));
        QJsonObject operations = paths.value(path).toObject();
        operations.insert(method, operationOf(*route, described[path][method].toObject(), meanings));
        paths.insert(path, operations);
    }
    document.insert(u"paths", paths);
    return document;
}

} // namespace

Route openApiRoute(const Router& router)
{
    initApiResources();
    return {.path = route::openApi.data(),
            .permission = Permission::Identified,
            .handler = [&router](ApiRequest&, const HttpReply& reply) {
                reply.send({.body = QJsonDocument(openApiDocument(router)).toJson(QJsonDocument::Compact)});
            }};
}

} // namespace ringmaster
