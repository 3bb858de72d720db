// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/user_directory.h"

#include "nodecore/engine/membership/table/member.h"
#include "nodecore/server/access/secrets.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <algorithm>

namespace ringmaster {

namespace {

quint64 digestOfUserName(const QString& name)
{
    return qFromBigEndian<quint64>(
        QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).constData());
}

void markEdited(UserRecord& user, quint64 edit)
{
    user.edits.insert(user.edits.begin(), edit);
    user.edits.resize(std::min(user.edits.size(), UserRecord::keptEdits));
}

bool descendsFrom(const UserRecord& later, const UserRecord& earlier)
{
    return std::find(later.edits.begin(), later.edits.end(), earlier.edits.front()) != later.edits.end();
}

UserRecord mergedUser(const UserRecord& a, const UserRecord& b)
{
    if (descendsFrom(a, b))
        return a;
    if (descendsFrom(b, a))
        return b;
    const UserRecord& newer = a.passwordChanges > b.passwordChanges ? a : b;
    const bool isContested =
        a.passwordHash != b.passwordHash && (a.passwordChanges == b.passwordChanges || a.id != b.id);
    // Every node computes the same name for this edit.
    const auto [first, second] = std::minmax(a.edits.front(), b.edits.front());
    return {.id = std::min(a.id, b.id),
            .rights = lesserOf(a.rights, b.rights),
            .passwordHash = isContested ? QByteArray() : newer.passwordHash,
            .passwordChanges = newer.passwordChanges + (isContested ? 1 : 0),
            .edits = {first + second, first, second}};
}

Result<void> checkGrants(const std::vector<PrefixGrant>& grants)
{
    if (grants.size() > UserDirectory::maxGrants)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("A user has at most %1 grants.").arg(UserDirectory::maxGrants));
    for (const PrefixGrant& grant : grants) {
        if (grant.prefix.isEmpty() || grant.prefix.size() > UserDirectory::maxPrefixBytes)
            return failure(ErrorCode::Malformed,
                           QStringLiteral("The prefix of a grant has 1 to %1 bytes. For all keys, give the "
                                          "user a role.")
                               .arg(UserDirectory::maxPrefixBytes));
        if (grant.role != UserRole::Reader && grant.role != UserRole::Writer)
            return failure(ErrorCode::Malformed, QStringLiteral("The role of a grant is reader or writer."));
        const auto hasSamePrefix = [&grant](const PrefixGrant& each) { return each.prefix == grant.prefix; };
        if (std::count_if(grants.begin(), grants.end(), hasSamePrefix) > 1)
            return failure(ErrorCode::Malformed, QStringLiteral("Two grants have the same prefix."));
    }
    return {};
}

} // namespace

Error noSuchUser(const QString& name)
{
    return {ErrorCode::Absent, QStringLiteral("There is no user \"%1\".").arg(name.left(64))};
}

const UserRecord* UserDirectory::user(const QString& name) const
{
    const auto found = m_users.find(name);
    return found == m_users.end() ? nullptr : &found->second;
}

bool UserDirectory::wasDeleted(const QString& name) const
{
    return std::ranges::count(m_deleted, digestOfUserName(name), &Deletion::nameDigest) > 0;
}

Result<void> UserDirectory::setUser(const QString& name, const UserEdit& edit)
{
    if (!isValidNodeName(name))
        return failure(ErrorCode::Malformed,
                       QStringLiteral("A user's name has 1 to 64 of the characters a-z A-Z 0-9 . _ -"));
    if (name == rootUser)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The user root has no record: its certificate is always admin. Choose "
                                      "another name."));
    if (edit.exists == true && !user(name))
        return std::unexpected(noSuchUser(name));
    if (edit.exists == false && user(name))
        return failure(ErrorCode::Conflict, QStringLiteral("The user %1 exists.").arg(name));
    const auto [place, isNew] = m_users.try_emplace(name, UserRecord{UserId{randomRecordId()}});
    if (isNew && m_users.size() > maxUsers)
        return failure(ErrorCode::Conflict, QStringLiteral("A cluster has at most %1 users.").arg(maxUsers));
    UserRecord& record = place->second;
    record.rights.role = edit.role.value_or(record.rights.role);
    if (edit.passwordHash) {
        record.passwordHash = *edit.passwordHash;
        ++record.passwordChanges;
    }
    markEdited(record, randomRecordId());
    return isNew ? checkSize() : Result<void>();
}

