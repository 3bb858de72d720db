// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/trust_anchor.h"

#include "nodecore/io/tls/openssl.h"

#include <algorithm>
#include <openssl/pem.h>

namespace ringmaster {

QList<QSslCertificate> trustAnchorsIn(const QByteArray& pem)
{
    const QList<QSslCertificate> certificates = QSslCertificate::fromData(pem);
    for (const QSslCertificate& certificate : certificates) {
        if (auto* x509 = static_cast<X509*>(certificate.handle()))
            X509_add1_trust_object(x509, OBJ_nid2obj(NID_server_auth));
    }
    return certificates;
}

QByteArray markedPemOf(const QList<QSslCertificate>& anchors)
{
    if (std::ranges::all_of(anchors, &QSslCertificate::isSelfSigned))
        return {};
    const openssl::Owned<BIO> text(BIO_new(BIO_s_mem()));
    for (const QSslCertificate& anchor : anchors)
        PEM_write_bio_X509_AUX(text.get(), static_cast<X509*>(anchor.handle()));
    char* bytes = nullptr;
    const long size = BIO_get_mem_data(text.get(), &bytes);
    return {bytes, size};
}

} // namespace ringmaster
