// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/bundle.h"

#include "nodecore/admin/bundle/bundle_archive.h"
#include "nodecore/admin/bundle/node_files.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype keptBundles = 3;
// A job of another program may still upload a bundle that is not among the newest.
constexpr std::chrono::seconds bundleUseTime = std::chrono::hours(1);
constexpr qsizetype bundleIdDigits = 12;

// Changes with each file that goes into the bundle, and is known without reading them.
QString bundleCacheName(const QList<BundleFile>& content)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const BundleFile& file : content) {
        hash.addData(file.name.toUtf8() + '\0' + file.content + '\0');
        if (const QFileInfo source(file.source); !file.source.isEmpty())
            hash.addData(u"%1 %2 %3\n"_s.arg(source.size())
                             .arg(source.metadataChangeTime().toMSecsSinceEpoch())
                             .arg(source.canonicalFilePath())
                             .toUtf8());
    }
    return QString::fromLatin1(hash.result().toHex().left(32)) + u".tar.gz"_s;
}

void markBundleUsed(const QString& path)
{
    if (QFile file(path); file.open(QIODevice::ReadOnly))
        file.setFileTime(QDateTime::currentDateTimeUtc(), QFile::FileModificationTime);
}

// Also removes what an interrupted program has left unfinished.
void removeOldBundles(const QDir& cache)
{
    const QDateTime limit = QDateTime::currentDateTimeUtc().addSecs(-bundleUseTime.count());
    for (const QFileInfo& file :
         cache.entryInfoList(QDir::Files | QDir::Hidden, QDir::Time).mid(keptBundles)) {
        if (file.lastModified() < limit)
            QFile::remove(file.filePath());
    }
}

// Empty unless the value is safe in the name of a folder.
QString fieldOfBundle(const BundleListing& listing, const QString& name)
{
    const QRegularExpression line(u"^%1 ([A-Za-z0-9][A-Za-z0-9._+-]{0,39})$"_s.arg(name),
                                  QRegularExpression::MultilineOption);
    return line.match(QString::fromUtf8(listing.description)).captured(1);
}

// key: the files that decide whether the cache has the bundle. files: finds all of them, which may be slow.
Result<Bundle> cachedBundle(const QList<BundleFile>& key,
                            const std::function<Result<QList<BundleFile>>()>& files,
                            const std::stop_token& stop)
{
    // The window and ringctl share the folder.
    const QDir cache(QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
                     u"/ringmaster/bundles"_s);
    const QString path = cache.filePath(bundleCacheName(key));
    markBundleUsed(path);
    if (Result<Bundle> cached = readBundle(path))
        return cached;
    if (!cache.mkpath(u"."_s))
        return failure(
            ErrorCode::Unavailable,
            u"Cannot make the folder %1 for the bundle. Set XDG_CACHE_HOME to a folder that you can "
            "write."_s.arg(cache.path()));
    const Result<void> written = files().and_then([&](const QList<BundleFile>& all) {
        return writeBundleArchive(path, all, Compression::QuickGzip, stop);
    });
    if (!written)
        return std::unexpected(written.error());
    removeOldBundles(cache);
    return readBundle(path);
}

} // namespace

Result<Bundle> makeBundle(const QString& programFolder, std::stop_token stop)
{
    if (const std::optional<QList<BundleFile>> files = filesOfUnpackedBundle(programFolder))
        return cachedBundle(
            *files, [&files] { return *files; }, stop);
    const Result<BundleContent> content = findNodeContent(programFolder, SystemRoot(), stop);
    return content.and_then(&BundleContent::files).and_then([&](const QList<BundleFile>& found) {
        return cachedBundle(
            found, [&] { return completeNodeFiles(*content, stop); }, stop);
    });
}

Result<Bundle> readBundle(const QString& file)
{
    const auto malformed = [&file](const QString& reason) {
        return failure(ErrorCode::Malformed, u"%1 is not a bundle of Ringmaster: %2."_s.arg(file, reason));
    };
    if (!QFileInfo(file).isFile())
        return malformed(u"there is no such file"_s);
    QFile opened(file);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    if (!opened.open(QIODevice::ReadOnly) || !hash.addData(&opened))
        return malformed(opened.errorString());
    const std::optional<BundleListing> listing = listBundleArchive(file);
    if (!listing)
        return malformed(u"it is not a complete .tar.gz"_s);
    for (const QString& name : {QString(bundleDescriptionName), u"bin/ringnode"_s, u"bin/ringctl"_s}) {
        if (!listing->names.contains(name))
            return malformed(u"it has no %1"_s.arg(name));
    }
    const QString version = fieldOfBundle(*listing, u"version"_s);
    const QString architecture = fieldOfBundle(*listing, u"architecture"_s);
    if (version.isEmpty() || architecture.isEmpty())
        return malformed(u"its %1 names no version or no architecture"_s.arg(bundleDescriptionName));
    const QString checksum = QString::fromLatin1(hash.result().toHex());
    return Bundle{.file = QFileInfo(file).absoluteFilePath(),
                  .id = version + u'-' + checksum.left(bundleIdDigits),
                  .version = version,
                  .commit = fieldOfBundle(*listing, u"commit"_s),
                  .architecture = architecture,
                  .checksum = checksum,
                  .bytes = opened.size(),
                  .unpackedBytes = listing->unpackedBytes};
}

} // namespace ringmaster
