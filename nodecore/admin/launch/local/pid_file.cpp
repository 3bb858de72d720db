// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/pid_file.h"

#include "nodecore/io/files/durable_file.h"

#include <QFile>
#include <QFileInfo>

#include <sys/stat.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxPidFileBytes = 4096;

// Identifies the folder by its inode, which differs in a copy.
QString folderMark(const QString& file)
{
    struct stat folder = {};
    const QByteArray path = QFile::encodeName(QFileInfo(file).absolutePath());
    return ::stat(path.constData(), &folder) == 0 ? u"folder=%1"_s.arg(folder.st_ino) : QString();
}

} // namespace

std::optional<PidFile> PidFile::read(const QString& path)
{
    QFile stored(path);
    if (!stored.open(QIODevice::ReadOnly))
        return std::nullopt;
    const QList<QByteArray> words = stored.read(maxPidFileBytes).trimmed().split(' ');
    if (words.size() < 4 || words.at(0) != "ringnode")
        return std::nullopt;
    PidFile file;
    file.process.pid = words.at(1).toLongLong();
    file.process.startTicks = words.at(2).toULongLong();
    file.process.boot = QString::fromLatin1(words.at(3));
    file.stopping = words.contains("stopping");
    file.isKilled = words.contains("killed");
    const auto mark = std::find_if(words.begin(), words.end(),
                                   [](const QByteArray& word) { return word.startsWith("folder="); });
    const bool isCopied = mark != words.end() && *mark != folderMark(path).toLatin1();
    return file.process.pid > 0 && !isCopied ? std::optional(file) : std::nullopt;
}

Result<void> PidFile::write(const QString& path) const
{
    const QString line = u"ringnode %1 %2 %3 %4%5\n"_s.arg(process.pid)
                             .arg(process.startTicks)
                             .arg(process.boot, folderMark(path),
                                  stopping   ? u" stopping"_s
                                  : isKilled ? u" killed"_s
                                             : QString());
    return writeDurably(path, line.toLatin1());
}

bool wasKilledIn(const QString& nodeFolder)
{
    return PidFile::read(nodeFolder + u"/node.pid"_s).value_or(PidFile()).isKilled;
}

} // namespace ringmaster
