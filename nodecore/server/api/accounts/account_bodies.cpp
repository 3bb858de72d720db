// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/accounts/account_bodies.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/password_words.h"
#include "nodecore/server/access/secrets.h"

namespace ringmaster {

namespace {

template <class Body>
Result<Body> parseAccountBody(const QByteArray& json, Body (*read)(JsonReader&))
{
    const auto refused = [](const QString& why) {
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The body cannot be used: %1. Nothing was changed.").arg(why));
    };
    const auto object = bodyObject(json);
    if (!object)
        return refused(object.error());
    JsonReader reader(*object, JsonSource::Request);
    Body body = read(reader);
    if (const std::optional<QString> problem = reader.problem())
        return refused(*problem);
    return body;
}

std::optional<UserRole> roleIn(JsonReader& from, UserRole least, UserRole most)
{
    QStringList words;
    for (const auto& [role, word] : wordsOf<UserRole>) {
        if (role >= least && role <= most)
            words += word;
    }
    const std::optional<QString> word = from.oneOf(field::role, words);
    return word ? valueOf<UserRole>(*word) : std::nullopt;
}

void checkPasswordLength(JsonReader& from, const QByteArray& password)
{
    if (password.size() < leastPasswordBytes || password.size() > mostPasswordBytes)
        from.fail(
            QStringLiteral("a password has %1 to %2 bytes").arg(leastPasswordBytes).arg(mostPasswordBytes));
}

UserBody userIn(JsonReader& from)
{
    UserBody body{roleIn(from, UserRole::None, UserRole::Admin), std::nullopt, from.flag(field::exists)};
    if (const std::optional<QString> password = from.text(field::password))
        body.password = password->toUtf8();
    if (body.password && !body.password->isEmpty())
        checkPasswordLength(from, *body.password);
    return body;
}

PasswordBody passwordsIn(JsonReader& from)
{
    PasswordBody body{from.text(field::presentPassword).value_or(QString()).toUtf8(),
                      from.text(field::password).value_or(QString()).toUtf8()};
    if (body.present.isEmpty() || body.present.size() > mostPasswordBytes)
        from.fail(QStringLiteral("the present password is missing or too long"));
    checkPasswordLength(from, body.password);
    return body;
}

std::vector<PrefixGrant> grantsIn(JsonReader& from)
{
    const std::optional<QJsonArray> given = from.array(field::grants);
    if (!given)
        from.fail(QStringLiteral("\"grants\" is missing"));
    std::vector<PrefixGrant> grants;
    for (const QJsonValue each : given.value_or(QJsonArray())) {
        JsonReader grant(each.toObject(), JsonSource::Request, QStringLiteral("in a grant"));
        const std::optional<QByteArray> prefix = grant.bytes(field::prefix);
        const std::optional<UserRole> role = roleIn(grant, UserRole::Reader, UserRole::Writer);
        const std::optional<QString> problem = grant.problem();
        if (problem || !prefix || !role) {
            from.fail(problem.value_or(QStringLiteral("a grant needs a \"prefix\" and a \"role\"")));
            break;
        }
        grants.push_back({*prefix, *role});
    }
    return grants;
}

UserRole grantedRoleIn(JsonReader& from)
{
    const std::optional<UserRole> role = roleIn(from, UserRole::Reader, UserRole::Writer);
    if (!role)
        from.fail(QStringLiteral("\"role\" is missing"));
    return role.value_or(UserRole::None);
}

TokenBody tokenIn(JsonReader& from)
{
    const auto life = from.number(field::ttlS, 1, static_cast<double>(TokenBody::longestLife.count()));
    if (!life)
        from.fail(QStringLiteral("\"ttl_s\" is missing"));
    return {from.text(field::user), std::chrono::seconds(static_cast<qint64>(life.value_or(0))),
            from.text(field::label).value_or(QString())};
}

} // namespace

Result<UserBody> parseUserBody(const QByteArray& json)
{
    return parseAccountBody(json, userIn);
}

Result<PasswordBody> parsePasswordBody(const QByteArray& json)
{
    return parseAccountBody(json, passwordsIn);
}

Result<std::vector<PrefixGrant>> parseGrantsBody(const QByteArray& json)
{
    return parseAccountBody(json, grantsIn);
}

Result<UserRole> parseGrantBody(const QByteArray& json)
{
    return parseAccountBody(json, grantedRoleIn);
}

Result<TokenBody> parseTokenBody(const QByteArray& json)
{
    return parseAccountBody(json, tokenIn);
}

} // namespace ringmaster
