// SPDX-License-Identifier: GPL-3.0-or-later
// Checks passwords with Argon2id on a worker, one at a time, and limits guessing;
// resources/manual/operating/security.md has the limits. An unknown user takes the same steps as a known one.
//
// A verified password is remembered as its HMAC under a key that exists only in this process, and only while
// the user's record keeps its hash. On the node's thread.
#pragma once

#include "nodecore/base/env/worker.h"
#include "nodecore/engine/version/hmac.h"
#include "nodecore/server/access/attempt_limiter.h"
#include "nodecore/server/access/directory_cache.h"

namespace ringmaster {

class PasswordChecker {
public:
    static constexpr qsizetype maxQueued = 32; // twice as many for users at addresses that they have used

    // The hash in the user's record that the password matches.
    using Verdict = std::expected<QByteArray, AccessRefusal>;
    using Done = std::function<void(const Verdict&)>;

    // The references must outlive the checker; the worker must run no callback after the checker's end.
    PasswordChecker(DirectoryCache& directory, Worker& worker, const Clock& clock, PasswordCost cost);

    // Returns the verdict if it is known at once. Otherwise calls `done` later.
    std::optional<Verdict> check(const QString& user, const QByteArray& password, const QString& address,
                                 Done done);
    // Calls `done` with the hash for a new password; see hashPassword().
    void hash(const QByteArray& password, std::function<void(const QByteArray&)> done);

private:
    struct Attempt {
        QString user;
        QString party; // of the address
        QByteArray mac;
        bool isFamiliar = false; // the user has logged in from there before
    };
    struct Verified {
        QByteArray hash;
        QByteArray mac;
        QStringList parties; // the latest last
    };

    std::vector<std::pair<AttemptLimiter*, QString>> limitsOf(const Attempt& attempt);
    std::optional<QByteArray> rememberedHash(const Attempt& attempt) const;
    void remember(const Attempt& attempt, const QByteArray& hash);
    void verify(const Attempt& attempt, const QByteArray& password);
    void finish(const Attempt& attempt, const Verdict& verdict);

    DirectoryCache& m_directory;
    Worker& m_worker;
    const Clock& m_clock;
    PasswordCost m_cost;
    Hmac m_hmac;
    std::map<QString, Verified> m_verified;        // by user
    QHash<QByteArray, std::vector<Done>> m_queued; // by MAC, so equal attempts share one check
    AttemptLimiter m_ofFamiliar{10, std::chrono::seconds(6)};
    AttemptLimiter m_ofUserAtAddress{10, std::chrono::seconds(6)};
    AttemptLimiter m_ofAddress{30, std::chrono::seconds(2)};
    AttemptLimiter m_ofUser{100, std::chrono::seconds(1)};
};

// The same refusal for every wrong, unknown, expired or revoked credential.
AccessRefusal wrongCredentials();
AccessRefusal usersUnreadable();

} // namespace ringmaster
