// SPDX-License-Identifier: GPL-3.0-or-later
// What the calling process asks Linux and glibc about itself, and sets for itself. A setting that the system
// refuses stays as it is.
#pragma once

#include <QString>

#include <optional>

namespace ringmaster {

// The memory that the process has in RAM; 0 if unknown.
qint64 residentBytes();

struct MemoryLimits {
    qint64 ofMachine = 0;
    std::optional<qint64> ofGroup; // the least limit of the process's control group and its parents
};
// root: where /proc and /sys are.
MemoryLimits memoryLimits(const QString& root = {});

// The path by which the program was started, relative to the working folder of that time. After an upgrade it
// names the new file, whereas /proc/self/exe names the old one; argv[0] need not be a path.
QString startedProgramPath();

// Makes exec() close every descriptor that is open now, except the three standard streams.
void closeDescriptorsOnExec();

struct AllocatorThresholds {
    int mappedBlockBytes = 0; // a block of at least this size goes back to the system when it is freed
    int keptFreeBytes = 0;    // free memory that the heap may keep at its end
};
// Fixes the thresholds of glibc's allocator, which otherwise raises them by itself.
void setAllocatorThresholds(AllocatorThresholds thresholds);

// Adds `steps` to the niceness of the calling thread alone. Threads that it starts later inherit the
// niceness.
void lowerPriorityOfThisThread(int steps);

} // namespace ringmaster
