// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/bundle_licences.h"

#include "nodecore/io/os/child_process.h"

#include <QDir>
#include <QMap>
#include <QStandardPaths>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// dpkg-query fails if it does not know one of its arguments, but still prints the others.
QStringList linesOfDpkgQuery(const QStringList& arguments, const SystemRoot& root,
                             const std::stop_token& stop)
{
    const QString program = QStandardPaths::findExecutable(u"dpkg-query"_s);
    const QString database = root.sourceOf(u"/var/lib/dpkg"_s);
    if (program.isEmpty() || database.isEmpty())
        return {};
    ChildCommand command{.program = program,
                         .words = QStringList{program, u"--admindir"_s, database} + arguments};
    command.environment.insert(u"LC_ALL"_s, u"C"_s);
    return runChild(command, std::chrono::seconds(60), stop).output.split(u'\n', Qt::SkipEmptyParts);
}

// By path: "libc6:amd64".
QMap<QString, QString> packagesOfFiles(const QStringList& paths, const SystemRoot& root,
                                       const std::stop_token& stop)
{
    // A package may list a file of /usr/lib as one of /lib.
    QStringList spellings = paths;
    for (const QString& path : paths) {
        if (path.startsWith("/usr/lib"_L1))
            spellings.append(path.mid("/usr"_L1.size()));
    }
    QMap<QString, QString> packages;
    for (const QString& line : linesOfDpkgQuery(QStringList(u"--search"_s) + spellings, root, stop)) {
        const QString path = line.section(u": "_s, 1);
        if (!line.startsWith("diversion "_L1))
            packages.insert(paths.contains(path) ? path : u"/usr"_s + path,
                            line.section(u": "_s, 0, 0).section(u',', 0, 0));
    }
    return packages;
}

// By package: "libc6 2.36-9 (source: glibc 2.36-9)".
QMap<QString, QString> versionsOfPackages(const QStringList& packages, const SystemRoot& root,
                                          const std::stop_token& stop)
{
    QMap<QString, QString> versions;
    if (packages.isEmpty())
        return versions;
    const QString format = u"--showformat=${binary:Package} ${Package} ${Version} "
                           "(source: ${source:Package} ${source:Version})\\n"_s;
    for (const QString& line : linesOfDpkgQuery(QStringList{u"--show"_s, format} + packages, root, stop))
        versions.insert(line.section(u' ', 0, 0), line.section(u' ', 1));
    return versions;
}

// Libraries have a line each. The hundreds of files in other folders share one.
QString nameInLicenceList(const QString& name)
{
    const bool hasOwnLine =
        name.startsWith("lib"_L1) || name.startsWith("plugins/"_L1) || !name.contains(u'/');
    return hasOwnLine ? name : name.section(u'/', 0, 0) + u'/';
}

} // namespace

QList<BundleFile> licencesOfBundle(const QString& listName, const QList<BundleFile>& content,
                                   const SystemRoot& root, const std::stop_token& stop)
{
    QMap<QString, QString> paths; // in the system, by name in the bundle
    for (const BundleFile& file : content) {
        if (!file.source.isEmpty() && file.kind != BundleFile::Kind::Program)
            paths.insert(file.name, root.pathOfSource(file.source));
    }
    const QMap<QString, QString> packages = packagesOfFiles(paths.values(), root, stop);
    const QMap<QString, QString> versions = versionsOfPackages(packages.values(), root, stop);

    QMap<QString, BundleFile> licences;
    const auto add = [&](const QString& name, const QString& path) {
        if (const QString source = root.sourceOf(path); QFileInfo(source).isReadable())
            licences.insert(name, {.name = u"licences/"_s + name, .source = source});
    };
    QStringList lines;
    for (const auto& [name, path] : paths.asKeyValueRange()) {
        const QString package = packages.value(path);
        lines.append(
            u"%1: %2\n"_s.arg(nameInLicenceList(name), versions.value(package, QFileInfo(path).fileName())));
        if (const QString plain = package.section(u':', 0, 0); !plain.isEmpty())
            add(plain + u".txt"_s, u"/usr/share/doc/%1/copyright"_s.arg(plain));
    }
    lines.removeDuplicates();
    for (const QString& compiledIn : {u"libabsl-dev"_s, u"libstdc++6"_s, u"libdtl-dev"_s, u"libboost-dev"_s})
        add(compiledIn + u".txt"_s, u"/usr/share/doc/%1/copyright"_s.arg(compiledIn));
    // The copyright files refer to these.
    const QString common = u"/usr/share/common-licenses/"_s;
    if (const QString folder = root.sourceOf(common); !folder.isEmpty()) {
        for (const QString& name : QDir(folder).entryList(QDir::Files))
            add(u"common-licenses/"_s + name, common + name);
    }
    const QString list =
        u"Ringmaster's programs are under the GNU General Public License, version 3 or later. They contain "
        u"code of\n"
        "Abseil (Apache-2.0), dtl (BSD-3-clause), Boost (BSL-1.0) and\n"
        "libstdc++ (GPL-3.0 with the GCC Runtime Library Exception).\n"
        "The files below are copies from the system that made the bundle. Only the loader in libexec/ is "
        "changed:\n"
        "its path of the list of preloaded libraries is replaced by one that cannot exist.\n"
        "On Debian, \"apt-get source NAME=VERSION\" fetches the source that a line names; Debian's archive "
        "of\n"
        "snapshots keeps the versions that were replaced.\n\n"_s +
        lines.join(QString());
    return QList{BundleFile{.name = u"licences/"_s + listName, .content = list.toUtf8()}} + licences.values();
}

} // namespace ringmaster
