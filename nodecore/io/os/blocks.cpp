// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/blocks.h"

#include <QFile>

#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>

namespace ringmaster {

qint64 freeBytesAt(const QString& folder)
{
    std::error_code error;
    const std::filesystem::space_info space =
        std::filesystem::space(QFile::encodeName(folder).toStdString(), error);
    return error ? -1 : static_cast<qint64>(space.available);
}

qint64 allocatedBytes(int file)
{
    struct stat found = {};
    return ::fstat(file, &found) == 0 ? qint64{found.st_blocks} * 512 : 0;
}

bool allocateBlocks(int file, qint64 end)
{
    struct stat found;
    if (file < 0 || ::fstat(file, &found) != 0 || end <= found.st_size)
        return true;
    int error = 0;
    do {
        error = ::fallocate(file, FALLOC_FL_KEEP_SIZE, found.st_size, end - found.st_size) == 0 ? 0 : errno;
    } while (error == EINTR);
    return error != ENOSPC && error != EDQUOT;
}

void allocateAvailableBlocks(int file, qint64 end)
{
    constexpr qint64 leastBytes = 32 * 1024;
    while (end >= leastBytes && !allocateBlocks(file, end))
        end /= 2;
}

} // namespace ringmaster
