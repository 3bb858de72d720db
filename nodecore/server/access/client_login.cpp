// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/client_login.h"

#include "nodecore/engine/membership/table/member.h"
#include "nodecore/server/access/access_control.h"

namespace ringmaster {

PresentedCredentials PresentedCredentials::ofCertificate(const RemoteCertificate* certificate)
{
    if (!certificate)
        return {};
    return {.kind = CredentialKind::Certificate, .user = certificate->name, .isOfNode = certificate->isNode};
}

ClientLogin::ClientLogin(AccessControl* access, const char* door, const QHostAddress& address,
                         std::function<void()> close)
    : m_access(access)
    , m_identity(openPrincipal())
{
    if (!isClosed() && !(access && access->audit()))
        return;
    m_claimed.origin = {door, address.toString()};
    m_claimed.audit = access->audit();
    m_claimed.logins = isClosed() ? &access->logins() : nullptr;
    settleAs({}, isClosed() ? access->options().anonymous : UserRole::Admin);
    if (isClosed() && close)
        m_asStranger = access->strangers().enter(address, std::move(close));
}

ClientLogin::~ClientLogin()
{
    if (m_asStranger)
        m_access->strangers().leave(*m_asStranger);
}

bool ClientLogin::isClosed() const
{
    return m_access && m_access->options().isClosed;
}

void ClientLogin::settleAs(QString name, UserRole role)
{
    Principal principal = m_claimed;
    principal.name = std::move(name);
    principal.rights.role = role;
    m_identity = std::make_shared<const Principal>(std::move(principal));
}

bool ClientLogin::present(const PresentedCredentials& credentials, std::function<void()> settled)
{
    if (!isClosed())
        return true;
    m_attempt = std::make_shared<int>();
    m_identity = std::unexpected(wrongCredentials());
    m_followsRecord = false;
    m_generation = 0;
    m_expires.reset();
    m_lastUse.reset();
    m_claimed.credential = credentials.kind;
    m_claimed.name = credentials.user;
    m_claimed.token = {};
    switch (credentials.kind) {
    case CredentialKind::None:
        settleAs({}, m_access->options().anonymous);
        return true;
    case CredentialKind::Certificate:
        if (!credentials.isOfNode && credentials.user != rootUser)
            return presentRecordName(std::move(settled));
        settleAs(credentials.isOfNode ? QStringLiteral("node:") + credentials.user : credentials.user,
                 UserRole::Admin);
        return true;
    case CredentialKind::Token:
        if (const std::optional<AccessTokenId> id = idOfTokenText(credentials.secret)) {
            m_claimed.token = *id;
            m_proof = hashOfTokenText(credentials.secret);
            return presentRecordName(std::move(settled));
        }
        break;
    case CredentialKind::Password:
        if (isValidNodeName(credentials.user) && credentials.secret.size() <= mostPasswordBytes)
            return presentPassword(credentials.secret, std::move(settled));
        break;
    }
    recordFailure();
    return true;
}

// A token or a certificate names a record, which another node may have created a moment ago.
bool ClientLogin::presentRecordName(std::function<void()> settled)
{
    m_followsRecord = true;
    if (verdict())
        return true;
    const QString party = partyOfAddress(m_claimed.origin.address);
    if (!m_access->unknownCredentials().take(party, m_access->clock().now())) {
        recordFailure();
        return true;
    }
    m_access->directory().refresh([this, attempt = std::weak_ptr(m_attempt), settled](const Result<void>&) {
        if (attempt.expired())
            return;
        if (!verdict())
            recordFailure();
        settled();
    });
    return false;
}

bool ClientLogin::presentPassword(const QByteArray& password, std::function<void()> settled)
{
    const auto later = [this, attempt = std::weak_ptr(m_attempt),
                        settled](const PasswordChecker::Verdict& verdict) {
        if (attempt.expired())
            return;
        takePasswordVerdict(verdict);
        settled();
    };
    const auto verdict =
        m_access->passwords().check(m_claimed.name, password, m_claimed.origin.address, later);
    if (verdict)
        takePasswordVerdict(*verdict);
    return verdict.has_value();
}

void ClientLogin::takePasswordVerdict(const PasswordChecker::Verdict& verdict)
{
    if (verdict) {
        m_proof = *verdict;
        m_followsRecord = true;
    } else {
        m_identity = std::unexpected(verdict.error());
        recordFailure();
    }
}

const ClientIdentity& ClientLogin::identity()
{
    if (!verdict())
        m_access->logins().noteRefusal(describeRefusal());
    return m_identity;
}

const ClientIdentity& ClientLogin::verdict()
{
    if (m_followsRecord)
        followRecord();
    if (m_asStranger && m_identity && !(*m_identity)->isStranger())
        m_access->strangers().leave(*std::exchange(m_asStranger, std::nullopt));
    return m_identity;
}

void ClientLogin::followRecord()
{
    const DirectoryCache& cache = m_access->directory();
    const UserDirectory* directory = cache.usable();
    if (!directory) {
        m_generation = 0;
        m_identity = std::unexpected(usersUnreadable());
        return;
    }
    const WallTime now =
        m_claimed.credential == CredentialKind::Token ? m_access->clock().wallNow() : WallTime();
    if (m_generation != cache.generation() || (m_expires && now >= *m_expires)) {
        m_generation = cache.generation();
        m_identity = lookUp(*directory);
    }
    if (m_lastUse && m_identity)
        *m_lastUse = now;
}

ClientIdentity ClientLogin::lookUp(const UserDirectory& directory)
{
    Principal principal = m_claimed;
    if (principal.credential == CredentialKind::Token) {
        const auto found = directory.tokens().find(principal.token);
        if (found == directory.tokens().end() || !equalInConstantTime(found->second.hash, m_proof) ||
            !found->second.isValidAt(m_access->clock().wallNow()))
            return std::unexpected(wrongCredentials());
        principal.name = found->second.userName;
        m_expires = found->second.expires;
        m_lastUse = m_access->logins().lastUseOf(principal.token);
    }
    const UserRecord* record = directory.user(principal.name);
    if (!record || (principal.credential == CredentialKind::Password && record->passwordHash != m_proof))
        return std::unexpected(wrongCredentials());
    // A certificate has only the name, so it cannot tell this user from the deleted one.
    if (principal.credential == CredentialKind::Certificate && directory.wasDeleted(principal.name))
        return std::unexpected(AccessRefusal{
            ErrorWord::Unauthenticated,
            QStringLiteral("An earlier user named %1 was deleted, so certificates of this name no longer "
                           "count. Use a password or a token, or a user with a new name.")
                .arg(principal.name)});
    principal.user = record->id;
    principal.rights = record->rights;
    return std::make_shared<const Principal>(std::move(principal));
}

// Names only users that exist: an unknown name may be a password that was typed into the wrong field.
RefusedLogins ClientLogin::describeRefusal() const
{
    RefusedLogins refusal{.user = {}, .reason = {}, .address = m_claimed.origin.address};
    const UserDirectory* directory = m_access->directory().usable();
    if (!directory) {
        refusal.reason = QStringLiteral("the node cannot read the users");
    } else if (m_claimed.credential != CredentialKind::Token) {
        const bool isKnown = directory->user(m_claimed.name) != nullptr;
        refusal.user = isKnown ? m_claimed.name : QString();
        refusal.reason = !isKnown ? QStringLiteral("there is no such user")
                         : m_claimed.credential == CredentialKind::Password
                             ? QStringLiteral("its password is wrong, or is tried too often")
                             : QStringLiteral("its certificate is that of a deleted user");
    } else if (const auto found = directory->tokens().find(m_claimed.token);
               found == directory->tokens().end()) {
        refusal.reason = QStringLiteral("its access token is unknown");
    } else {
        refusal.user = found->second.userName;
        refusal.isProven = equalInConstantTime(found->second.hash, m_proof);
        refusal.reason = refusal.isProven ? QStringLiteral("its access token has expired")
                                          : QStringLiteral("its access token is revoked or mistyped");
    }
    return refusal;
}

void ClientLogin::recordFailure()
{
    if (!m_claimed.audit)
        return;
    // An unknown name may be a password that was typed into the wrong field.
    Principal claimed = m_claimed;
    const UserDirectory* directory = m_access->directory().usable();
    if (claimed.credential == CredentialKind::Password && !(directory && directory->user(claimed.name)))
        claimed.name.clear();
    m_claimed.audit->recordRefusal(
        claimed, {.event = "login-failed", .details = {{field::error, textOf(m_identity.error().word)}}});
}

} // namespace ringmaster
