// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for users and their grants.
#include "nodecore/base/json_document.h"
#include "nodecore/protocol/answers/accounts.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/limit_words.h"
#include "nodecore/server/api/accounts/account_bodies.h"
#include "nodecore/server/api/accounts/account_routes.h"

#include <QJsonArray>

namespace ringmaster {

namespace {

QJsonObject userJson(const QString& name, const AccessRights& rights, bool hasPassword = false)
{
    ClientUser user{.user = name, .role = rights.role, .grants = {}, .hasPassword = hasPassword};
    for (const PrefixGrant& grant : rights.grants)
        user.grants.append({grant.prefix, grant.role});
    return answerJson(user);
}

QJsonObject userJson(const QString& name, const UserRecord& record)
{
    return userJson(name, record.rights, !record.passwordHash.isEmpty());
}

QString userNameIn(const ApiRequest& request)
{
    return QString::fromUtf8(percentDecoded(request.path.front().encoded).value_or(QByteArray()));
}

void showCaller(const qsizetype& maxValueBytes, ApiRequest& request, const HttpReply& reply)
{
    QJsonObject caller = userJson(request.principal->name, request.principal->rights);
    caller.remove(field::hasPassword);
    caller.insert(field::maxValueBytes, static_cast<qint64>(maxValueBytes));
    reply.send(accountAnswer(caller));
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

// Returns a change that answers with the user as `edit` has left it.
auto userAfter(const QString& name, std::function<Result<void>(UserDirectory&)> edit)
{
    return [name, edit](UserDirectory& directory) {
        return edit(directory).transform([&] { return userJson(name, *directory.user(name)); });
    };
}

void storeUser(const AccountChange& change, const QString& name, const UserEdit& edit)
{
    QJsonObject details{{field::name, name}};
    if (edit.role)
        details.insert(field::role, textOf(*edit.role));
    if (edit.passwordHash)
        details.insert(field::hasPassword, !edit.passwordHash->isEmpty());
    const auto set = [name, edit](UserDirectory& directory) { return directory.setUser(name, edit); };
    change.store(userAfter(name, set), details);
}

Error noMemoryToHash()
{
    return {ErrorCode::Unavailable, QStringLiteral("This node lacks the memory to hash the password.")};
}

void putUser(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const Result<UserBody> body = parseUserBody(request.http.body);
    if (!body)
        return reply.fail(body.error());
    const AccountChange change(*access, request, reply, "user-set");
    const QString name = userNameIn(request);
    if (!body->password || body->password->isEmpty())
        return storeUser(change, name, {body->role, body->password, body->exists});
    access->passwords().hash(*body->password, [change, name, role = body->role, exists = body->exists,
                                               reply](const QByteArray& hash) {
        if (hash.isEmpty())
            return reply.fail(noMemoryToHash());
        storeUser(change, name, {role, hash, exists});
    });
}

// verified: the hash that the present password has matched.
void storeOwnPassword(const AccountChange& change, const Principal& client, const QByteArray& verified,
                      const QByteArray& hash)
{
    const auto set = [name = client.name, id = client.user, verified,
                      hash](UserDirectory& directory) -> Result<void> {
        // An admin may have replaced the password or the user since the check. A repeated write finds its own
        // hash.
        const UserRecord* record = directory.user(name);
        if (!record || record->id != id || (record->passwordHash != verified && record->passwordHash != hash))
            return failure(ErrorCode::Conflict,
                           QStringLiteral("Somebody else has just changed the password. It stays as it is."));
        return directory.setUser(name, {.passwordHash = hash, .exists = true});
    };
    change.store(userAfter(client.name, set), {{field::name, client.name}});
}

// A token or a certificate alone is not enough: whoever has stolen one must not gain a password.
void putOwnPassword(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const Result<PasswordBody> body = parsePasswordBody(request.http.body);
    if (!body)
        return reply.fail(body.error());
    const PrincipalPtr client = request.principal;
    if (client->user == UserId{})
        return reply.fail(Error{
            ErrorCode::Conflict,
            QStringLiteral("Only a user has a password; root, nodes and anonymous clients have none.")});
    const AccountChange change(*access, request, reply, "password-changed");
    const AuditEvent refusal{"password-change-refused", request.correlation};
    const auto checked = [access, client, change, refusal, reply,
                          password = body->password](const PasswordChecker::Verdict& verdict) {
        if (!verdict && client->audit)
            client->audit->recordRefusal(*client, refusal);
        // Not 401, because the client's own sign-in is still valid.
        if (!verdict && verdict.error().word == ErrorWord::Unauthenticated)
            return reply.fail(HttpRefusal{
                ErrorWord::Forbidden, QStringLiteral("The present password is wrong. Nothing was changed.")});
        if (!verdict)
            return reply.fail(HttpRefusal{verdict.error().word, verdict.error().message});
        access->passwords().hash(password, [client, change, reply,
                                            verified = *verdict](const QByteArray& hash) {
            hash.isEmpty() ? reply.fail(noMemoryToHash()) : storeOwnPassword(change, *client, verified, hash);
        });
    };
    if (const auto verdict =
            access->passwords().check(client->name, body->present, client->origin.address, checked))
        checked(*verdict);
}

void deleteUser(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const QString name = userNameIn(request);
    const auto remove = [name](UserDirectory& directory) {
        return directory.removeUser(name).transform([&] { return QJsonObject{{field::user, name}}; });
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
        return directory.setGrants(name, wanted);
    };
    const QJsonValue listed = userJson(name, AccessRights{.grants = *grants}).value(field::grants);
    AccountChange(*access, request, reply, "grants-set")
        .store(userAfter(name, set), {{field::name, name}, {field::grants, listed}});
}

// A prefix with a broken encoding is empty, which no grant may be.
QByteArray grantedPrefixIn(const ApiRequest& request)
{
    return percentDecoded(request.path.back().encoded).value_or(QByteArray());
}

void putGrant(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const Result<UserRole> role = parseGrantBody(request.http.body);
    if (!role)
        return reply.fail(role.error());
    const QString name = userNameIn(request);
    const PrefixGrant grant{grantedPrefixIn(request), *role};
    QJsonObject details{{field::name, name}, {field::role, textOf(*role)}};
    setBytesField(details, field::prefix, grant.prefix);
    const auto add = [name, grant](UserDirectory& directory) { return directory.addGrant(name, grant); };
    AccountChange(*access, request, reply, "grant-added").store(userAfter(name, add), details);
}

void deleteGrant(AccessControl* const& access, ApiRequest& request, const HttpReply& reply)
{
    const QString name = userNameIn(request);
    const QByteArray prefix = grantedPrefixIn(request);
    QJsonObject details{{field::name, name}};
    setBytesField(details, field::prefix, prefix);
    const auto remove = [name, prefix](UserDirectory& directory) {
        return directory.removeGrant(name, prefix);
    };
    AccountChange(*access, request, reply, "grant-removed").store(userAfter(name, remove), details);
}

} // namespace

std::vector<Route> userRoutes(AccessControl& access, qsizetype maxValueBytes)
{
    AccessControl* const ports = &access;
    constexpr const char* user = route::user.data();
    constexpr const char* grant = route::grant.data();
    return {
        {HttpMethod::Get, route::whoAmI.data(), Permission::Identified, handledBy(showCaller, maxValueBytes)},
        {HttpMethod::Put, route::whoAmI.data(), Permission::Identified, handledBy(putOwnPassword, ports)},
        audited(RouteAudit::Never,
                {HttpMethod::Get, route::users.data(), Permission::Administer, handledBy(listUsers, ports)}),
        {HttpMethod::Put, route::grants.data(), Permission::Administer, handledBy(putGrants, ports)},
        {HttpMethod::Put, grant, Permission::Administer, handledBy(putGrant, ports)},
        {HttpMethod::Delete, grant, Permission::Administer, handledBy(deleteGrant, ports)},
        {HttpMethod::Put, user, Permission::Administer, handledBy(putUser, ports)},
        {HttpMethod::Delete, user, Permission::Administer, handledBy(deleteUser, ports)},
    };
}

} // namespace ringmaster
