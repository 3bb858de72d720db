// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for users and their grants.
#include "nodecore/api/accounts/account_bodies.h"
#include "nodecore/api/accounts/account_routes.h"
#include "nodecore/base/json_document.h"

#include <QJsonArray>

namespace ringmaster {

namespace {

QJsonArray grantsJson(const std::vector<PrefixGrant>& grants)
{
    QJsonArray array;
    for (const PrefixGrant& grant : grants) {
        QJsonObject object{{field::role, textOf(grant.role)}};
        setBytesField(object, field::prefix, grant.prefix);
        array += object;
    }
    return array;
}

QJsonObject rightsJson(const QString& name, const AccessRights& rights)
{
    return {
        {field::user, name}, {field::role, textOf(rights.role)}, {field::grants, grantsJson(rights.grants)}};
}

QJsonObject userJson(const QString& name, const UserRecord& record)
{
    QJsonObject object = rightsJson(name, record.rights);
    object.insert(field::hasPassword, !record.passwordHash.isEmpty());
    return object;
}

QString userNameIn(const ApiRequest& request)
{
    return QString::fromUtf8(percentDecoded(request.path.front().encoded).value_or(QByteArray()));
}

void showCaller(AccessControl* const&, ApiRequest& request, const HttpReply& reply)
{
    reply.send(accountAnswer(rightsJson(request.principal->name, request.principal->rights)));
}

void listUsers(AccessControl* const& access, ApiRequest&, const HttpReply& reply)
{
    showDirectory(*access, reply, [](const UserDirectory& directory) {
        QJsonArray users;
        for (const auto& [name, record] : directory.users())
            users += userJson(name, record);
        return QJsonObject{{field::users, users}};
    });
}

void storeUser(const AccountChange& change, const QString& name, const UserEdit& edit)
{
    QJsonObject details{{field::name, name}};
    if (edit.role)
        details.insert(field::role, textOf(*edit.role));
    if (edit.passwordHash)
        details.insert(field::hasPassword, !edit.passwordHash->isEmpty());
    change.store(
        [name, edit](UserDirectory& directory) {
            return directory.setUser(name, edit).map([&] { return userJson(name, *directory.user(name)); });
        },
        details);
}

void putUser(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const Result<UserBody> body = parseUserBody(request.http.body);
    if (!body)
        return reply.fail(body.error());
    const AccountChange change(*access, request, reply, "user-set");
    const QString name = userNameIn(request);
    if (!body->password || body->password->isEmpty())
        return storeUser(change, name, {body->role, body->password});
    access->passwords().hash(
        *body->password, [change, name, role = body->role, reply](const QByteArray& hash) {
            if (hash.isEmpty())
                return reply.fail(Error{ErrorCode::Unavailable,
                                        QStringLiteral("This node lacks the memory to hash the password.")});
            storeUser(change, name, {role, hash});
        });
}

void deleteUser(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const QString name = userNameIn(request);
    const auto remove = [name](UserDirectory& directory) {
        return directory.removeUser(name).map([&] { return QJsonObject{{field::user, name}}; });
    };
    AccountChange(*access, request, reply, "user-deleted").store(remove, {{field::name, name}});
}

void putGrants(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const Result<std::vector<PrefixGrant>> grants = parseGrantsBody(request.http.body);
    if (!grants)
        return reply.fail(grants.error());
    const QString name = userNameIn(request);
    const auto set = [name, wanted = *grants](UserDirectory& directory) {
        return directory.setGrants(name, wanted).map([&] { return userJson(name, *directory.user(name)); });
    };
    AccountChange(*access, request, reply, "grants-set")
        .store(set, {{field::name, name}, {field::grants, grantsJson(*grants)}});
}

} // namespace

std::vector<Route> userRoutes(AccessControl& access)
{
    AccessControl* const ports = &access;
    constexpr const char* user = "/api/v1/users/{name}";
    return {
        {HttpMethod::Get, "/api/v1/whoami", Permission::Identified, handledBy(showCaller, ports)},
        audited(RouteAudit::Never,
                {HttpMethod::Get, "/api/v1/users", Permission::Administer, handledBy(listUsers, ports)}),
        {HttpMethod::Put, "/api/v1/users/{name}/grants", Permission::Administer, handledBy(putGrants, ports)},
        {HttpMethod::Put, user, Permission::Administer, handledBy(putUser, ports)},
        {HttpMethod::Delete, user, Permission::Administer, handledBy(deleteUser, ports)},
    };
}

} // namespace ringmaster
