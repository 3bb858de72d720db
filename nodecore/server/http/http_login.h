// SPDX-License-Identifier: GPL-3.0-or-later
// The identity of an HTTP connection's client: the Authorization field of each request, or else the client's
// certificate. Credentials are checked again only when the field changes.
//
// A trusted proxy names the client of each request in X-Forwarded-For. The proxy's own certificate does not
// count for such a request, because every client would get the rights of that certificate.
#pragma once

#include "nodecore/server/access/client_login.h"
#include "nodecore/server/http/request.h"

namespace ringmaster {

class HttpLogin {
public:
    // access, close: as for ClientLogin.
    HttpLogin(AccessControl* access, const QHostAddress& address, std::function<void()> close);

    // Returns true if identity() has the verdict for this request. Otherwise `settled` is called later; then
    // call this function again with the same request.
    template <class Settled>
    [[nodiscard]] bool present(const HttpRequest& request, const ByteStream& stream, Settled settled)
    {
        if (!m_isClosed || std::exchange(m_hasWaited, false) || isKnown(request))
            return true;
        m_hasWaited = !m_login->present(takeCredentials(request, stream), std::move(settled));
        return !m_hasWaited;
    }
    const ClientIdentity& identity() { return m_login->identity(); }
    bool isClosed() const { return m_isClosed; }

    // The result may outlive this object.
    ClientWatch watcher() const;

private:
    // Returns the client's address as a trusted proxy has written it; nothing if no such proxy has.
    std::optional<QByteArrayView> forwardedFor(const HttpRequest& request) const;
    bool isKnown(const HttpRequest& request);
    PresentedCredentials takeCredentials(const HttpRequest& request, const ByteStream& stream);

    std::shared_ptr<ClientLogin> m_login;
    bool m_isClosed;
    bool m_isTrustedProxy;
    bool m_hasWaited = false;
    std::optional<QByteArray> m_authorization; // of the last request, empty if it had none
    std::optional<QByteArray> m_forwardedFor;  // of the last request
};

// Parses "Bearer TOKEN" (RFC 6750) and "Basic BASE64" (RFC 7617). Anything else is a token that nobody has.
PresentedCredentials credentialsIn(QByteArrayView authorization);

} // namespace ringmaster
