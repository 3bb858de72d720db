// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/scrubber.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int scrubHintsPerStep = 256;
constexpr Duration longestScrubStep = std::chrono::milliseconds(1);
constexpr Duration minRest = std::chrono::milliseconds(2);

QByteArray scrubPositionEntryName()
{
    return QByteArrayLiteral("scrub");
}

} // namespace

Scrubber::Scrubber(Ports ports, Duration passDuration)
    : m_ports(ports)
    , m_passDuration(passDuration)
{}

void Scrubber::start()
{
    if (m_passDuration <= Duration{0})
        return;
    int slot = 0;
    const auto saved = m_ports.store.side(SideTable::Meta, scrubPositionEntryName());
    if (saved && *saved) {
        ByteReader from(**saved);
        const quint64 stored = from.varint();
        if (from.finished() && stored < slotCount)
            slot = static_cast<int>(stored);
    }
    begin(slot);
}

void Scrubber::runNow()
{
    m_progress.isUrgent = true;
    begin(0);
}

void Scrubber::begin(int slot)
{
    m_progress.isRunning = true;
    m_progress.slot = m_savedSlot = slot;
    m_progress.objects = 0;
    m_began = m_ports.clock.now() + -(m_passDuration / slotCount * slot);
    m_cursor.reset();
    m_hint.reset();
    continueAt(m_ports.clock.now());
}

void Scrubber::continueAt(MonoTime when)
{
    m_ports.timers.cancel(m_timer);
    m_preloader.cancel();
    m_timer = m_ports.timers.startAt(when, [this] {
        m_preloader.load([this](StoreReader& reader) { rehearseStep(reader); }, [this] { nextStep(); });
    });
}

MonoTime Scrubber::dueTime(int slot) const
{
    return m_progress.isUrgent ? MonoTime{} : m_began + m_passDuration / slotCount * slot;
}

MonoTime Scrubber::afterRest(MonoTime began) const
{
    const MonoTime now = m_ports.clock.now();
    return now + std::max(minRest, m_ports.pacing.restAfter(now - began));
}

quint64 Scrubber::findings() const
{
    const IntegrityLog::Counters& counters = m_ports.replica.integrity().counters();
    return counters.damagedRecords + counters.renewed;
}

void Scrubber::rehearseStep(StoreReader& reader) const
{
    if (m_hint)
        return m_ports.hints.rehearseInspection(reader, *m_hint, scrubHintsPerStep);
    const Budget budget;
    const int first = m_cursor ? m_progress.slot : m_ports.store.nextUsedSlot(m_progress.slot);
    const auto isDue = [this, now = m_ports.clock.now()](int slot) {
        return slot < slotCount && dueTime(slot) <= now;
    };
    if (!m_cursor && !isDue(first))
        return;
    int last = first;
    for (int scans = 1; scans < budget.scans && isDue(m_ports.store.nextUsedSlot(last + 1)); ++scans)
        last = m_ports.store.nextUsedSlot(last + 1);
    const auto page = reader.scanDisk(m_cursor.value_or(ObjectCursor{Slot{static_cast<quint16>(first)}, {}}),
                                      Slot{static_cast<quint16>(last)}, budget.records, 2 * budget.bytes);
    if (!page)
        return;
    for (const ObjectRecord& record : page->records) {
        m_ports.rehearseIndex(reader, record);
        if (SiblingSet::hasExpiry(record.bytes))
            ExpiryIndex::rehearseMend(reader, record.key);
    }
}

void Scrubber::nextStep()
{
    const MonoTime began = m_ports.clock.now();
    if (m_hint)
        return readHints();
    int& slot = m_progress.slot;
    const quint64 foundBefore = findings();
    for (Budget budget; !budget.isSpent(); --budget.scans) {
        if (!m_cursor)
            slot = m_ports.store.nextUsedSlot(slot);
        if (slot - m_savedSlot >= slotsPerSave)
            savePosition();
        if (slot == slotCount)
            m_hint = 0;
        if (m_hint || (!m_cursor && dueTime(slot) > began))
            return continueAt(std::max(afterRest(began), dueTime(slot)));
        if (readNextRecords(budget))
            ++slot;
        // Each finding causes a repair or a write, which the scrub must not outrun.
        if (findings() != foundBefore || m_ports.clock.now() - began >= longestScrubStep)
            break;
    }
    continueAt(afterRest(began));
}

// Reads some records of the current slot. Returns true at the end of the slot.
bool Scrubber::readNextRecords(Budget& budget)
{
    const Slot slot{static_cast<quint16>(m_progress.slot)};
    const ObjectCursor from = m_cursor.value_or(ObjectCursor{slot, std::nullopt});
    m_cursor.reset();
    Result<ObjectPage> page = m_ports.store.scanDisk(from, slot, budget.records, budget.bytes);
    if (!page) {
        ++m_progress.unreadable;
        return true;
    }
    for (const ObjectRecord& record : page->records) {
        m_ports.replica.mender().inspect(record);
        m_ports.inspectIndex(record);
        --budget.records;
        budget.bytes -= record.bytes.size();
    }
    m_progress.objects += page->records.size();
    m_cursor = std::move(page->next);
    return !m_cursor;
}

void Scrubber::readHints()
{
    const MonoTime began = m_ports.clock.now();
    for (int i = 0; i < scrubHintsPerStep; ++i) {
        m_hint = m_ports.hints.inspectNext(*m_hint);
        if (!m_hint)
            return endPass();
    }
    continueAt(afterRest(began));
}

// If the position cannot be saved, a restarted node repeats a part of the pass.
void Scrubber::savePosition()
{
    m_savedSlot = m_progress.slot;
    ByteWriter to;
    to.varint(static_cast<quint64>(m_progress.slot % slotCount));
    WriteBatch batch;
    batch.put(SideTable::Meta, scrubPositionEntryName(), to.take());
    m_ports.store.write(std::move(batch), [](const Result<void>&) {});
}

void Scrubber::endPass()
{
    ++m_progress.passes;
    m_progress.lastEnded = m_ports.clock.wallNow();
    m_progress.isRunning = m_progress.isUrgent = false;
    m_progress.slot = 0;
    savePosition();
    if (m_passDuration <= Duration{0})
        return;
    // An urgent pass may end early: start the next one when this one was due to end.
    m_ports.timers.cancel(m_timer);
    m_timer =
        m_ports.timers.startAt(std::max(m_ports.clock.now(), m_began + m_passDuration), [this] { begin(0); });
}

} // namespace ringmaster
