// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/folder/reserve_file.h"

#include "nodecore/io/os/blocks.h"

#include <QFileInfo>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace ringmaster {

namespace {

int openReserve(const QString& path)
{
    return ::open(QFile::encodeName(path).constData(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
}

qint64 allocatedBytes(int file)
{
    struct stat found = {};
    return ::fstat(file, &found) == 0 ? qint64{found.st_blocks} * 512 : 0;
}

void shrinkReserve(int file, qint64 kept)
{
    if (::ftruncate(file, 0) == 0) // also frees the blocks beyond the end
        (void)allocateBlocks(file, kept);
}

} // namespace

ReserveFile::ReserveFile(QString path, qint64 bytes)
    : m_path(std::move(path))
    , m_bytes(bytes)
{
    const qint64 freeBytes = freeBytesAt(QFileInfo(m_path).path());
    if (freeBytes < 0 || freeBytes >= 2 * m_bytes)
        allocateBlocksAgain();
    else if (freeBytes < m_bytes)
        freeBlocks();
}

void ReserveFile::freeBlocks() const
{
    const int file = openReserve(m_path);
    if (file < 0)
        return;
    shrinkReserve(file, allocatedBytes(file) / 8);
    ::close(file);
}

void ReserveFile::lend(qint64 bytes) const
{
    const int file = openReserve(m_path);
    if (file < 0)
        return;
    if (const qint64 kept = allocatedBytes(file) - bytes; kept >= m_bytes / 32)
        shrinkReserve(file, kept);
    ::close(file);
}

ReserveFile::~ReserveFile()
{
    allocateBlocksAgain();
}

void ReserveFile::allocateBlocksAgain() const
{
    const int file = openReserve(m_path);
    if (file < 0)
        return;
    allocateAvailableBlocks(file, m_bytes);
    ::close(file);
}

} // namespace ringmaster
