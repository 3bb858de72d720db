// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/folder/reserve_file.h"

#include "nodecore/io/os/blocks.h"

#include <QFileInfo>

#include <fcntl.h>
#include <unistd.h>

namespace ringmaster {

namespace {

int openReserve(const QString& path)
{
    return ::open(QFile::encodeName(path).constData(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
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
        allocateUpTo(m_bytes);
    else if (freeBytes < m_bytes)
        freeBlocks();
}

void ReserveFile::endOpening(qint64 usedBytes) const
{
    if (m_bytesBeforeOpening > usedBytes)
        allocateUpTo(m_bytesBeforeOpening - usedBytes);
}

void ReserveFile::freeBlocks()
{
    const int file = openReserve(m_path);
    if (file < 0)
        return;
    m_bytesBeforeOpening = allocatedBytes(file);
    shrinkReserve(file, m_bytesBeforeOpening / 8);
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
    allocateUpTo(m_bytes);
}

void ReserveFile::allocateUpTo(qint64 bytes) const
{
    const int file = openReserve(m_path);
    if (file < 0)
        return;
    // Others take the blocks that are left, so taking only most of them would shrink the reserve each time.
    constexpr qint64 blockBytes = 4096;
    qint64 end = 0;
    for (qint64 step = bytes; step >= blockBytes && end < bytes; step /= 2)
        end += allocateBlocks(file, end + step) ? step : 0;
    ::close(file);
}

} // namespace ringmaster
