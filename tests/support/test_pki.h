// SPDX-License-Identifier: GPL-3.0-or-later
// A certificate authority in a temporary folder. Two of them do not trust each other.
#pragma once

#include "nodecore/io/tls/authority.h"
#include "nodecore/io/tls/files.h"

#include <QFile>
#include <QSslConfiguration>
#include <QSslKey>
#include <QTemporaryDir>

namespace ringmaster {

class TestPki {
public:
    TestPki()
        : m_authority(orDie(createAuthority(inDays(-1000), inDays(1000))))
    {
        write(authorityFile(), m_authority.certificate);
    }

    QString authorityFile() const { return m_folder.filePath(QStringLiteral("ca.crt")); }

    // These issue a new key and certificate at each call, and replace the files of the same kind and name.
    // days: from now until the expiry; negative for an expired certificate. A node's certificate is valid for
    // localhost, 127.0.0.1, ::1 and the given hosts.
    TlsFiles node(const QString& name, QStringList hosts = {}, int days = 100) const
    {
        hosts += {QStringLiteral("localhost"), QStringLiteral("127.0.0.1"), QStringLiteral("::1")};
        return issue(CertificateKind::Node, name, hosts, inDays(days));
    }
    TlsFiles user(const QString& name, int days = 100) const
    {
        return issue(CertificateKind::User, name, {}, inDays(days));
    }

    // Returns the certificate of a user that expires at this time.
    TlsFiles userUntil(const QString& name, const QDateTime& expires) const
    {
        return issue(CertificateKind::User, name, {}, expires);
    }

    void revoke(const TlsFiles& files) const
    {
        write(authorityFile(), revocationLine(orDie(certificatesInFile(files.certificate)).first()) +
                                   orDie(readPemFile(authorityFile())));
    }

    // Returns the options of ringnode for these files.
    static QStringList nodeArguments(const TlsFiles& files)
    {
        return {QStringLiteral("--tls-cert"), files.certificate, QStringLiteral("--tls-key"), files.key,
                QStringLiteral("--tls-ca"),   files.authority};
    }

    // For a QSslSocket that trusts this authority, and shows the certificate in `own` if there is one.
    QSslConfiguration clientConfiguration(const TlsFiles& own = {}) const
    {
        QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
        configuration.setCaCertificates(QSslCertificate::fromData(m_authority.certificate));
        if (!own.certificate.isEmpty()) {
            configuration.setLocalCertificate(QSslCertificate(orDie(readPemFile(own.certificate))));
            configuration.setPrivateKey(QSslKey(orDie(readPemFile(own.key)), QSsl::Ec));
        }
        return configuration;
    }

    static void write(const QString& path, const QByteArray& bytes)
    {
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
            qFatal("cannot write %s", qPrintable(path));
    }

private:
    static QDateTime inDays(int days) { return QDateTime::currentDateTimeUtc().addDays(days); }

    template <class T>
    static T orDie(Result<T> result)
    {
        if (!result)
            qFatal("%s", qPrintable(result.error().message));
        return std::move(*result);
    }

    TlsFiles issue(CertificateKind kind, const QString& name, const QStringList& hosts,
                   const QDateTime& expires) const
    {
        const CertifiedKey made = orDie(issueCertificate(
            m_authority,
            {.kind = kind, .name = name, .hosts = hosts, .validFrom = inDays(-500), .expires = expires}));
        const QString stem = m_folder.filePath(nameOf(kind) + QLatin1Char('-') + name);
        const TlsFiles files{stem + QStringLiteral(".crt"), stem + QStringLiteral(".key"), authorityFile()};
        write(files.certificate, made.certificate);
        write(files.key, made.key);
        return files;
    }

    QTemporaryDir m_folder;
    CertifiedKey m_authority;
};

} // namespace ringmaster
