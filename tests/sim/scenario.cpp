// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/scenario.h"

#include "tests/sim/fault_schedule.h"
#include "tests/sim/feed/log_readers.h"
#include "tests/sim/full_disk/full_disk_run.h"
#include "tests/sim/owners/owners_scenario.h"
#include "tests/sim/stock/stock_scenario.h"
#include "tests/sim/strict/strict_clients.h"
#include "tests/sim/strict/strict_run.h"

#include <algorithm>
#include <set>

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

int from(SeededRandom& random, int least, int most)
{
    return least + static_cast<int>(random.below(quint64(most - least + 1)));
}

void drawQuorums(Scenario& scenario, SeededRandom& random)
{
    scenario.nodes = from(random, 3, 7);
    // Mostly three, as in practice.
    scenario.replicas = random.chance(0.6) ? 3 : from(random, 1, std::min(5, scenario.nodes));
    const bool majorities = random.chance(0.6);
    const int n = scenario.replicas;
    scenario.readQuorum = majorities ? n / 2 + 1 : from(random, 1, n);
    scenario.writeQuorum = majorities ? n / 2 + 1 : from(random, 1, n);
    scenario.sloppy = random.chance(0.65);
}

void drawHabits(Scenario& scenario, SeededRandom& random)
{
    scenario.keys = from(random, 1, 4);
    scenario.clients = from(random, 2, 5);
    scenario.operations = {.read = from(random, 2, 6),
                           .modify = from(random, 2, 8),
                           .writeAgain = from(random, 0, 3),
                           .blind = random.chance(0.15) ? from(random, 4, 10) : from(random, 0, 2),
                           .remove = from(random, 0, 3),
                           .recreate = from(random, 0, 3)};
    scenario.thinkTime = random.between(20ms, 300ms);
    scenario.timeout = random.between(100ms, 2500ms);
    if (random.chance(0.35))
        scenario.toYoungest = 0.1 * from(random, 1, 6);
}

// Requests that override the defaults.
void drawOwnOptions(Scenario& scenario, SeededRandom& random)
{
    if (random.chance(0.4))
        return;
    const auto sometimes = [&random] { return random.chance(0.6) ? 0.05 * from(random, 1, 10) : 0.0; };
    scenario.own = {.quorum = sometimes(), .primaryQuorum = sometimes(), .otherSloppiness = sometimes()};
    scenario.operations.list = from(random, 0, 2);
    scenario.operations.placement = from(random, 0, 1);
}

// Low limits, so that runs reach them.
void drawBounds(Scenario& scenario, SeededRandom& random)
{
    if (random.chance(0.3))
        scenario.values = {.longOnes = 0.1 * from(random, 1, 5), .most = from(random, 200, 8000)};
    if (random.chance(0.15))
        scenario.hints.hints = quint64(from(random, 0, 8));
    if (random.chance(0.15))
        scenario.hints.bytes = quint64(from(random, 100, 5000));
    if (random.chance(0.15))
        scenario.network.queue = size_t(from(random, 6, 60));
    if (random.chance(0.2)) // this also limits the siblings in one answer
        scenario.transferBytesPerSecond = from(random, random.chance(0.5) ? 2'000 : 20'000, 1'000'000);
    if (random.chance(0.25))
        scenario.contextEntries = size_t(from(random, 1, 3));
    if (random.chance(0.15))
        scenario.rotInFlight = 0.001 * from(random, 1, 30);
    if (random.chance(0.2))
        scenario.zones = from(random, 2, 3);
}

// Enough keys that listings and repair need several messages.
void drawManyKeys(Scenario& scenario, SeededRandom& random)
{
    scenario.keys = from(random, 100, 2000);
    scenario.keyTurn = 0ns;
    scenario.thinkTime = random.between(2ms, 8ms);
    scenario.faultyFor = random.between(2s, 5s);
}

