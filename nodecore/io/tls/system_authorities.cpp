// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/system_authorities.h"

#include <QFile>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Empty if Qt finds all by itself. It then reads only the authority that a handshake needs.
QList<QSslCertificate> readSystemAuthorities()
{
    QList<QSslCertificate> found;
    for (const QString& path : {qEnvironmentVariable("SSL_CERT_FILE"), foreignAuthorityFile()}) {
        if (QFile file(path); !path.isEmpty() && file.open(QIODevice::ReadOnly))
            found += QSslCertificate::fromDevice(&file);
    }
    return found.isEmpty() ? found : found + QSslConfiguration::systemCaCertificates();
}

} // namespace

QString foreignAuthorityFile()
{
    if (QFile::exists(u"/usr/lib/ssl/certs/ca-certificates.crt"_s))
        return {};
    for (const QString& path :
         {u"/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"_s, u"/etc/pki/tls/certs/ca-bundle.crt"_s,
          u"/etc/ssl/certs/ca-certificates.crt"_s, u"/var/lib/ca-certificates/ca-bundle.pem"_s,
          u"/etc/ssl/cert.pem"_s}) {
        if (QFile::exists(path))
            return path;
    }
    return {};
}

QSslConfiguration withSystemAuthorities(QSslConfiguration tls)
{
    static const QList<QSslCertificate> authorities = readSystemAuthorities();
    if (!authorities.isEmpty())
        tls.setCaCertificates(authorities);
    return tls;
}

} // namespace ringmaster
