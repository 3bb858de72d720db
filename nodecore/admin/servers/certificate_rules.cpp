// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/certificate_rules.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

CertificateState stateOfCertificate(const QString& certificate, const ClusterRecord& record,
                                    const QDateTime& now)
{
    const CertificateInfo info = certificatesIn(certificate.toUtf8()).value(0);
    const QList<CertificateInfo> authorities = certificatesIn(record.authority.toUtf8());
    const auto issuer = std::ranges::find(authorities, info.issuer, &CertificateInfo::name);
    const QString revocation = u"revoked "_s + QString::fromLatin1(info.keyDigest.toHex());
    if (issuer == authorities.end() || record.authority.contains(revocation))
        return CertificateState::Foreign;
    if (info.expires <= now)
        return CertificateState::Expired;
    const bool isPastHalf = now.secsTo(info.expires) < info.validFrom.secsTo(now);
    return isPastHalf && info.expires < issuer->expires ? CertificateState::Aging : CertificateState::Good;
}

QByteArray keyDigestOf(const QString& certificate)
{
    return certificatesIn(certificate.toUtf8()).value(0).keyDigest;
}

} // namespace ringmaster
