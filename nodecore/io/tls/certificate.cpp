// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/certificate.h"

#include "nodecore/io/tls/openssl.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString nameOf(CertificateKind kind)
{
    return kind == CertificateKind::Authority ? u"authority"_s
           : kind == CertificateKind::Node    ? u"node"_s
                                              : u"user"_s;
}

Result<QByteArray> readPemFile(const QString& path)
{
    constexpr qint64 maxBytes = 1024 * 1024;
    const auto unreadable = [&path](const QString& why) {
        return failure(ErrorCode::Malformed, u"%1 cannot be read: %2."_s.arg(path, why));
    };
    const QFileInfo info(path);
    if (info.exists() && (!info.isFile() || info.size() > maxBytes))
        return unreadable(u"it is not a regular file of at most 1 MiB"_s);
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return unreadable(file.errorString().toLower());
    return file.read(maxBytes);
}

Result<QList<CertificateInfo>> certificatesInFile(const QString& path)
{
    const auto pem = readPemFile(path);
    if (!pem)
        return std::unexpected(pem.error());
    const QList<CertificateInfo> infos = certificatesIn(*pem);
    if (infos.isEmpty())
        return failure(ErrorCode::Malformed, u"%1 holds no intact certificate in PEM format."_s.arg(path));
    return infos;
}

QList<CertificateInfo> certificatesIn(const QByteArray& pem)
{
    QList<CertificateInfo> infos;
    for (const auto& certificate : openssl::certificatesFrom(pem))
        infos.append(openssl::describe(*certificate));
    return infos;
}

QByteArray revocationLine(const CertificateInfo& certificate)
{
    return "revoked " + certificate.keyDigest.toHex() + ' ' + certificate.name.simplified().toUtf8() + '\n';
}

Result<QByteArrayList> revokedKeysInFile(const QString& path)
{
    static const QRegularExpression revocation(uR"(\Arevoked ([0-9a-fA-F]{64})( |\z))"_s);
    const auto text = readPemFile(path);
    if (!text)
        return std::unexpected(text.error());
    QByteArrayList keys;
    for (const QByteArray& raw : text->split('\n')) {
        const QString line = QString::fromUtf8(raw).simplified();
        if (const auto found = revocation.match(line); found.hasMatch())
            keys += QByteArray::fromHex(found.captured(1).toLatin1());
        else if (line.startsWith("revoked "_L1, Qt::CaseInsensitive))
            return failure(ErrorCode::Malformed,
                           u"%1 has a damaged line about a revoked key: %2"_s.arg(path, line.left(100)));
    }
    return keys;
}

QString certificateTimeText(const QDateTime& time)
{
    return time.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'"_s);
}

} // namespace ringmaster
