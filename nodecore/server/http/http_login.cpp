// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/http_login.h"

#include "nodecore/server/access/access_control.h"
#include "nodecore/server/access/secrets.h"
#include "nodecore/server/http/fields.h"

namespace ringmaster {

namespace {

constexpr qsizetype longestAuthorization = 2048;

// Returns an empty view if there is no field. A field that is empty, repeated or too long is unreadable.
QByteArrayView authorizationOf(const HttpRequest& request)
{
    constexpr QByteArrayView unreadable = "?";
    const auto given = request.onlyField("Authorization");
    if (given && !*given)
        return {};
    return given && !(*given)->isEmpty() && (*given)->size() <= longestAuthorization ? **given : unreadable;
}

bool isTrustedProxy(const AccessControl* access, const QHostAddress& address)
{
    return access && std::ranges::any_of(access->options().trustedProxies, [&address](const auto& proxy) {
               return proxy.isEqual(address, QHostAddress::ConvertV4MappedToIPv4);
           });
}

} // namespace

PresentedCredentials credentialsIn(QByteArrayView authorization)
{
    const qsizetype space = std::max<qsizetype>(authorization.indexOf(' '), 0);
    const QByteArrayView scheme = authorization.first(space);
    const QByteArray rest = trimmedField(authorization.sliced(space)).toByteArray();
    if (equalsIgnoringCase(scheme, "Bearer"))
        return {.kind = CredentialKind::Token, .secret = rest};
    const auto decoded = QByteArray::fromBase64Encoding(rest, QByteArray::AbortOnBase64DecodingErrors);
    const qsizetype colon = decoded ? decoded.decoded.indexOf(':') : -1;
    if (!equalsIgnoringCase(scheme, "Basic") || colon < 0)
        return {.kind = CredentialKind::Token};
    return {.kind = CredentialKind::Password,
            .user = QString::fromLatin1(decoded.decoded.first(colon)),
            .secret = decoded.decoded.sliced(colon + 1)};
}

// The limit for strangers does not apply to a trusted proxy. It would close the connections of users during
// their handshakes, whenever the proxy opens many at once.
HttpLogin::HttpLogin(AccessControl* access, const QHostAddress& address, std::function<void()> close)
    : m_login(std::make_shared<ClientLogin>(access, "http", address,
                                            isTrustedProxy(access, address) ? nullptr : std::move(close)))
    , m_isClosed(m_login->isClosed())
    , m_isTrustedProxy(m_isClosed && isTrustedProxy(access, address))
{}

// A proxy appends its entry. The client may have made up all earlier ones.
std::optional<QByteArrayView> HttpLogin::forwardedFor(const HttpRequest& request) const
{
    if (!m_isTrustedProxy)
        return std::nullopt;
    std::optional<QByteArrayView> last;
    for (const HttpField& each : request.fields) {
        if (equalsIgnoringCase(each.name, "X-Forwarded-For"))
            last = trimmedField(each.value.sliced(each.value.lastIndexOf(',') + 1));
    }
    return last;
}

// A proxy sends the requests of many clients over one connection, so the comparison must not leak the last
// client's field.
bool HttpLogin::isKnown(const HttpRequest& request)
{
    return m_authorization && equalInConstantTime(*m_authorization, authorizationOf(request)) &&
           m_forwardedFor == forwardedFor(request) && identity();
}

PresentedCredentials HttpLogin::takeCredentials(const HttpRequest& request, const ByteStream& stream)
{
    m_authorization = authorizationOf(request).toByteArray();
    const std::optional<QByteArrayView> client = forwardedFor(request);
    m_forwardedFor = client ? std::optional(client->toByteArray()) : std::nullopt;
    if (m_isTrustedProxy) {
        const QHostAddress named(QString::fromLatin1(m_forwardedFor.value_or(QByteArray())));
        m_login->setAddress(named.isNull() ? stream.remoteAddress() : named);
    }
    if (!m_authorization->isEmpty())
        return credentialsIn(*m_authorization);
    return PresentedCredentials::ofCertificate(client ? nullptr : stream.remoteCertificate());
}

ClientWatch HttpLogin::watcher() const
{
    return [login = m_login] { return login->identity(); };
}

} // namespace ringmaster
