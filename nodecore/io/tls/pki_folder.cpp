// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/pki_folder.h"

#include "nodecore/engine/membership/table/member.h"
#include "nodecore/io/files/durable_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr auto authorityName = "ca"_L1;

Result<void> judgeName(const QString& name)
{
    if (name == authorityName)
        return failure(ErrorCode::Malformed, u"The name ca belongs to the authority. Choose another one."_s);
    if (!isValidNodeName(name))
        return failure(ErrorCode::Malformed,
                       u"\"%1\" is not a name: use 1 to 64 of a-z A-Z 0-9 . _ -"_s.arg(name.left(80)));
    return {};
}

// Waits until no other process changes the folder. Otherwise one of two revocations would be lost, or a
// certificate would get another one's key. Does nothing if the folder is missing or cannot be locked.
class PkiLock {
public:
    explicit PkiLock(const QDir& folder)
        : m_descriptor(
              ::open(QFile::encodeName(folder.path()).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC))
    {
        while (m_descriptor >= 0 && ::flock(m_descriptor, LOCK_EX) != 0 && errno == EINTR) {
        }
    }
    ~PkiLock()
    {
        if (m_descriptor >= 0)
            ::close(m_descriptor);
    }
    Q_DISABLE_COPY_MOVE(PkiLock)

private:
    int m_descriptor;
};

} // namespace

Result<void> writeSecret(const QString& path, const QByteArray& bytes)
{
    return writeDurably(path, bytes, Readers::OwnerOnly);
}

QStringList PkiFolder::hostsOfNode(const QString& name, QStringList hosts)
{
    hosts += {name, u"localhost"_s, u"127.0.0.1"_s, u"::1"_s};
    hosts.removeDuplicates();
    return hosts;
}

QString PkiFolder::certificateFile(const QString& name) const
{
    return m_folder.filePath(name + u".crt"_s);
}

QString PkiFolder::keyFile(const QString& name) const
{
    return m_folder.filePath(name + u".key"_s);
}

QStringList PkiFolder::issuedNames() const
{
    QStringList names;
    for (const QFileInfo& file :
         m_folder.entryInfoList({u"*.crt"_s}, QDir::Files | QDir::Hidden, QDir::Name)) {
        const QString name = file.completeBaseName();
        if (name != authorityName && QFile::exists(keyFile(name)))
            names.append(name);
    }
    return names;
}

Result<PkiFolder::Entry> PkiFolder::createAuthority(int days) const
{
    if (!m_folder.mkpath(u"."_s))
        return failure(ErrorCode::Unavailable, u"The folder %1 cannot be created."_s.arg(m_folder.path()));
    const PkiLock lock(m_folder);
    for (const QString& file : {keyFile(authorityName), certificateFile(authorityName)}) {
        if (QFile::exists(file))
            return failure(ErrorCode::Conflict,
                           u"%1 exists, and is unchanged. Add certificates with \"ringctl "
                           "pki issue\", or choose another folder."_s.arg(file));
    }
    const QDateTime now = QDateTime::currentDateTimeUtc();
    return ringmaster::createAuthority(now.addSecs(-backdatedSeconds), now.addDays(days))
        .and_then([this](const CertifiedKey& made) { return storeNew(authorityName, made); });
}

Result<PkiFolder::Entry> PkiFolder::issue(CertificateKind kind, const QString& name, const QStringList& hosts,
                                          int days) const
{
    if (const auto judged = judgeName(name); !judged)
        return std::unexpected(judged.error());
    const PkiLock lock(m_folder);
    for (const QString& file : {certificateFile(name), keyFile(name)}) {
        if (QFile::exists(file))
            return failure(
                ErrorCode::Conflict,
                u"%1 exists, and is unchanged. Renew it with \"ringctl pki renew\", or free the name for a "
                "new key with \"ringctl pki revoke\"."_s.arg(file));
    }
    const QStringList all = kind == CertificateKind::Node ? hostsOfNode(name, hosts) : QStringList();
    return sign({.kind = kind, .name = name, .hosts = all}, days).and_then([&](const CertifiedKey& made) {
        return storeNew(name, made);
    });
}

