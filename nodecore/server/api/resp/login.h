// SPDX-License-Identifier: GPL-3.0-or-later
// The identity of a Redis client: its certificate, until it sends AUTH or HELLO with AUTH. A failed AUTH
// leaves the client without any rights.
#pragma once

#include "nodecore/server/access/client_login.h"
#include "nodecore/server/api/resp/commands.h"

namespace ringmaster {

class RespLogin {
public:
    // access, close: as for ClientLogin. stream: must outlive this object. settled: called when a wait has
    // ended.
    RespLogin(AccessControl* access, const ByteStream& stream, std::function<void()> settled,
              std::function<void()> close);

    bool isClosed() const { return m_isClosed; }
    bool isWaiting() const { return m_isWaiting; }

    // These two return false if the connection has to wait. Call the first once bytes have arrived; only its
    // first call does anything.
    [[nodiscard]] bool presentCertificate();
    [[nodiscard]] bool presentCredentialsOf(const std::vector<QByteArray>& command);

    // Returns the client if it has the permission, otherwise the error in the words of Redis.
    std::expected<PrincipalPtr, RespError> admit(Permission permission);

private:
    bool present(const PresentedCredentials& credentials);

    ClientLogin m_login;
    const ByteStream& m_stream;
    std::function<void()> m_settled;
    bool m_isClosed;
    bool m_needsCertificate;
    bool m_isWaiting = false;
    bool m_isInAuth = false; // the present command has credentials
};

} // namespace ringmaster
