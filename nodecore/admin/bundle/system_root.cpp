// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/system_root.h"

#include "nodecore/io/os/elf_file.h"

#include <QDir>

#include <filesystem>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostLinksInAPath = 40;
constexpr int deepestLoaderSettings = 4;

} // namespace

SystemRoot::SystemRoot(const QString& folder)
    : m_folder(folder.isEmpty() ? folder : QDir(folder).absolutePath())
{
    if (isThisMachine())
        m_foldersOfVariable = qEnvironmentVariable("LD_LIBRARY_PATH").split(u':', Qt::SkipEmptyParts);
    m_foldersOfSettings = foldersInLoaderSettings(u"/etc/ld.so.conf"_s, 0);
}

QString SystemRoot::realPath(const QString& path) const
{
    if (isThisMachine())
        return QFileInfo(path).canonicalFilePath();
    QStringList pending = path.split(u'/', Qt::SkipEmptyParts);
    QString real;
    for (int links = 0; !pending.isEmpty() && links < mostLinksInAPath;) {
        const QString part = pending.takeFirst();
        const QFileInfo next(m_folder + real + u'/' + part);
        if (part == ".."_L1) {
            real = real.section(u'/', 0, -2);
        } else if (next.isSymLink()) {
            std::error_code ignored;
            const QString target =
                QFile::decodeName(std::filesystem::read_symlink(next.filesystemFilePath(), ignored).c_str());
            pending = target.split(u'/', Qt::SkipEmptyParts) + pending;
            if (target.startsWith(u'/'))
                real.clear();
            ++links;
        } else if (part != "."_L1) {
            real += u'/' + part;
        }
    }
    return pending.isEmpty() && QFileInfo::exists(m_folder + real) ? real : QString();
}

QString SystemRoot::sourceOf(const QString& path) const
{
    const QString real = realPath(path);
    return real.isEmpty() ? real : m_folder + real;
}

QString SystemRoot::findLibrary(const QString& name, const QString& architecture, const OwnFolders& own) const
{
    const QStringList builtIn{u"/usr/lib/%1-linux-gnu"_s.arg(architecture),
                              u"/lib/%1-linux-gnu"_s.arg(architecture),
                              u"/usr/lib64"_s,
                              u"/lib64"_s,
                              u"/usr/lib"_s,
                              u"/lib"_s};
    for (const QString& folder :
         own.rpath + m_foldersOfVariable + own.runpath + m_foldersOfSettings + builtIn) {
        const QString path = QDir::cleanPath(folder + u'/' + name);
        if (const QString source = sourceOf(path);
            !source.isEmpty() && elfFactsOf(source).value_or(ElfFacts()).architecture == architecture)
            return path;
    }
    return {};
}

// See ldconfig(8): a line is a folder, or "include" and a pattern.
QStringList SystemRoot::foldersInLoaderSettings(const QString& path, int depth) const
{
    QStringList folders;
    QFile file(sourceOf(path));
    if (depth == deepestLoaderSettings || file.fileName().isEmpty() || !file.open(QIODevice::ReadOnly))
        return folders;
    while (!file.atEnd()) {
        const QString line = QFile::decodeName(file.readLine()).section(u'#', 0, 0).simplified();
        if (line.startsWith(u'/'))
            folders.append(line);
        if (!line.startsWith("include "_L1))
            continue;
        const QFileInfo pattern(QFileInfo(path).dir(), line.section(u' ', 1));
        const QString source = sourceOf(pattern.path());
        for (const QString& name :
             source.isEmpty() ? QStringList() : QDir(source).entryList({pattern.fileName()}))
            folders += foldersInLoaderSettings(pattern.path() + u'/' + name, depth + 1);
    }
    return folders;
}

} // namespace ringmaster