Result<PkiFolder::Entry> PkiFolder::renew(const QString& name, const QStringList& hosts, int days) const
{
    const PkiLock lock(m_folder);
    const auto old = judgeName(name).and_then([&] { return certificatesInFile(certificateFile(name)); });
    if (!old)
        return std::unexpected(old.error());
    const auto key = readPemFile(keyFile(name));
    if (!key)
        return std::unexpected(key.error());
    if (key->isEmpty())
        return failure(ErrorCode::Malformed, u"%1 is empty."_s.arg(keyFile(name)));
    const CertificateInfo& was = old->first();
    if (!hosts.isEmpty() && was.kind != CertificateKind::Node)
        return failure(ErrorCode::Malformed, u"%1 is a user, and only nodes have hosts."_s.arg(name));
    const QStringList all = hosts.isEmpty() ? was.hosts : hostsOfNode(was.name, hosts);
    return sign({.kind = was.kind, .name = was.name, .hosts = all, .key = *key}, days)
        .and_then([&](const CertifiedKey& made) { return storeCertificate(name, made.certificate); });
}

Result<PkiFolder::Entry> PkiFolder::revoke(const QString& name) const
{
    const PkiLock lock(m_folder);
    const auto found = judgeName(name).and_then([&] { return certificatesInFile(certificateFile(name)); });
    if (!found)
        return std::unexpected(found.error());
    const CertificateInfo& certificate = found->first();
    const QString authority = certificateFile(authorityName);
    const auto listed = readPemFile(authority).and_then([&](const QByteArray& text) {
        const QByteArray line = revocationLine(certificate);
        // In front, where RFC 7468 permits text.
        return text.contains(line) ? Result<void>() : writeDurably(authority, line + text);
    });
    if (!listed)
        return std::unexpected(listed.error());
    const QString kept =
        u"revoked/%1-%2"_s.arg(name, QString::fromLatin1(certificate.fingerprint.first(4).toHex()));
    const bool isMoved = m_folder.mkpath(u"revoked"_s) &&
                         (!QFile::exists(keyFile(name)) || QFile::rename(keyFile(name), keyFile(kept))) &&
                         QFile::rename(certificateFile(name), certificateFile(kept));
    if (!isMoved)
        return failure(ErrorCode::Unavailable,
                       u"%1 now lists the key as revoked, but %2.crt and %2.key cannot be moved into the "
                       "folder \"revoked\". Delete them."_s.arg(authority, name));
    return Entry{certificateFile(kept), certificate};
}

// Sets the order's times. No certificate outlasts its authority.
Result<CertifiedKey> PkiFolder::sign(CertificateOrder order, int days) const
{
    const QString file = certificateFile(authorityName);
    if (!QFile::exists(file))
        return failure(ErrorCode::Malformed, u"%1 holds no authority. Create one with \"ringctl pki init "
                                             "%1\"."_s.arg(m_folder.path()));
    const auto authority = certificatesInFile(file);
    const auto certificate = readPemFile(file);
    const auto key = readPemFile(keyFile(authorityName));
    if (!authority || !certificate || !key)
        return std::unexpected(!authority ? authority.error() : !key ? key.error() : certificate.error());
    const QDateTime now = QDateTime::currentDateTimeUtc();
    order.validFrom = now.addSecs(-backdatedSeconds);
    order.expires = std::min(now.addDays(days), authority->first().expires);
    if (order.expires <= now)
        return failure(ErrorCode::Conflict,
                       u"The authority expired on %1. Create a new one in another folder."_s.arg(
                           certificateTimeText(order.expires)));
    return issueCertificate({*certificate, *key}, order);
}

Result<PkiFolder::Entry> PkiFolder::storeNew(const QString& name, const CertifiedKey& made) const
{
    if (const auto written = writeSecret(keyFile(name), made.key); !written)
        return std::unexpected(written.error());
    auto stored = storeCertificate(name, made.certificate);
    if (!stored)
        QFile::remove(keyFile(name)); // it would block the next attempt
    return stored;
}

Result<PkiFolder::Entry> PkiFolder::storeCertificate(const QString& name, const QByteArray& pem) const
{
    const QString file = certificateFile(name);
    return writeDurably(file, pem)
        .and_then([&] { return certificatesInFile(file); })
        .transform([&](const QList<CertificateInfo>& stored) {
            return Entry{file, stored.first()};
        });
}

} // namespace ringmaster
