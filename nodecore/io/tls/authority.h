// SPDX-License-Identifier: GPL-3.0-or-later
// A small certificate authority for one cluster. Keys are ECDSA P-256, which browsers accept too. Works on
// PEM text in memory, and reads no clock.
#pragma once

#include "nodecore/io/tls/certificate.h"

namespace ringmaster {

// A certificate and its private key, as PEM.
struct CertifiedKey {
    QByteArray certificate;
    QByteArray key;
};

struct CertificateOrder {
    CertificateKind kind = CertificateKind::User;
    QString name;           // 1 to 64 characters
    QStringList hosts = {}; // for a node: host names and numeric addresses
    QDateTime validFrom = {};
    QDateTime expires = {};
    QByteArray key = {}; // PEM of the private key to certify; empty: a new key
};

// Returns a new authority, which signs itself. Its name gets a random suffix, so that an old and a new
// authority can stand in one file.
[[nodiscard]] Result<CertifiedKey> createAuthority(const QDateTime& validFrom, const QDateTime& expires);

// Returns a certificate that the authority has signed: a node's for serverAuth and clientAuth, a user's for
// clientAuth only. Returns Malformed if the authority's key does not belong to its certificate, or if the
// order is invalid.
[[nodiscard]] Result<CertifiedKey> issueCertificate(const CertifiedKey& authority,
                                                    const CertificateOrder& order);

} // namespace ringmaster
