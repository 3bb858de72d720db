// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/stock/stock_scenario.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <vector>

namespace ringmaster::sim {

using namespace std::chrono_literals;

namespace {

void drawMachines(Scenario& scenario, SeededRandom& random)
{
    const size_t tokens = 1 + random.below(8);
    const bool clocksDiffer = scenario.seed % 4 == 3;
    std::set<Slot> taken;
    for (int node = 0; node < scenario.nodes + scenario.spares; ++node) {
        scenario.commitDelays.push_back(random.between(100us, random.chance(0.2) ? 20ms : 2ms));
        if (clocksDiffer)
            scenario.clockErrors.emplace_back(qint64(random.below(8000)) - 4000);
        std::vector<Slot>& ofNode = scenario.tokenSlots.emplace_back();
        while (ofNode.size() < tokens) {
            const Slot slot{static_cast<quint16>(random.below(slotCount))};
            if (taken.insert(slot).second)
                ofNode.push_back(slot);
        }
    }
}

// The nodes notice a reset at once, and a silent cut only after a while.
void resetLink(Scenario& scenario, const Fault& cut, int node, int other)
{
    scenario.faults.push_back(
        {.kind = FaultKind::ResetLink, .begins = cut.begins + 1us, .node = node, .other = other});
}

void cutLink(Scenario& scenario, Fault cut, SeededRandom& random)
{
    cut.kind = random.chance(0.3) ? FaultKind::Clog : FaultKind::OneWayCut;
    scenario.faults.push_back(cut);
    std::swap(cut.node, cut.other);
    if (random.chance(0.8))
        scenario.faults.push_back(cut);
    if (cut.kind == FaultKind::OneWayCut && random.chance(0.5))
        resetLink(scenario, cut, cut.node, cut.other);
}

void splitCluster(Scenario& scenario, Fault split, SeededRandom& random)
{
    split.kind = FaultKind::Partition;
    split.side = {split.node};
    if (random.chance(0.6))
        split.side.push_back(split.other);
    scenario.faults.push_back(split);
    if (random.chance(0.5))
        return;
    for (int outside = 0; outside < scenario.nodes; ++outside) {
        if (std::ranges::count(split.side, outside) > 0)
            continue;
        for (const int inside : split.side)
            resetLink(scenario, split, inside, outside);
    }
}

void addStockFault(Scenario& scenario, SeededRandom& random)
{
    const int node = int(random.below(quint64(scenario.nodes)));
    Fault fault{.begins = random.between(300ms, scenario.faultyFor - 2s),
                .lasts = random.between(300ms, 8s),
                .node = node,
                .other = (node + 1 + int(random.below(quint64(scenario.nodes - 1)))) % scenario.nodes};
    switch (random.below(4)) {
    case 0:
        return cutLink(scenario, fault, random);
    case 1:
        return splitCluster(scenario, fault, random);
    case 2:
        fault.kind = FaultKind::Pause;
        break;
    default:
        fault.kind = random.chance(0.5) ? FaultKind::Crash : FaultKind::TornCrash;
        fault.victim = random.chance(0.5) ? Victim::Busiest : Victim::Fixed;
    }
    scenario.faults.push_back(fault);
}

} // namespace

Scenario drawStockScenario(quint64 seed)
{
    SeededRandom random(seed ^ 0x73746f636bULL);
    Scenario scenario;
    scenario.seed = seed;
    scenario.nodes = random.chance(0.5) ? 3 : 4 + int(random.below(2));
    scenario.clients = 6;
    scenario.keys = seed < firstConditionSeed ? 3 : 9; // of each owner at a time; of all contenders
    scenario.thinkTime = 600ms;
    scenario.timeout = random.between(1800ms, 2200ms); // of the clients; the nodes keep their default
    scenario.faultyFor = random.between(8s, 14s);
    scenario.network.leastDelay = random.between(20us, 500us);
    scenario.network.mostDelay =
        scenario.network.leastDelay + random.between(100us, random.chance(0.2) ? 30ms : 2ms);
    // As with the default, a login's tombstone outlasts every request that is under way.
    scenario.reap = {.after = seed < firstConditionSeed || random.chance(0.5) ? 20s : 1s, .quiet = 1s};
    if (random.chance(0.3))
        scenario.tracesPerSecond = 0;
    if (hasSlowReads(seed))
        scenario.slowReads = {.misses = 0.5, .usually = 2ms, .atWorst = 50ms};
    if (seed % 10 != 0) {
        for (quint64 left = random.chance(0.4) ? 1 : 2 + random.below(3); left > 0; --left)
            addStockFault(scenario, random);
        std::ranges::stable_sort(scenario.faults, {}, &Fault::begins);
        if (random.chance(0.25)) {
            scenario.spares = scenario.nodes < 5 ? 1 : 0;
            scenario.ringActs = drawRingActs(scenario.nodes, scenario.spares, scenario.faultyFor, random);
        }
    }
    drawMachines(scenario, random);
    return scenario;
}

} // namespace ringmaster::sim
