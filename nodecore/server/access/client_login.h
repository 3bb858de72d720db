// SPDX-License-Identifier: GPL-3.0-or-later
// The identity of one connection's client. A door presents the client's credentials once, and asks for
// identity() before each request; so a revocation also reaches connections that are kept. On the node's
// thread.
#pragma once

#include "nodecore/io/stream/byte_stream.h"
#include "nodecore/server/access/principal.h"
#include "nodecore/server/access/stranger_limit.h"

namespace ringmaster {

class AccessControl;
class UserDirectory;
struct RefusedLogins;

struct PresentedCredentials {
    CredentialKind kind = CredentialKind::None;
    QString user = {};      // of a password or a certificate
    QByteArray secret = {}; // the password or the token
    bool isOfNode = false;  // of a certificate

    // certificate: may be null; then there are no credentials.
    static PresentedCredentials ofCertificate(const RemoteCertificate* certificate);
};

class ClientLogin {
public:
    // access: must outlive the login; null: the node is open. The client begins without credentials.
    // close: ends the connection if its address has too many strangers. Never called after identity() has
    // returned a client who is no stranger. Empty: the connection does not count towards that limit.
    ClientLogin(AccessControl* access, const char* door, const QHostAddress& address,
                std::function<void()> close);
    ~ClientLogin();
    Q_DISABLE_COPY_MOVE(ClientLogin)

    // False: credentials are ignored.
    bool isClosed() const;

    // Names another client of this connection, for the credentials that are presented next.
    void setAddress(const QHostAddress& address) { m_claimed.origin.address = address.toString(); }
    // Replaces the credentials. Returns true if identity() has the verdict already. Otherwise `settled` is
    // called later from the event loop, unless the login ends or gets other credentials first.
    [[nodiscard]] bool present(const PresentedCredentials& credentials, std::function<void()> settled);

    // The verdict by the users that the node knows now. Never waits; costs two readings of the clock while
    // the users stay the same. Valid until the next call. The LoginWatch counts each refusal.
    const ClientIdentity& identity();

private:
    bool presentPassword(const QByteArray& password, std::function<void()> settled);
    void takePasswordVerdict(const std::expected<QByteArray, AccessRefusal>& verdict);
    bool presentRecordName(std::function<void()> settled);
    const ClientIdentity& verdict();
    void followRecord();
    ClientIdentity lookUp(const UserDirectory& directory);
    void settleAs(QString name, UserRole role);
    void recordFailure();
    RefusedLogins describeRefusal() const;

    AccessControl* m_access;
    Principal m_claimed; // origin and credential; the name is unverified, and there are no rights
    QByteArray m_proof;  // the hash of the token, or the record's hash that the password has matched
    ClientIdentity m_identity;
    bool m_followsRecord = false;      // m_identity is derived from the directory
    quint64 m_generation = 0;          // of that directory
    std::optional<WallTime> m_expires; // of the token, and while it is valid:
    std::shared_ptr<WallTime> m_lastUse;
    std::shared_ptr<int> m_attempt;                    // callbacks of earlier attempts find it expired
    std::optional<StrangerLimit::Ticket> m_asStranger; // while the connection counts towards the limit
};

} // namespace ringmaster
