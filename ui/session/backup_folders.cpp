// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/backup_folders.h"

#include "nodecore/admin/backup/manifest.h"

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

} // namespace

QString backupFolderOf(const QString& place, const QString& cluster)
{
    static const QRegularExpression unsafe(u"[^\\w-]"_s);
    const QString fallback = u"%1/ringmaster/backups/%2-%3"_s.arg(
        QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation),
        QString(cluster).replace(unsafe, u"_"_s), sha256Of(place.toUtf8()).left(6));
    return BackupFolders().value(folderKeyOf(place), fallback).toString();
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