// A range shows a fault only by a key that primaries have acknowledged, and that nobody has touched since.
void fitToRanges(Scenario& scenario, SeededRandom& random)
{
    if (random.chance(0.7))
        scenario.keys = std::max(scenario.keys, from(random, 11, 40));
    if (random.chance(0.5))
        scenario.sloppy = false;
}

void drawNetwork(Scenario& scenario, SeededRandom& random)
{
    scenario.network.leastDelay = random.between(20us, 500us);
    scenario.network.mostDelay =
        scenario.network.leastDelay +
        (random.chance(0.3) ? random.between(5ms, 80ms) : random.between(100us, 2ms));
    scenario.network.loss = random.chance(0.3) ? 0.001 * from(random, 1, 80) : 0;
    scenario.network.duplication = random.chance(0.3) ? 0.001 * from(random, 1, 100) : 0;
    for (int i = 0; i < scenario.nodes; ++i)
        scenario.commitDelays.push_back(random.chance(0.2) ? random.between(2ms, 40ms)
                                                           : random.between(100us, 2ms));
}

void drawTokens(Scenario& scenario, SeededRandom& random)
{
    const int tokens = from(random, 1, 8);
    std::set<Slot> taken;
    scenario.tokenSlots.resize(size_t(scenario.nodes));
    for (std::vector<Slot>& ofNode : scenario.tokenSlots) {
        while (static_cast<int>(ofNode.size()) < tokens) {
            const Slot slot{static_cast<quint16>(random.below(slotCount))};
            if (taken.insert(slot).second)
                ofNode.push_back(slot);
        }
    }
}

// The reaper runs every two seconds and asks twice, so a tombstone must stay unchanged for some time. In most
// of these runs the clients switch between keys and return when a key may have been reaped.
void drawReaping(Scenario& scenario, SeededRandom& random)
{
    if (random.chance(0.4)) {
        scenario.reap.after = 0ms;
        return;
    }
    scenario.reap = {random.between(100ms, 1500ms), random.between(100ms, 1500ms)};
    if (random.chance(0.4))
        return;
    scenario.keys = from(random, 4, 10);
    scenario.keyTurn = random.between(400ms, 2500ms);
    scenario.operations.remove += from(random, 2, 6);
    scenario.faultyFor = random.between(8s, 25s);
}

// The replacement may even start before the member is down.
void drawReplacement(Scenario& scenario, SeededRandom& random)
{
    scenario.removal->replacementStarts = random.between(0ns, scenario.faultyFor);
    scenario.commitDelays.push_back(random.between(100us, 2ms));
    scenario.tokenSlots.emplace_back();
}

void drawSecondRemoval(Scenario& scenario, SeededRandom& random)
{
    while (scenario.removal->isForGood)
        scenario.removal = drawRemoval(scenario.nodes, scenario.faultyFor, random);
    scenario.otherRemoval = drawOtherRemoval(*scenario.removal, scenario.nodes, scenario.faultyFor, random);
}

void drawRemovalInto(Scenario& scenario, SeededRandom& random)
{
    const bool byItself = random.chance(0.15);
    if (byItself) {
        scenario.autoRemoveAfter = random.between(10s, 12s);
        scenario.faultyFor = random.between(24s, 30s);
        scenario.removal = drawAbsence(scenario.nodes, scenario.autoRemoveAfter, random);
        for (Fault& fault : scenario.faults) // no other node is down that long
            fault.lasts = std::min<Duration>(fault.lasts, 4s);
        // The others need time to agree and to restore the replicas before the member returns.
        scenario.network.loss = std::min(scenario.network.loss, 0.01);
        scenario.transferBytesPerSecond = 0;
    } else {
        scenario.faultyFor += random.between(2s, 6s);
        scenario.removal = drawRemoval(scenario.nodes, scenario.faultyFor, random);
    }
    if (!byItself && random.chance(0.2))
        drawReplacement(scenario, random);
    else if (!byItself && scenario.nodes > scenario.replicas + 1 && scenario.nodes >= 5 && random.chance(0.4))
        drawSecondRemoval(scenario, random);
    // No tombstone is reaped while a removed member may return. With two removals, both must return to keep
    // all writes.
    if (!scenario.otherRemoval)
        scenario.removedMayReturn = random.between(1s, 20s);
    if (!scenario.removal->cut)
        return;
    scenario.faults.push_back(*scenario.removal->cut);
    std::stable_sort(scenario.faults.begin(), scenario.faults.end(),
                     [](const Fault& a, const Fault& b) { return a.begins < b.begins; });
}

