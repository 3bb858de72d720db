// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/reaping/tombstone_scan.h"

#include "nodecore/engine/repair/shared_slots.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster {

namespace {

constexpr Duration restOfScan = std::chrono::seconds(2);
constexpr Duration betweenSteps = std::chrono::milliseconds(5);
constexpr int leastRecordsPerStep = 250;
constexpr qsizetype bytesPerStep = qsizetype{1024} * 1024; // the last record may exceed it

constexpr qint64 budgetPerRest = 5000;
// The scan pays for itself when one of so many records is due. A larger number costs more reads, and leaves
// fewer due tombstones on the disk.
constexpr qint64 budgetPerReaped = 16;
constexpr qint64 largestBudget = 250'000;
// A record that is read in vain counts once more for each so many bytes.
constexpr qsizetype bytesPerBudget = 4096;

} // namespace

TombstoneScan::TombstoneScan(Ports ports, Callbacks callbacks)
    : m_ports(ports)
    , m_callbacks(std::move(callbacks))
    , m_stepSize(leastRecordsPerStep)
{}

void TombstoneScan::start()
{
    m_ports.timers.startAt(m_ports.clock.now() + restOfScan, [this] { endRest(); });
}

void TombstoneScan::endRest()
{
    const MonoTime now = m_ports.clock.now();
    const bool leadsOtherSlots = std::exchange(m_leadership, leadership()) != leadership();
    if (leadsOtherSlots) {
        m_sleepsUntil = now;
        m_firstDue = m_firstDue.transform([now](MonoTime) { return now; });
    }
    const quint64 hash = m_ports.store.totals().hash;
    if (std::exchange(m_countedAt, hash) != hash || leadsOtherSlots)
        countLedTombstones();
    addToBudget(budgetPerRest);
    m_isOffering = true;
    m_stepSize.beginAfterRest(m_ports.ages.arrivals());
    if (now < m_sleepsUntil)
        start();
    else
        stepWhenThereIsRoom();
}

// Changes with all that leadsCleanup() depends on.
quint64 TombstoneScan::leadership() const
{
    quint64 digest = m_ports.peers.rings().digest();
    for (const NodeId node : m_ports.peers.ring().nodes())
        digest += m_ports.peers.takesValues(node) ? 0 : node.value;
    return digest;
}

void TombstoneScan::countLedTombstones()
{
    m_led = 0;
    if (heldTombstones() == 0)
        return;
    m_ports.store.forEachSlot([this](Slot slot, const SlotSummary& held) {
        if (held.objects != held.live && leadsCleanup(slot, m_ports.peers))
            m_led += held.objects - held.live;
    });
}

void TombstoneScan::noteReaped(size_t tombstones)
{
    addToBudget(budgetPerReaped * static_cast<qint64>(tombstones));
}

void TombstoneScan::addToBudget(qint64 records)
{
    m_budget = std::clamp(m_budget + records, records, largestBudget);
}

void TombstoneScan::stepWhenThereIsRoom()
{
    if (m_callbacks.makeRoom())
        return loadAndStep();
    m_ports.timers.startAt(m_ports.clock.now() + betweenSteps, [this] { stepWhenThereIsRoom(); });
}

void TombstoneScan::loadAndStep()
{
    m_stepSize.beginNext(m_ports.ages.arrivals());
    const auto rehearse = [this](StoreReader& reader) {
        if (heldTombstones() > 0)
            rehearseScans(reader, nextScans());
    };
    m_preloader.load(rehearse, [this] {
        const bool hasMore = step();
        if (hasMore && m_budget > 0) {
            m_ports.timers.startAt(m_ports.clock.now() + betweenSteps, [this] { stepWhenThereIsRoom(); });
            return;
        }
        m_callbacks.resting();
        start();
    });
}

SlotScans TombstoneScan::nextScans() const
{
    return {.from = m_next,
            .isScanned = [this](Slot slot) { return isScanned(slot); },
            .maxRecords = m_stepSize.entries(),
            .maxBytes = bytesPerStep};
}

bool TombstoneScan::step()
{
    Store& store = m_ports.store;
    SlotScans left = nextScans();
    m_firstDue = m_firstDue.value_or(m_ports.ages.dueTimeOfNext());
    const int first = heldTombstones() > 0 ? store.nextUsedSlot(m_next.slot.value) : slotCount;
    for (int at = first; at < slotCount; at = store.nextUsedSlot(at + 1)) {
        const Slot slot{static_cast<quint16>(at)};
        if (!isScanned(slot))
            continue;
        if (slot != m_next.slot)
            m_next = {slot, std::nullopt};
        if (left.maxRecords <= 0 || left.maxBytes <= 0)
            return true;
        const Result<ObjectPage> page = store.scan(m_next, slot, left.maxRecords, left.maxBytes);
        if (!page) { // The next pass tries this slot again.
            m_firstDue = m_ports.clock.now();
            --left.maxRecords;
            --m_budget;
            continue;
        }
        for (const ObjectRecord& record : page->records) {
            examine(record);
            --left.maxRecords;
            left.maxBytes -= record.bytes.size();
        }
        if (page->next) {
            m_next = *page->next;
            return true;
        }
    }
    m_next = {};
    m_sleepsUntil = std::exchange(m_firstDue, std::nullopt).value_or(MonoTime());
    m_due.endPass();
    return false;
}

bool TombstoneScan::isScanned(Slot slot) const
{
    const SlotSummary held = m_ports.store.slotSummary(slot);
    return held.objects != held.live && leadsCleanup(slot, m_ports.peers);
}

void TombstoneScan::examine(const ObjectRecord& record)
{
    bool isTaken = false;
    if (!record.live) {
        const MonoTime due = m_ports.ages.dueTime(record.key, record.bytes);
        m_firstDue = std::min(m_firstDue.value_or(due), due);
        if (const MonoTime now = m_ports.clock.now(); due <= now) {
            m_due.found(now - due);
            isTaken = m_isOffering && m_callbacks.offer(record, due);
        }
    }
    m_budget -= isTaken ? 1 : 1 + (record.bytes.size() / bytesPerBudget);
}

quint64 TombstoneScan::heldTombstones() const
{
    const SlotSummary all = m_ports.store.totals();
    return all.objects - all.live;
}

quint64 TombstoneScan::tombstones() const
{
    return std::min(m_led, heldTombstones());
}

Backlog TombstoneScan::backlog() const
{
    const Backlog found = m_due.backlog();
    const quint64 held = heldTombstones();
    return held == 0 ? Backlog() : Backlog{std::min(found.items, held), found.overdue};
}

} // namespace ringmaster
