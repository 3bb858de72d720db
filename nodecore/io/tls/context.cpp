// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/context.h"

#include "nodecore/io/tls/key_exchange.h"
#include "nodecore/io/tls/openssl.h"

#include <algorithm>
#include <openssl/err.h>

namespace ringmaster {

using namespace Qt::StringLiterals;
using openssl::Owned;

namespace {

constexpr long maxChainBytes = 32 * 1024; // that the other side may send

using Certificates = std::vector<Owned<X509>>;

std::unexpected<Error> unfit(const QString& message)
{
    ERR_clear_error();
    return failure(ErrorCode::Malformed, message);
}

Result<Certificates> readCertificates(const QString& path)
{
    return readPemFile(path).and_then([&path](const QByteArray& pem) -> Result<Certificates> {
        Certificates certificates = openssl::certificatesFrom(pem);
        if (certificates.empty())
            return unfit(u"%1 holds no intact certificate in PEM format."_s.arg(path));
        return certificates;
    });
}

Result<Owned<EVP_PKEY>> readKey(const QString& path)
{
    return readPemFile(path).and_then([&path](const QByteArray& pem) -> Result<Owned<EVP_PKEY>> {
        Owned<EVP_PKEY> key = openssl::keyFrom(pem);
        if (!key)
            return unfit(u"%1 holds no private key in PEM format without a password."_s.arg(path));
        return key;
    });
}

bool setProtocol(SSL_CTX* context)
{
    // Without close_notify a stream may be cut short, which all our protocols notice by their own lengths.
    SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET | SSL_OP_NO_COMPRESSION |
                                     SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_PRIORITIZE_CHACHA |
                                     SSL_OP_IGNORE_UNEXPECTED_EOF);
    SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_NO_AUTO_CHAIN);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_read_ahead(context, 1);
    SSL_CTX_set_max_cert_list(context, maxChainBytes);
    SSL_CTX_set_security_level(context, 2); // RSA with at least 2048 bits, no SHA-1
    return SSL_CTX_set_num_tickets(context, 0) == 1 &&
           SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION) == 1 &&
           SSL_CTX_set1_groups_list(context, keyExchangeGroups) == 1 &&
           SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1 &&
           SSL_CTX_set_ciphersuites(
               context, "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256") == 1;
}

// The session's application data is the QByteArray with the door's protocol; see TlsStream.
int selectProtocol(SSL* session, const unsigned char** selected, unsigned char* selectedSize,
                   const unsigned char* offered, unsigned int offeredSize, void*)
{
    const auto& ours = *static_cast<const QByteArray*>(SSL_get_app_data(session));
    if (ours.isEmpty())
        return SSL_TLSEXT_ERR_NOACK;
    for (unsigned int at = 0; at < offeredSize && at + offered[at] < offeredSize; at += 1U + offered[at]) {
        if (QByteArrayView(offered + at + 1, offered[at]) == ours) {
            *selected = offered + at + 1;
            *selectedSize = offered[at];
            return SSL_TLSEXT_ERR_OK;
        }
    }
    return SSL_TLSEXT_ERR_ALERT_FATAL;
}

// Verifies the other side's chain. revokedKeys: a QByteArrayList.
int verifyUnlessRevoked(X509_STORE_CTX* check, void* revokedKeys)
{
    if (X509_verify_cert(check) != 1)
        return 0;
    const QByteArray key = openssl::keyDigestOf(*X509_STORE_CTX_get0_cert(check));
    if (!static_cast<const QByteArrayList*>(revokedKeys)->contains(key))
        return 1;
    X509_STORE_CTX_set_error(check, X509_V_ERR_CERT_REVOKED);
    return 0;
}

bool install(SSL_CTX* context, const Certificates& chain, EVP_PKEY& key, const Certificates& authorities)
{
    bool isInstalled = context && setProtocol(context) &&
                       SSL_CTX_use_certificate(context, chain.front().get()) == 1 &&
                       SSL_CTX_use_PrivateKey(context, &key) == 1;
    for (size_t i = 1; i < chain.size(); ++i)
        isInstalled = isInstalled && SSL_CTX_add1_chain_cert(context, chain[i].get()) == 1;
    // Browsers ask their user for a certificate only if they have one of an authority that the server names.
    for (const auto& authority : authorities)
        isInstalled = isInstalled && SSL_CTX_add_client_CA(context, authority.get()) == 1 &&
                      X509_STORE_add_cert(SSL_CTX_get_cert_store(context), authority.get()) == 1;
    if (!isInstalled)
        return false;
    SSL_CTX_set_alpn_select_cb(context, selectProtocol, nullptr);
    // An intermediate authority in the file is trusted by itself, without its root and the root's other
    // children.
    return X509_STORE_set_flags(SSL_CTX_get_cert_store(context), X509_V_FLAG_PARTIAL_CHAIN) == 1;
}

