// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/tree_check.h"

#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

namespace {

constexpr Duration rest = std::chrono::milliseconds(1);
constexpr Duration retry = std::chrono::seconds(1);
constexpr int recordsPerStep = 1000;
constexpr qsizetype bytesPerStep = 1024 * 1024;

} // namespace

void TreeCheck::count(Counts& counts, const ObjectPage& page)
{
    for (const ObjectRecord& record : page.records) {
        Counted& slot = counts[record.slot];
        ++slot.summary.objects;
        slot.summary.live += record.live ? 1 : 0;
        slot.summary.hash += recordHash(record.key, record.bytes);
        if (SiblingSet::verify(record.key, record.bytes) > Soundness::Incomplete)
            slot.damaged.push_back(record);
    }
}

TreeCheck::TreeCheck(Ports ports, std::function<void()> passed, std::function<void(const QString&)> damaged)
    : m_ports(ports)
    , m_passed(std::move(passed))
    , m_damaged(std::move(damaged))
{}

void TreeCheck::start()
{
    if (!m_ports.store.wasStoppedCleanly())
        return checkNextSlots();
    m_hasPassed = true;
    m_passed();
}

Result<Slot> TreeCheck::readNextSlots(StoreReader& reader,
                                      const std::function<void(const ObjectPage&)>& take) const
{
    const ObjectCursor begin{Slot{static_cast<quint16>(m_nextSlot)}, std::nullopt};
    Result<ObjectPage> page = reader.scan(begin, lastSlot, recordsPerStep, bytesPerStep);
    if (!page)
        return std::unexpected(page.error());
    take(*page);
    if (!page->next)
        return lastSlot;
    // The page may end in the middle of a slot. Read on to the end of that slot.
    const Slot last = page->next->slot;
    std::optional<ObjectCursor> cursor = page->next;
    while (cursor) {
        page = reader.scan(*cursor, last, recordsPerStep, bytesPerStep);
        if (!page)
            return std::unexpected(page.error());
        take(*page);
        cursor = std::move(page->next);
    }
    return last;
}

bool TreeCheck::compare(const Counts& counts, Slot last)
{
    for (; m_nextSlot <= last.value; ++m_nextSlot) {
        const Slot slot{static_cast<quint16>(m_nextSlot)};
        const auto counted = counts.find(slot);
        SlotSummary expected = m_ports.store.slotSummary(slot);
        const SlotSummary found = counted == counts.end() ? SlotSummary{} : counted->second.summary;
        if (counted != counts.end() && !counted->second.damaged.empty()) {
            expected.hash = found.hash;
            for (const ObjectRecord& record : counted->second.damaged) {
                if (m_ports.onDamagedRecord)
                    m_ports.onDamagedRecord(record);
            }
        }
        if (found == expected)
            continue;
        m_damaged(
            QStringLiteral("The store's summary of slot %1 does not match its objects.").arg(slot.value));
        return false;
    }
    return true;
}

void TreeCheck::checkAfter(Duration pause)
{
    m_ports.timers.startAt(m_ports.clock.now() + pause, [this] {
        m_preloader.load(
            [this](StoreReader& reader) { (void)readNextSlots(reader, [](const ObjectPage&) {}); },
            [this] { checkNextSlots(); });
    });
}

void TreeCheck::checkNextSlots()
{
    Counts counts;
    const Result<Slot> last =
        readNextSlots(m_ports.store, [&counts](const ObjectPage& page) { count(counts, page); });
    if (!last)
        return checkAfter(retry);
    if (!compare(counts, *last))
        return;
    if (m_nextSlot < slotCount)
        return checkAfter(rest);
    m_hasPassed = true;
    m_passed();
}

} // namespace ringmaster
