// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/bundle_content.h"

#include <QCoreApplication>
#include <QDir>
#include <QDirIterator>

namespace ringmaster {

using namespace Qt::StringLiterals;

BundleContent::BundleContent(SystemRoot root, std::stop_token stop)
    : m_root(std::move(root))
    , m_stop(std::move(stop))
{}

void BundleContent::addProgram(const QString& name, const QString& path,
                               const QList<BundleVariable>& variables)
{
    if (m_failure)
        return;
    const ElfFacts facts = elfFactsOf(path).value_or(ElfFacts());
    if (m_firstProgram.loader.isEmpty())
        m_firstProgram = facts;
    if (facts.loader.isEmpty() || facts.architecture != m_firstProgram.architecture)
        return fail({ErrorCode::Malformed,
                     u"%1 cannot be packed, because it is a script or a program for another machine. Name "
                     "a folder with the programs themselves, or a bundle."_s.arg(path)});
    const QString loader = m_root.sourceOf(facts.loader);
    if (loader.isEmpty())
        return fail({ErrorCode::Absent,
                     u"%1 is a program for %2, and needs that system's libraries, such as %3. For arm64, "
                     "\"packaging/package --arch arm64\" makes the bundle."_s.arg(path, facts.architecture,
                                                                                  facts.loader)});
    const QString folder = u"libexec/%1/"_s.arg(name);
    add({.name = u"bin/"_s + name,
         .content = bundleStartScript(name, variables),
         .kind = BundleFile::Kind::Executable});
    add({.name = folder + name, .source = loader, .kind = BundleFile::Kind::Loader});
    add({.name = folder + u"program"_s, .source = path, .kind = BundleFile::Kind::Program});
    add({.name = folder + u"qt.conf"_s, .content = "[Paths]\nPrefix=../..\nPlugins=plugins\n"});
    takeMark(name, path);
    addNeededBy(QFileInfo(path).canonicalFilePath(), facts, {});
}

void BundleContent::addLibrary(const QString& name, const QString& package)
{
    if (m_failure)
        return;
    const QString path = m_root.findLibrary(name, m_firstProgram.architecture);
    if (path.isEmpty())
        return noteMissing(name, package);
    addShared(u"lib/"_s + name, path);
}

void BundleContent::addPlugin(const QString& name, const QString& package)
{
    if (m_failure)
        return;
    const QString qtFolder = folderOfLibrary(u"libQt6Core.so.6"_s);
    QStringList folders{qtFolder + u"/qt6/plugins"_s, qtFolder + u"/../plugins"_s};
    if (m_root.isThisMachine())
        folders += QCoreApplication::libraryPaths();
    for (const QString& folder : std::as_const(folders)) {
        if (const QString path = folder + u'/' + name; !m_root.realPath(path).isEmpty())
            return addShared(u"plugins/"_s + name, path);
    }
    noteMissing(u"Qt's plugin "_s + name, package);
}

void BundleContent::addCopy(const QString& name, const QString& path, const QString& package)
{
    const QString source = m_root.sourceOf(path);
    if (source.isEmpty())
        return noteMissing(path, package);
    if (QFileInfo(source).isFile())
        return add({.name = name, .source = source});
    for (QDirIterator each(source, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        const QString below = each.next().mid(source.size());
        addCopy(name + below, path + below, {});
    }
}

QString BundleContent::folderOfLibrary(const QString& name) const
{
    return QFileInfo(m_root.pathOfSource(m_files.value(u"lib/"_s + name).source)).path();
}

Result<QList<BundleFile>> BundleContent::files() const
{
    if (m_stop.stop_requested())
        return failure(ErrorCode::Unavailable, u"Packing the programs was interrupted."_s);
    if (m_failure)
        return std::unexpected(*m_failure);
    return m_files.values();
}

void BundleContent::addNeededBy(const QString& path, const ElfFacts& facts, const QStringList& inheritedRpath)
{
    const auto expanded = [origin = QFileInfo(path).path()](QStringList folders) -> QStringList {
        return folders.replaceInStrings(u"$ORIGIN"_s, origin).replaceInStrings(u"${ORIGIN}"_s, origin);
    };
    const QStringList rpath = expanded(facts.rpath) + inheritedRpath;
    const OwnFolders ownFolders{facts.runpath.isEmpty() ? rpath : QStringList(), expanded(facts.runpath)};
    for (const QString& name : facts.needed) {
        if (m_files.contains(u"lib/"_s + name) || name == QFileInfo(m_firstProgram.loader).fileName())
            continue;
        const QString found = m_root.findLibrary(name, m_firstProgram.architecture, ownFolders);
        if (found.isEmpty())
            return fail({ErrorCode::Absent,
                         u"%1 cannot be packed, because its library %2 is not installed."_s.arg(path, name)});
        addShared(u"lib/"_s + name, found, rpath);
    }
}

void BundleContent::addShared(const QString& name, const QString& path, const QStringList& inheritedRpath)
{
    const QString source = m_root.sourceOf(path);
    add({.name = name, .source = source});
    addNeededBy(m_root.realPath(path), elfFactsOf(source).value_or(ElfFacts()), inheritedRpath);
}

void BundleContent::takeMark(const QString& name, const QString& path)
{
    const Result<ProgramMark> mark = markOfProgram(name, path, m_stop);
    if (!mark)
        fail(mark.error());
    else if (m_mark.version.isEmpty())
        m_mark = *mark;
    else if (mark->version != m_mark.version)
        fail({ErrorCode::Conflict, u"%1 has the version %2, but ringnode has %3. Install the same "
                                   "version of both."_s.arg(path, mark->version, m_mark.version)});
}

void BundleContent::noteMissing(const QString& what, const QString& package)
{
    if (!package.isEmpty())
        fail({ErrorCode::Absent,
              u"The bundle needs %1. Install the package %2 %3."_s.arg(
                  what, package, m_root.isThisMachine() ? u"on this machine"_s : u"in the sysroot"_s)});
}

void BundleContent::fail(Error error)
{
    if (!m_failure)
        m_failure = std::move(error);
}

} // namespace ringmaster
