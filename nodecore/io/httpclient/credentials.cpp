// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/credentials.h"

#include "nodecore/io/tls/certificate.h"
#include "nodecore/io/tls/key_exchange.h"
#include "nodecore/io/tls/openssl.h"
#include "nodecore/io/tls/system_authorities.h"
#include "nodecore/io/tls/trust_anchor.h"

#include <QFile>
#include <QSslKey>

#include <algorithm>
#include <openssl/err.h>
#include <openssl/pem.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxTokenLength = 1024;

Result<QList<QSslCertificate>> sslCertificatesIn(const QString& path)
{
    const Result<QByteArray> pem = readPemFile(path);
    if (!pem)
        return std::unexpected(pem.error());
    const QList<QSslCertificate> certificates = QSslCertificate::fromData(*pem);
    if (certificates.isEmpty())
        return failure(ErrorCode::Malformed, u"%1 holds no certificate in PEM format."_s.arg(path));
    return certificates;
}

bool isPastExpiry(const QSslCertificate& certificate)
{
    return certificate.expiryDate() < QDateTime::currentDateTimeUtc();
}

std::unexpected<Error> expiredFile(const QString& path, const QSslCertificate& certificate)
{
    return failure(
        ErrorCode::Malformed,
        u"The certificate in %1 expired on %2. Ask the cluster's administrator for a new one."_s.arg(
            path, certificateTimeText(certificate.expiryDate())));
}

// OpenSSL reads the key, because QSslKey knows no Ed25519 and cannot compare a key with a certificate.
Result<QSslKey> keyInFile(const QString& path, const QSslCertificate& certificate)
{
    const Result<QByteArray> pem = readPemFile(path);
    if (!pem)
        return std::unexpected(pem.error());
    const std::unique_ptr<BIO, decltype(&BIO_free)> source(
        BIO_new_mem_buf(pem->constData(), static_cast<int>(pem->size())), BIO_free);
    const auto noPassphrase = [](char*, int, int, void*) { return -1; };
    std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
        PEM_read_bio_PrivateKey(source.get(), nullptr, noPassphrase, nullptr), EVP_PKEY_free);
    const bool fits = key && X509_check_private_key(static_cast<X509*>(certificate.handle()), key.get()) == 1;
    ERR_clear_error();
    if (!key)
        return failure(ErrorCode::Malformed,
                       u"%1 holds no private key in PEM format, or an encrypted one."_s.arg(path));
    if (!fits)
        return failure(ErrorCode::Malformed, u"The key in %1 belongs to another certificate."_s.arg(path));
    return QSslKey(key.release()); // takes ownership
}

Result<void> trustAuthority(QSslConfiguration& tls, const QString& path)
{
    const auto authorities = sslCertificatesIn(path);
    if (!authorities)
        return std::unexpected(authorities.error());
    if (std::ranges::all_of(*authorities, isPastExpiry))
        return expiredFile(path, authorities->first());
    return readPemFile(path).transform(
        [&tls](const QByteArray& pem) { tls.setCaCertificates(trustAnchorsIn(pem)); });
}

QString keyFileOf(const CredentialFiles& files)
{
    if (!files.key.isEmpty())
        return files.key;
    const QString beside = files.certificate.section(u'.', 0, -2) + u".key"_s;
    return files.certificate.endsWith(".crt"_L1) && QFile::exists(beside) ? beside : files.certificate;
}

Result<void> presentCertificate(QSslConfiguration& tls, const CredentialFiles& files)
{
    const auto chain = sslCertificatesIn(files.certificate);
    if (!chain)
        return std::unexpected(chain.error());
    if (isPastExpiry(chain->first()))
        return expiredFile(files.certificate, chain->first());
    const auto key = keyInFile(keyFileOf(files), chain->first());
    if (!key)
        return std::unexpected(key.error());
    tls.setLocalCertificateChain(*chain);
    tls.setPrivateKey(*key);
    return {};
}

} // namespace

Credentials::Credentials()
    : m_tls(QSslConfiguration::defaultConfiguration())
{
    m_tls.setProtocol(QSsl::TlsV1_2OrLater);
    m_tls.setBackendConfigurationOption("Groups", QByteArray(keyExchangeGroups));
    m_tls.setPeerVerifyMode(QSslSocket::VerifyPeer);
    m_tls.setAllowedNextProtocols({QSslConfiguration::NextProtocolHttp1_1});
}

Result<SharedCredentials> Credentials::load(const CredentialFiles& files, const QByteArray& authorization)
{
    Credentials credentials;
    credentials.m_authorization = authorization;
    if (!files.authority.isEmpty()) {
        if (const auto trusted = trustAuthority(credentials.m_tls, files.authority); !trusted)
            return std::unexpected(trusted.error());
        const auto revoked = revokedKeysInFile(files.authority);
        if (!revoked)
            return std::unexpected(revoked.error());
        credentials.m_hasAuthority = true;
        credentials.m_revokedKeys = *revoked;
    }
    if (!files.certificate.isEmpty()) {
        if (const auto presented = presentCertificate(credentials.m_tls, files); !presented)
            return std::unexpected(presented.error());
    }
    return std::make_shared<const Credentials>(std::move(credentials));
}

Result<SharedCredentials> Credentials::ofNode(const TlsFiles& own, const QString& member)
{
    return load({.authority = own.authority, .certificate = own.certificate, .key = own.key})
        .transform([&member](const SharedCredentials& loaded) {
            Credentials credentials = *loaded;
            credentials.m_member = member;
            return std::make_shared<const Credentials>(std::move(credentials));
        });
}

SharedCredentials Credentials::anonymous()
{
    static const SharedCredentials credentials = std::make_shared<const Credentials>(Credentials());
    return credentials;
}

QSslConfiguration Credentials::tls() const
{
    return m_hasAuthority ? m_tls : withSystemAuthorities(m_tls);
}

bool Credentials::isRevoked(const QSslCertificate& certificate) const
{
    const auto* x509 = static_cast<const X509*>(certificate.handle());
    return x509 != nullptr && m_revokedKeys.contains(openssl::keyDigestOf(*x509));
}

Result<QByteArray> bearerAuthorization(const QString& token)
{
    const auto isVisibleAscii = [](QChar c) { return c.unicode() > 0x20 && c.unicode() < 0x7f; };
    if (token.isEmpty() || token.size() > maxTokenLength || !std::ranges::all_of(token, isVisibleAscii))
        return failure(
            ErrorCode::Malformed,
            u"A token is one word of visible ASCII characters, as \"ringctl token create\" prints it."_s);
    return QByteArray("Bearer " + token.toLatin1());
}

Result<QByteArray> basicAuthorization(const QString& user, const QString& password)
{
    if (user.isEmpty() || user.contains(u':'))
        return failure(ErrorCode::Malformed, u"A user's name is needed, and it cannot contain a colon."_s);
    return QByteArray("Basic " + QString(user + u':' + password).toUtf8().toBase64());
}

} // namespace ringmaster
