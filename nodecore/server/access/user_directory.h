// SPDX-License-Identifier: GPL-3.0-or-later
// All users and tokens of a cluster as one plain value, which is stored under one reserved key. It contains
// hashes, never a password or a token. server/README.md explains how siblings are merged.
#pragma once

#include "nodecore/server/access/principal.h"

#include <map>

namespace ringmaster {

// The holder of this user's certificate is admin without a record.
inline constexpr QLatin1StringView rootUser("root");

struct UserRecord {
    static constexpr size_t keptEdits = 8;

    UserId id;
    AccessRights rights = {};
    QByteArray passwordHash = {}; // empty: the user has no password
    quint64 passwordChanges = 0;
    // Random names of the latest edits, the newest first; never empty. A merge learns from them whether one
    // version of the record descends from the other.
    std::vector<quint64> edits = {};

    friend bool operator==(const UserRecord&, const UserRecord&) = default;
};

struct TokenRecord {
    QString userName;
    UserId user;
    QByteArray hash = {}; // empty: revoked. The record stays until it expires, so that no sibling revives it.
    QString label = {};
    WallTime created = {};
    WallTime expires = {};

    bool isValidAt(WallTime now) const { return !hash.isEmpty() && now < expires; }
    friend bool operator==(const TokenRecord&, const TokenRecord&) = default;
};

struct UserEdit {
    std::optional<UserRole> role = {};           // nothing: unchanged; None for a new user
    std::optional<QByteArray> passwordHash = {}; // nothing: unchanged; empty: no password
    std::optional<bool> exists = {}; // the edit fails unless this is true of the user; nothing: either way
};

class UserDirectory {
public:
    static constexpr size_t maxUsers = 1000;
    static constexpr size_t maxGrants = 64; // of one user
    static constexpr qsizetype maxPrefixBytes = 256;
    static constexpr qsizetype maxTokensOfUser = 100; // that have not expired, revoked ones included
    static constexpr qsizetype maxLabelBytes = 100;
    static constexpr qsizetype fullBytes = 512 * 1024; // above this size nothing is added
    static constexpr size_t keptDeletions = 4096;

    const std::map<QString, UserRecord>& users() const { return m_users; }
    // Each token's user exists.
    const std::map<AccessTokenId, TokenRecord>& tokens() const { return m_tokens; }
    const UserRecord* user(const QString& name) const; // null if there is none
    // Returns true if one of the last keptDeletions deleted users had this name.
    bool wasDeleted(const QString& name) const;

    // Errors: Malformed, Absent, or Conflict at a limit. Discard the directory after an error.
    [[nodiscard]] Result<void> setUser(const QString& name, const UserEdit& edit);
    [[nodiscard]] Result<void> setGrants(const QString& name, std::vector<PrefixGrant> grants);
    // Replaces the user's grant for the same prefix, and keeps the other grants.
    [[nodiscard]] Result<void> addGrant(const QString& name, const PrefixGrant& grant);
    [[nodiscard]] Result<void> removeGrant(const QString& name, const QByteArray& prefix);
    [[nodiscard]] Result<void> removeUser(const QString& name); // and the user's tokens
    [[nodiscard]] Result<void> addToken(AccessTokenId id, TokenRecord token);
    void revokeToken(AccessTokenId id);
    void forgetTokensExpiredAt(WallTime now);

    // Takes in a concurrent version. Deletions, revocations and the lesser rights win.
    void merge(const UserDirectory& other);

    QByteArray encoded() const;
    // Errors: Newer, or Malformed.
    [[nodiscard]] static Result<UserDirectory> decode(QByteArrayView bytes);

    friend bool operator==(const UserDirectory&, const UserDirectory&) = default;

private:
    struct Deletion {
        UserId user;
        quint64 nameDigest = 0;

        friend bool operator==(const Deletion&, const Deletion&) = default;
    };

    Result<void> checkSize() const;
    void rememberDeletion(Deletion deletion);
    bool isDeleted(UserId id) const;
    void dropOrphanedTokens();

    std::map<QString, UserRecord> m_users;
    std::map<AccessTokenId, TokenRecord> m_tokens;
    std::vector<Deletion> m_deleted; // the oldest first
};

// Returns the Absent error for a name without a record.
Error noSuchUser(const QString& name);

} // namespace ringmaster
