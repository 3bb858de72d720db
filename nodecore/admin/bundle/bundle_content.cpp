// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/bundle/bundle_content.h"

#include "nodecore/admin/servers/bundle/elf_program.h"
#include "nodecore/io/os/child_process.h"

#include <QCoreApplication>
#include <QDir>
#include <QMap>
#include <QRegularExpression>
#include <QStandardPaths>

#include <sys/utsname.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The server's plugins and settings are made for its own libraries, so the script points the bundled
// libraries away from them. The loader expands $ORIGIN after it has split the list, so the folder may have
// any name.
QByteArray bundleStartScript(const QString& name)
{
    const QString restart = name == "ringnode"_L1 ? u"export RINGMASTER_STARTED_AS=\"$0\"\n"_s : QString();
    return uR"(#!/bin/sh
# Starts %1 with the loader and the libraries of this bundle.
bundle=$(readlink -f -- "$0") || exit
bundle=${bundle%/bin/*}
unset LD_PRELOAD LD_AUDIT QT_PLUGIN_PATH
export LC_ALL=C.UTF-8 LOCPATH="$bundle/locale" OPENSSL_CONF=/dev/null
export OPENSSL_MODULES=/dev/null SASL_PATH=/dev/null GIO_MODULE_DIR=/dev/null PX_MODULE_PATH=/dev/null
%2exec "$bundle/libexec/%1/%1" --inhibit-cache --library-path '$ORIGIN/../../lib' --argv0 "$0" \
    "$bundle/libexec/%1/program" "$@"
)"_s.arg(name, restart)
        .toUtf8();
}

Result<QString> findBundledProgram(const QString& name, const QString& folder)
{
    const QString path =
        QDir(folder.isEmpty() ? QCoreApplication::applicationDirPath() : folder).absoluteFilePath(name);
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

class BundleContentSearch {
public:
    explicit BundleContentSearch(std::stop_token stop)
        : m_stop(std::move(stop))
    {}

    Result<void> addProgram(const QString& name, const QString& path)
    {
        QFile file(path);
        m_loader = file.open(QIODevice::ReadOnly) ? loaderOfElf(file.read(qint64{64} * 1024)) : QString();
        if (m_loader.isEmpty())
            return failure(
                ErrorCode::Malformed,
                u"%1 cannot be packed, because it is a script or a program for another machine. Name "
                "a folder with the programs themselves, or a bundle."_s.arg(path));
        const QString folder = u"libexec/%1/"_s.arg(name);
        add({.name = u"bin/"_s + name,
             .content = bundleStartScript(name),
             .kind = BundleFile::Kind::Executable});
        add({.name = folder + name, .source = m_loader, .kind = BundleFile::Kind::Executable});
        add({.name = folder + u"program"_s, .source = path, .kind = BundleFile::Kind::Program});
        add({.name = folder + u"qt.conf"_s, .content = "[Paths]\nPrefix=../..\nPlugins=plugins\n"});
        return addLibrariesOf(path).and_then([&] { return takeVersion(name, path); });
    }

    // REQUIRES: a program was added.
    Result<void> addPlugin(const QString& name, const QString& package)
    {
        for (const QString& folder : QCoreApplication::libraryPaths()) {
            if (const QString path = folder + u'/' + name; QFileInfo::exists(path)) {
                add({.name = u"plugins/"_s + name, .source = path});
                return addLibrariesOf(path);
            }
        }
        return failure(
            ErrorCode::Absent,
            u"The servers need Qt's plugin %1. Install the package %2 on this machine."_s.arg(name, package));
    }

    // Qt warns at each start unless the locale has UTF-8.
    void addLocale()
    {
        for (const QString& folder : {u"/usr/lib/locale/C.utf8"_s, u"/usr/lib/locale/C.UTF-8"_s}) {
            for (const QString& part : {QString(), u"/LC_MESSAGES"_s}) {
                for (const QFileInfo& file : QDir(folder + part).entryInfoList(QDir::Files))
                    add({.name = u"locale/C.utf8%1/%2"_s.arg(part, file.fileName()),
                         .source = file.filePath()});
            }
        }
    }

    QList<BundleFile> files() const
    {
        utsname system{};
        ::uname(&system);
        const BundleFile description{.name = bundleDescriptionName,
                                     .content = "version " + m_version.toUtf8() + "\narchitecture " +
                                                QByteArray(static_cast<const char*>(system.machine)) + '\n'};
        return QList{description} + m_files.values();
    }

private:
    void add(const BundleFile& file) { m_files.insert(file.name, file); }

    Result<QString> outputOf(const QStringList& words, const QString& subject) const
    {
        ChildCommand command{.program = words.first(), .words = words};
        command.environment.remove(u"LD_PRELOAD"_s);
        const ChildOutcome outcome = runChild(command, std::chrono::seconds(30), m_stop);
        if (m_stop.stop_requested())
            return failure(ErrorCode::Unavailable, u"Packing the programs was interrupted."_s);
        if (outcome.exitCode != 0)
            return failure(ErrorCode::Unavailable,
                           u"%1 does not run on this machine, so it cannot be packed: %2"_s.arg(
                               subject, outcome.errors.trimmed().left(400)));
        return outcome.output;
    }

    Result<void> addLibrariesOf(const QString& path)
    {
        static const QRegularExpression line(uR"(^\s*([^\s/]+) => (/.*) \(0x[0-9a-f]+\)$)"_s,
                                             QRegularExpression::MultilineOption);
        return outputOf({m_loader, u"--list"_s, path}, path).map([this](const QString& list) {
            for (const QRegularExpressionMatch& library : line.globalMatch(list))
                add({.name = u"lib/"_s + library.captured(1), .source = library.captured(2)});
        });
    }

    Result<void> takeVersion(const QString& name, const QString& path)
    {
        const Result<QString> output = outputOf({path, u"--version"_s}, path);
        if (!output)
            return tl::make_unexpected(output.error());
        const QStringList words = output->simplified().split(u' ');
        if (words.size() < 2 || words.first() != name)
            return failure(ErrorCode::Malformed, u"%1 is not Ringmaster's %2."_s.arg(path, name));
        if (!m_version.isEmpty() && m_version != words.at(1))
            return failure(ErrorCode::Conflict,
                           u"%1 has the version %2, but ringnode has %3. Install the same "
                           "version of both."_s.arg(path, words.at(1), m_version));
        m_version = words.at(1);
        return {};
    }

    std::stop_token m_stop;
    QString m_loader;
    QString m_version;
    QMap<QString, BundleFile> m_files; // by name
};

} // namespace

Result<QList<BundleFile>> findBundleContent(const QString& programFolder, const std::stop_token& stop)
{
    BundleContentSearch search(stop);
    const auto addProgram = [&](const QString& name) {
        return findBundledProgram(name, programFolder).and_then([&](const QString& path) {
            return search.addProgram(name, path);
        });
    };
    search.addLocale();
    return addProgram(u"ringnode"_s)
        .and_then([&] { return addProgram(u"ringctl"_s); })
        .and_then([&] { return search.addPlugin(u"sqldrivers/libqsqlite.so"_s, u"libqt6sql6-sqlite"_s); })
        .and_then([&] { return search.addPlugin(u"tls/libqopensslbackend.so"_s, u"libqt6network6"_s); })
        .map([&] { return search.files(); });
}

} // namespace ringmaster
