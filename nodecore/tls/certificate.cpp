// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/tls/certificate.h"

#include "nodecore/tls/openssl.h"

#include <QFile>
#include <QFileInfo>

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
        return tl::make_unexpected(pem.error());
    QList<CertificateInfo> infos;
    for (const auto& certificate : openssl::certificatesFrom(*pem))
        infos.append(openssl::describe(*certificate));
    if (infos.isEmpty())
        return failure(ErrorCode::Malformed, u"%1 holds no intact certificate in PEM format."_s.arg(path));
    return infos;
}

QString certificateTimeText(const QDateTime& time)
{
    return time.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'"_s);
}

} // namespace ringmaster
