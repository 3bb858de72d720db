// SPDX-License-Identifier: GPL-3.0-or-later
// What a packer needs to know of a program or a shared library, read from its file: see elf(5). The file may
// be for another processor, but must have this machine's word size and byte order.
#pragma once

#include <QByteArray>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct ElfFacts {
    QString architecture; // as "uname -m" prints it
    QString loader;       // the path of the dynamic loader; empty for most libraries
    QStringList needed;   // the names of shared libraries
    QStringList rpath;    // folders for its libraries and for theirs, before LD_LIBRARY_PATH
    QStringList
        runpath; // folders for its own libraries, after LD_LIBRARY_PATH; "$ORIGIN" is not expanded in either
};

// Returns nothing if the file cannot be read, or is no such file.
std::optional<ElfFacts> elfFactsOf(const QString& path);

// Only what the loader reads, so no symbols and no debug information. Returns other bytes unchanged.
QByteArray withoutElfSections(const QByteArray& program);

// Returns glibc's loader without its use of /etc/ld.so.preload. The libraries in that list are made for the
// system's C library, and end a program that has brought another one.
QByteArray withoutPreloadList(QByteArray loader);

} // namespace ringmaster