// In most runs without a removal N changes too. R and W do not shrink and requests do not override them, so
// reads and writes overlap at least as much as with the first settings. Uses its own random sequence, so that
// the rest of the scenario is unaffected.
void drawOtherSettings(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x73657474696e6773ULL);
    const bool isPromised = scenario.readQuorum + scenario.writeQuorum > scenario.replicas;
    const bool isMajority = scenario.readQuorum == 2 && scenario.writeQuorum == 2;
    const bool canChange = scenario.replicas < 3 || (scenario.replicas == 3 && isMajority);
    if (scenario.removal || !isPromised || !canChange || !random.chance(0.6))
        return;
    RingAct act{
        RingActKind::Set, random.between(0ms, scenario.faultyFor), from(random, 0, scenario.nodes - 1), {}};
    act.replication = {scenario.replicas == 3 ? 2 : 3, 2, 2};
    scenario.own = {};
    scenario.ringActs.push_back(act);
}

// Only one of the two can leave. Uses its own random sequence, so that the rest of the scenario is
// unaffected.
void drawOneLeaveTooMany(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x6c6561766573ULL);
    if (scenario.removal || scenario.nodes != std::max(3, scenario.replicas) + 1 || !random.chance(0.4))
        return;
    for (const RingAct& leave : drawLeavesTogether(scenario.nodes, scenario.faultyFor, random))
        scenario.ringActs.push_back(leave);
}

