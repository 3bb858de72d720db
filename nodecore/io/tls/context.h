// SPDX-License-Identifier: GPL-3.0-or-later
// One state of a node's TLS files, checked and ready for handshakes. Immutable; a renewal makes a new one.
//
// TLS 1.3, or 1.2 with ECDHE and an AEAD cipher. Sessions are never resumed or renegotiated, so every
// connection is judged by the authorities and the time of its own handshake.
#pragma once

#include "nodecore/io/tls/certificate.h"
#include "nodecore/io/tls/files.h"

#include <memory>

struct ssl_ctx_st;
struct ssl_st;

namespace ringmaster {

class TlsContext {
public:
    // Returns Malformed, with what to do, if a file cannot be read, or if the certificate does not belong to
    // the key, is not a node's, names another node, is not valid now, is revoked, or is not signed by a
    // trusted authority.
    [[nodiscard]] static Result<std::shared_ptr<const TlsContext>> load(const TlsFiles& files,
                                                                        const QString& nodeName);
    ~TlsContext();
    TlsContext(const TlsContext&) = delete;
    TlsContext& operator=(const TlsContext&) = delete;

    const CertificateInfo& certificate() const { return m_certificate; }
    // When the first certificate expires on the way from the node's own to its authority's.
    const QDateTime& expires() const { return m_expires; }
    qsizetype revokedKeyCount() const { return m_revokedKeys.size(); }

    // For TlsStream. The caller owns the session; null if there is no memory.
    ssl_st* newSession() const;
    // For TlsStream. Returns false if the other side of the session has shown a certificate that no authority
    // of this context has signed, or whose key is revoked. Ignores the time.
    bool trusts(const ssl_st& session) const;

private:
    TlsContext();

    ssl_ctx_st* const m_context;
    CertificateInfo m_certificate;
    QDateTime m_expires;
    QByteArrayList m_revokedKeys;
};

} // namespace ringmaster
