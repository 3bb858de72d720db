// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the files of a bundle: programs, and all that they need of a system. It only reads them.
//
//   bin/NAME               a script that starts the program through the loader: see start_script.h
//   libexec/NAME/NAME      the loader; a process has the name of the file that was started
//   libexec/NAME/program   the program
//   libexec/NAME/qt.conf   lets Qt look for plugins only in plugins/
//   lib/, plugins/         shared libraries, and Qt's plugins
#pragma once

#include "nodecore/admin/bundle/bundle_file.h"
#include "nodecore/admin/bundle/program_mark.h"
#include "nodecore/admin/bundle/start_script.h"
#include "nodecore/admin/bundle/system_root.h"
#include "nodecore/io/os/elf_file.h"

#include <QMap>

namespace ringmaster {

// After the first failure all functions do nothing, and files() returns that failure. Add a program first,
// because it decides the architecture.
//
// package: the Debian package that the failure names if the system lacks the file. With an empty name, the
// file is optional.
class BundleContent {
public:
    BundleContent(SystemRoot root, std::stop_token stop);

    // path: on this machine. All programs must be of one version and one architecture.
    void addProgram(const QString& name, const QString& path, const QList<BundleVariable>& variables);
    // A library that is opened at run time, such as "libresolv.so.2".
    void addLibrary(const QString& name, const QString& package);
    // name: "tls/libqopensslbackend.so"
    void addPlugin(const QString& name, const QString& package);
    // Copies a file of the system, or all files below a folder.
    void addCopy(const QString& name, const QString& path, const QString& package);
    void add(const BundleFile& file) { m_files.insert(file.name, file); }

    const SystemRoot& root() const { return m_root; }
    const ElfFacts& firstProgram() const { return m_firstProgram; }
    const ProgramMark& mark() const { return m_mark; }
    // The system's folder that has a library which was added.
    QString folderOfLibrary(const QString& name) const;
    // By name.
    [[nodiscard]] Result<QList<BundleFile>> files() const;

private:
    void addNeededBy(const QString& path, const ElfFacts& facts, const QStringList& inheritedRpath);
    void addShared(const QString& name, const QString& path, const QStringList& inheritedRpath = {});
    void takeMark(const QString& name, const QString& path);
    void noteMissing(const QString& what, const QString& package);
    void fail(Error error);

    SystemRoot m_root;
    std::stop_token m_stop;
    ElfFacts m_firstProgram;
    ProgramMark m_mark;                // of the first program
    QMap<QString, BundleFile> m_files; // by name
    std::optional<Error> m_failure;
};

} // namespace ringmaster
