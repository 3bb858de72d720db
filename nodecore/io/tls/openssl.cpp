// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/openssl.h"

#include "nodecore/base/utc.h"
#include "nodecore/engine/version/openssl_lifetime.h"

#include <QHostAddress>
#include <QtEndian>

#include <ctime>
#include <openssl/err.h>
#include <openssl/pem.h>

namespace ringmaster::openssl {

namespace {

Owned<BIO> readerOf(QByteArrayView bytes)
{
    return Owned<BIO>(BIO_new_mem_buf(bytes.isEmpty() ? "" : bytes.data(), static_cast<int>(bytes.size())));
}

QByteArray contentOf(BIO& memory)
{
    char* bytes = nullptr;
    const long size = BIO_get_mem_data(&memory, &bytes);
    return {bytes, size};
}

// Without this callback OpenSSL would ask for the password on the terminal.
int noPassword(char*, int, int, void*)
{
    return -1;
}

QString textOf(const ASN1_STRING& string)
{
    unsigned char* utf8 = nullptr;
    const int size = ASN1_STRING_to_UTF8(&utf8, &string);
    const QString text = size < 0 ? QString() : QString::fromUtf8(reinterpret_cast<char*>(utf8), size);
    OPENSSL_free(utf8);
    return text;
}

QDateTime timeOf(const ASN1_TIME* time)
{
    std::tm parts{};
    return ASN1_TIME_to_tm(time, &parts) == 1 ? QDateTime::fromSecsSinceEpoch(::timegm(&parts), utcZone)
                                              : QDateTime();
}

QStringList hostsOf(X509& certificate)
{
    const Owned<GENERAL_NAMES> names(
        static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(&certificate, NID_subject_alt_name, nullptr, nullptr)));
    QStringList hosts;
    for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
        const GENERAL_NAME& name = *sk_GENERAL_NAME_value(names.get(), i);
        if (name.type == GEN_DNS)
            hosts.append(textOf(*name.d.dNSName));
        else if (name.type == GEN_IPADD && name.d.iPAddress->length == 4)
            hosts.append(QHostAddress(qFromBigEndian<quint32>(name.d.iPAddress->data)).toString());
        else if (name.type == GEN_IPADD && name.d.iPAddress->length == 16)
            hosts.append(QHostAddress(name.d.iPAddress->data).toString());
    }
    return hosts;
}

QByteArray fingerprintOf(const X509& certificate)
{
    QByteArray digest(SHA256_DIGEST_LENGTH, '\0');
    X509_digest(&certificate, EVP_sha256(), reinterpret_cast<unsigned char*>(digest.data()), nullptr);
    return digest;
}

} // namespace

QString takeError()
{
    const char* reason = ERR_reason_error_string(ERR_peek_error());
    ERR_clear_error();
    return QString::fromLatin1(reason ? reason : "OpenSSL gives no reason");
}

std::vector<Owned<X509>> certificatesFrom(QByteArrayView pem)
{
    ERR_clear_error();
    const Owned<BIO> reader = readerOf(pem);
    std::vector<Owned<X509>> certificates;
    while (X509* next = PEM_read_bio_X509(reader.get(), nullptr, noPassword, nullptr))
        certificates.emplace_back(next);
    if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE)
        certificates.clear();
    ERR_clear_error();
    return certificates;
}

Owned<EVP_PKEY> keyFrom(QByteArrayView pem)
{
    Owned<EVP_PKEY> key(PEM_read_bio_PrivateKey(readerOf(pem).get(), nullptr, noPassword, nullptr));
    ERR_clear_error();
    return key;
}

QByteArray pemOf(X509& certificate)
{
    const Owned<BIO> memory(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(memory.get(), &certificate);
    return contentOf(*memory);
}

QByteArray pemOf(EVP_PKEY& key)
{
    const Owned<BIO> memory(BIO_new(BIO_s_mem()));
    PEM_write_bio_PrivateKey(memory.get(), &key, nullptr, nullptr, 0, nullptr, nullptr);
    return contentOf(*memory);
}

QByteArray keyDigestOf(const X509& certificate)
{
    QByteArray digest(SHA256_DIGEST_LENGTH, '\0');
    X509_pubkey_digest(&certificate, EVP_sha256(), reinterpret_cast<unsigned char*>(digest.data()), nullptr);
    return digest;
}

QDateTime expiryOf(const X509& certificate)
{
    return timeOf(X509_get0_notAfter(&certificate));
}

QString commonNameOf(const X509_NAME& name)
{
    const int index = X509_NAME_get_index_by_NID(&name, NID_commonName, -1);
    if (index < 0 || X509_NAME_get_index_by_NID(&name, NID_commonName, index) >= 0)
        return {};
    return textOf(*X509_NAME_ENTRY_get_data(X509_NAME_get_entry(&name, index)));
}

bool isOfNode(X509& certificate)
{
    const bool namesUsage = (X509_get_extension_flags(&certificate) & EXFLAG_XKUSAGE) != 0;
    return namesUsage && (X509_get_extended_key_usage(&certificate) & XKU_SSL_SERVER) != 0;
}

CertificateInfo describe(X509& certificate)
{
    return {.kind = isOfNode(certificate)              ? CertificateKind::Node
                    : X509_check_ca(&certificate) != 0 ? CertificateKind::Authority
                                                       : CertificateKind::User,
            .name = commonNameOf(*X509_get_subject_name(&certificate)),
            .issuer = commonNameOf(*X509_get_issuer_name(&certificate)),
            .hosts = hostsOf(certificate),
            .validFrom = timeOf(X509_get0_notBefore(&certificate)),
            .expires = expiryOf(certificate),
            .fingerprint = fingerprintOf(certificate),
            .keyDigest = keyDigestOf(certificate)};
}

} // namespace ringmaster::openssl
