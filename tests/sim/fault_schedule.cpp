// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/fault_schedule.h"

#include <algorithm>

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

Fault drawFault(int nodes, Duration within, SeededRandom& random)
{
    Fault fault;
    fault.kind = static_cast<FaultKind>(random.below(faultKinds));
    fault.begins = random.between(0ns, within);
    fault.lasts = random.chance(0.3) ? random.between(2s, 4s) : random.between(20ms, 1500ms);
    if (random.chance(0.15)) // longer than every timeout in a node
        fault.lasts = random.between(4s, 15s);
    fault.node = static_cast<int>(random.below(quint64(nodes)));
    fault.other = (fault.node + 1 + static_cast<int>(random.below(quint64(nodes - 1)))) % nodes;
    const quint64 members = 1 + random.below((quint64{1} << nodes) - 2); // at least one node on each side
    for (int i = 0; i < nodes; ++i) {
        if ((members >> i & 1) != 0)
            fault.side.push_back(i);
    }
    // A jump of hours, or of weeks for a clock that was never set.
    const qint64 farthest = random.chance(0.3) ? 3'000'000'000 : 3'600'000;
    fault.jump =
        std::chrono::milliseconds(static_cast<qint64>(random.below(quint64(2 * farthest))) - farthest);
    fault.commitDelay = random.chance(0.3) ? random.between(2s, 15s) : random.between(20ms, 400ms);
    if (fault.isCrash())
        fault.victim = static_cast<Victim>(random.below(3));
    if (fault.kind == FaultKind::Crash && fault.victim == Victim::Fixed)
        fault.notice = std::min(fault.begins, fault.lasts / 10);
    if (random.chance(0.3)) {
        fault.bridge = fault.other;
        if (random.chance(0.5))
            fault.side = {fault.node}; // a single node, which reaches only the bridge
    }
    return fault;
}

// Repeats a fault on the same nodes before they have recovered: a node crashes again while answers to its
// previous life are still in flight, or misses writes twice while the same fallback keeps its hints.
void repeat(std::vector<Fault>& faults, Fault fault, int nodes, SeededRandom& random)
{
    const Duration began = fault.begins;
    fault.victim = Victim::Fixed;
    const auto times = 2 + random.below(4);
    for (quint64 i = 0; i < times; ++i) {
        fault.lasts = random.between(20ms, 600ms);
        faults.push_back(fault);
        fault.begins += fault.lasts + random.between(50ms, 700ms);
    }
    if (random.chance(0.5))
        return;
    for (int node = 0; node < nodes; ++node) {
        if (node != fault.node)
            faults.push_back({.kind = FaultKind::SlowDisk,
                              .begins = began,
                              .lasts = fault.begins - began,
                              .node = node,
                              .commitDelay = random.between(60ms, 700ms)});
    }
}

} // namespace

std::vector<Fault> drawFaults(int nodes, Duration within, double flapping, SeededRandom& random)
{
    std::vector<Fault> faults;
    bool losesStore = random.chance(0.6); // strict runs need a schedule that loses no store
    const auto count = random.below(13);
    while (faults.size() < count) {
        Fault fault = drawFault(nodes, within, random);
        if (fault.losesStore() && std::exchange(losesStore, true))
            continue;
        const bool mayRepeat = fault.kind <= FaultKind::TornCrash;
        if (mayRepeat && random.chance(flapping))
            repeat(faults, fault, nodes, random);
        else
            faults.push_back(std::move(fault));
    }
    std::sort(faults.begin(), faults.end(),
              [](const Fault& a, const Fault& b) { return a.begins < b.begins; });
    return faults;
}

} // namespace ringmaster::sim
