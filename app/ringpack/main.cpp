// SPDX-License-Identifier: GPL-3.0-or-later
// ringpack: packs built programs into what is published. packaging/package calls it, and it is not installed.
#include "app/common/utf8_locale.h"
#include "app/ringpack/container_image.h"
#include "app/ringpack/portable_files.h"
#include "nodecore/admin/bundle/bundle_archive.h"
#include "nodecore/admin/bundle/node_files.h"
#include "nodecore/admin/bundle/published_bundles.h"
#include "nodecore/io/files/durable_file.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>

#include <cstdio>

namespace {

using namespace ringmaster;
using namespace Qt::StringLiterals;

// Writes FILE.sha256, for "sha256sum --check".
Result<void> writeChecksum(const QString& path)
{
    QFile file(path);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    if (!file.open(QIODevice::ReadOnly) || !hash.addData(&file))
        return failure(ErrorCode::Unavailable, u"Cannot read %1: %2."_s.arg(path, file.errorString()));
    return writeDurably(path + u".sha256"_s,
                        hash.result().toHex() + "  " + QFileInfo(path).fileName().toUtf8() + '\n');
}

Result<QString> packNode(const BundleContent& node, const QDir& folder)
{
    const QString path =
        folder.filePath(publishedBundleName(node.mark().version, node.firstProgram().architecture));
    return completeNodeFiles(node)
        .and_then([&](const QList<BundleFile>& files) {
            return writeBundleArchive(path, files, Compression::SmallGzip);
        })
        .transform([&path] { return QString(path); });
}

Result<QString> packPortable(const BundleContent& node, const QDir& folder, const QCommandLineParser& options)
{
    const QString name =
        u"ringmaster-%1-linux-%2"_s.arg(node.mark().version, node.firstProgram().architecture);
    const QString path = folder.filePath(name + u".tar.gz"_s);
    return pack::portableFiles(node, options.value(u"window"_s), options.value(u"with"_s))
        .and_then([&](QList<BundleFile> files) {
            for (BundleFile& file : files)
                file.name.prepend(name + u'/');
            return writeBundleArchive(path, files, Compression::SmallGzip);
        })
        .transform([&path] { return QString(path); });
}

Result<QString> packImage(const BundleContent& node, const QDir& folder)
{
    const QString path = folder.filePath(
        u"ringmaster-image-%1-linux-%2.tar"_s.arg(node.mark().version, node.firstProgram().architecture));
    return pack::writeContainerImage(path, node).transform([&path] { return QString(path); });
}

// Returns the path of the file that it has made.
Result<QString> packAsAsked(const QCommandLineParser& options)
{
    const QString kind = options.positionalArguments().value(0);
    const bool isPortable = kind == "portable"_L1 && options.isSet(u"window"_s) && options.isSet(u"with"_s);
    if (options.positionalArguments().size() != 3 || !(isPortable || kind == "node"_L1 || kind == "image"_L1))
        return failure(ErrorCode::Malformed, options.helpText());
    const QDir folder(options.positionalArguments().at(2));
    return findNodeContent(options.positionalArguments().at(1), SystemRoot(options.value(u"sysroot"_s)))
        .and_then([&](const BundleContent& node) {
            if (isPortable)
                return packPortable(node, folder, options);
            return kind == "node"_L1 ? packNode(node, folder) : packImage(node, folder);
        })
        .and_then([](const QString& path) {
            return writeChecksum(path).transform([&path] { return QString(path); });
        });
}

} // namespace

int main(int argc, char* argv[])
{
    cli::useUtf8Locale();
    const QCoreApplication application(argc, argv);
    QCommandLineParser options;
    options.setApplicationDescription(u"Packs programs with their libraries, without running them."_s);
    options.addHelpOption();
    options.addPositionalArgument(u"KIND"_s, u"node, image, or portable, which needs --window and --with."_s);
    options.addPositionalArgument(u"PROGRAMS"_s, u"The folder with ringnode and ringctl."_s);
    options.addPositionalArgument(u"FOLDER"_s, u"Gets the archive and its checksum."_s);
    options.addOptions(
        {{u"sysroot"_s, u"Take the libraries from this folder, not from this machine."_s, u"folder"_s},
         {u"window"_s, u"The program ringmaster."_s, u"file"_s},
         {u"with"_s, u"Add the files below this folder to the portable archive."_s, u"folder"_s}});
    options.process(application);
    const Result<QString> packed = packAsAsked(options);
    std::fputs(QString((packed ? *packed : packed.error().message) + u'\n').toUtf8(),
               packed ? stdout : stderr);
    return packed ? 0 : 1;
}
