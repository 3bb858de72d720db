// SPDX-License-Identifier: GPL-3.0-or-later
// ringsim_sqlite: like ringsim, but one node of each run has the production SqliteStore on a disk that loses
// unsynced data.
#include "tests/sim/simulation.h"
#include "tests/sim/sqlite_disk.h"

namespace ringmaster::sim {

namespace {

constexpr int drawnOf = 3; // every cluster has at least this many nodes

std::unique_ptr<VirtualDisk> diskOf(quint64 seed, int node)
{
    if (node != static_cast<int>(seed % drawnOf))
        return std::make_unique<MemoryDisk>();
    // Advances with every call, and is the same in every run.
    return std::make_unique<SqliteDisk>(
        seed, [asked = 0]() mutable { return Duration(std::chrono::milliseconds(10) * ++asked); },
        hasSlowReads(seed) ? SqliteDisk::Memory::Scarce : SqliteDisk::Memory::Small);
}

[[maybe_unused]] const bool isSet = [] {
    setDiskMaker(diskOf);
    return true;
}();

} // namespace

} // namespace ringmaster::sim
