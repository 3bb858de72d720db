// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/authority.h"

#include "nodecore/io/tls/openssl.h"

#include <QHostAddress>
#include <QRandomGenerator>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;
using openssl::Owned;

namespace {

constexpr int serialBits = 127;

bool addExtension(X509& certificate, X509& issuer, int nid, const char* value)
{
    X509V3_CTX context{};
    X509V3_set_ctx(&context, &issuer, &certificate, nullptr, nullptr, 0);
    const Owned<X509_EXTENSION> extension(X509V3_EXT_conf_nid(nullptr, &context, nid, value));
    return extension && X509_add_ext(&certificate, extension.get(), -1) == 1;
}

// Returns the value of the extension subjectAltName in OpenSSL's syntax.
Result<QByteArray> alternativeNames(const QStringList& hosts)
{
    static const QRegularExpression hostName(uR"(\A(\*\.)?[A-Za-z0-9._-]{1,253}\z)"_s);
    QStringList names;
    for (const QString& host : hosts) {
        const QHostAddress numeric(host);
        // Qt also accepts short forms of IPv4 addresses, such as "7", which may be the name of a node.
        const bool isNumeric = !numeric.isNull() && (host.contains(u':') || numeric.toString() == host);
        if (isNumeric && numeric.scopeId().isEmpty())
            names.append(u"IP:"_s + numeric.toString());
        else if (hostName.match(host).hasMatch())
            names.append(u"DNS:"_s + host);
        else
            return failure(ErrorCode::Malformed,
                           u"\"%1\" is neither a host name nor a numeric address. Give hosts without a port, "
                           "such as db1.example.org or 10.0.0.5."_s.arg(host));
    }
    return names.join(u',').toLatin1();
}

bool addExtensions(X509& certificate, X509& issuer, CertificateKind kind, const QByteArray& hosts)
{
    const auto add = [&](int nid, const char* value) {
        return addExtension(certificate, issuer, nid, value);
    };
    if (!add(NID_subject_key_identifier, "hash"))
        return false;
    if (kind == CertificateKind::Authority)
        return add(NID_basic_constraints, "critical,CA:TRUE,pathlen:0") &&
               add(NID_key_usage, "critical,keyCertSign,cRLSign");
    return add(NID_authority_key_identifier, "keyid,issuer") &&
           add(NID_basic_constraints, "critical,CA:FALSE") &&
           add(NID_key_usage, "critical,digitalSignature") &&
           add(NID_ext_key_usage, kind == CertificateKind::Node ? "serverAuth,clientAuth" : "clientAuth") &&
           (hosts.isEmpty() || add(NID_subject_alt_name, hosts.constData()));
}

bool setSubject(X509& certificate, const CertificateOrder& order, EVP_PKEY& key)
{
    const Owned<BIGNUM> serial(BN_new());
    const QByteArray name = order.name.toUtf8();
    return X509_set_version(&certificate, X509_VERSION_3) == 1 &&
           BN_rand(serial.get(), serialBits, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1 &&
           BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(&certificate)) &&
           ASN1_TIME_set(X509_getm_notBefore(&certificate), order.validFrom.toSecsSinceEpoch()) &&
           ASN1_TIME_set(X509_getm_notAfter(&certificate), order.expires.toSecsSinceEpoch()) &&
           X509_NAME_add_entry_by_NID(X509_get_subject_name(&certificate), NID_commonName, MBSTRING_UTF8,
                                      reinterpret_cast<const unsigned char*>(name.constData()),
                                      static_cast<int>(name.size()), -1, 0) == 1 &&
           X509_set_pubkey(&certificate, &key) == 1;
}

// issuer and issuerKey: null for a certificate that signs itself.
Result<CertifiedKey> signedCertificate(const CertificateOrder& order, X509* issuer, EVP_PKEY* issuerKey)
{
    const auto hosts = alternativeNames(order.hosts);
    if (!hosts)
        return std::unexpected(hosts.error());
    const Owned<EVP_PKEY> key =
        order.key.isEmpty() ? Owned<EVP_PKEY>(EVP_EC_gen("P-256")) : openssl::keyFrom(order.key);
    if (!key)
        return failure(
            ErrorCode::Malformed,
            u"The key of %1 is no private key in PEM format without a password."_s.arg(order.name));
    const Owned<X509> certificate(X509_new());
    X509& signer = issuer ? *issuer : *certificate;
    // Without a digest OpenSSL chooses the one that fits the key: SHA-256, or none for Ed25519.
    const bool isMade = setSubject(*certificate, order, *key) &&
                        X509_set_issuer_name(certificate.get(), X509_get_subject_name(&signer)) == 1 &&
                        addExtensions(*certificate, signer, order.kind, *hosts) &&
                        X509_sign(certificate.get(), issuerKey ? issuerKey : key.get(), nullptr) > 0;
    if (!isMade)
        return failure(ErrorCode::Malformed,
                       u"No certificate can be made for \"%1\": %2."_s.arg(order.name, openssl::takeError()));
    return CertifiedKey{openssl::pemOf(*certificate), openssl::pemOf(*key)};
}

} // namespace

Result<CertifiedKey> createAuthority(const QDateTime& validFrom, const QDateTime& expires)
{
    const QString name =
        u"Ringmaster authority %1"_s.arg(QRandomGenerator::system()->generate(), 8, 16, '0'_L1);
    return signedCertificate(
        {.kind = CertificateKind::Authority, .name = name, .validFrom = validFrom, .expires = expires},
        nullptr, nullptr);
}

Result<CertifiedKey> issueCertificate(const CertifiedKey& authority, const CertificateOrder& order)
{
    if (order.kind == CertificateKind::Authority)
        return failure(ErrorCode::Malformed, u"An authority certifies only nodes and users."_s);
    const auto issuers = openssl::certificatesFrom(authority.certificate);
    const Owned<EVP_PKEY> key = openssl::keyFrom(authority.key);
    for (const auto& issuer : issuers) {
        if (key && EVP_PKEY_eq(X509_get0_pubkey(issuer.get()), key.get()) == 1)
            return signedCertificate(order, issuer.get(), key.get());
    }
    return failure(ErrorCode::Malformed,
                   u"The authority's key does not belong to its certificate, or one of them is damaged."_s);
}

} // namespace ringmaster
