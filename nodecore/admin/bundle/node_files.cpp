// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/node_files.h"

#include "nodecore/admin/bundle/bundle_licences.h"
#include "nodecore/io/os/own_programs.h"

#include <QDir>
#include <QStandardPaths>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 longestBundleIndex = qint64{1024} * 1024;

Result<QString> findBundledProgram(const QString& name, const QString& folder)
{
    const QString path = QDir(folder.isEmpty() ? ownProgramFolder() : folder).absoluteFilePath(name);
    if (const QFileInfo file(path); file.isFile() && file.isExecutable())
        return path;
    if (!folder.isEmpty())
        return failure(ErrorCode::Absent, u"The folder %1 has no program %2."_s.arg(folder, name));
    if (const QString found = QStandardPaths::findExecutable(name); !found.isEmpty())
        return found;
    return failure(
        ErrorCode::Absent,
        u"The servers need the program %1, which is neither beside this program nor in PATH. Install "
        "the package %2 on this machine."_s.arg(name, name == "ringnode"_L1 ? u"ringnode-core"_s : name));
}

void addWhatQtOpens(BundleContent& content)
{
    content.addPlugin(u"sqldrivers/libqsqlite.so"_s, u"libqt6sql6-sqlite"_s);
    content.addPlugin(u"tls/libqopensslbackend.so"_s, u"libqt6network6"_s);
    // Qt asks for these names without a version, and would get the files of a server's libssl-dev.
    for (const QString& name : {u"libssl.so"_s, u"libcrypto.so"_s}) {
        content.addLibrary(name + u".3"_s, u"libssl3"_s);
        content.add(
            {.name = u"lib/"_s + name, .content = name.toLatin1() + ".3", .kind = BundleFile::Kind::Link});
    }
}

void addWhatGlibcOpens(BundleContent& content)
{
    // Qt warns at each start unless the locale has UTF-8.
    content.addCopy(u"locale/C.utf8"_s, u"/usr/lib/locale/C.utf8"_s, {});
    content.addCopy(u"locale/C.utf8"_s, u"/usr/lib/locale/C.UTF-8"_s, {});
    const QString glibcFolder = content.folderOfLibrary(u"libc.so.6"_s);
    content.addCopy(u"gconv"_s,
                    (glibcFolder.startsWith("/lib"_L1) ? u"/usr"_s : QString()) + glibcFolder + u"/gconv"_s,
                    {});
    // The system's modules for host and user names may need these, and the system's own would not fit our
    // libc.
    for (const QString& name : {u"libpthread.so.0"_s, u"libdl.so.2"_s, u"librt.so.1"_s, u"libresolv.so.2"_s,
                                u"libutil.so.1"_s, u"libanl.so.1"_s, u"libnss_compat.so.2"_s})
        content.addLibrary(name, {});
}

BundleFile fileOfUnpackedBundle(const QDir& bundle, const QString& name)
{
    const QFileInfo file(bundle.filePath(name));
    if (file.isSymLink()) // a link of a bundle names a file beside it
        return {.name = name,
                .content = QFileInfo(file.symLinkTarget()).fileName().toUtf8(),
                .kind = BundleFile::Kind::Link};
    return {.name = name,
            .source = file.filePath(),
            .kind = file.isExecutable() ? BundleFile::Kind::Executable : BundleFile::Kind::Data};
}

} // namespace

Result<BundleContent> findNodeContent(const QString& programFolder, const SystemRoot& root,
                                      const std::stop_token& stop)
{
    BundleContent content(root, stop);
    for (const QString& name : {u"ringnode"_s, u"ringctl"_s}) {
        const Result<QString> path = findBundledProgram(name, programFolder);
        if (!path)
            return std::unexpected(path.error());
        QList<BundleVariable> variables = commonBundleVariables();
        if (name == "ringnode"_L1) // a restart runs this path again
            variables.append({u"RINGMASTER_STARTED_AS"_s, u"$0"_s});
        content.addProgram(name, *path, variables);
    }
    addWhatQtOpens(content);
    addWhatGlibcOpens(content);
    return content;
}

Result<QList<BundleFile>> completeNodeFiles(const BundleContent& content, const std::stop_token& stop)
{
    return content.files().transform([&](const QList<BundleFile>& found) {
        const QString description = u"version %1\ncommit %2\narchitecture %3\n"_s.arg(
            content.mark().version, content.mark().commit, content.firstProgram().architecture);
        QList<BundleFile> files{{.name = bundleDescriptionName, .content = description.toUtf8()}};
        files += found + licencesOfBundle(u"libraries.txt"_s, found, content.root(), stop);
        BundleFile index{.name = bundleIndexName};
        for (const BundleFile& file : files + QList{index})
            index.content += file.name.toUtf8() + '\n';
        return files + QList{index};
    });
}

std::optional<QList<BundleFile>> filesOfUnpackedBundle(const QString& programFolder)
{
    const QFileInfo given(QDir(programFolder.isEmpty() ? ownProgramFolder() : programFolder).canonicalPath());
    if (!given.isDir())
        return std::nullopt;
    const QDir bundle(given.fileName() == "bin"_L1 ? given.path() : given.filePath());
    QFile index(bundle.filePath(bundleIndexName));
    if (!bundle.exists(bundleDescriptionName) || !index.open(QIODevice::ReadOnly))
        return std::nullopt;
    QList<BundleFile> files;
    for (const QString& name :
         QString::fromUtf8(index.read(longestBundleIndex)).split(u'\n', Qt::SkipEmptyParts))
        files.append(fileOfUnpackedBundle(bundle, name));
    return files;
}

} // namespace ringmaster
