// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/owners/owners_scenario.h"

#include <algorithm>
#include <functional>

namespace ringmaster::sim {

using namespace std::chrono_literals;

namespace {

// The guarantees name each of these faults as an exception.
bool voidsTheModel(const Fault& fault)
{
    return fault.kind == FaultKind::ClockJump || fault.kind == FaultKind::RollBack ||
           fault.kind == FaultKind::LosePower;
}

Fault drawLongFault(FaultKind kind, const Scenario& scenario, SeededRandom& random)
{
    const int node = int(random.below(quint64(scenario.nodes)));
    return {.kind = kind,
            .begins = random.between(300ms, scenario.faultyFor / 2),
            .lasts = random.between(500ms, scenario.faultyFor),
            .node = node,
            .other = (node + 1 + int(random.below(quint64(scenario.nodes - 1)))) % scenario.nodes};
}

void addNewDiskBesideDeadNode(Scenario& scenario, SeededRandom& random)
{
    std::erase_if(scenario.faults, std::mem_fn(&Fault::losesStore));
    const Fault dead = drawLongFault(FaultKind::Crash, scenario, random);
    scenario.faults.push_back(dead);
    scenario.faults.push_back(
        {.kind = FaultKind::LoseStore, .begins = dead.begins, .lasts = 50ms, .node = dead.other});
    scenario.transferBytesPerSecond = 4000;
}

void addSlowLink(Scenario& scenario, SeededRandom& random)
{
    Fault slow = drawLongFault(FaultKind::Clog, scenario, random);
    slow.lasts = random.between(20ms, 300ms);
    for (int left = 8; left > 0; --left) {
        scenario.faults.push_back(slow);
        slow.begins += slow.lasts + 1ms;
    }
}

// The links are reset, so that both sides notice at once.
void addSplit(Scenario& scenario, SeededRandom& random)
{
    Fault split = drawLongFault(FaultKind::Partition, scenario, random);
    split.side = {split.node, split.other};
    if (random.chance(0.3))
        split.bridge = split.other;
    scenario.faults.push_back(split);
    for (int outside = 0; outside < scenario.nodes; ++outside) {
        if (std::ranges::count(split.side, outside) > 0)
            continue;
        for (const int inside : split.side)
            scenario.faults.push_back({.kind = FaultKind::ResetLink,
                                       .begins = split.begins + 1us,
                                       .node = inside,
                                       .other = outside});
    }
}

void addFaults(Scenario& scenario, const Scenario& ordinary, SeededRandom& random)
{
    if (random.chance(0.6)) {
        scenario.faults = ordinary.faults;
        std::erase_if(scenario.faults, voidsTheModel);
        scenario.network = ordinary.network;
        scenario.spares = ordinary.spares;
        scenario.ringActs = ordinary.ringActs;
        std::erase_if(scenario.ringActs, [&scenario](const RingAct& act) {
            return act.kind == RingActKind::Set || act.when > scenario.faultyFor;
        });
    }
    if (random.chance(0.3))
        addNewDiskBesideDeadNode(scenario, random);
    if (random.chance(0.4))
        addSlowLink(scenario, random);
    if (random.chance(0.3))
        addSplit(scenario, random);
    if (random.chance(0.2) || scenario.faults.empty())
        scenario.faults.push_back(drawLongFault(FaultKind::FullDisk, scenario, random));
    std::ranges::stable_sort(scenario.faults, {}, &Fault::begins);
}

} // namespace

Scenario ownersScenarioFrom(const Scenario& ordinary)
{
    SeededRandom random(ordinary.seed ^ 0x6f776e657273ULL);
    Scenario scenario;
    scenario.seed = ordinary.seed;
    scenario.nodes = ordinary.nodes;
    scenario.replicas = std::max(3, ordinary.replicas);
    scenario.readQuorum = scenario.writeQuorum = scenario.replicas / 2 + 1;
    scenario.sloppy = ordinary.sloppy;
    scenario.commitDelays = ordinary.commitDelays;
    scenario.tokenSlots = ordinary.tokenSlots;
    scenario.slowReads = ordinary.slowReads;
    scenario.reap = ordinary.reap;
    scenario.hints = ordinary.hints;
    scenario.clients = 4;
    scenario.keys = 8; // that a client uses at a time
    scenario.faultyFor = std::min<Duration>(ordinary.faultyFor, 10s);
    scenario.thinkTime = scenario.faultyFor / 25;
    scenario.timeout = random.between(1500ms, 3s);
    addFaults(scenario, ordinary, random);
    if (random.chance(0.25))
        scenario.readQuorum = 1;
    return scenario;
}

bool hasOnlyOneFullDisk(const Scenario& scenario)
{
    return scenario.faults.size() == 1 && scenario.has(FaultKind::FullDisk) && scenario.keepsItsRing() &&
           scenario.network.loss == 0 && scenario.network.queue == SIZE_MAX;
}

} // namespace ringmaster::sim
