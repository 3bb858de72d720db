// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/volume_room.h"

#include "nodecore/io/os/blocks.h"

#include <QFile>

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace ringmaster {

namespace {

// Reserve more than was requested, so that not every commit has to do it.
constexpr qint64 heldAtOnce = qint64{1} << 20;

int openFile(const QString& path)
{
    return ::open(QFile::encodeName(path).constData(), O_RDWR | O_CLOEXEC);
}

QString logOf(const QString& database)
{
    return database + QStringLiteral("-wal");
}

// A moved file keeps its link. Some network file systems count no links, so the path must confirm the loss.
bool isUnlinked(int file, const QString& path)
{
    struct stat opened = {};
    if (::fstat(file, &opened) != 0 || opened.st_nlink > 0)
        return false;
    struct stat named = {};
    if (::stat(QFile::encodeName(path).constData(), &named) != 0)
        return errno == ENOENT;
    return named.st_ino != opened.st_ino;
}

} // namespace

VolumeRoom::VolumeRoom(const QString& database, std::function<qint64()> freeBytes, qint64 logBytes,
                       const ReserveFile& reserve)
    : m_askFreeBytes(std::move(freeBytes))
    , m_reserve(reserve)
    , m_path(database)
    , m_database(openFile(database))
    , m_log(openFile(logOf(database)))
    , m_logBytes(logBytes)
    , m_allocatedAtOpening(allocatedBytes(m_database) + allocatedBytes(m_log))
{
    allocateAvailableBlocks(m_log, m_logBytes);
}

VolumeRoom::~VolumeRoom()
{
    for (const int file : {m_database, m_log}) {
        if (file >= 0)
            ::close(file);
    }
}

bool VolumeRoom::has(qint64 bytes, FreePages& pages)
{
    m_freeBytes = m_askFreeBytes();
    return m_freeBytes < 0 || m_freeBytes >= bytes ||
           (m_freeBytes >= bytes / 4 && m_freeBytes + pages.bytes() >= bytes);
}

bool VolumeRoom::hold(qint64 bytes, FreePages& pages)
{
    if (m_heldBytes >= bytes)
        return true;
    bytes = std::max(bytes, pages.pageBytes());
    const qint64 free = pages.bytes();
    const qint64 end = pages.databaseBytes();
    // If there is less than was requested, reserve that; it may suffice for the next commit.
    const qint64 least = std::max(pages.pageBytes(), m_heldBytes + 1);
    for (qint64 wanted = bytes + heldAtOnce; wanted >= least; wanted = wanted > bytes ? bytes : wanted / 2) {
        if (allocateBlocks(m_database, end + std::max<qint64>(0, wanted - free))) {
            m_heldBytes = wanted;
            break;
        }
    }
    return m_heldBytes >= bytes;
}

void VolumeRoom::holdAtOpening(qint64 bytes, FreePages& pages)
{
    (void)hold(bytes, pages);
    m_reserve.endOpening(allocatedBytes(m_database) + allocatedBytes(m_log) - m_allocatedAtOpening);
}

bool VolumeRoom::holdForDelete(qint64 bytes, FreePages& pages)
{
    constexpr qint64 pagesOfSlack = 16; // which the log may have added to the database
    if (!hold(bytes, pages))
        m_reserve.lend(bytes + pagesOfSlack * pages.pageBytes());
    return hold(bytes, pages);
}

bool VolumeRoom::isLogWorthCutting() const
{
    struct stat log;
    return m_log < 0 || ::fstat(m_log, &log) != 0 || log.st_size > m_logBytes;
}

void VolumeRoom::holdAgain(qint64 bytes, FreePages& pages)
{
    m_heldBytes = 0;
    allocateAvailableBlocks(m_log, m_logBytes);
    (void)hold(bytes, pages);
}

bool VolumeRoom::isDeleted() const
{
    return isUnlinked(m_database, m_path) || isUnlinked(m_log, logOf(m_path));
}

} // namespace ringmaster
