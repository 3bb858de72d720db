// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/password_checker.h"

namespace ringmaster {

namespace {

constexpr qsizetype familiarParties = 64; // of one user

} // namespace

AccessRefusal wrongCredentials()
{
    return {ErrorWord::Unauthenticated,
            QStringLiteral("The credentials are wrong, have expired, or were revoked.")};
}

AccessRefusal usersUnreadable()
{
    return {ErrorWord::Unavailable,
            QStringLiteral("This node cannot read the cluster's users now, so it cannot check the "
                           "credentials. Try again, ask another node, or use the certificate of root.")};
}

PasswordChecker::PasswordChecker(DirectoryCache& directory, Worker& worker, const Clock& clock,
                                 PasswordCost cost)
    : m_directory(directory)
    , m_worker(worker)
    , m_clock(clock)
    , m_cost(cost)
    , m_hmac(secretBytes(32))
{}

// Attempts from elsewhere do not count at a familiar address, so they cannot lock the user out.
std::vector<std::pair<AttemptLimiter*, QString>> PasswordChecker::limitsOf(const Attempt& attempt)
{
    const QString both = attempt.party + u' ' + attempt.user;
    if (attempt.isFamiliar)
        return {{&m_ofFamiliar, both}};
    return {{&m_ofUserAtAddress, both}, {&m_ofAddress, attempt.party}, {&m_ofUser, attempt.user}};
}

std::optional<PasswordChecker::Verdict>
PasswordChecker::check(const QString& user, const QByteArray& password, const QString& address, Done done)
{
    Attempt attempt{user, partyOfAddress(address), m_hmac.of(user.toUtf8() + ':' + password)};
    const auto verified = m_verified.find(user);
    attempt.isFamiliar = verified != m_verified.end() && verified->second.parties.contains(attempt.party);

    // The limits come before the remembered password, which would otherwise confirm guesses at full speed.
    const auto limits = limitsOf(attempt);
    for (const auto& [limiter, party] : limits) {
        if (!limiter->allows(party, m_clock.now()))
            return std::unexpected(AccessRefusal{
                ErrorWord::TooManyAttempts,
                QStringLiteral("Too many wrong passwords were tried. Try again in a few seconds.")});
    }
    if (const std::optional<QByteArray> known = rememberedHash(attempt)) {
        remember(attempt, *known);
        return *known;
    }
    if (const auto same = m_queued.find(attempt.mac); same != m_queued.end()) {
        same->push_back(std::move(done));
        return std::nullopt;
    }
    for (const auto& [limiter, party] : limits)
        limiter->charge(party, m_clock.now());
    if (m_queued.size() >= (attempt.isFamiliar ? 2 : 1) * maxQueued)
        return std::unexpected(AccessRefusal{
            ErrorWord::Unavailable,
            QStringLiteral("This node is checking many passwords. Try again, or use a token.")});
    m_queued[attempt.mac].push_back(std::move(done));
    // Another node may have set the password a moment ago.
    m_directory.refresh([this, attempt, password](const Result<void>&) { verify(attempt, password); });
    return std::nullopt;
}

std::optional<QByteArray> PasswordChecker::rememberedHash(const Attempt& attempt) const
{
    const UserDirectory* directory = m_directory.usable();
    const UserRecord* record = directory ? directory->user(attempt.user) : nullptr;
    const auto verified = m_verified.find(attempt.user);
    if (!record || verified == m_verified.end() || verified->second.hash != record->passwordHash ||
        !equalInConstantTime(verified->second.mac, attempt.mac))
        return std::nullopt;
    return record->passwordHash;
}

void PasswordChecker::remember(const Attempt& attempt, const QByteArray& hash)
{
    Verified& verified = m_verified[attempt.user];
    verified.hash = hash;
    verified.mac = attempt.mac;
    verified.parties.removeOne(attempt.party);
    verified.parties.append(attempt.party);
    if (verified.parties.size() > familiarParties)
        verified.parties.removeFirst();
}

void PasswordChecker::verify(const Attempt& attempt, const QByteArray& password)
{
    const UserDirectory* directory = m_directory.usable();
    if (!directory)
        return finish(attempt, std::unexpected(usersUnreadable()));
    std::erase_if(m_verified, [directory](const auto& each) { return !directory->user(each.first); });
    const UserRecord* record = directory->user(attempt.user);
    const QByteArray stored = record ? record->passwordHash : QByteArray();
    const auto matches = std::make_shared<bool>(false);
    m_worker.run(
        [matches, stored, password, cost = m_cost] { *matches = verifyPassword(stored, password, cost); },
        [this, matches, stored, attempt] {
            finish(attempt, *matches ? Verdict(stored) : std::unexpected(wrongCredentials()));
        });
}

void PasswordChecker::finish(const Attempt& attempt, const Verdict& verdict)
{
    if (verdict)
        remember(attempt, *verdict);
    if (verdict || verdict.error().word == ErrorWord::Unavailable) {
        for (const auto& [limiter, party] : limitsOf(attempt))
            limiter->refund(party);
    }
    for (const Done& done : m_queued.take(attempt.mac))
        done(verdict);
}

void PasswordChecker::hash(const QByteArray& password, std::function<void(const QByteArray&)> done)
{
    const auto made = std::make_shared<QByteArray>();
    m_worker.run([made, password, cost = m_cost] { *made = hashPassword(password, cost); },
                 [made, done = std::move(done)] { done(*made); });
}

} // namespace ringmaster
