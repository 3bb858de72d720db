// SPDX-License-Identifier: GPL-3.0-or-later
// The files of a Linux system from which a bundle takes its libraries: this machine, or a sysroot. Paths are
// those that a program within that system would use, unless a function says otherwise.
#pragma once

#include <QStringList>

namespace ringmaster {

// Where a file wants its libraries to be looked for: see ElfFacts.
struct OwnFolders {
    QStringList rpath;
    QStringList runpath;
};

class SystemRoot {
public:
    // folder: of the sysroot; empty for this machine.
    explicit SystemRoot(const QString& folder = {});

    bool isThisMachine() const { return m_folder.isEmpty(); }
    // Follows all links, and never leaves the system. Empty if there is no such file.
    QString realPath(const QString& path) const;
    // The path at which this process can read the file; empty if there is no such file.
    QString sourceOf(const QString& path) const;
    // The inverse of sourceOf().
    QString pathOfSource(const QString& source) const { return source.mid(m_folder.size()); }

    // Searches in the order of ld.so(8). Empty if the system has no library of this name for the
    // architecture.
    QString findLibrary(const QString& name, const QString& architecture, const OwnFolders& own = {}) const;

private:
    QStringList foldersInLoaderSettings(const QString& path, int depth) const;

    QString m_folder;
    QStringList m_foldersOfVariable; // LD_LIBRARY_PATH
    QStringList m_foldersOfSettings; // /etc/ld.so.conf
};

} // namespace ringmaster
