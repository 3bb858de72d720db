// SPDX-License-Identifier: GPL-3.0-or-later
// Ownership of OpenSSL's objects, and their conversion from and to PEM. For the sources of this folder only.
#pragma once

#include "nodecore/io/tls/certificate.h"

#include <memory>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <vector>

namespace ringmaster::openssl {

struct Free {
    void operator()(BIGNUM* number) const { BN_free(number); }
    void operator()(BIO* bio) const { BIO_free(bio); }
    void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
    void operator()(GENERAL_NAMES* names) const { GENERAL_NAMES_free(names); }
    void operator()(STACK_OF(X509) * borrowed) const { sk_X509_free(borrowed); }
    void operator()(X509* certificate) const { X509_free(certificate); }
    void operator()(X509_EXTENSION* extension) const { X509_EXTENSION_free(extension); }
    void operator()(X509_STORE_CTX* verification) const { X509_STORE_CTX_free(verification); }
};
template <class T>
using Owned = std::unique_ptr<T, Free>;

// Returns the reason of the oldest error in this thread's queue, and empties the queue.
QString takeError();

// Returns all certificates in the text, in order; none if any of them is damaged.
std::vector<Owned<X509>> certificatesFrom(QByteArrayView pem);
// Returns null if the text has no private key, or if the key needs a password.
Owned<EVP_PKEY> keyFrom(QByteArrayView pem);
QByteArray pemOf(X509& certificate);
QByteArray pemOf(EVP_PKEY& key);

CertificateInfo describe(X509& certificate);
QByteArray keyDigestOf(const X509& certificate);
QDateTime expiryOf(const X509& certificate);
// Returns the common name; empty if there is none or more than one.
QString commonNameOf(const X509_NAME& name);
// Returns true if the extended key usage names serverAuth. A certificate without that extension is no node's.
bool isOfNode(X509& certificate);

} // namespace ringmaster::openssl
