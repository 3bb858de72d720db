// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/backup_folders.h"

#include "nodecore/admin/backup/manifest.h"
#include "nodecore/admin/servers/job_request.h"
#include "nodecore/admin/servers/lost_cluster.h"

#include <QDir>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>
#include <QUrl>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

class BackupFolders : public QSettings {
public:
    BackupFolders()
        : QSettings(QSettings::IniFormat, QSettings::UserScope, u"ringmaster"_s, u"backups"_s)
    {}
};

QString folderKeyOf(const QString& place)
{
    return u"folders/"_s + QString::fromLatin1(QUrl::toPercentEncoding(place));
}

QString defaultBackupFolder(const QString& place, const QString& cluster)
{
    static const QRegularExpression unsafe(u"[^\\w-]"_s);
    return u"%1/ringmaster/backups/%2-%3"_s.arg(
        QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation),
        QString(cluster).replace(unsafe, u"_"_s), sha256Of(place.toUtf8()).left(6));
}

} // namespace

QString backupFolderOf(const QString& place, const QString& cluster)
{
    return BackupFolders().value(folderKeyOf(place), defaultBackupFolder(place, cluster)).toString();
}

QString folderForNextBackup(const QString& folder, const QString& place, const ClusterRecord& record)
{
    const QString usual = defaultBackupFolder(place, record.name);
    if (!folder.startsWith(usual))
        return folder;
    const std::optional<ClusterRecord> saved =
        LostCluster::read({.backupFolder = folder}).value_or(LostCluster()).record;
    return saved && saved->id != record.id ? usual + u'-' + record.id.left(8) : folder;
}

void setBackupFolder(const QString& place, const QString& folder)
{
    if (folder.isEmpty())
        BackupFolders().remove(folderKeyOf(place));
    else
        BackupFolders().setValue(folderKeyOf(place), folder);
}

QString typedFolder(const QString& text)
{
    QString path = text.trimmed();
    if (path.isEmpty())
        return {};
    if (path == u"~" || path.startsWith(u"~/"))
        path[0] = u'.';
    return QDir::cleanPath(QDir::home().absoluteFilePath(path));
}

} // namespace ringmaster