Result<void> UserDirectory::setGrants(const QString& name, std::vector<PrefixGrant> grants)
{
    if (Result<void> valid = checkGrants(grants); !valid)
        return valid;
    const auto found = m_users.find(name);
    if (found == m_users.end())
        return std::unexpected(noSuchUser(name));
    const qsizetype before = encoded().size();
    found->second.rights.grants = std::move(grants);
    const bool hasGrown = encoded().size() > before;
    markEdited(found->second, randomRecordId());
    return hasGrown ? checkSize() : Result<void>();
}

Result<void> UserDirectory::addGrant(const QString& name, const PrefixGrant& grant)
{
    const UserRecord* record = user(name);
    if (!record)
        return std::unexpected(noSuchUser(name));
    std::vector<PrefixGrant> grants = record->rights.grants;
    std::erase_if(grants, [&grant](const PrefixGrant& each) { return each.prefix == grant.prefix; });
    grants.push_back(grant);
    return setGrants(name, std::move(grants));
}

Result<void> UserDirectory::removeGrant(const QString& name, const QByteArray& prefix)
{
    const UserRecord* record = user(name);
    if (!record)
        return std::unexpected(noSuchUser(name));
    std::vector<PrefixGrant> grants = record->rights.grants;
    if (std::erase_if(grants, [&prefix](const PrefixGrant& each) { return each.prefix == prefix; }) == 0)
        return failure(ErrorCode::Absent,
                       QStringLiteral("%1 has no grant for exactly this prefix.").arg(name));
    return setGrants(name, std::move(grants));
}

Result<void> UserDirectory::removeUser(const QString& name)
{
    const UserRecord* record = user(name);
    if (!record)
        return std::unexpected(noSuchUser(name));
    rememberDeletion({record->id, digestOfUserName(name)});
    m_users.erase(name);
    dropOrphanedTokens();
    return {};
}

Result<void> UserDirectory::addToken(AccessTokenId id, TokenRecord token)
{
    const UserRecord* owner = user(token.userName);
    if (!owner || owner->id != token.user)
        return std::unexpected(noSuchUser(token.userName));
    if (token.label.toUtf8().size() > maxLabelBytes)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("A token's label has at most %1 bytes.").arg(maxLabelBytes));
    const auto isOfOwner = [owner](const auto& each) { return each.second.user == owner->id; };
    if (std::count_if(m_tokens.begin(), m_tokens.end(), isOfOwner) >= maxTokensOfUser)
        return failure(ErrorCode::Conflict,
                       QStringLiteral("%1 has %2 tokens that have not expired, revoked ones included. Wait "
                                      "until one expires, or delete the user and create it again.")
                           .arg(token.userName)
                           .arg(maxTokensOfUser));
    m_tokens.emplace(id, std::move(token));
    return checkSize();
}

void UserDirectory::revokeToken(AccessTokenId id)
{
    if (const auto found = m_tokens.find(id); found != m_tokens.end())
        found->second.hash.clear();
}

void UserDirectory::forgetTokensExpiredAt(WallTime now)
{
    std::erase_if(m_tokens, [now](const auto& each) { return each.second.expires <= now; });
}

void UserDirectory::merge(const UserDirectory& other)
{
    for (const Deletion deletion : other.m_deleted)
        rememberDeletion(deletion);
    std::erase_if(m_users, [this](const auto& each) { return isDeleted(each.second.id); });
    for (const auto& [name, record] : other.m_users) {
        if (isDeleted(record.id))
            continue;
        if (const auto [place, isNew] = m_users.try_emplace(name, record); !isNew)
            place->second = mergedUser(place->second, record);
    }
    for (const auto& [id, token] : other.m_tokens) {
        m_tokens.try_emplace(id, token);
        if (token.hash.isEmpty())
            revokeToken(id);
    }
    dropOrphanedTokens();
}

Result<void> UserDirectory::checkSize() const
{
    if (encoded().size() <= fullBytes)
        return {};
    return failure(ErrorCode::Conflict,
                   QStringLiteral("The users, grants and tokens fill their %1 KiB. Delete some users or "
                                  "grants, or wait until tokens expire.")
                       .arg(fullBytes / 1024));
}

void UserDirectory::rememberDeletion(Deletion deletion)
{
    if (isDeleted(deletion.user))
        return;
    m_deleted.push_back(deletion);
    if (m_deleted.size() > keptDeletions)
        m_deleted.erase(m_deleted.begin());
}

bool UserDirectory::isDeleted(UserId id) const
{
    return std::ranges::find(m_deleted, id, &Deletion::user) != m_deleted.end();
}

void UserDirectory::dropOrphanedTokens()
{
    std::erase_if(m_tokens, [this](const auto& each) {
        const UserRecord* owner = user(each.second.userName);
        return !owner || owner->id != each.second.user;
    });
}

} // namespace ringmaster
