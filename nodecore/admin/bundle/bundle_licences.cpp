// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/bundle/bundle_licences.h"

#include "nodecore/io/os/child_process.h"

#include <QDir>
#include <QMap>
#include <QStandardPaths>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// dpkg-query fails if it does not know one of its arguments, but still prints the others.
QStringList linesOfDpkgQuery(const QStringList& arguments, const std::stop_token& stop)
{
    const QString program = QStandardPaths::findExecutable(u"dpkg-query"_s);
    if (program.isEmpty())
        return {};
    ChildCommand command{.program = program, .words = QStringList(program) + arguments};
    command.environment.insert(u"LC_ALL"_s, u"C"_s);
    return runChild(command, std::chrono::seconds(60), stop).output.split(u'\n', Qt::SkipEmptyParts);
}

// By path: "libc6:amd64".
QMap<QString, QString> packagesOfFiles(const QStringList& paths, const std::stop_token& stop)
{
    // A package may list a file of /usr/lib as one of /lib.
    QStringList spellings = paths;
    for (const QString& path : paths) {
        if (path.startsWith("/usr/lib"_L1))
            spellings.append(path.mid("/usr"_L1.size()));
    }
    QMap<QString, QString> packages;
    for (const QString& line : linesOfDpkgQuery(QStringList(u"--search"_s) + spellings, stop)) {
        const QString path = line.section(u": "_s, 1);
        if (!line.startsWith("diversion "_L1))
            packages.insert(paths.contains(path) ? path : u"/usr"_s + path,
                            line.section(u": "_s, 0, 0).section(u',', 0, 0));
    }
    return packages;
}

// By package: "libc6 2.36-9 (source: glibc 2.36-9)".
QMap<QString, QString> versionsOfPackages(const QStringList& packages, const std::stop_token& stop)
{
    QMap<QString, QString> versions;
    if (packages.isEmpty())
        return versions;
    const QString format = u"--showformat=${binary:Package} ${Package} ${Version} "
                           "(source: ${source:Package} ${source:Version})\\n"_s;
    for (const QString& line : linesOfDpkgQuery(QStringList{u"--show"_s, format} + packages, stop))
        versions.insert(line.section(u' ', 0, 0), line.section(u' ', 1));
    return versions;
}

} // namespace

QList<BundleFile> licencesOfBundle(const QList<BundleFile>& content, const std::stop_token& stop)
{
    QMap<QString, QString> sources; // by name in the bundle
    for (const BundleFile& file : content) {
        if (!file.source.isEmpty() && file.kind != BundleFile::Kind::Program)
            sources.insert(file.name, QFileInfo(file.source).canonicalFilePath());
    }
    const QMap<QString, QString> packages = packagesOfFiles(sources.values(), stop);
    const QMap<QString, QString> versions = versionsOfPackages(packages.values(), stop);

    QMap<QString, BundleFile> licences;
    const auto add = [&licences](const QString& name, const QString& source) {
        if (QFileInfo(source).isReadable())
            licences.insert(name, {.name = u"licences/"_s + name, .source = source});
    };
    QString list = u"ringnode and ringctl are under the GNU General Public License, version 3 or later.\n"
                   "They contain code of Abseil (Apache-2.0) and xxHash (BSD-2-clause).\n"
                   "These files are unchanged copies from the system that made the bundle:\n\n"_s;
    for (const auto& [name, source] : sources.asKeyValueRange()) {
        const QString package = packages.value(source);
        list += u"%1: %2\n"_s.arg(name, versions.value(package, QFileInfo(source).fileName()));
        if (const QString plain = package.section(u':', 0, 0); !plain.isEmpty())
            add(plain + u".txt"_s, u"/usr/share/doc/%1/copyright"_s.arg(plain));
    }
    for (const QString& compiledIn : {u"libabsl-dev"_s, u"libxxhash0"_s})
        add(compiledIn + u".txt"_s, u"/usr/share/doc/%1/copyright"_s.arg(compiledIn));
    // The copyright files refer to these.
    for (const QFileInfo& file : QDir(u"/usr/share/common-licenses"_s).entryInfoList(QDir::Files))
        add(u"common-licenses/"_s + file.fileName(), file.filePath());
    return QList{BundleFile{.name = u"licences/libraries.txt"_s, .content = list.toUtf8()}} +
           licences.values();
}

} // namespace ringmaster
