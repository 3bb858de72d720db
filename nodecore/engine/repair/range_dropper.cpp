// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/range_dropper.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

namespace {

struct Budget {
    int records = 0;
    qsizetype bytes = 0; // the last record may exceed it
    int slots = 4096;    // that are looked at

    bool isSpent() const { return records <= 0 || bytes <= 0 || slots <= 0; }
};
constexpr Budget stepBesideClients{.records = 128, .bytes = 512 * 1024};
constexpr Budget stepWhenIdle{.records = 512, .bytes = 4 * 1024 * 1024};
// A retirement that fails does not say so.
constexpr Duration retirementTimeout = std::chrono::seconds(5);

} // namespace

RangeDropper::RangeDropper(Ports ports, RetireActor retireActor)
    : m_ports(std::move(ports))
    , m_retireActor(std::move(retireActor))
{}

void RangeDropper::confirmHeld(NodeId owner, quint64 ringDigest, const std::vector<SlotHash>& slots)
{
    m_confirmed[owner] = {ringDigest, m_ports.peers.actorOf(owner), slots};
    if (!slots.empty())
        requestPass();
}

bool RangeDropper::isConfirmed(NodeId owner, SlotHash slot) const
{
    const auto found = m_confirmed.find(owner);
    return found != m_confirmed.end() && found->second.ringDigest == m_ports.peers.rings().digest() &&
           found->second.actor == m_ports.peers.actorOf(owner) &&
           std::ranges::binary_search(found->second.slots, slot);
}

bool RangeDropper::mayDrop(Slot slot) const
{
    const RingView& rings = m_ports.peers.rings();
    if (rings.isChanging() || rings.holds(m_ports.peers.self(), slot) || m_ports.peers.needsUnownedSlots())
        return false;
    const std::vector<NodeId>& owners = rings.current().preferenceList(slot);
    const SlotHash held{slot, m_ports.store.slotSummary(slot).hash};
    const auto hasIt = [&](NodeId owner) { return isConfirmed(owner, held); };
    if (isMutant(Mutant::DropAfterOneOwner))
        return std::ranges::any_of(owners, hasIt);
    return !owners.empty() && std::ranges::all_of(owners, hasIt);
}

// A step may end within a slot. The owners hold the rest too, and a slot's hash is the sum of its records'.
void RangeDropper::confirmRestOf(Slot slot, quint64 hashTaken)
{
    for (auto& [owner, confirmed] : m_confirmed) {
        const auto found = std::ranges::lower_bound(confirmed.slots, slot, {}, &SlotHash::first);
        if (found != confirmed.slots.end() && found->first == slot)
            found->second -= hashTaken;
    }
}

void RangeDropper::requestPass()
{
    m_pass = m_pass == Pass::None ? Pass::Running : Pass::RunningAndRequested;
    if (m_pass == Pass::Running)
        loadAndRunStep({});
}

RangeDropper::Step RangeDropper::planStep(const ObjectCursor& from) const
{
    Store& store = m_ports.store;
    Budget left = m_ports.pacing.isQuiet() ? stepWhenIdle : stepBesideClients;
    std::vector<Replica::Reaped> keys;
    for (int at = store.nextUsedSlot(from.slot.value); at < slotCount; at = store.nextUsedSlot(at + 1)) {
        const Slot slot{static_cast<quint16>(at)};
        const ObjectCursor cursor = slot == from.slot ? from : ObjectCursor{slot, std::nullopt};
        if (left.isSpent())
            return {std::move(keys), cursor};
        --left.slots;
        if (!mayDrop(slot))
            continue;
        const Result<ObjectPage> page = store.scan(cursor, slot, left.records, left.bytes);
        if (!page) {
            --left.records;
            continue;
        }
        quint64 hashTaken = 0;
        for (const ObjectRecord& record : page->records) {
            keys.push_back({record.key, recordHash(record.key, record.bytes)});
            hashTaken += keys.back().hash;
            --left.records;
            left.bytes -= record.bytes.size();
        }
        if (page->next)
            return {std::move(keys), page->next, hashTaken};
    }
    return {std::move(keys), std::nullopt};
}

void RangeDropper::loadAndRunStep(const ObjectCursor& from)
{
    const auto rehearse = [this, from](StoreReader& reader) {
        const Budget budget = m_ports.pacing.isQuiet() ? stepWhenIdle : stepBesideClients;
        int end = from.slot.value;
        for (int slots = 0; slots < budget.slots && end < slotCount; ++slots)
            end = m_ports.store.nextUsedSlot(end) + 1;
        rehearseScans(
            reader,
            {.from = from,
             .last = Slot{static_cast<quint16>(std::min(end, slotCount) - 1)},
             .isScanned = [&](Slot slot) { return reader.slotSummary(slot).objects > 0 && mayDrop(slot); },
             .maxRecords = budget.records,
             .maxBytes = budget.bytes,
             .rehearseRecord =
                 [&](const ObjectRecord& each) { ExpiryIndex::rehearseKey(reader, each.key); }});
    };
    m_preloader.load(rehearse, [this, from] { runStep(from); });
}

// Checks and deletes without a break, so that no write can come in between.
void RangeDropper::runStep(const ObjectCursor& from)
{
    const MonoTime began = m_ports.clock.now();
    const Step step = planStep(from);
    const auto hasOwnDot = [this](const Replica::Reaped& one) {
        return m_ports.replica.dots().counterHeld(one.key) > 0;
    };
    if (std::ranges::any_of(step.keys, hasOwnDot)) {
        m_pass = Pass::None;
        return retireActor();
    }
    const bool hasDropped = m_ports.replica.drop(step.keys) > 0;
    const MonoTime ended = m_ports.clock.now();
    const MonoTime due = ended + m_ports.pacing.restAfter(ended - began);
    if (!hasDropped)
        return continueAt(due, step.next);
    if (step.next)
        confirmRestOf(step.next->slot, step.hashTakenFromNext);
    m_uncommitted = m_ports.peers.rings().digest();
    // Batches end in their order.
    m_ports.store.write({}, [this, due, next = step.next](const Result<void>& committed) {
        m_uncommitted.reset();
        continueAt(due, committed ? next : std::nullopt);
    });
}

void RangeDropper::continueAt(MonoTime due, const std::optional<ObjectCursor>& next)
{
    if (!next)
        m_pass = m_pass == Pass::RunningAndRequested ? Pass::Running : Pass::None;
    if (m_pass == Pass::None)
        return;
    // A timer that is overdue from its start would count as a stall of the process.
    m_ports.timers.startAt(std::max(due, m_ports.clock.now()),
                           [this, from = next.value_or(ObjectCursor{})] { loadAndRunStep(from); });
}

void RangeDropper::retireActor()
{
    if (m_ports.clock.now() < m_noRetirementBefore)
        return;
    m_noRetirementBefore = m_ports.clock.now() + retirementTimeout;
    m_retireActor([this] {
        m_noRetirementBefore = {};
        requestPass();
    });
}

bool RangeDropper::isOvertaken() const
{
    return m_uncommitted && *m_uncommitted != m_ports.peers.rings().digest();
}

} // namespace ringmaster