Result<void> judgeOwn(const CertificateInfo& own, const QString& path, const QString& nodeName)
{
    const QString issue = u"Make one with \"ringctl pki issue DIR --node %1\"."_s.arg(nodeName);
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (own.kind != CertificateKind::Node)
        return unfit(u"%1 is not the certificate of a node: its extended key usage must name serverAuth and "
                     "clientAuth. %2"_s.arg(path, issue));
    if (own.name != nodeName)
        return unfit(u"%1 is the certificate of \"%2\", but this node is named %3. %4"_s.arg(
            path, own.name, nodeName, issue));
    if (own.expires < now)
        return unfit(u"%1 expired on %2. Renew it with \"ringctl pki renew DIR %3\"."_s.arg(
            path, certificateTimeText(own.expires), nodeName));
    if (own.validFrom > now)
        return unfit(u"%1 is not valid before %2. Check the clock of this machine."_s.arg(
            path, certificateTimeText(own.validFrom)));
    return {};
}

// Verifies the node's own chain as its peers will. Returns the earliest expiry in it.
Result<QDateTime> verifyOwn(SSL_CTX* context, const Certificates& chain, const TlsFiles& files)
{
    const Owned<STACK_OF(X509)> sent(sk_X509_new_null());
    for (const auto& certificate : chain)
        sk_X509_push(sent.get(), certificate.get());
    QDateTime expires = openssl::expiryOf(*chain.front());
    for (const int purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT}) {
        const Owned<X509_STORE_CTX> check(X509_STORE_CTX_new());
        X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context), chain.front().get(), sent.get());
        X509_STORE_CTX_set_purpose(check.get(), purpose);
        if (X509_verify_cert(check.get()) != 1) {
            const char* why = X509_verify_cert_error_string(X509_STORE_CTX_get_error(check.get()));
            return unfit(
                u"The authority in %1 does not vouch for %2: %3. Use the certificate of the authority "
                "that issued it; a node's certificate must permit serverAuth and clientAuth."_s.arg(
                    files.authority, files.certificate, QLatin1StringView(why)));
        }
        const STACK_OF(X509)* verified = X509_STORE_CTX_get0_chain(check.get());
        for (int i = 0; i < sk_X509_num(verified); ++i)
            expires = std::min(expires, openssl::expiryOf(*sk_X509_value(verified, i)));
    }
    return expires;
}

} // namespace

TlsContext::TlsContext()
    : m_context(SSL_CTX_new(TLS_method()))
{}

TlsContext::~TlsContext()
{
    SSL_CTX_free(m_context);
}

Result<std::shared_ptr<const TlsContext>> TlsContext::load(const TlsFiles& files, const QString& nodeName)
{
    const auto chain = readCertificates(files.certificate);
    if (!chain)
        return std::unexpected(chain.error());
    const auto key = readKey(files.key);
    if (!key)
        return std::unexpected(key.error());
    const auto authorities = readCertificates(files.authority);
    if (!authorities)
        return std::unexpected(authorities.error());
    if (X509_check_private_key(chain->front().get(), key->get()) != 1)
        return unfit(u"The key in %1 does not belong to the certificate in %2. Use the two files that were "
                     "issued together."_s.arg(files.key, files.certificate));
    const CertificateInfo own = openssl::describe(*chain->front());
    if (const auto judged = judgeOwn(own, files.certificate, nodeName); !judged)
        return std::unexpected(judged.error());
    const auto revoked = revokedKeysInFile(files.authority);
    if (!revoked)
        return std::unexpected(revoked.error());
    if (revoked->contains(own.keyDigest))
        return unfit(u"%1 says that the key in %2 is revoked. Make a new one with \"ringctl pki issue DIR "
                     "--node %3\"."_s.arg(files.authority, files.key, nodeName));

    std::shared_ptr<TlsContext> made(new TlsContext);
    if (!install(made->m_context, *chain, **key, *authorities))
        return unfit(u"%1 cannot be used for TLS: %2."_s.arg(files.certificate, openssl::takeError()));
    const auto expires = verifyOwn(made->m_context, *chain, files);
    if (!expires)
        return std::unexpected(expires.error());
    made->m_certificate = own;
    made->m_expires = *expires;
    made->m_revokedKeys = *revoked;
    SSL_CTX_set_cert_verify_callback(made->m_context, verifyUnlessRevoked, &made->m_revokedKeys);
    return made;
}

SSL* TlsContext::newSession() const
{
    return SSL_new(m_context);
}

bool TlsContext::trusts(const SSL& session) const
{
    X509* remote = SSL_get0_peer_certificate(&session);
    if (!remote)
        return true;
    const Owned<X509_STORE_CTX> check(X509_STORE_CTX_new());
    if (X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(m_context), remote,
                            SSL_get_peer_cert_chain(&session)) != 1)
        return false;
    X509_STORE_CTX_set_flags(check.get(), X509_V_FLAG_NO_CHECK_TIME);
    return X509_verify_cert(check.get()) == 1 && !m_revokedKeys.contains(openssl::keyDigestOf(*remote));
}

} // namespace ringmaster