// Repair then needs several answers, and some time.
void drawSlowRepair(Scenario& scenario, SeededRandom& random)
{
    const bool hasMany = scenario.keys > 10;
    scenario.values = {.longOnes = 0.6,
                       .most = hasMany ? from(random, 200, 1000) : from(random, 2000, 16'000)};
    scenario.transferBytesPerSecond = from(random, hasMany ? 20'000 : 6000, 40'000);
}

// Transfers for a change of the ring then need several steps, and some concurrent writes arrive late.
void drawObstacles(Scenario& scenario, SeededRandom& random)
{
    if (scenario.transferBytesPerSecond == 0 && random.chance(0.3))
        drawSlowRepair(scenario, random);
    if (random.chance(0.25))
        scenario.network.loss = 0.01 * from(random, 1, 15);
}

void drawRingChanges(Scenario& scenario, SeededRandom& random)
{
    // A change of the ring may leave the only copy of a write on one disk, which must then not be lost.
    if (random.chance(0.55) || (scenario.losesStore() && scenario.writeQuorum == 1))
        return;
    scenario.spares = from(random, 0, 2);
    const bool removes = scenario.nodes > 3 && !scenario.losesStore() && random.chance(0.5);
    // Few replicas, so that an incomplete transfer shows in the answers.
    if (random.chance(0.6) && !scenario.losesStore()) {
        scenario.replicas = removes ? 2 : from(random, 1, 2);
        scenario.readQuorum = removes ? 1 : from(random, 1, scenario.replicas);
        scenario.writeQuorum = scenario.replicas + 1 - scenario.readQuorum;
        scenario.sloppy = random.chance(0.3);
        if (scenario.keys <= 10)
            scenario.keys = from(random, 3, 8);
    }
    drawObstacles(scenario, random);
    std::set<Slot> taken;
    for (const std::vector<Slot>& ofNode : scenario.tokenSlots)
        taken.insert(ofNode.begin(), ofNode.end());
    for (int spare = 0; spare < scenario.spares; ++spare) {
        scenario.commitDelays.push_back(random.between(100us, 2ms));
        std::vector<Slot>& tokens = scenario.tokenSlots.emplace_back();
        while (tokens.size() < scenario.tokenSlots.front().size()) {
            const Slot slot{static_cast<quint16>(random.below(slotCount))};
            if (taken.insert(slot).second)
                tokens.push_back(slot);
        }
    }
    if (removes && scenario.writeQuorum > 1 && scenario.nodes > scenario.replicas)
        drawRemovalInto(scenario, random);
    scenario.ringActs = drawRingActs(scenario.nodes, scenario.spares, scenario.faultyFor, random);
    drawOtherSettings(scenario);
    drawOneLeaveTooMany(scenario);
}

// Sends many requests to a node that crashes repeatedly, so that answers to its previous life meet its
// current requests.
void drawCrowd(Scenario& scenario, SeededRandom& random)
{
    std::vector<int> crashes(size_t(scenario.nodes));
    for (const Fault& fault : scenario.faults)
        crashes[size_t(fault.node)] += fault.isCrash() && fault.victim == Victim::Fixed ? 1 : 0;
    if (*std::max_element(crashes.begin(), crashes.end()) < 3 || random.chance(0.3))
        return;
    scenario.toYoungest = 0.1 * from(random, 5, 9);
    scenario.clients = from(random, 4, 8);
    scenario.thinkTime = std::min(scenario.thinkTime, random.between(10ms, 60ms));
}

// Creates a tombstone that one slow disk has not committed when the others agree to reap it, about five
// seconds after the delete; then that node crashes. Uses its own random sequence, so that the rest of the
// scenario is unaffected.
void drawLateTombstones(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x746f6d6273746f6eULL);
    if (scenario.reap.after == 0ms || scenario.faultyFor < 9s || !random.chance(0.5))
        return;
    const int node = from(random, 0, scenario.nodes - 1);
    for (Duration begins = random.between(0ms, 2s); begins + 7s < scenario.faultyFor;) {
        const Duration delay = random.between(6s, 12s);
        scenario.faults.push_back({.kind = FaultKind::SlowDisk,
                                   .begins = begins,
                                   .lasts = delay,
                                   .node = node,
                                   .commitDelay = delay});
        begins += delay - 10ms;
        scenario.faults.push_back(
            {.kind = FaultKind::Crash, .begins = begins, .lasts = random.between(20ms, 600ms), .node = node});
        begins += random.between(1s, 3s);
    }
    std::stable_sort(scenario.faults.begin(), scenario.faults.end(),
                     [](const Fault& a, const Fault& b) { return a.begins < b.begins; });
}

// A node notices that its store has lost writes at the first read of a key. Some clients write to it before
// that, without reading.
void drawForgetfulness(Scenario& scenario, SeededRandom& random)
{
    if (!scenario.has(FaultKind::LosePower) && !scenario.has(FaultKind::RollBack))
        return;
    scenario.toYoungest = std::max(scenario.toYoungest, 0.1 * from(random, 2, 7));
    scenario.operations.blind += from(random, 1, 5);
    if (random.chance(0.6))
        drawSlowRepair(scenario, random);
    if (scenario.has(FaultKind::LosePower) && scenario.ringActs.empty() && random.chance(0.5))
        scenario.writeQuorum = 1;
}

// Uses its own random sequence, so that the rest of the scenario is unaffected.
void drawConditions(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x69662d6d61746368ULL);
    if (random.chance(0.35))
        scenario.own.condition = 0.1 * from(random, 1, 7);
}

void drawReplacements(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x7265706c616365ULL);
    if (random.chance(0.2))
        scenario.own.replacesAll = 0.1 * from(random, 1, 7);
}

