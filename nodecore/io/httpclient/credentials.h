// SPDX-License-Identifier: GPL-3.0-or-later
// What a client needs for a closed cluster: the authority that it trusts, and the proof of who it is.
//
// Both are one value, so a token can only reach a node whose certificate this authority has signed.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/tls/files.h"

#include <QSslConfiguration>

#include <memory>

namespace ringmaster {

// Files in PEM format. Each may be empty.
struct CredentialFiles {
    QString authority;   // empty: the authorities that the system trusts
    QString certificate; // of the client, followed by its intermediate certificates
    QString key;         // empty: NAME.key beside NAME.crt, or else in the certificate's file
    friend bool operator==(const CredentialFiles&, const CredentialFiles&) = default;
};

class Credentials;
// Credentials never change, so threads may share them, and another pointer means other credentials.
using SharedCredentials = std::shared_ptr<const Credentials>;

class Credentials {
public:
    // Reads the files. authorization: the result of bearerAuthorization() or basicAuthorization(), or empty.
    // Fails with Malformed and names the file if it cannot be read, holds something else, or has expired, or
    // if the key is encrypted or belongs to another certificate.
    [[nodiscard]] static Result<SharedCredentials> load(const CredentialFiles& files,
                                                        const QByteArray& authorization = {});
    // For a node that asks another member. The member's certificate must have its name, instead of its host.
    [[nodiscard]] static Result<SharedCredentials> ofNode(const TlsFiles& own, const QString& member);
    // Trusts the system's authorities and proves nothing.
    static SharedCredentials anonymous();

    // Always verifies the node's certificate and its name; TLS 1.2 or later. Knows no revocations.
    QSslConfiguration tls() const;
    // Whether the authority's file listed the key of this certificate as revoked when it was read. Every
    // connection must ask this after its handshake, before it sends or reads anything.
    bool isRevoked(const QSslCertificate& certificate) const;
    // The value of the header field Authorization; may be empty.
    const QByteArray& authorization() const { return m_authorization; }
    // The name that the node's certificate must have; empty: the host of its address.
    const QString& member() const { return m_member; }

private:
    Credentials();

    QSslConfiguration m_tls;
    bool m_hasAuthority = false;
    QByteArrayList m_revokedKeys;
    QByteArray m_authorization;
    QString m_member;
};

// RFC 6750. Fails with Malformed, without repeating the token, unless it consists of visible ASCII
// characters.
[[nodiscard]] Result<QByteArray> bearerAuthorization(const QString& token);
// RFC 7617, in UTF-8. Fails with Malformed if the name is empty or contains a colon.
[[nodiscard]] Result<QByteArray> basicAuthorization(const QString& user, const QString& password);

} // namespace ringmaster
