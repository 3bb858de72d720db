// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/published_bundles.h"

#include "nodecore/admin/bundle/bundle_file.h"
#include "nodecore/base/build.h"
#include "nodecore/io/os/own_programs.h"

#include <QDir>
#include <QStandardPaths>

#include <sys/stat.h>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The first folder is the user's own.
QStringList foldersOfPublishedBundles()
{
    QStringList folders;
    for (const QString& data : QStandardPaths::standardLocations(QStandardPaths::GenericDataLocation))
        folders.append(data + u"/ringmaster/bundles"_s);
    const QDir above(ownProgramFolder() + u"/.."_s);
    if (above.exists(bundleDescriptionName))
        folders << above.absolutePath() << above.absoluteFilePath(u".."_s);
    else if (above.exists(u"CMakeCache.txt"_s))
        folders << above.absoluteFilePath(u"../packages"_s);
    return folders;
}

// The portable archive may lie in /tmp, where every user could put a program for our servers. The file is
// opened by its path several times, so nobody else may be able to replace it either.
bool canOthersChange(const QString& path)
{
    const auto isOurs = [](const struct stat& status) {
        return status.st_uid == ::getuid() || status.st_uid == 0;
    };
    const auto isShared = [](const struct stat& status) {
        return (status.st_mode & S_IWOTH) != 0 && !S_ISLNK(status.st_mode);
    };
    struct stat entry {};
    struct stat file {};
    struct stat folder {};
    if (::lstat(QFile::encodeName(path), &entry) != 0 || ::stat(QFile::encodeName(path), &file) != 0 ||
        ::stat(QFile::encodeName(QFileInfo(path).path()), &folder) != 0)
        return true;
    return !isOurs(entry) || !isOurs(file) || isShared(file) || !isOurs(folder) ||
           (isShared(folder) && (folder.st_mode & S_ISVTX) == 0);
}

Result<Bundle> readSisterBundle(const QString& path, const Bundle& own, const QString& architecture)
{
    if (canOthersChange(path))
        return failure(
            ErrorCode::Conflict,
            u"Another user can change %1, as the owner or through the mode of the file or of its folder."_s
                .arg(path));
    return readBundle(path).and_then([&](const Bundle& found) -> Result<Bundle> {
        if (found.architecture == architecture && found.commit == own.commit)
            return found;
        return failure(
            ErrorCode::Conflict,
            u"%1 is the build %2 for %3, and this machine has the build %4."_s.arg(
                path, found.commit.isEmpty() ? found.id : found.commit, found.architecture, own.commit));
    });
}

QString adviceOnMissingBundle(const QString& name, const QString& folder, bool isPublished)
{
    if (isPublished)
        return u"Put %1 of this build into %2, or name it with --bundle. It is published with the "
               "portable archive, and \"packaging/package --arch arm64\" makes it."_s.arg(name, folder);
    return u"Make a bundle on a machine of that kind with \"ringctl cluster bundle %1\". Put it into "
           "%2, or name it with --bundle."_s.arg(name, folder);
}

} // namespace

QString publishedBundleName(const QString& version, const QString& architecture)
{
    return u"ringmaster-node-%1-linux-%2.tar.gz"_s.arg(version, architecture);
}

Result<Bundle> findSisterBundle(const Bundle& own, const QString& architecture)
{
    const QString name = publishedBundleName(own.version, architecture);
    const QStringList folders = foldersOfPublishedBundles();
    Result<Bundle> found = failure(ErrorCode::Absent, {});
    for (const QString& folder : folders) {
        if (const QString path = QDir::cleanPath(folder + u'/' + name); !found && QFileInfo::exists(path))
            found = readSisterBundle(path, own, architecture);
    }
    if (found)
        return found;
    const bool isPublished = architecture == "aarch64"_L1 && own.commit == buildName();
    const QString remedy = adviceOnMissingBundle(name, folders.value(0), isPublished);
    return failure(found.error().code, QString(found.error().message + u' ' + remedy).trimmed());
}

} // namespace ringmaster
