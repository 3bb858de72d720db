// SPDX-License-Identifier: GPL-3.0-or-later
// The stored form of a UserDirectory, in the types of base/bytes.h. A list is a varint and its elements.
//
//     directory  u8 format, list of users, list of tokens, list of deletions
//     user       text name, u64 id, u8 role, list of (bytes prefix, u8 role), bytes password hash,
//                varint password changes, list of u64 edits
//     token      u64 id, text user name, u64 user id, bytes hash, text label, u64 created, u64 expires
//     deletion   u64 user id, u64 the first bytes of the SHA-256 of the name
#include "nodecore/base/bytes.h"
#include "nodecore/server/access/user_directory.h"

namespace ringmaster {

namespace {

constexpr quint8 directoryFormat = 1;
constexpr qsizetype longestField = 1024;
constexpr quint64 longestList = 1 << 20; // a merge may exceed the limits of edits

void writeUser(ByteWriter& to, const UserRecord& user)
{
    to.u64(user.id.value);
    to.u8(static_cast<quint8>(user.rights.role));
    to.varint(user.rights.grants.size());
    for (const PrefixGrant& grant : user.rights.grants) {
        to.bytes(grant.prefix);
        to.u8(static_cast<quint8>(grant.role));
    }
    to.bytes(user.passwordHash);
    to.varint(user.passwordChanges);
    to.varint(user.edits.size());
    for (const quint64 edit : user.edits)
        to.u64(edit);
}

UserRole readRole(ByteReader& from, UserRole most)
{
    const auto role = static_cast<UserRole>(from.u8());
    if (role > most)
        from.fail();
    return role;
}

UserRecord readUser(ByteReader& from)
{
    UserRecord user{UserId{from.u64()}};
    user.rights.role = readRole(from, UserRole::Admin);
    for (quint64 left = from.count(2, longestList); left > 0; --left)
        user.rights.grants.push_back({from.bytes(longestField), readRole(from, UserRole::Writer)});
    user.passwordHash = from.bytes(longestField);
    user.passwordChanges = from.varint();
    for (quint64 left = from.count(8, UserRecord::keptEdits); left > 0; --left)
        user.edits.push_back(from.u64());
    if (user.edits.empty())
        from.fail();
    return user;
}

void writeToken(ByteWriter& to, const TokenRecord& token)
{
    to.text(token.userName);
    to.u64(token.user.value);
    to.bytes(token.hash);
    to.text(token.label);
    to.u64(static_cast<quint64>(token.created.msSinceEpoch));
    to.u64(static_cast<quint64>(token.expires.msSinceEpoch));
}

TokenRecord readToken(ByteReader& from)
{
    return {.userName = from.text(longestField),
            .user = UserId{from.u64()},
            .hash = from.bytes(longestField),
            .label = from.text(longestField),
            .created = WallTime{static_cast<qint64>(from.u64())},
            .expires = WallTime{static_cast<qint64>(from.u64())}};
}

} // namespace

QByteArray UserDirectory::encoded() const
{
    ByteWriter to;
    to.u8(directoryFormat);
    to.varint(m_users.size());
    for (const auto& [name, record] : m_users) {
        to.text(name);
        writeUser(to, record);
    }
    to.varint(m_tokens.size());
    for (const auto& [id, token] : m_tokens) {
        to.u64(id.value);
        writeToken(to, token);
    }
    to.varint(m_deleted.size());
    for (const Deletion deletion : m_deleted) {
        to.u64(deletion.user.value);
        to.u64(deletion.nameDigest);
    }
    return to.take();
}

Result<UserDirectory> UserDirectory::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    const quint8 format = from.u8();
    if (format > directoryFormat)
        return failure(
            ErrorCode::Newer,
            QStringLiteral("A newer version of the program has written the users. Upgrade this node."));
    UserDirectory directory;
    for (quint64 left = from.count(8, longestList); left > 0; --left) {
        const QString name = from.text(longestField);
        directory.m_users.emplace(name, readUser(from));
    }
    for (quint64 left = from.count(8, longestList); left > 0; --left) {
        const AccessTokenId id{from.u64()};
        directory.m_tokens.emplace(id, readToken(from));
    }
    for (quint64 left = from.count(16, keptDeletions); left > 0; --left)
        directory.m_deleted.push_back({UserId{from.u64()}, from.u64()});
    if (format != directoryFormat || !from.finished())
        return failure(ErrorCode::Malformed, QStringLiteral("The record of the users cannot be read."));
    directory.dropOrphanedTokens();
    return directory;
}

} // namespace ringmaster
