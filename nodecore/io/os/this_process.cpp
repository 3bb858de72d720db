// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/this_process.h"

#include <QFile>

#include <malloc.h>
#include <sys/auxv.h>
#include <unistd.h>

namespace ringmaster {

// See proc(5): the second number of statm is the resident size, in pages.
qint64 residentBytes()
{
    QFile file(QStringLiteral("/proc/self/statm"));
    if (!file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return 0;
    return file.read(256).split(' ').value(1).toLongLong() * sysconf(_SC_PAGESIZE);
}

QString startedProgramPath()
{
    // NOLINTNEXTLINE(performance-no-int-to-ptr): getauxval() returns an address as a number
    return QFile::decodeName(reinterpret_cast<const char*>(::getauxval(AT_EXECFN)));
}

void closeDescriptorsOnExec()
{
    ::close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC);
}

void setAllocatorThresholds(AllocatorThresholds thresholds)
{
    ::mallopt(M_MMAP_THRESHOLD, thresholds.mappedBlockBytes);
    ::mallopt(M_TRIM_THRESHOLD, thresholds.keptFreeBytes);
}

// POSIX applies nice() to the process, Linux to the thread.
void lowerPriorityOfThisThread(int steps)
{
    [[maybe_unused]] const int niceness = ::nice(steps);
}

} // namespace ringmaster