// In most runs with two removals both begin at the same moment. With N=2 they would take all copies of some
// keys, which strict reads of both replicas then show. Uses its own random sequence, so that the rest of the
// scenario is unaffected.
void drawRemovalsAtOnce(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x6174206f6e6365ULL);
    if (!scenario.otherRemoval || scenario.removal->cut || random.chance(0.2))
        return;
    makeSimultaneous(*scenario.removal, *scenario.otherRemoval, scenario.nodes, scenario.faultyFor, random);
    scenario.readQuorum = std::max(scenario.readQuorum, 2);
    scenario.sloppy = false;
}

// Chosen by the seed's last digit, so that the seeds in resources/manual/internals/simulator.md keep their
// runs.
void drawExpiry(Scenario& scenario)
{
    const quint64 digit = scenario.seed % 10;
    if (digit != 0 && digit != 9 && scenario.seed % firstRangeSeed < firstSeedWithTtlOnly)
        return;
    SeededRandom random(scenario.seed ^ 0x657870697279ULL);
    scenario.own.ttl = 0.1 * from(random, 2, 9);
    scenario.operations.blind += from(random, 0, 4); // siblings with and without a TTL
    if (scenario.keys <= 10 && scenario.keyTurn == 0ns && random.chance(0.6)) {
        scenario.keys = from(random, 3, 8); // values expire only if their key is left alone
        scenario.keyTurn = random.between(200ms, 1500ms);
    }
    if (random.chance(0.35))
        return;
    constexpr int hours = 5 * 24;
    for (int node = 0; node < scenario.nodes + scenario.latecomers(); ++node)
        scenario.clockErrors.push_back(std::chrono::hours(from(random, -hours, hours)));
    if (random.chance(0.4))
        return;
    scenario.faults.push_back({.kind = FaultKind::ClockJump,
                               .begins = random.between(0ns, scenario.faultyFor),
                               .lasts = 20ms,
                               .node = from(random, 0, scenario.nodes - 1),
                               .jump = std::chrono::hours(from(random, 24, hours))});
    std::stable_sort(scenario.faults.begin(), scenario.faults.end(),
                     [](const Fault& a, const Fault& b) { return a.begins < b.begins; });
}

// Uses its own random sequence, so that the rest of the scenario is unaffected.
void drawTraceRate(Scenario& scenario)
{
    if (scenario.seed % 3 != 2)
        return;
    SeededRandom random(scenario.seed ^ 0x62617463686573ULL);
    scenario.tracesPerSecond = random.chance(0.6) ? 0 : from(random, 1, 3);
}

void drawSlowReads(Scenario& scenario)
{
    if (!hasSlowReads(scenario.seed))
        return;
    SeededRandom random(scenario.seed ^ 0x7265616473ULL);
    scenario.slowReads = {.misses = random.chance(0.5) ? 0.5 : 0.9,
                          .usually = random.between(200us, 5ms),
                          .atWorst = random.between(5ms, 150ms)};
}

// One node applies all updates of a counter, a set or a map while the others believe that they reach it.
// These splits reset their links, so both sides notice at once, and their states diverge.
void drawNoticedSplits(Scenario& scenario)
{
    SeededRandom random(scenario.seed ^ 0x73706c697473ULL);
    for (int left = scenario.removal ? 0 : from(random, 0, 2); left > 0; --left) {
        Fault split{.kind = FaultKind::Partition,
                    .begins = random.between(0ns, scenario.faultyFor * 3 / 4),
                    .lasts = random.between(200ms, scenario.faultyFor / 5)};
        const int border = from(random, 1, scenario.nodes - 1);
        for (int node = 0; node < border; ++node) {
            split.side.push_back(node);
            for (int other = border; other < scenario.nodes; ++other)
                scenario.faults.push_back({.kind = FaultKind::ResetLink,
                                           .begins = split.begins + 1us,
                                           .lasts = split.lasts,
                                           .node = node,
                                           .other = other});
        }
        scenario.faults.push_back(split);
    }
    std::ranges::stable_sort(scenario.faults, {}, &Fault::begins);
}

} // namespace

bool Scenario::has(FaultKind kind) const
{
    return std::any_of(faults.begin(), faults.end(),
                       [kind](const Fault& fault) { return fault.kind == kind; });
}

