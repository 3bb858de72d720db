// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/proxy_certificate.h"

#include "nodecore/io/tls/openssl.h"

#include <algorithm>
#include <openssl/err.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using CertificateList = std::vector<openssl::Owned<X509>>;

// Looks only at signatures, not at dates: a renewed certificate keeps the key of the expired one.
bool isAnySignedBy(const CertificateList& chain, const CertificateList& authorities)
{
    const bool isSigned = std::ranges::any_of(chain, [&](const auto& certificate) {
        return std::ranges::any_of(authorities, [&](const auto& authority) {
            return X509_verify(certificate.get(), X509_get0_pubkey(authority.get())) == 1;
        });
    });
    ERR_clear_error();
    return isSigned;
}

} // namespace

Result<void> checkProxyCertificate(const QString& path, const QString& authorityPath)
{
    const auto refuse = [&path](const QString& why) {
        return failure(ErrorCode::Malformed, path + u' ' + why);
    };
    const Result<QByteArray> pem = readPemFile(path);
    const Result<QByteArray> trusted = authorityPath.isEmpty() ? QByteArray("") : readPemFile(authorityPath);
    if (!pem || !trusted)
        return std::unexpected(pem ? trusted.error() : pem.error());
    const CertificateList chain = openssl::certificatesFrom(*pem);
    if (chain.empty())
        return refuse(u"holds no intact certificate in PEM format."_s);
    if (isAnySignedBy(chain, openssl::certificatesFrom(*trusted)))
        return refuse(
            u"holds a certificate of the cluster's own authority. Whoever reads its key could sign in "
            "to the cluster, with a node's key as an admin. Take one from another authority."_s);
    const openssl::Owned<EVP_PKEY> key = openssl::keyFrom(*pem);
    if (!key)
        return refuse(u"holds no private key, or one that needs a password. Put the certificate and its key "
                      "into this one file."_s);
    if (EVP_PKEY_eq(key.get(), X509_get0_pubkey(chain.front().get())) != 1) {
        ERR_clear_error();
        return refuse(u"holds a private key that does not belong to its first certificate."_s);
    }
    return {};
}

} // namespace ringmaster
