// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/process_stats.h"

#include "nodecore/io/os/this_process.h"

#include <ctime>
#include <filesystem>

namespace ringmaster {

ProcessStats processStats(const QString& folder)
{
    ProcessStats stats;
    const std::chrono::duration<qint64, std::ratio<1, CLOCKS_PER_SEC>> used(std::clock());
    stats.processorTime = std::chrono::duration_cast<std::chrono::microseconds>(used);
    stats.memoryBytes = residentBytes();
    const std::filesystem::path path = folder.toStdString();
    std::error_code failed;
    // Files may disappear while they are counted.
    for (std::filesystem::directory_iterator file(path, failed), end; !failed && file != end;
         file.increment(failed)) {
        std::error_code gone;
        if (const auto size = file->is_regular_file(gone) ? file->file_size(gone) : 0; !gone)
            stats.diskBytes += static_cast<qint64>(size);
    }
    if (const auto space = std::filesystem::space(path, failed); !failed)
        stats.diskFreeBytes = static_cast<qint64>(space.available);
    return stats;
}

} // namespace ringmaster
