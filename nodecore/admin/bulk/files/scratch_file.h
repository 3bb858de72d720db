// SPDX-License-Identifier: GPL-3.0-or-later
// A temporary file for data that must not stay in memory.
#pragma once

#include <QDir>
#include <QTemporaryFile>

namespace ringmaster {

// /tmp is often in memory.
inline QString folderForLargeFiles()
{
    const QFileInfo onDisk(QStringLiteral("/var/tmp"));
    return qEnvironmentVariableIsEmpty("TMPDIR") && onDisk.isWritable() ? onDisk.filePath()
                                                                        : QDir::tempPath();
}

class ScratchFile : public QTemporaryFile {
public:
    ScratchFile()
        : QTemporaryFile(folderForLargeFiles() + QStringLiteral("/ringmaster"))
    {}

    [[nodiscard]] bool append(QByteArrayView bytes)
    {
        return (isOpen() || open()) && write(bytes.data(), bytes.size()) == bytes.size();
    }
    static QString problem()
    {
        return QStringLiteral("A temporary file in %1 cannot be written.").arg(folderForLargeFiles());
    }
};

} // namespace ringmaster
