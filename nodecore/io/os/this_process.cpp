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

// See cgroups(7). A line of version 2 names no controller. A container may see its own group as the root.
MemoryLimits memoryLimits(const QString& root)
{
    const auto contentOf = [&root](const QByteArray& path) {
        QFile file(root + QFile::decodeName(path));
        return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
    };
    MemoryLimits limits{.ofMachine = qint64{sysconf(_SC_PHYS_PAGES)} * sysconf(_SC_PAGESIZE), .ofGroup = {}};
    for (const QByteArray& line : contentOf("/proc/self/cgroup").split('\n')) {
        const QByteArrayList fields = line.split(':');
        const bool isVersion1 = fields.value(1).split(',').contains("memory");
        if (fields.size() < 3 || !(isVersion1 || fields[1].isEmpty()))
            continue;
        QByteArray folder = isVersion1 ? "/sys/fs/cgroup/memory" : "/sys/fs/cgroup";
        for (const QByteArray& step : fields.mid(2).join(':').split('/')) {
            folder += step + '/';
            const qint64 limit =
                contentOf(folder + (isVersion1 ? "memory.limit_in_bytes" : "memory.max")).toLongLong();
            if (limit > 0 && limit < limits.ofGroup.value_or(limits.ofMachine))
                limits.ofGroup = limit;
        }
    }
    return limits;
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
