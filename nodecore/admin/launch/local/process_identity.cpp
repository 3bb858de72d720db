// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/process_identity.h"

#include "nodecore/io/files/durable_file.h"

#include <QFile>
#include <QFileInfo>

#include <sys/stat.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxIdentityBytes = 4096;

QByteArray contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.read(maxIdentityBytes) : QByteArray();
}

// Identifies the folder by its inode, which differs in a copy.
QString folderMark(const QString& file)
{
    struct stat folder = {};
    const QByteArray path = QFile::encodeName(QFileInfo(file).absolutePath());
    return ::stat(path.constData(), &folder) == 0 ? u"folder=%1"_s.arg(folder.st_ino) : QString();
}

QString thisBoot()
{
    static const QString boot =
        QString::fromLatin1(contentsOf(u"/proc/sys/kernel/random/boot_id"_s).trimmed());
    return boot;
}

constexpr int stateField = 0;       // field 3 of /proc/<pid>/stat
constexpr int startTicksField = 19; // field 22

// From field 3 on. The second field is the program's name in parentheses, and may contain parentheses and
// spaces.
QList<QByteArray> statFields(qint64 pid)
{
    const QByteArray stat = contentsOf(u"/proc/%1/stat"_s.arg(pid));
    return stat.mid(stat.lastIndexOf(')') + 2).split(' ');
}

} // namespace

bool isSuspended(const ProcessIdentity& process)
{
    return statFields(process.pid).at(stateField) == "T";
}

std::optional<ProcessIdentity> identityOf(qint64 pid)
{
    if (pid <= 0)
        return std::nullopt;
    const QList<QByteArray> fields = statFields(pid);
    if (fields.size() <= startTicksField || fields.at(stateField) == "Z" || fields.at(stateField) == "X")
        return std::nullopt;
    return ProcessIdentity{pid, fields.at(startTicksField).toULongLong(), thisBoot()};
}

bool isRunning(const ProcessIdentity& process)
{
    return identityOf(process.pid) == process;
}

std::optional<PidFile> PidFile::read(const QString& path)
{
    const QList<QByteArray> words = contentsOf(path).trimmed().split(' ');
    if (words.size() < 4 || words.at(0) != "ringnode")
        return std::nullopt;
    PidFile file;
    file.process.pid = words.at(1).toLongLong();
    file.process.startTicks = words.at(2).toULongLong();
    file.process.boot = QString::fromLatin1(words.at(3));
    file.stopping = words.contains("stopping");
    const auto mark = std::find_if(words.begin(), words.end(),
                                   [](const QByteArray& word) { return word.startsWith("folder="); });
    const bool isCopied = mark != words.end() && *mark != folderMark(path).toLatin1();
    return file.process.pid > 0 && !isCopied ? std::optional(file) : std::nullopt;
}

Result<void> PidFile::write(const QString& path) const
{
    const QString line = u"ringnode %1 %2 %3 %4%5\n"_s.arg(process.pid)
                             .arg(process.startTicks)
                             .arg(process.boot, folderMark(path), stopping ? u" stopping"_s : QString());
    return writeDurably(path, line.toLatin1());
}

} // namespace ringmaster
