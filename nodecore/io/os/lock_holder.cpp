// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/lock_holder.h"

#include <QFile>
#include <QFileInfo>

#include <filesystem>
#include <vector>

namespace ringmaster {

namespace {

namespace fs = std::filesystem;

// A process may end, or refuse to show its files, at any step.
std::vector<fs::path> entriesOf(const fs::path& folder)
{
    std::vector<fs::path> entries;
    std::error_code error;
    for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator();
         entry.increment(error))
        entries.push_back(entry->path());
    return entries;
}

// Returns 0 unless the descriptor has a line such as "lock: 1: FLOCK ADVISORY WRITE 7233 00:1a:69483 0 EOF".
qint64 lockerIn(const fs::path& descriptorInfo)
{
    QFile info(descriptorInfo);
    if (!info.open(QIODevice::ReadOnly))
        return 0;
    for (const QByteArray& line : info.readAll().split('\n')) {
        const QList<QByteArray> words = line.simplified().split(' ');
        if (words.value(0) == "lock:" && words.value(2) == "FLOCK" && words.value(4) == "WRITE")
            return words.value(5).toLongLong();
    }
    return 0;
}

} // namespace

// /proc/locks would be shorter, but skips lines when other locks end while it is read.
std::optional<ProcessIdentity> lockHolderOf(const QString& file)
{
    const fs::path wanted = QFile::encodeName(file).toStdString();
    std::error_code error;
    if (!fs::exists(wanted, error))
        return std::nullopt;
    for (const fs::path& process : entriesOf("/proc")) {
        for (const fs::path& descriptor : entriesOf(process / "fd")) {
            // The name comes first, because a look at a file of another process may wait for its disk.
            if (fs::read_symlink(descriptor, error).filename() != wanted.filename() ||
                !fs::equivalent(descriptor, wanted, error))
                continue;
            if (const qint64 pid = lockerIn(process / "fdinfo" / descriptor.filename()); pid > 0)
                return identityOf(pid);
        }
    }
    return std::nullopt;
}

bool isLockedByOtherProgram(const QString& file, const QString& program)
{
    const std::optional<ProcessIdentity> holder = lockHolderOf(file);
    return holder && QFileInfo(QStringLiteral("/proc/%1/exe").arg(holder->pid)).canonicalFilePath() !=
                         QFileInfo(program).canonicalFilePath();
}

} // namespace ringmaster
