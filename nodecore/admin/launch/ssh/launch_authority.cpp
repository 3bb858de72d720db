// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/ssh/launch_authority.h"

#include <QCryptographicHash>

namespace ringmaster {

using namespace Qt::StringLiterals;

LaunchAuthority::LaunchAuthority(QString folder)
    : m_path(std::move(folder))
    , m_pki(m_path)
{}

QString LaunchAuthority::checksum() const
{
    const Result<QByteArray> pem = readPemFile(m_pki.certificateFile(u"ca"_s));
    return pem ? QString::fromLatin1(
                     QCryptographicHash::hash(pem->trimmed() + '\n', QCryptographicHash::Sha256).toHex())
               : QString();
}

Result<void> LaunchAuthority::ensure(CertificateKind kind, const QString& name,
                                     const QStringList& hosts) const
{
    const auto dropEntry = [](const PkiFolder::Entry&) {};
    if (!QFile::exists(m_pki.certificateFile(u"ca"_s))) {
        if (const auto created = m_pki.createAuthority(PkiFolder::authorityDays); !created)
            return created.map(dropEntry);
    }
    if (QFile::exists(m_pki.certificateFile(name)))
        return m_pki.renew(name, hosts, PkiFolder::certificateDays).map(dropEntry);
    return m_pki.issue(kind, name, hosts, PkiFolder::certificateDays).map(dropEntry);
}

Result<NodeCertificates> LaunchAuthority::certify(const RemoteNode& node) const
{
    // A certificate cannot name the zone of a link-local address.
    if (const auto issued = ensure(CertificateKind::Node, node.name, {node.address.section(u'%', 0, 0)});
        !issued)
        return tl::make_unexpected(issued.error());
    NodeCertificates files;
    for (const auto& [path, text] : {std::pair{m_pki.certificateFile(u"ca"_s), &files.authority},
                                     std::pair{m_pki.certificateFile(node.name), &files.certificate},
                                     std::pair{m_pki.keyFile(node.name), &files.key}}) {
        const Result<QByteArray> pem = readPemFile(path);
        if (!pem)
            return tl::make_unexpected(pem.error());
        *text = QString::fromUtf8(*pem);
    }
    return files;
}

Result<CredentialFiles> LaunchAuthority::certifyRoot() const
{
    const QString root = u"root"_s;
    return ensure(CertificateKind::User, root, {}).map([&] {
        return CredentialFiles{m_pki.certificateFile(u"ca"_s), m_pki.certificateFile(root),
                               m_pki.keyFile(root)};
    });
}

} // namespace ringmaster