bool Scenario::changesReplicas() const
{
    return std::ranges::count(ringActs, RingActKind::Set, &RingAct::kind) > 0;
}

bool Scenario::losesStore() const
{
    return std::any_of(faults.begin(), faults.end(), [](const Fault& fault) { return fault.losesStore(); });
}

Scenario drawScenario(quint64 seed)
{
    if (hasStockClients(seed))
        return drawStockScenario(seed);
    SeededRandom random(seed ^ 0x6d697874757265ULL);
    Scenario scenario;
    scenario.seed = seed;
    drawQuorums(scenario, random);
    drawHabits(scenario, random);
    drawNetwork(scenario, random);
    drawTokens(scenario, random);
    scenario.faultyFor = random.between(2s, 8s);
    drawReaping(scenario, random);
    drawOwnOptions(scenario, random);
    drawBounds(scenario, random);
    if (random.chance(0.06))
        drawManyKeys(scenario, random);
    if (seed >= firstRangeSeed)
        fitToRanges(scenario, random);
    scenario.calmFor = random.chance(0.3) ? random.between(1s, 8s) : 0ms;
    // With N=1 a fallback mints dots itself and then hands them over, so a lost disk can lose them.
    const bool isAlone = scenario.replicas == 1 && scenario.sloppy;
    scenario.operations.blind += isAlone ? from(random, 2, 8) : 0;
    scenario.faults = drawFaults(scenario.nodes, scenario.faultyFor, isAlone ? 0.5 : 0.1, random);
    drawRingChanges(scenario, random);
    // Data on a single disk cannot be repaired.
    if (scenario.has(FaultKind::RotDisk) && scenario.writeQuorum == 1) {
        for (Fault& fault : scenario.faults)
            fault.kind = fault.kind == FaultKind::RotDisk ? FaultKind::LoseStore : fault.kind;
    }
    if (scenario.has(FaultKind::RotDisk))
        scenario.leastWriteQuorum = 2;
    drawForgetfulness(scenario, random);
    drawCrowd(scenario, random);
    drawLateTombstones(scenario);
    const int others = scenario.replicas - 1;
    // A lost disk cannot be refilled while another replica is down. A power failure may empty a relaxed
    // store.
    const bool canSpare = scenario.ringActs.empty() && !scenario.has(FaultKind::RotDisk) &&
                          !scenario.has(FaultKind::LoseStore) && !scenario.has(FaultKind::RestoreStore) &&
                          !scenario.has(FaultKind::LosePower) && !scenario.has(FaultKind::RollBack) &&
                          scenario.readQuorum <= others && scenario.writeQuorum <= others;
    if (canSpare && random.chance(0.4))
        scenario.spared = from(random, 0, scenario.nodes - 1);
    // If one disk is lost, another copy must remain, also after a change of the ring.
    if (!scenario.ringActs.empty() && (scenario.removal || scenario.losesStore()))
        scenario.leastWriteQuorum = 2;
    drawConditions(scenario);
    drawReplacements(scenario);
    drawExpiry(scenario);
    drawTraceRate(scenario);
    drawRemovalsAtOnce(scenario);
    drawSlowReads(scenario);
    if (seed >= firstFullDiskSeed)
        return fullDiskScenarioFrom(scenario);
    if (seed >= firstOwnersSeed)
        return ownersScenarioFrom(scenario);
    scenario.changeLogBytes = drawChangeLogBytes(seed);
    if (seed >= firstRangeSeed)
        scenario.indexes = drawIndexPlan(
            seed, hasStrictKeys(seed) ? strictPrefix.toByteArray() : QByteArray("k"), scenario.faultyFor);
    else
        scenario.operatorPlan = drawOperatorPlan(seed);
    if (hasStrictKeys(seed))
        fitToStrictKeys(scenario);
    else if (hasMergingValues(seed))
        drawNoticedSplits(scenario);
    return scenario;
}

} // namespace ringmaster::sim
