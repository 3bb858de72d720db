// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/cluster_login.h"

#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/servers/cluster_authority.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/tls/pki_folder.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QString pkiFolderIn(const QString& folder)
{
    return QDir(folder).absoluteFilePath(u"pki"_s);
}

QString borrowedLoginIn(const QString& folder)
{
    return pkiFolderIn(folder) + u"/borrowed.pem"_s;
}

CredentialFiles loginFilesIn(const QString& folder)
{
    const PkiFolder pki(pkiFolderIn(folder));
    const QString authority = pki.certificateFile(u"ca"_s);
    if (const QString borrowed = borrowedLoginIn(folder); QFile::exists(borrowed))
        return {.authority = authority, .certificate = borrowed, .key = borrowed};
    return {
        .authority = authority, .certificate = pki.certificateFile(u"root"_s), .key = pki.keyFile(u"root"_s)};
}

bool holdsAuthority(const QString& folder)
{
    Result<ClusterRecord> record = ClusterRecord::read(folder);
    return record && ClusterAuthority(folder, *record).checkKey();
}

bool isAuthoritySaved(const QString& folder)
{
    Result<ClusterRecord> record = ClusterRecord::read(folder);
    return record && ClusterAuthority(folder, *record).isSaved();
}

Result<void> saveAuthority(const QString& folder, const QString& target)
{
    Result<ClusterRecord> record = ClusterRecord::read(folder);
    if (!record)
        return std::unexpected(record.error());
    const ClusterAuthority authority(folder, *record);
    if (QDir(target).exists() && !QDir(target).isEmpty())
        return failure(ErrorCode::Conflict,
                       u"%1 is not empty. Nothing was saved. Choose a new folder."_s.arg(target));
    return authority.checkKey()
        .and_then([&] { return makeFolder(target); })
        .and_then([&] { return writeSecret(target + u"/ca.key"_s, *authority.keyIn(pkiFolderIn(folder))); })
        .and_then([&] { return writeDurably(target + u"/ca.crt"_s, record->authority.toUtf8()); })
        .and_then([&] { return authority.noteSaved(); });
}

} // namespace ringmaster
