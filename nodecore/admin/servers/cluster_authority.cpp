// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/cluster_authority.h"

#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/tls/pki_folder.h"

#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QStringList revocationsIn(const QString& authority)
{
    return authority.split(u'\n').filter(QRegularExpression(u"\\Arevoked [0-9a-f]{64} "_s));
}

Result<CertifiedKey> signedBy(const QString& authority, const QByteArray& key, CertificateOrder order)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    order.validFrom = now.addSecs(-PkiFolder::backdatedSeconds);
    order.expires = std::min(now.addDays(PkiFolder::certificateDays),
                             certificatesIn(authority.toUtf8()).value(0).expires);
    return issueCertificate({.certificate = authority.toUtf8(), .key = key}, order);
}

std::optional<QByteArray> fittingKeyIn(const QString& file, const QString& authority)
{
    const QByteArray key = readPemFile(file).value_or(QByteArray());
    const bool fits = !key.isEmpty() && signedBy(authority, key, {.name = u"root"_s});
    return fits ? std::optional(key) : std::nullopt;
}

} // namespace

ClusterAuthority::ClusterAuthority(QString folder, ClusterRecord& record)
    : m_folder(std::move(folder))
    , m_record(record)
{}

QString ClusterAuthority::path(const QString& file) const
{
    return pkiFolderIn(m_folder) + u'/' + file;
}

Result<void> ClusterAuthority::create()
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    return makeFolder(pkiFolderIn(m_folder))
        .and_then([&] {
            return createAuthority(now.addSecs(-PkiFolder::backdatedSeconds),
                                   now.addDays(PkiFolder::authorityDays));
        })
        .and_then([this](const CertifiedKey& made) {
            m_record.authority.prepend(QString::fromLatin1(made.certificate));
            return writeSecret(path(u"ca.next"_s), made.key);
        });
}

void ClusterAuthority::dropOlder()
{
    static const QRegularExpression block(u"-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----"_s);
    const QStringList kept = revocationsIn(m_record.authority) << block.match(m_record.authority).captured();
    m_record.authority = kept.join(u'\n') + u'\n';
}

void ClusterAuthority::learnRevocations()
{
    addRevocationsOf(QString::fromUtf8(readPemFile(path(u"ca.crt"_s)).value_or(QByteArray())));
}

void ClusterAuthority::addRevocationsOf(const QString& other)
{
    for (const QString& line : revocationsIn(other)) {
        if (!m_record.authority.contains(line))
            m_record.authority.prepend(line + u'\n');
    }
}

Result<void> ClusterAuthority::store() const
{
    const QByteArray text = m_record.authority.toUtf8();
    return makeFolder(pkiFolderIn(m_folder))
        .and_then([&] {
            return readPemFile(path(u"ca.crt"_s)) == text ? Result<void>()
                                                          : writeDurably(path(u"ca.crt"_s), text);
        })
        .and_then([&] {
            return fittingKeyIn(path(u"ca.next"_s), m_record.authority)
                       ? renameDurably(path(u"ca.next"_s), path(u"ca.key"_s))
                       : Result<void>();
        });
}

Result<void> ClusterAuthority::checkKey() const
{
    if (keyIn(pkiFolderIn(m_folder)))
        return {};
    return failure(
        ErrorCode::Foreign,
        u"This job needs the key of the cluster's authority, which is not in %1. Bring a saved copy with "
        "\"ringctl cluster adopt --on %2 --name %3 --authority FOLDER\". If it is lost, move the cluster to "
        "a new "
        "authority with \"ringctl cluster renew --new-authority\"."_s.arg(
            pkiFolderIn(m_folder), m_record.sshNameOf(m_record.servers().value(0)), m_record.name));
}

Result<CertifiedKey> ClusterAuthority::certify(const NodeRecord& node, const QByteArray& key,
                                               const QStringList& names) const
{
    static const QRegularExpression hostName(u"\\A(?:[^@]*@)?([A-Za-z0-9][A-Za-z0-9.-]*)\\z"_s);
    // A certificate cannot name the zone of a link-local address.
    QStringList hosts{node.address.section(u'%', 0, 0), node.peerHost.section(u'%', 0, 0),
                      hostName.match(node.server).captured(1)};
    hosts += names;
    hosts += certificatesIn(node.certificate.toUtf8()).value(0).hosts;
    hosts.removeAll(QString());
    return checkKey().and_then([&] {
        return signedBy(m_record.authority, *keyIn(pkiFolderIn(m_folder)),
                        {.kind = CertificateKind::Node,
                         .name = node.name,
                         .hosts = PkiFolder::hostsOfNode(node.name, hosts),
                         .key = key});
    });
}

Result<void> ClusterAuthority::certifyRoot() const
{
    const PkiFolder pki(pkiFolderIn(m_folder));
    const QString root = u"root"_s;
    const auto present = certificatesInFile(pki.certificateFile(root));
    const bool isOfThisAuthority =
        present && QFile::exists(pki.keyFile(root)) &&
        present->first().issuer == certificatesIn(m_record.authority.toUtf8()).value(0).name;
    if (!isOfThisAuthority) {
        QFile::remove(pki.certificateFile(root));
        QFile::remove(pki.keyFile(root));
    }
    const auto issued = isOfThisAuthority
                            ? pki.renew(root, {}, PkiFolder::certificateDays)
                            : pki.issue(CertificateKind::User, root, {}, PkiFolder::certificateDays);
    return issued.transform([this](const PkiFolder::Entry&) { QFile::remove(borrowedLoginIn(m_folder)); });
}

void ClusterAuthority::revoke(const QString& certificate)
{
    for (const CertificateInfo& info : certificatesIn(certificate.toUtf8())) {
        if (const QString line = QString::fromUtf8(revocationLine(info)); !m_record.authority.contains(line))
            m_record.authority.prepend(line);
    }
}

std::optional<QByteArray> ClusterAuthority::keyIn(const QString& source) const
{
    return fittingKeyIn(source + u"/ca.key"_s, m_record.authority);
}

Result<void> ClusterAuthority::keepKey(const QByteArray& key) const
{
    return store().and_then([&] { return writeSecret(path(u"ca.key"_s), key); }).and_then([&] {
        return noteSaved();
    });
}

// The note is the certificate of the saved key, so it does not count for a new authority.
bool ClusterAuthority::isSaved() const
{
    return fittingKeyIn(path(u"ca.key"_s),
                        QString::fromUtf8(readPemFile(path(u"ca.saved"_s)).value_or(QByteArray())))
        .has_value();
}

Result<void> ClusterAuthority::noteSaved() const
{
    return writeDurably(path(u"ca.saved"_s), m_record.authority.toUtf8());
}

Result<void> ClusterAuthority::borrow(const CertifiedKey& node) const
{
    return store().and_then(
        [&] { return writeSecret(borrowedLoginIn(m_folder), node.certificate + node.key); });
}

} // namespace ringmaster
