// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/login.h"

#include "nodecore/server/access/login_watch.h"
#include "nodecore/server/access/secrets.h"

namespace ringmaster {

namespace {

// Clients that have only a secret send the name "default" where the protocol needs one.
PresentedCredentials namedCredentials(const QByteArray& name, const QByteArray& secret)
{
    if (name == "default" && idOfTokenText(secret))
        return {.kind = CredentialKind::Token, .secret = secret};
    return {.kind = CredentialKind::Password, .user = QString::fromLatin1(name.left(256)), .secret = secret};
}

// AUTH token, AUTH name password, or HELLO version [SETNAME name] AUTH name password.
std::optional<PresentedCredentials> credentialsInCommand(const std::vector<QByteArray>& words)
{
    const auto is = [&words](size_t i, QByteArrayView word) {
        return words[i].compare(word, Qt::CaseInsensitive) == 0;
    };
    if (is(0, "AUTH") && words.size() == 3)
        return namedCredentials(words[1], words[2]);
    if (is(0, "AUTH"))
        return PresentedCredentials{.kind = CredentialKind::Token,
                                    .secret = words.size() == 2 ? words[1] : QByteArray()};
    for (size_t i = 2; is(0, "HELLO") && i + 2 < words.size(); i += 2) {
        if (is(i, "AUTH"))
            return namedCredentials(words[i + 1], words[i + 2]);
    }
    return std::nullopt;
}

} // namespace

RespLogin::RespLogin(AccessControl* access, const ByteStream& stream, std::function<void()> settled,
                     std::function<void()> close)
    : m_login(access, "redis", stream.remoteAddress(), std::move(close))
    , m_stream(stream)
    , m_settled(std::move(settled))
    , m_isClosed(m_login.isClosed())
    , m_needsCertificate(m_isClosed)
{}

bool RespLogin::present(const PresentedCredentials& credentials)
{
    m_isWaiting = !m_login.present(credentials, [this] {
        m_isWaiting = false;
        m_settled();
    });
    return !m_isWaiting;
}

bool RespLogin::presentCertificate()
{
    return !std::exchange(m_needsCertificate, false) ||
           present(PresentedCredentials::ofCertificate(m_stream.remoteCertificate()));
}

bool RespLogin::presentCredentialsOf(const std::vector<QByteArray>& command)
{
    const auto credentials = m_isClosed ? credentialsInCommand(command) : std::nullopt;
    m_isInAuth = credentials.has_value();
    return !credentials || present(*credentials);
}

std::expected<PrincipalPtr, RespError> RespLogin::admit(Permission permission)
{
    if (permission == Permission::None)
        return strangerPrincipal();
    const ClientIdentity& client = m_login.identity();
    const std::optional<AccessRefusal> refusal = client ? (*client)->refusalOf(permission) : client.error();
    if (!refusal)
        return *client;
    const bool isForKeys = permission == Permission::ReadKeys || permission == Permission::WriteKeys;
    if (client && (*client)->logins && isForKeys)
        (*client)->logins->noteMissingRights(**client);
    const char* word = "TRYAGAIN";
    if (refusal->word == ErrorWord::Forbidden)
        word = "NOPERM";
    else if (refusal->word == ErrorWord::Unauthenticated)
        word = m_isInAuth ? "WRONGPASS" : "NOAUTH";
    return std::unexpected(RespError{word, refusal->message});
}

} // namespace ringmaster
